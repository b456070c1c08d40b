// Role and name of an element where its markup leaves no doubt; else nothing. Before each answer of its own the
// browser styles the whole page anew. `access.rs` holds these against the browser's.
const isExposed = (element) => !element.closest("[inert], [aria-hidden=true]");
const plainRole = (element) => isExposed(element) && (element.role === "img" ? "image" : element.role ?? (element.matches("button") && "button"));
// The texts in a node that are read out.
const spoken = (node) => {
  if (node instanceof Text) return [node.data.trim()].filter(Boolean);
  const isSpoken = node.ariaHidden !== "true" && node.checkVisibility({ visibilityProperty: true });
  return isSpoken ? [...node.childNodes].flatMap(spoken) : [];
};
const plainName = (element) => {
  if (!isExposed(element) || element.hasAttribute("aria-labelledby")) return "";
  if (element.ariaLabel) return element.ariaLabel;
  const texts = element.localName === "button" && !element.querySelector("[aria-label]") ? spoken(element) : [];
  return texts.length === 1 ? texts[0] : "";
};
