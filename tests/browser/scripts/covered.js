// Returns the resting messages and tags that cover a server, a label, the marked arrowhead or each other.
const boxes = (selector) =>
  [...document.querySelectorAll(`.stage :is(${selector})`)]
    .filter((it) => it.checkVisibility({ visibilityProperty: true }))
    .map((it) => ({ element: it, box: it.getBoundingClientRect() }));
const name = ({ element, box }) => {
  const { note, server } = element.dataset;
  const kind = element.getAttribute("class") ?? element.parentElement.getAttribute("class");
  return `${note ?? server ?? ""} ${kind} (${[box.left, box.top, box.right, box.bottom].map(Math.round)})`;
};
const problems = [];
const checkApart = (one, others) => {
  for (const other of others) {
    const width = Math.min(one.box.right, other.box.right) - Math.max(one.box.left, other.box.left);
    const height = Math.min(one.box.bottom, other.box.bottom) - Math.max(one.box.top, other.box.top);
    if (width > 1 && height > 1) problems.push(`${name(one)} covers ${name(other)}`);
  }
};
const labels = ":is(.arrow.marked, .cut .arrow) > :last-child, .card-tags, .card-shortcuts .button, .group > b, .client li, .clock-sign";
const fixed = boxes(`.card, ${labels}`);
const placed = boxes("[data-note], .message-tag");
placed.forEach((one, nth) => checkApart(one, [...fixed, ...placed.slice(0, nth)]));
return problems;
