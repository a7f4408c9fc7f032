// The pins above the timeline that say who did what: "Guest 2 crashed n1".

import { fill, h, setAttr } from "../../base/dom/dom";
import { Width } from "../../base/dom/width";
import { textWidth } from "../../drawing/draw/measure";
import type { Author, View } from "../../model/view/view";
import { Scale } from "../../model/playback/scale";
import * as Say from "../../base/words/presence";
import { Words } from "../../base/words/presence";
import { avatar, moreAvatars } from "./avatar";
import { layOutPins, maxAvatars, type Pin } from "./pin-layout";

/** A label's font size, and the widths at which its name and its phrase are truncated, in px. They match room-presence.css. */
const fontSize = 12.5, maxNameWidth = 96, maxPhraseWidth = 220;
/** A merged pin's tooltip lists this many of its latest actions. */
const maxListed = 5;

interface Action {
  readonly event: number;
  readonly x: number;
  readonly author: Author;
}

interface Drawn {
  readonly button: HTMLElement;
  /** What the button's content was drawn from. */
  key: string;
  /** The text to show when it is pressed. */
  text: string;
}

export class ActionPins {
  readonly element = h("div", { "class": "action-pins", "role": "group", "aria-label": Words.actions });
  readonly #width: Width;
  /** The pins by their first event. They are reused, so that one keeps its focus and tooltip while the run plays. */
  readonly #drawn = new Map<number, Drawn>();
  #inputs: readonly unknown[] = [];

  /** tell shows a pin's full text, since a touch screen has no tooltips. */
  constructor(resized: () => void, private readonly tell: (text: string) => void) {
    this.#width = new Width(this.element, resized);
  }

  /** events returns those that get a pin. phraseOf says what a person did to cause an event. */
  update(view: View, events: () => readonly number[], phraseOf: (event: number) => string): void {
    const { run, authors, mine, story } = view, scale = new Scale(view), width = this.#width.told;
    // An endless run's scale grows with it. Following it in steps of 0.2% is enough.
    const inputs = [run, run.version, authors, story?.chapters, story?.stretches, width, Math.round(500 * Math.log(scale.end))];
    if (!width || inputs.every((x, i) => x === this.#inputs[i])) return;
    this.#inputs = inputs;
    const actions = events().flatMap((event): Action[] => {
      const author = authors?.get(event);
      return author ? [{ event, author, x: scale.place(run.timeOf(event)) * width }] : [];
    });
    const name = ({ event, author }: Action): string => (mine.has(event) ? Words.you : author.name);
    const phrase = ({ event }: Action): string => phraseOf(event);
    const pins = layOutPins(actions, width, (a) => Math.min(maxNameWidth, textWidth(name(a), fontSize, true)) + Math.min(maxPhraseWidth, textWidth(` ${phrase(a)}`, fontSize)) + 4);
    const firsts = new Set(pins.map((pin) => pin.actions[0]?.event));
    for (const [event, { button }] of this.#drawn) if (!firsts.has(event) && this.#drawn.delete(event)) button.remove();
    pins.forEach((pin, i) => {
      const first = pin.actions[0] ?? pin.latest, drawn = this.#take(first.event), { button } = drawn, unlisted = pin.actions.length - maxListed;
      const lines = [...(unlisted > 0 ? [Say.earlier(unlisted)] : []), ...pin.actions.slice(-maxListed).map((a) => Say.did(name(a), phrase(a)))];
      const key = JSON.stringify([lines, pin.label?.leftward, [...pin.authors].map((a) => a.tag)]);
      if (key !== drawn.key) {
        [drawn.key, drawn.text] = [key, lines.join("; ")];
        setAttr(button, "title", lines.join("\n"));
        setAttr(button, "aria-label", drawn.text);
        fill(button, ...avatarsOf(pin, mine), pin.label && h("span", { class: pin.label.leftward ? "leftward" : undefined }, h("bdi", {}, name(pin.latest)), h("span", {}, phrase(pin.latest))));
      }
      button.style.left = `${pin.left.toFixed(1)}px`;
      button.style.setProperty("--stem", `${(first.x - pin.left).toFixed(1)}px`);
      button.style.setProperty("--room", `${Math.floor(pin.label?.room ?? 0)}px`);
      if (!button.parentNode) this.element.insertBefore(button, this.element.children[i] ?? null);
    });
  }

  #take(event: number): Drawn {
    const drawn: Drawn = this.#drawn.get(event) ?? { button: h("button", { type: "button", click: () => this.tell(drawn.text) }), key: "", text: "" };
    this.#drawn.set(event, drawn);
    return drawn;
  }
}

function avatarsOf({ actions, authors }: Pin<Action>, mine: ReadonlySet<number>): HTMLElement[] {
  const me = actions.find((a) => mine.has(a.event))?.author, shown = [...authors].slice(authors.size > maxAvatars ? 1 - maxAvatars : 0);
  return [...(shown.length < authors.size ? [moreAvatars(authors.size - shown.length)] : []), ...shown.map((author) => avatar(author, author === me))];
}
