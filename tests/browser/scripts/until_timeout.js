// Resumes a paused run until a server starts an election. Sets `elapsed` to the page time that passed, in milliseconds,
// and `hadSign` to whether the fast-forward sign was visible meanwhile.
const FRAME_MS = 20;
document.querySelector("[data-action=play]").click();
// biome-ignore lint/correctness/noUnusedVariables: The test appends a statement that returns both.
let [elapsed, hadSign] = [0, false];
while (!document.querySelector("[data-role=candidate]") && elapsed < 30_000) {
  skip(FRAME_MS);
  elapsed += FRAME_MS;
  await new Promise((go) => setTimeout(go));
  hadSign ||= !!document.querySelector(".clock-sign.fast-forward")?.checkVisibility();
}
