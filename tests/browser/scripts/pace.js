// Returns the ratio of virtual time to the page's time over several frames.
const FRAME_MS = 20;
const FRAMES = 25;
const now = () => Number(document.querySelector("[data-time-us]").dataset.timeUs) / 1000;
const runFrame = async () => {
  skip(FRAME_MS);
  await new Promise((go) => setTimeout(go));
};
await runFrame();
const start = now();
for (let nth = 0; nth < FRAMES; nth++) await runFrame();
return (now() - start) / (FRAMES * FRAME_MS);
