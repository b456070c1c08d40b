// Registers the service worker and offers to load a new version of the page. An update never
// interrupts the user: it is applied on request, or the next time the page is opened.
const WORDS = {
  en: { here: "A new version is available.", load: "Update", later: "Later" },
  ru: { here: "Доступна новая версия.", load: "Обновить", later: "Позже" },
  zh: { here: "有新版本可用。", load: "更新", later: "稍后" },
};

const button = (name, onclick) => {
  const button = document.createElement("button");
  Object.assign(button, { type: "button", className: "button", textContent: name, onclick });
  return button;
};

const offerUpdate = (registration) => {
  document.querySelector(".update")?.remove();
  const words = WORDS[document.documentElement.lang.slice(0, 2)] ?? WORDS.en;
  const notice = document.createElement("aside");
  notice.className = "update";
  notice.setAttribute("role", "status");
  const sentence = document.createElement("p");
  notice.append(sentence, button(words.load, () => {
    // The page restores the current run after the reload.
    const reload = () => location.reload();
    // No worker is waiting if another tab has already activated the new version.
    if (!registration.waiting) return reload();
    navigator.serviceWorker.addEventListener("controllerchange", reload, { once: true });
    registration.waiting.postMessage("take over");
  }), button(words.later, () => notice.remove()));
  document.body.append(notice);
  // Screen readers announce only text that is added to an existing live region.
  requestAnimationFrame(() => { sentence.textContent = words.here; });
};

const watch = (registration) => {
  const check = () => {
    // A first worker takes control at once, and a busy browser may still list it as waiting.
    const { controller } = navigator.serviceWorker;
    if (registration.waiting && controller && controller !== registration.waiting) offerUpdate(registration);
  };
  check();
  registration.addEventListener("updatefound", () => {
    registration.installing?.addEventListener("statechange", check);
  });
  // A page may stay open for days, so check for updates every hour.
  setInterval(() => registration.update().catch(() => {}), 3_600_000);
};

// Without a service worker, the page still works online.
navigator.serviceWorker?.register("service-worker.js", { updateViaCache: "none" }).then(watch, () => {});
