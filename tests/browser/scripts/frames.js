// Prepended to every script of a test.
const nextFrame = () => new Promise(window.nextFrame ?? requestAnimationFrame);
const nextTask = () => new Promise((go) => setTimeout(go));
// Waits until the page has no deferred work. A page that is busy with a long task may always have some, hence the limit.
const deferredWork = async () => {
  if (!window.hasDeferredWork) return;
  window.waitsForWork++;
  for (let tasks = 0; tasks < 100 && window.hasDeferredWork(); tasks++) await nextTask();
  window.waitsForWork--;
};
// Waits until earlier input is rendered. An element that was resized in one frame is laid out again in the next, and
// Yew defers some work to a later task. Waiting for an idle browser would be slow on a busy machine. A hidden window
// gets no frames.
const drawn = async () => {
  if (document.visibilityState !== "visible") return;
  await deferredWork();
  await nextFrame();
  await nextFrame();
  await nextTask();
  await nextTask();
  await deferredWork();
};
