// Stands before every script of a test. An element is passed to the test, and back, as a number.
const handles = (window.handles ??= new Map());
const handleOf = (element) => {
  // Nothing of an earlier page has it.
  const handle = Math.floor(Math.random() * Number.MAX_SAFE_INTEGER);
  handles.set(handle, element);
  return handle;
};
// None if it was drawn anew since it was found.
const elementOf = (handle) => (handles.get(handle)?.isConnected ? handles.get(handle) : null);
