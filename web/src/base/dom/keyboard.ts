// Decides whether a key press belongs to a control, to the figure or to the page.

/** Whether the key belongs to the focused control. */
export function isTyping(e: KeyboardEvent): boolean {
  const target = e.composedPath()[0];
  if (target instanceof HTMLTextAreaElement || target instanceof HTMLSelectElement) return true;
  if (target instanceof HTMLInputElement && target.type === "range") return e.key.startsWith("Arrow");
  if (target instanceof HTMLInputElement) return target.type !== "checkbox" || e.key === " ";
  // Space and Enter activate a button. Letters and arrows remain shortcuts.
  return target instanceof HTMLButtonElement && (e.key === " " || e.key === "Enter");
}

/** Stops a key that the figure has used from reaching the page, where it might, for example, advance a slide deck. */
export function containKey(e: KeyboardEvent): void {
  if (e.defaultPrevented || isTyping(e)) e.stopPropagation();
}
