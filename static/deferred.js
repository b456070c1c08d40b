(() => {
  // A second instance of a module would reset its static data.
  const instances = {};
  // `wasm` holds the main module's exports, which the deferred modules import.
  const instantiate = (file) => instances[file] ??= fetchPatiently(new URL(file, import.meta.url)).then(async (response) => {
    const imports = { __wasm_split: wasm };
    // Streaming compilation requires the right media type.
    return response.headers.get("content-type") === "application/wasm"
      ? WebAssembly.instantiateStreaming(response, imports)
      : WebAssembly.instantiate(await response.arrayBuffer(), imports);
  }).catch((error) => {
    delete instances[file];
    throw error;
  });
  // Loads an entry point and the shared modules, then calls the function at index `callback` of the function table.
  const loader = (...files) => async (callback, data) => {
    let isLoaded = false;
    try {
      await Promise.all(["page_deferred.wasm", ...files].map(instantiate));
      isLoaded = true;
      dispatchEvent(new Event("deferred-loaded"));
    } catch (error) {
      console.warn(error);
    }
    wasm.__indirect_function_table.get(callback)(data, isLoaded);
  };
  return {
    __wasm_split_load_participant: loader("page_participant.wasm"),
    __wasm_split_load_player: loader("page_games.wasm", "page_player.wasm"),
    __wasm_split_load_tools: loader("page_games.wasm", "page_tools.wasm"),
  };
})()
