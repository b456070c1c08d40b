// Virtual time that goes by while the wall clock goes on, measured over some frames. As the page does,
// it counts no more than a tenth of a second from one frame to the next: on a busy machine frames are
// rare, and time waits for them.
const LONGEST_GAP_MS = 100;
const now = () => Number(document.querySelector("[data-time-us]").dataset.timeUs) / 1000;
const [first, start] = [await nextFrame(), now()];
let [last, wall] = [first, 0];
while (wall < 500) {
  const at = await nextFrame();
  wall += Math.min(at - last, LONGEST_GAP_MS);
  last = at;
}
return (now() - start) / wall;
