// The elements in a part of the page with this role and name, as a screen reader gets
// them (see `plain.js`); what has no role goes by its tag. An empty name asks for the role only.
const [part, selector, role, name] = arguments;
const scope = part === null ? document : elementOf(part);
if (!scope) throw Error("the part was drawn anew since it was found");
const namesakes = (element) => [element, ...(element.labels ?? []), ...(element.ariaLabelledByElements ?? [])];
// Only those are looked at more closely that bear all words of the name somewhere.
const words = name.match(/[\p{L}\p{N}]+/gu) ?? [];
const mayBeCalledSo = (element) => {
  const texts = namesakes(element).flatMap((it) => [it.textContent, it.ariaLabel, it.title]).join();
  return words.every((word) => texts.includes(word));
};
const nameOf = (element) => plainName(element) || element.computedName;
const roleOf = (element) => plainRole(element) || element.computedRole || element.localName;
return [...scope.querySelectorAll(selector)].filter((element) =>
  element.checkVisibility({ visibilityProperty: true }) && mayBeCalledSo(element)
    && (!name || nameOf(element) === name) && roleOf(element) === role).map(handleOf);
