// What the page's hooks say once it is drawn; null while there is none, or while a part
// of it is on its way. Whoever waits is told of what is new, or after half a second: to ask from outside
// takes more time than the page has for a frame.
const [waits] = arguments;
// The clock goes on as fast with fewer frames, up to a tenth of a second between them.
const LOOK_AGAIN_MS = 70;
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
const end = performance.now() + 500;
for (;;) {
  await drawn();
  const app = document.querySelector("[data-mode]");
  if (!app?.dataset.timeUs || app.dataset.deferred === "coming") return null;
  const state = read(app);
  const news = JSON.stringify({ ...state, time_us: 0 });
  if (!waits || window.reported !== news || performance.now() > end) {
    window.reported = news;
    return state;
  }
  await new Promise((go) => setTimeout(go, LOOK_AGAIN_MS));
}
