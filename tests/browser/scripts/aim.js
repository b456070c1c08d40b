// Where a mouse meets `element`, by WebDriver's rule: in the middle of what is in view of it, after scrolling if
// need be. Or why it can't be clicked. The driver finds out the same by fifty questions to the browser.
const middle = (from, to, most) => Math.round((Math.max(from, 0) + Math.min(to, most)) / 2);
const aim = () => {
  if (element.matches(":disabled")) return { Err: "is disabled" };
  const [box] = element.getClientRects();
  if (!box || !element.checkVisibility({ visibilityProperty: true })) return { Err: "is hidden" };
  const point = [middle(box.left, box.right, innerWidth), middle(box.top, box.bottom, innerHeight)];
  const top = document.elementFromPoint(...point);
  if (!top) return { Err: "is out of the window" };
  return element.contains(top) ? { Ok: point } : { Err: `lies under ${top.cloneNode().outerHTML}` };
};
// What has just been drawn may still move to its place.
for (let tries = 0; tries < 3 && aim().Err; tries++) {
  element.scrollIntoView({ block: "nearest", inline: "nearest", behavior: "instant" });
  await drawn();
}
return aim();
