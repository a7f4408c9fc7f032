// Numbers of the text that the reader's own run counts: beside those that were published, and as they come about.

import { alive, labOf } from "./figures";

export function serveTallies(article: HTMLElement): void {
  for (const tally of article.querySelectorAll<HTMLElement>("[data-count]")) {
    const lab = labOf(tally.dataset["figure"]), { from = "", count = "", says = "" } = tally.dataset;
    if (!lab) continue;
    const tell = (): void => {
      let n = 0;
      for (const e of lab.conductor?.events ?? []) {
        for (const { kind, arg = "" } of (e.n === from && e.sends) || []) if (kind === count && arg.startsWith(says)) n++;
        // What is told in sums has no words of its own.
        for (const [sender, , kind, , many] of (!says && e.flows) || []) if (sender === from && kind === count) n += many;
      }
      const text = String(n);
      if (tally.textContent !== text) tally.textContent = text;
    };
    void alive(lab).then(tell);
    lab.addEventListener("ql-moment", tell);
  }
}
