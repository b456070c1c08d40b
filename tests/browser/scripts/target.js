// Returns the size of a control's touch target, which includes its label and an `::after` that enlarges it.
// biome-ignore lint/correctness/noUnusedVariables: The tests prepend this file to the scripts that call it.
const targetOf = (control) => {
  const { width, height } = (control.labels?.[0] ?? control).getBoundingClientRect();
  const after = getComputedStyle(control, "::after");
  const enlarged = (size, other) => (after.position === "absolute" ? Math.max(size, parseFloat(other) || 0) : size);
  return { width: enlarged(width, after.width), height: enlarged(height, after.height) };
};
