// Runs before the page: what moves is moved five times a second, and whenever a test waits for a frame.
// Sixty times would take half of the machine, for nobody.
const frame = window.requestAnimationFrame.bind(window);
const moves = [];
let [pause, lastFrame, skipped] = [undefined, 0, 0];
const move = (at) => {
  pause = clearTimeout(pause);
  lastFrame = at;
  moves.splice(0).forEach((it) => it(at + skipped));
};
window.requestAnimationFrame = (it) => {
  pause ??= setTimeout(() => frame(move), 200);
  return moves.push(it);
};
window.cancelAnimationFrame = (nth) => delete moves[nth - 1];
window.nextFrame = (go) => frame((at) => (move(at), go(at)));
window.wantsFrame = () => moves.length > 0;
// For the page so many milliseconds go by at once, and the browser draws nothing of them.
window.skip = (ms) => {
  skipped += ms;
  move(lastFrame);
};
// What the stylesheet would move is in its place at once.
const still = new CSSStyleSheet();
still.replaceSync("* { animation-duration: 0s !important; }");
document.adoptedStyleSheets = [still];
