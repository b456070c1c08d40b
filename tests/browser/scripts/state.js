// What the page's hooks say once it is drawn; null while there is none, or while a part
// of it is on its way. Whoever waits is told of what is new, or after half a second of the page's: to ask
// from outside takes more time than the page has for a frame.
const [waits] = arguments;
// As much as the page lets go by from one frame to the next.
const LOOK_AGAIN_MS = 100;
const LOOKS = 5;
const all = (name) => [...document.querySelectorAll(`[data-${name}]`)].map((e) => e.dataset);
const read = (app) => ({
  mode: app.dataset.mode,
  playing: app.dataset.playing === "true",
  time_us: Number(app.dataset.timeUs),
  events: Number(app.dataset.events),
  servers: all("server").map((server) => ({
    name: server.server,
    role: server.role,
    alive: server.alive,
    term: Number(server.term),
    voted_for: server.votedFor,
    commit: Number(server.commit),
    log: server.log,
  })),
  notes: all("note").map((note) => ({
    id: Number(note.note),
    kind: note.kind,
    from: note.from,
    to: note.to,
    term: Number(note.term),
  })),
  properties: all("property").map(({ property, holds }) => [property, holds === "true"]),
});
const state = () => {
  const app = document.querySelector("[data-mode]");
  return app?.dataset.timeUs && app.dataset.deferred !== "coming" ? read(app) : null;
};
const news = () => JSON.stringify({ ...state(), time_us: 0 });
for (let nth = 0; waits && nth < LOOKS && window.reported === news(); nth++) {
  const isMoving = window.wantsFrame?.();
  if (isMoving) skip(LOOK_AGAIN_MS);
  await new Promise((go) => setTimeout(go, isMoving ? 0 : LOOK_AGAIN_MS));
}
await drawn();
window.reported = news();
return state();
