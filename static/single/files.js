// The page in one file: what lies beside it elsewhere is in here. Whoever asks for such a file, by
// fetch, as a module or as a worker, gets it from here; the rest of the page does not notice. The
// same text runs in workers, with the address of the worker as `worker`.
((files, home, worker) => {
  const self_ = globalThis;
  const folder = new URL(".", home).href;
  // The name of the file in here that an address stands for.
  const find = (address) => {
    const url = new URL(String(address), worker ?? home).href.split(/[?#]/)[0];
    const name = url.startsWith(folder) ? decodeURIComponent(url.slice(folder.length)) : "";
    return Object.hasOwn(files, name) ? name : null;
  };
  const unpack = (name) => {
    const { type, packed } = files[name];
    const bytes = Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0));
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
    return new Response(stream, { headers: { "content-type": type } });
  };

  const ask = self_.fetch;
  self_.fetch = async (what, options) => {
    const name = find(what?.url ?? what);
    return name ? unpack(name) : ask(what, options);
  };

  // A module as an address of its own, and so what it imports. A browser imports nothing from
  // beside a file, but from such addresses.
  const modules = new Map();
  const module_address = (name, first = "") => {
    if (!modules.has(name)) {
      modules.set(name, (async () => {
        let text = await unpack(name).text();
        for (const [whole, before, path, after] of text.matchAll(/((?:from|import)\s*["'])([^"']+)(["'])/g)) {
          const imported = find(new URL(path, folder + name));
          if (imported) text = text.replace(whole, before + (await module_address(imported)) + after);
        }
        text = text.replace(/\bimport\s*\(/g, "globalThis.embedded.module(");
        // Its own address is one of a Blob: nothing lies beside that.
        text = text.replaceAll("import.meta.url", JSON.stringify(folder + name));
        return URL.createObjectURL(new Blob([first, text], { type: "text/javascript" }));
      })());
    }
    return modules.get(name);
  };
  self_.embedded = {
    module: async (address) => {
      const name = find(address);
      return import(name ? await module_address(name) : address);
    },
  };
  if (worker) {
    // The worker's own script sees the address that it was asked for by.
    module_address(find(worker), `const location = new URL(${JSON.stringify(worker)});\n`).then((address) => import(address));
    return;
  }

  const shim = document.currentScript.textContent;
  const RealWorker = self_.Worker;
  self_.Worker = function (address, options) {
    if (!find(address)) return new RealWorker(address, options);
    const url = new URL(address, home).href;
    const call = shim.replace(/\(\s*JSON\.parse[^]*$/, `(${JSON.stringify(files)}, ${JSON.stringify(home)}, ${JSON.stringify(url)});`);
    return new RealWorker(URL.createObjectURL(new Blob([call], { type: "text/javascript" })));
  };

  // Windows of one file are strangers to each other in some browsers: what one says on a channel
  // goes to those that it has opened, and to the one that has opened it, as well.
  const windows = self_.opener ? [self_.opener] : [];
  const open_window = self_.open;
  self_.open = (...rest) => {
    const opened = open_window.apply(self_, rest);
    if (opened && !windows.includes(opened)) windows.push(opened);
    return opened;
  };
  const RealChannel = self_.BroadcastChannel;
  const seenIds = new Set();
  self_.BroadcastChannel = class extends EventTarget {
    #name; #channel; #listener;
    constructor(name) {
      super();
      this.#name = name;
      try { this.#channel = new RealChannel(name); } catch { /* then only by the other way */ }
      const hear = (said) => {
        if (said?.channel !== name || seenIds.has(said.id)) return;
        seenIds.add(said.id);
        this.dispatchEvent(new MessageEvent("message", { data: said.data }));
      };
      this.#listener = (event) => windows.includes(event.source) && hear(event.data);
      addEventListener("message", this.#listener);
      this.#channel?.addEventListener("message", (event) => hear(event.data));
    }
    get name() { return this.#name; }
    postMessage(data) {
      const said = { channel: this.#name, id: `${Math.random()}${performance.now()}`, data };
      this.#channel?.postMessage(said);
      for (const other of windows) if (!other.closed) other.postMessage(said, "*");
    }
    close() {
      removeEventListener("message", this.#listener);
      this.#channel?.close();
    }
  };
})(JSON.parse(document.getElementById("embedded-files").textContent), location.href.split(/[?#]/)[0]);
