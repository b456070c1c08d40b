// Finishes rendering before the page handles a click or a key, so that no handler uses a value from an earlier
// render. After 16 ms of work, Yew continues in a timeout of 0, and on a busy machine the input comes first.
// xtask appends this file to the script that wasm-bindgen generates, whose calls then reach these two functions.
const waitingTasks = new Map();
// biome-ignore lint/correctness/noUnusedVariables: The generated script calls it.
function setTimeout(task, ms) {
  if (ms !== 0) return globalThis.setTimeout(task, ms);
  const run = () => {
    clearTimeout(timer);
    task();
  };
  const timer = globalThis.setTimeout(run, 0);
  waitingTasks.set(timer, run);
  return timer;
}
function clearTimeout(timer) {
  waitingTasks.delete(timer);
  globalThis.clearTimeout(timer);
}
// The iteration includes the tasks that it adds.
const finishRendering = () => {
  for (const run of waitingTasks.values()) run();
};
// The page itself may be running during an event that a script has dispatched.
for (const type of ["click", "keydown"]) addEventListener(type, (event) => event.isTrusted && finishRendering(), true);
addEventListener("finishrendering", finishRendering);
