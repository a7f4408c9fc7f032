// In print, each figure is followed by its scenario: the page's own with its transcript or, if the reader has changed the run, the current
// one.

interface Run {
  /** The original and the current scenario, both as the engine prints them. */
  first: string;
  now: string;
}

const runs = new WeakMap<EventTarget, Run>();

function swapTexts(swap: (pre: Element, lab: Element) => string | undefined): void {
  for (const lab of document.querySelectorAll("quorum-lab")) {
    const pre = lab.querySelector('[slot="text"]'), text = pre ? swap(pre, lab) : undefined;
    if (pre && text !== undefined) pre.textContent = text;
  }
}

export function servePrint(): void {
  const originals = new WeakMap<Element, string>();
  document.addEventListener("ql-moment", (e) => {
    const lab = e.target, { text } = (e as CustomEvent<{ text: string }>).detail;
    if (lab) runs.set(lab, { first: runs.get(lab)?.first ?? text, now: text });
  });
  addEventListener("beforeprint", () => swapTexts((pre, lab) => {
    const run = runs.get(lab);
    if (!run || run.first === run.now) return undefined;
    originals.set(pre, pre.textContent ?? "");
    return run.now;
  }));
  addEventListener("afterprint", () => swapTexts((pre) => {
    const text = originals.get(pre);
    originals.delete(pre);
    return text;
  }));
}
