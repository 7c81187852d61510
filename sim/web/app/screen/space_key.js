// Space plays or pauses the visible screen, whatever has the focus. Enter activates the focused control.
// Space also presses a button inside an element with the attribute `data-takes-space`.

const TEXT_FIELDS = "textarea, input:not([type=checkbox], [type=radio], [type=range], [type=file])";

/** @param {{root: HTMLElement, run?: unknown, togglePlay: () => void}} screen */
export function playOnSpace(screen) {
  /** @param {KeyboardEvent} event */
  const handle = event => {
    const { target, key, type } = event;
    const isVisible = screen.run && screen.root.clientWidth && getComputedStyle(screen.root).visibility === "visible";
    if (!isVisible || event.ctrlKey || event.metaKey || event.altKey || document.querySelector("dialog[open]")) return;
    if (target instanceof Element && target.matches(`${TEXT_FIELDS}, [data-takes-space] button`)) return;
    const isPress = type === "keydown" && !event.repeat;
    if (key === "Enter" && isPress && target instanceof HTMLInputElement && target.type === "checkbox") target.click();
    if (key !== " ") return;
    event.preventDefault();  // some browsers press a button when the key is released
    event.stopPropagation();
    if (isPress) screen.togglePlay();
  };
  addEventListener("keydown", handle, true);
  addEventListener("keyup", handle, true);
}
