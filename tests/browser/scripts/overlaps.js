// Collects in `problems` the parts of the page, and the fixed parts of the stage, that overlap each other.
const root = document.querySelector(".trace") ?? document;
const problems = [];
const shown = (selector) => [...root.querySelectorAll(selector)].filter((it) => it.checkVisibility());
const serverOf = (it) => it.closest(".card")?.dataset.server ?? it.closest(".card-shortcuts > div")?.ariaLabel;
const name = (it) => `${serverOf(it) ?? ""} .${it.classList[0] ?? it.parentElement.classList[0]}`.trim();
const checkApart = (elements) => {
  const boxes = elements.map((it) => it.getBoundingClientRect());
  for (const [nth, one] of boxes.entries()) {
    for (const [earlier, other] of boxes.slice(0, nth).entries()) {
      const width = Math.min(one.right, other.right) - Math.max(one.left, other.left);
      const height = Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top);
      const [a, b] = [elements[nth], elements[earlier]];
      const isSameServer = serverOf(a) && serverOf(a) === serverOf(b);
      if (width > 1.5 && height > 1.5 && !isSameServer) {
        problems.push(`${name(a)} overlaps ${name(b)} by ${Math.round(width)} × ${Math.round(height)} px`);
      }
    }
  }
};
checkApart(shown(".header, .above, .stage, .logs, .narration-strip, .side, .timeline, .actions, .trace .message, .trace-logs, .trace-side"));
const fixed = shown(
  ".stage .card, .card-tags, .card-shortcuts .button, .client li, .clock-sign, .group > b, .legend-button .button-name",
);
checkApart(fixed);
const stage = root.querySelector(".stage")?.getBoundingClientRect();
for (const element of fixed) {
  const { left, right, top, bottom } = element.getBoundingClientRect();
  const excess = Math.max(stage.left - left, right - stage.right, stage.top - top, bottom - stage.bottom);
  if (excess > 1) problems.push(`${name(element)} leaves the stage by ${Math.round(excess)} px`);
}
