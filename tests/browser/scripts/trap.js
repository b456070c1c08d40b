// Makes WebAssembly trap once, when the page reads this property during this kind of event. `afterTrap` then lists
// everything that the page saves or sends, and every frame that it requests.
window.trapOn = (type, property, eventName) => {
  // A module whose function `trap` executes `unreachable`. An access out of bounds would crash Chromium's headless shell.
  const code = atob("AGFzbQEAAAABBAFgAAADAgEABwgBBHRyYXAAAAoFAQMAAAs=");
  const module = new WebAssembly.Module(Uint8Array.from(code, (byte) => byte.charCodeAt(0)));
  const { trap } = new WebAssembly.Instance(module).exports;
  const { get } = Object.getOwnPropertyDescriptor(type.prototype, property);
  Object.defineProperty(type.prototype, property, {
    get() {
      if (!window.afterTrap && window.event?.type === eventName) {
        window.afterTrap = [];
        trap();
      }
      return get.call(this);
    },
  });
  const outputs = [
    [Storage.prototype, "setItem"],
    [Storage.prototype, "removeItem"],
    [History.prototype, "pushState"],
    [History.prototype, "replaceState"],
    [WebSocket.prototype, "send"],
    [BroadcastChannel.prototype, "postMessage"],
    [window, "requestAnimationFrame"],
  ];
  for (const [owner, name] of outputs) {
    const original = owner[name];
    owner[name] = function (...parameters) {
      // The offer of an update is not part of the app.
      if (!/offline-/.test(new Error().stack)) window.afterTrap?.push(`${name} ${String(parameters[0]).slice(0, 40)}`);
      return original.apply(this, parameters);
    };
  }
};
