// Caches all files of the page for offline use. `cargo xtask dist` fills in the two constants below:
// the SHA-256 of every file, and a version derived from them.
const FILES = {};
const VERSION = "";

const home = self.registration.scope;
const prefix = `raft-workshop ${home} `;
const address = (path) => new URL(path === "index.html" ? "./" : path, home).href;
// Other programs use the same port on this computer later, and the cache must not hide them.
const isLoopback = /^((.+\.)?localhost|127(\.\d+){3}|\[::1\])$/.test(location.hostname);

const digest = async (response) => {
  const hash = await crypto.subtle.digest("SHA-256", await response.arrayBuffer());
  return Array.from(new Uint8Array(hash), (byte) => byte.toString(16).padStart(2, "0")).join("");
};

// Copies an unchanged file from an older cache, or fetches it. A file with the wrong hash belongs to
// another version. The installation then fails, and the browser retries it later.
const store = async (path, hash, cache) => {
  const url = address(path);
  const cached = await caches.match(url);
  if (cached && (await digest(cached.clone())) === hash) return cache.put(url, cached);
  const response = await fetch(url, { cache: "no-cache" });
  if (!response.ok || (await digest(response.clone())) !== hash) throw new Error(`${path} belongs to another version`);
  return cache.put(url, response);
};

const install = async () => {
  const cache = await caches.open(prefix + VERSION);
  await Promise.all(Object.entries(FILES).map(([path, hash]) => store(path, hash, cache)));
};

const otherVersions = async () =>
  (await caches.keys()).filter((name) => name.startsWith(prefix) && name !== prefix + VERSION);

// A tab loads some files on demand, so the other versions stay for as long as any earlier tab is open.
const deleteOtherVersions = async (newTab) => {
  const tabs = await clients.matchAll({ includeUncontrolled: true });
  if (tabs.some((tab) => tab.id !== newTab && tab.url.startsWith(home))) return;
  if (self.registration.installing || self.registration.waiting) return;
  await Promise.all((await otherVersions()).map((name) => caches.delete(name)));
};

const respond = async (request, path) => {
  if (isLoopback && !/-[0-9a-f]{12,16}[._]/.test(path)) {
    const response = await fetch(request).catch(() => null);
    if (response) return response;
  }
  for (const cacheName of [prefix + VERSION, ...(await otherVersions())]) {
    const cached = await caches.match(address(path), { cacheName });
    if (cached) return cached;
  }
  return fetch(request);
};

addEventListener("install", (event) => event.waitUntil(install()));
// The tab of the first visit uses the cache only once it has been claimed.
addEventListener("activate", (event) => event.waitUntil(Promise.all([clients.claim(), deleteOtherVersions()])));
addEventListener("fetch", (event) => {
  const url = new URL(event.request.url);
  if (event.request.method !== "GET" || !url.href.startsWith(home)) return;
  const path = url.pathname.slice(new URL(home).pathname.length) || "index.html";
  if (event.request.mode === "navigate") {
    if (path !== "index.html") return;
    event.waitUntil(deleteOtherVersions(event.resultingClientId));
  }
  event.respondWith(respond(event.request, path));
});
// The page sends this when the user accepts an update. Otherwise a new version waits until all tabs of
// the old one are closed.
addEventListener("message", (event) => {
  if (event.data === "take over") event.waitUntil(self.skipWaiting());
});
