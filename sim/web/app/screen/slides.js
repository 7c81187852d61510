// Saves the first screen as SVG or PNG, and prints one step on each page. Slides have one size on all devices.
import { addButton, make } from "../common/dom.js";
import { FirstScreen } from "./first_screen.js";
import { copyToSvg } from "./svg_copy.js";

const PNG_SCALE = 2;

/** @param {HTMLElement} parent @param {FirstScreen} screen @param {number} t @param {number} step */
function addSlide(parent, screen, t, step) {
  const slide = new FirstScreen(make(parent, "div", "slide"), { heading: "h2" });
  slide.prefersChart = screen.prefersChart;
  slide.show(screen.run, { runs: screen.runs, title: screen.title.textContent ?? "", t, choice: screen.choice });
  slide.moveTo(t, step);
  return slide;
}

/**
 * A data URL with the SVG image of the screen.
 * @param {FirstScreen} screen
 */
function svgUrl(screen) {
  const { root, title } = addSlide(document.body, screen, screen.t, screen.step);
  const text = copyToSvg(root, title.textContent ?? "");
  root.remove();
  return "data:image/svg+xml;charset=utf-8," + encodeURIComponent(text);
}

/** @param {HTMLImageElement} image */
async function pngUrl(image) {
  await image.decode();
  const canvas = document.createElement("canvas");
  canvas.width = PNG_SCALE * image.naturalWidth;
  canvas.height = PNG_SCALE * image.naturalHeight;
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.toDataURL("image/png");
}

/** @param {FirstScreen} screen @param {string} extension @param {string} url */
function save(screen, extension, url) {
  const name = `kafkasim ${screen.run.label} step ${String(screen.step + 1).padStart(2, "0")}`;
  const link = document.createElement("a");
  link.download = `${name.replace(/\W+/g, "-")}.${extension}`;
  link.href = url;
  link.click();
}

/**
 * Shows the current step as a picture, with buttons that save it.
 * @param {HTMLDialogElement} dialog @param {FirstScreen} screen
 */
export function showSlideDialog(dialog, screen) {
  screen.pause();
  dialog.textContent = "";
  const bar = make(dialog, "p", "bar-of-buttons");
  const image = make(dialog, "img");
  const refresh = () => {
    image.src = svgUrl(screen);
    image.alt = screen.sentence.textContent ?? "";
  };
  const move = (/** @type {number} */ steps) => {
    screen.goToStep(screen.step + steps);
    refresh();
  };
  addButton(bar, "Save as SVG", "save-svg", () => save(screen, "svg", image.src));
  addButton(bar, "Save as PNG", "save-png", async () => save(screen, "png", await pngUrl(image)));
  addButton(bar, "Print all steps", "print", () => print());
  addButton(bar, "Previous step", "previous-slide", () => move(-1));
  addButton(bar, "Next step", "next-slide", () => move(1));
  addButton(bar, "Close", "close", () => dialog.close());
  refresh();
  if (!dialog.open) dialog.showModal();
}

/**
 * Makes the browser print the steps of the screen's run instead of the page, while the screen is visible.
 * @param {FirstScreen} screen
 */
export function printAsSlides(screen) {
  const pages = make(document.body, "div", "slides");
  addEventListener("beforeprint", () => {
    pages.textContent = "";
    if (!screen.run || !screen.root.clientWidth) return;
    const { steps, frames } = screen.diagram;
    steps.forEach((step, i) => addSlide(pages, screen, frames[step.frame].t, i));
  });
  addEventListener("afterprint", () => pages.replaceChildren());
}
