// The words on sheets and notes that stick out of them, or out of what cuts them off.
const complaints = [];
const name = ({ dataset }) => dataset.server ?? `note ${dataset.note} (${dataset.size})`;
const excess = (inner, outer) =>
  Math.max(
    outer.left - inner.left, inner.right - outer.right,
    outer.top - inner.top, inner.bottom - outer.bottom,
  );
for (const sheet of document.querySelectorAll("[data-server], [data-note]")) {
  const texts = document.createTreeWalker(sheet, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const [text, parent] = [texts.currentNode, texts.currentNode.parentElement];
    if (!text.data.trim() || !parent.checkVisibility({ visibilityProperty: true })) continue;
    const range = document.createRange();
    range.selectNodeContents(text);
    const lines = [...range.getClientRects()];
    // Above and below its letters a line has some room of its own.
    const room = 0.1 * parseFloat(getComputedStyle(parent).fontSize);
    for (let box = parent; box !== sheet.parentElement; box = box.parentElement) {
      if (box !== sheet && getComputedStyle(box).overflow === "visible") continue;
      const bounds = box.getBoundingClientRect();
      const lost = Math.max(...lines.map((line) => excess(line, bounds)));
      if (lost <= room) continue;
      complaints.push(`${name(sheet)}, ${box.className}, ${lost} px: ${text.data}`);
    }
  }
  for (const box of sheet.querySelectorAll("*")) {
    const wide = box.clientWidth > 0 && box.scrollWidth > box.clientWidth + 1;
    if (wide) complaints.push(`${name(sheet)}, ${box.className}: too wide`);
  }
}
return [...new Set(complaints)];
