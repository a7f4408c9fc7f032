// A button among the figure's controls that appears when the figure is taller than its pane. Many systems hide scrollbars.

import { h, setText } from "../../base/dom/dom";
import { Words } from "../../base/words/lab";

export function offerScrolling(pane: HTMLElement, figure: HTMLElement): void {
  // Only the controls' padding is cut off by this many px.
  const slack = 8, below = (): boolean => pane.scrollHeight - pane.clientHeight - pane.scrollTop > slack;
  const button = h("button", { type: "button", class: "ql-b", id: "lab-scroll", slot: "again", hidden: true, click: () => pane.scrollTo({ top: below() ? pane.scrollHeight : 0 }) });
  const update = (): void => {
    button.hidden = pane.scrollHeight - pane.clientHeight <= slack;
    figure.classList.toggle("cut-off", below());
    setText(button, below() ? Words.scrollDown : Words.scrollUp);
  };
  const resized = new ResizeObserver(update);
  resized.observe(pane);
  resized.observe(figure);
  pane.addEventListener("scroll", update);
  figure.append(button);
}
