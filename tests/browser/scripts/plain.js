// The role and accessible name of an element, where its markup determines them. Asking the browser is slow, because it
// restyles the whole page each time. `accessibility.rs` checks these results against the browser's.
const isExposed = (element) => !element.closest("[inert], [aria-hidden=true], body:has(> dialog:modal) > :not(dialog)");
const ROLES = { button: "button", "input[type=text]:not([list])": "textbox" };
const ownRole = (element) => ROLES[Object.keys(ROLES).find((kind) => element.matches(kind))];
const plainRole = (element) => isExposed(element) && (element.role === "img" ? "image" : element.role ?? ownRole(element));
// Returns the texts in a node that a screen reader announces.
const spoken = (node) => {
  if (node instanceof Text) return [node.data.trim()].filter(Boolean);
  const isSpoken = node.ariaHidden !== "true" && node.checkVisibility({ visibilityProperty: true });
  return isSpoken ? [...node.childNodes].flatMap(spoken) : [];
};
const plainName = (element) => {
  if (!isExposed(element) || element.hasAttribute("aria-labelledby")) return "";
  if (element.ariaLabel) return element.ariaLabel;
  if (!ownRole(element)) return "";
  const namesakes = element.labels.length ? [...element.labels] : [element];
  const texts = namesakes.some((it) => it.querySelector("[aria-label]")) ? [] : namesakes.flatMap(spoken);
  return texts.length === 1 ? texts[0] : "";
};
