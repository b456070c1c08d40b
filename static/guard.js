// Halts a binary's code after an error has left its state half updated. xtask appends this file to
// the script that wasm-bindgen generates, and it wraps that script's functions. A web worker has no
// `opening`, and reports its errors to the page.
if (globalThis.opening) {
  let hasStopped = false;
  // Every event, timer and promise enters the binary through a closure.
  const guardClosures = (make) => (data, vtable, invoke) => make(data, vtable, (...args) => {
    // `index.html` moves its report into a dialog, whichever binary has failed.
    hasStopped ||= Boolean(document.getElementById("opening-box")?.closest("dialog"));
    if (hasStopped) return;
    try {
      return invoke(...args);
    } catch (error) {
      // The browser would run the pending microtasks before it reports the error.
      hasStopped = true;
      opening.stop(error);
    }
  });
  makeMutClosure = guardClosures(makeMutClosure);
  makeClosure = guardClosures(makeClosure);
  // A closure can fail while another is running, as when that one moves the focus. The other then
  // ends at its next fallible call to the browser, which includes every way to save or send.
  const callBrowser = handleError;
  handleError = (...args) => {
    if (hasStopped) throw new Error("The app has stopped.");
    return callBrowser(...args);
  };
}
