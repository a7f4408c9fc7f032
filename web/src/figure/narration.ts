// The narration: a headline about the event that matters most, with other recent events in smaller type.

import { fill, h } from "../base/dom/dom";
import type { Nodes } from "../model/engine/names";
import { prose } from "../model/engine/sentences";
import { moment } from "../model/engine/time";
import { narrate } from "./headline";
import { chapterAt } from "../model/view/paced";
import type { Part, View } from "../model/view/view";
import { Words } from "../base/words/player";
import * as Say from "../base/words/player";

/** During playback, a routine sentence stays at least this long, in real ms. */
const minReadingMs = 600;

/** A headline with more characters than this doesn't fit on one line of the full player, so it gets smaller type. */
const longSentence = 92;

export class Narration implements Part {
  readonly element = h("div", { class: "narr", role: "group", "aria-label": Words.narration });
  #renderedKey = "";
  #renderedAt = 0;
  #chapter = 0;

  constructor(
    /** How many other lines to show besides the headline. */
    private readonly past: number,
  ) {}

  update(view: View): void {
    // At the start of the run, show the scenario's description.
    const text = view.k <= view.session.first && !view.decl.recording ? description(view.session.text) : "";
    const all = narrate(view, text ? 0 : this.past);
    // Without the expert tools there is one line: the headline, or the event that the reader has stepped to.
    const one = this.element.closest(".plain") && ((!view.stepped && view.card?.step === undefined && all.find((s) => s.large)) || all.at(-1));
    const lines = one ? [{ ...one, large: true }] : all, key = JSON.stringify([lines, text, view.nodes.size]), now = performance.now();
    const chapter = chapterAt(view.story?.chapters ?? [], view.k);
    if (key === this.#renderedKey || (view.playing && view.auto && chapter === this.#chapter && now < this.#renderedAt + minReadingMs)) return;
    [this.#renderedKey, this.#renderedAt, this.#chapter] = [key, now, chapter];
    const paragraphs = lines.map(({ event, t, text: said, large }) => {
      const by = view.authors?.get(event);
      return h("p", { class: !large ? "ql-say past" : said.length > longSentence ? "ql-say long" : "ql-say" }, h("span", { class: "at" }, moment(t)), by && !view.mine.has(event) ? h("bdi", { class: "by" }, by.name) : null, richText(said, view.nodes));
    });
    fill(this.element, text ? h("p", { class: "ql-say past about" }, prose(text, view.nodes)) : null, ...(paragraphs.length ? paragraphs : [h("p", { class: "ql-say past" }, openingLine(view))]));
  }
}

/** A text without its program, whose comments are about the code. It is a short form of scenarioOf, which would enlarge the first download. */
const belowProgram = (text: string): string => text.split(/^====\n/m)[1] ?? text;

/** The text of a scenario's "# Title:" line; undefined if it has none. */
export const scenarioTitle = (scenario: string): string | undefined => /^# *Title: *(.+)/.exec(belowProgram(scenario))?.[1];

/** A scenario's description: the first paragraph of its opening comment, without the title. */
export function description(scenario: string): string {
  const text = belowProgram(scenario).replace(/^# *Title:.*\n/, "");
  const head = text.split("\n").slice(0, text.split("\n").findIndex((l) => !l.startsWith("#")));
  const lines = head.map((l) => l.replace(/^#+\s*/, "")), end = lines.indexOf("");
  return lines.slice(0, end < 0 ? lines.length : end).join(" ");
}

/** richText renders text with its node IDs styled, and with settings in backticks as code. */
export function richText(text: string, nodes: Nodes): DocumentFragment {
  if (nodes.verbatim) return prose(text, nodes);
  const out = document.createDocumentFragment();
  out.append(...text.replace(/(\d) (m?s)\b/g, "$1\u00a0$2").split("`").map((part, i) => (i % 2 ? h("code", {}, part) : prose(part, nodes))));
  return out;
}

function openingLine(view: View): string {
  const n = view.frame.nodes.length;
  return Say.started(n);
}
