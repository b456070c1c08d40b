// Runs before the page: what moves is moved five times a second, and whenever a test waits for a frame.
// Sixty times would take half of the machine, for nobody.
const frame = window.requestAnimationFrame.bind(window);
const moves = [];
let pause;
const move = (at) => {
  pause = clearTimeout(pause);
  moves.splice(0).forEach((it) => it(at));
};
window.requestAnimationFrame = (it) => {
  pause ??= setTimeout(() => frame(move), 200);
  return moves.push(it);
};
window.cancelAnimationFrame = (nth) => delete moves[nth - 1];
window.nextFrame = (go) => frame((at) => (move(at), go(at)));
window.wantsFrame = () => moves.length > 0;
