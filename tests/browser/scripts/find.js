// The elements in a part of the page with this role and name, as the browser tells them to a screen
// reader; what has no role goes by its tag. An empty name asks for the role only.
const [scope, selector, role, name] = arguments;
const namesakes = (element) => [element, ...(element.labels ?? []), ...(element.ariaLabelledByElements ?? [])];
// Before each answer about a name or a role the browser goes through the whole page: only those are
// asked about that bear all words of the name somewhere, and a plain button is known to be one.
const words = name.match(/[\p{L}\p{N}]+/gu) ?? [];
const mayBeCalledSo = (element) => {
  const texts = namesakes(element).flatMap((it) => [it.textContent, it.ariaLabel, it.title]).join();
  return words.every((word) => texts.includes(word));
};
const isPlainButton = (element) =>
  element.matches("button:not([role])") && !element.closest("[inert], [aria-hidden=true]");
const roleOf = (element) => (isPlainButton(element) ? "button" : element.computedRole || element.localName);
return [...(scope ?? document).querySelectorAll(selector)].filter((element) =>
  element.checkVisibility({ visibilityProperty: true }) && mayBeCalledSo(element)
    && (!name || element.computedName === name) && roleOf(element) === role);
