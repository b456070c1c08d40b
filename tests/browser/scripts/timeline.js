// Returns the labels on the timeline that are clipped or overlap.
const complaints = [];
const box = (element) => element.getBoundingClientRect();
for (const band of document.querySelectorAll(".timeline-band")) {
  const words = band.querySelector(".timeline-words");
  if (words && box(words).right > box(band).right + 0.5) complaints.push(`${words.innerText} is cut`);
}
for (const kind of [".timeline-words", ".timeline-tick", ".timeline-sign"]) {
  const boxes = [...document.querySelectorAll(kind)].filter((element) => element.innerText || kind === ".timeline-sign");
  boxes.sort((one, other) => box(one).left - box(other).left);
  boxes.slice(1).forEach((element, nth) => {
    if (box(element).left < box(boxes[nth]).right - 0.5) {
      complaints.push(`${element.innerText || element.ariaLabel} overlaps ${boxes[nth].innerText}`);
    }
  });
}
return complaints;
