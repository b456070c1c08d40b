// Returns the texts that are clipped, covered or spill out of their box, and the boxes that scroll without a cue.
// Other text may scroll or end in an ellipsis, but essential text may not. The argument selects more essential text.
const ESSENTIAL = `:is(.narration, .step-title h2, .step-check.deciding, .step-result, .stage, ${arguments[0] ?? ""})`;
// A text must stay inside these, unless it belongs to a tag or a button on their edge.
const FRAMES = ".card, .message, .message-tag, .entry, .group, th, td, .button, .choice, .flight, .why, .lesson";
const ON_EDGE = ".card-tags, .timer-next, .compact .timer-ms, .entry.compacted";
// Names from a trace have any length, and the timeline and the diagram are windows onto a longer drawing.
const EXEMPT = ".card-timer.long b, .card-timer.long ~ .card-lines .card-vote, .timeline-strip, .diagram-scroll, select, textarea, [inert]";
// The user opens these on top of the page.
const OVERLAYS = ":popover-open, .server-menu, .lessons, .lobby, .timeline-actions, .timeline-tip";
// `covered.js` checks these, which pass under labels while they fly.
const MOVING = ".messages, .client-traffic, .stage-layer";

const problems = new Set();
const name = (box) => `${box.dataset.server ?? box.dataset.kind ?? box.localName} .${box.classList[0] ?? ""}`;
// Texts share most of their ancestors, so each element is measured once.
const once = (measure) => {
  const known = new Map();
  return (element) => (known.has(element) ? known : known.set(element, measure(element))).get(element);
};
const areaOf = once((element) => element.getBoundingClientRect());
const boxesAround = once((element) => {
  if (element === document.body) return [];
  const { position, display, clip, clipPath, overflowX, overflowY, textOverflow, backgroundAttachment } = getComputedStyle(element);
  const style = { position, clip, clipPath, overflowX, overflowY, textOverflow, backgroundAttachment };
  const outer = position === "fixed" ? [] : boxesAround(element.parentElement);
  return display === "contents" ? outer : [[element, style], ...outer];
});
// The state column's leading “…” may overhang its cell, but must stay 4 px away from the commit index.
const roomOf = (box) => {
  if (!box.matches(".overhangs")) return areaOf(box);
  const commitIndex = document.createRange();
  commitIndex.selectNodeContents(box.previousElementSibling);
  return { ...areaOf(box).toJSON(), left: commitIndex.getBoundingClientRect().right + 4 };
};
const excessX = (line, area) => Math.max(area.left - line.left, line.right - area.right);
const excessY = (line, area) => Math.max(area.top - line.top, line.bottom - area.bottom);
const hasBackground = (element) => {
  const { backgroundColor, opacity } = getComputedStyle(element);
  return opacity !== "0" && backgroundColor !== "rgba(0, 0, 0, 0)";
};
// The elements that can cover a text. A pseudo-element or overflowing content may reach past the sides of one.
const painters = [...document.querySelectorAll("body *")]
  .filter((element) => element.checkVisibility() && hasBackground(element) && !element.closest(MOVING))
  .map((element) => {
    const { left, right, top, bottom } = areaOf(element);
    const hasPseudo = ["::before", "::after"].some((pseudo) => getComputedStyle(element, pseudo).content !== "none");
    const reach = hasPseudo || element.scrollWidth > element.clientWidth ? Infinity : 1;
    return { element, left: left - reach, right: right + reach, top, bottom };
  });
const coverOf = (parent, x, y) => {
  // An element is also hit in its enlarged touch target, where it paints nothing.
  const near = painters.filter(({ left, right, top, bottom }) => top <= y && y <= bottom && left <= x && x <= right);
  const suspects = near.map(({ element }) => element).filter((element) => !element.contains(parent) && !parent.contains(element));
  // Hit testing is slow.
  if (suspects.length === 0) return undefined;
  const stack = document.elementsFromPoint(x, y);
  const above = stack.slice(0, Math.max(stack.findIndex((it) => it.contains(parent)), 0));
  if (above.some((it) => it.closest(OVERLAYS)?.contains(parent) === false)) return undefined;
  // Text that scrolls may pass under a sticky heading or row of buttons.
  const isSticky = (it) => !parent.closest(ESSENTIAL) && boxesAround(it).some(([, style]) => style.position === "sticky");
  return above.find((it) => suspects.includes(it) && !isSticky(it));
};
const problemOf = (line, parent, boxes) => {
  // A client's label quotes a value of any length.
  const isEssential = parent.closest(ESSENTIAL) && !(parent.closest(".client") && /[“«].{4,}[”»]/.test(parent.textContent));
  let isOnEdge = false;
  for (const [box, { overflowX, overflowY, textOverflow, backgroundAttachment }] of boxes) {
    if (overflowX !== "visible" || (!isOnEdge && box.matches(FRAMES))) {
      const area = roomOf(box);
      const [across, down] = [excessX(line, area), excessY(line, area)];
      const scrolls = overflowY === "auto" && down > 1;
      if (scrolls && box.matches(".side, .side *") && !backgroundAttachment.includes("local")) {
        problems.add(`${name(box)} scrolls without a cue`);
      }
      const continues = across > 1 && (textOverflow === "ellipsis" || (overflowX === "auto" && !box.matches(".side, .side > *")));
      if (!isEssential && (scrolls || continues)) return undefined;
      if (Math.max(across, down) > 1) return `overflows ${name(box)} by ${Math.round(Math.max(across, down))} px`;
    }
    isOnEdge ||= box.matches(ON_EDGE);
  }
  const page = areaOf(document.body);
  if (Math.max(excessX(line, page), excessY(line, page)) > 1) return "leaves the window";
  if (parent.closest(MOVING)) return undefined;
  const y = (line.top + line.bottom) / 2;
  const xs = line.right - line.left > 20 ? [line.left + 3, line.right - 3] : [];
  const cover = [(line.left + line.right) / 2, ...xs].map((x) => coverOf(parent, x, y)).find(Boolean);
  return cover && `is covered by ${name(cover)}`;
};

// Hit testing would skip the elements that ignore the pointer.
const ignoring = [...document.querySelectorAll("body *")].filter((element) => getComputedStyle(element).pointerEvents === "none");
const ownValues = ignoring.map((element) => element.style.pointerEvents);
ignoring.forEach((element) => element.style.setProperty("pointer-events", "auto", "important"));
const texts = document.createTreeWalker(document.querySelector(".trace") ?? document.body, NodeFilter.SHOW_TEXT);
while (texts.nextNode()) {
  const [text, parent] = [texts.currentNode, texts.currentNode.parentElement];
  const isShown = text.data.trim() && parent.checkVisibility({ visibilityProperty: true, opacityProperty: true });
  if (!isShown || parent.closest(EXEMPT) || parent.matches("details:not([open])")) continue;
  const boxes = boxesAround(parent);
  // Skip the text for screen readers.
  if (boxes.some(([, it]) => it.clipPath !== "none" || (it.clip !== "auto" && it.position === "absolute"))) continue;
  const range = document.createRange();
  range.selectNodeContents(text);
  // A line's box is taller than its letters.
  const leading = 0.36 * parseFloat(getComputedStyle(parent).fontSize);
  for (const { left, right, top, bottom } of range.getClientRects()) {
    const problem = problemOf({ left, right, top: top + leading, bottom: bottom - leading }, parent, boxes);
    if (problem) problems.add(`“${text.data.slice(0, 40)}” ${problem}`);
  }
}
ignoring.forEach((element, nth) => element.style.setProperty("pointer-events", ownValues[nth]));
return [...problems];
