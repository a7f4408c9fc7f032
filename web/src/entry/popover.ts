// A polyfill for the popover attribute. Safari before 17 and Firefox before 125 don't support it, so there a class marks the open popover.
// iOS before 18.3 doesn't close a popover on a tap outside it.

const supported = "popover" in HTMLElement.prototype;

/** The popover that the clicked element toggles. */
function targetOf(e: Event): HTMLElement | null {
  const id = e.target instanceof Element ? e.target.closest("[popovertarget]")?.getAttribute("popovertarget") : undefined;
  return id ? document.getElementById(id) : null;
}

function setOpen(box: HTMLElement, open: boolean): void {
  if (supported) {
    box.hidePopover();
    return;
  }
  box.classList.toggle("open", open);
  box.dispatchEvent(Object.assign(new Event("toggle"), { newState: open ? "open" : "closed" }));
}

/** Closes open popovers, except one that the event targets. */
function dismiss(e: Event): void {
  for (const box of document.querySelectorAll<HTMLElement>(supported ? ":popover-open" : "[popover].open")) {
    if (box !== targetOf(e) && !e.composedPath().includes(box)) setOpen(box, false);
  }
}

// iOS fires no click events on non-interactive elements.
document.addEventListener("pointerdown", dismiss);
if (!supported) {
  document.addEventListener("click", (e) => {
    const box = targetOf(e);
    if (box) setOpen(box, !box.classList.contains("open"));
  });
  document.addEventListener("keydown", (e) => {
    if (e.key === "Escape") for (const box of document.querySelectorAll<HTMLElement>("[popover].open")) setOpen(box, false);
  });
}

export {};
