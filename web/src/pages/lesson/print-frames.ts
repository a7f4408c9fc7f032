// On paper, a figure that follows the text shows its first frame, and not the step at which the reader happened to leave it.

/** It must be called before the figures are live, which removes their first frames. */
export function printFirstFrames(article: HTMLElement): void {
  for (const first of article.querySelectorAll("ql-spread ql-first")) {
    const lab = first.parentElement;
    addEventListener("beforeprint", () => {
      if (first.isConnected || !lab?.hasAttribute("data-guided")) return;
      lab.before(first);
      addEventListener("afterprint", () => first.remove(), { once: true });
    });
  }
}
