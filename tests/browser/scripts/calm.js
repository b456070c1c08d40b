// Runs before the page: what moves is moved five times a second, and whenever a test waits for a frame.
// Sixty times would take half of the machine, for nobody.
const frame = window.requestAnimationFrame.bind(window);
const moves = [];
// `time` is what the page is told in a frame; `lastFrame` is the browser's, unless time was skipped since.
let [pause, time, lastFrame] = [undefined, 0, undefined];
const move = (at, gap = at - (lastFrame ?? at)) => {
  pause = clearTimeout(pause);
  [time, lastFrame] = [time + gap, at];
  moves.splice(0).forEach((it) => it(time));
};
window.requestAnimationFrame = (it) => {
  pause ??= setTimeout(() => frame(move), 200);
  return moves.push(it);
};
window.cancelAnimationFrame = (nth) => delete moves[nth - 1];
window.nextFrame = (go) => frame((at) => (move(at), go(at)));
window.wantsFrame = () => moves.length > 0;
// What moves goes so many milliseconds on, in the place of those up to the next frame, and the browser draws
// nothing of it. Timers keep to the wall clock.
window.skip = (ms) => move(undefined, ms);
// What the stylesheet would move is in its place at once.
const still = new CSSStyleSheet();
still.replaceSync("* { animation-duration: 0s !important; }");
document.adoptedStyleSheets = [still];
