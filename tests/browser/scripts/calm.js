// Runs before the page. Animation frames come five times a second, and whenever a test waits for one.
// Sixty would take half of the machine.
const frame = window.requestAnimationFrame.bind(window);
const moves = [];
// `time` is the timestamp that the page gets. `lastFrame` is the browser's, unless time was skipped since.
let [pause, time, lastFrame] = [undefined, 0, undefined];
const move = (at, gap = at - (lastFrame ?? at)) => {
  pause = clearTimeout(pause);
  [time, lastFrame] = [time + gap, at];
  moves.splice(0).forEach((it) => it(time));
};
// A frame defers new work, so none comes by itself while a test waits for that work to end.
window.waitsForWork = 0;
const scheduleFrame = () => {
  clearTimeout(pause);
  pause = setTimeout(() => frame((at) => (window.waitsForWork > 0 ? scheduleFrame() : move(at))), 200);
};
window.requestAnimationFrame = (it) => {
  if (pause === undefined) scheduleFrame();
  return moves.push(it);
};
window.cancelAnimationFrame = (nth) => delete moves[nth - 1];
// The longest gap between two frames that the page counts.
const LONGEST_GAP_MS = 100;
// Imitates a busy machine: a random time passes on the page, up to `LAG_MS`.
const lag = async () => {
  for (let left = Math.random() * LAG_MS; left > 0; left -= LONGEST_GAP_MS) {
    move(undefined, Math.min(left, LONGEST_GAP_MS));
    await new Promise((go) => setTimeout(go));
  }
};
window.nextFrame = (go) => lag().then(() => frame((at) => (move(at), go(at))));
window.wantsFrame = () => moves.length > 0;
// Runs a frame that is `ms` later, without drawing it. Timers still follow the wall clock.
window.skip = (ms) => move(undefined, ms);
// The page defers work with a timeout of 0. Yew does so after every 16 ms, so a busy machine needs more of them.
const deferredTasks = new Set();
const [startTimer, stopTimer] = [setTimeout, clearTimeout];
window.setTimeout = (run, ms, ...rest) => {
  if (ms !== 0) return startTimer(run, ms, ...rest);
  const timer = startTimer(() => {
    deferredTasks.delete(timer);
    run(...rest);
  });
  deferredTasks.add(timer);
  return timer;
};
window.clearTimeout = (timer) => {
  deferredTasks.delete(timer);
  stopTimer(timer);
};
window.hasDeferredWork = () => deferredTasks.size > 0;
// CSS animations and transitions end at once.
const still = new CSSStyleSheet();
still.replaceSync("* { animation-duration: 0s !important; transition-duration: 0s !important; }");
// axe-core cannot measure the contrast of text on a gradient, such as the shadows of a box that scrolls.
still.insertRule("* { --cover: initial !important; }");
document.adoptedStyleSheets = [still];
