// Keeps the controls of a challenge's figure in the window while it loads.

import { inSight, type Lab } from "./figures";

/**
 * A new figure grows as its parts load, which can push its controls out of the window. For a moment, or until the reader does anything,
 * this brings them back, with as much of the figure's top as fits. first and last are the ends of the controls; the first may be pinned
 * to the bottom of the window, and then that is enough.
 */
export function keepInView(lab: Lab, first: Element, last: Element): void {
  const observer = new ResizeObserver(() => {
    const whole = lab.closest("figure") ?? lab;
    (whole.getBoundingClientRect().height <= innerHeight ? whole : lab).scrollIntoView({ block: "start" });
    if (!inSight(first)) last.scrollIntoView({ block: "nearest" });
  });
  const inputs = ["wheel", "pointerdown", "keydown", "click"];
  const stop = (): void => {
    observer.disconnect();
    for (const input of inputs) removeEventListener(input, stop, true);
  };
  observer.observe(lab);
  // What is added above the figure moves it without resizing it.
  observer.observe(document.body);
  for (const input of inputs) addEventListener(input, stop, { capture: true, passive: true });
  setTimeout(stop, 3000);
}
