// The full player's end card: the answer, the steps that led to it, and what to do next. It heads the side column, or follows the stage
// where there is only one column.

import type { Recovery } from "../../base/bridge/schema";
import { fill, h, setAttr, setText } from "../../base/dom/dom";
import { abroad } from "../../base/dom/site";
import { icon } from "../../drawing/draw/index";
import { richText } from "../../figure/narration";
import type { Hands, Part, View } from "../../model/view/view";
import { incidentIcon } from "../actions/incident";
import { startRepair, type RepairHost } from "../actions/repair";
import * as Say from "../../base/words/end-card";
import { Words } from "../../base/words/end-card";
import { rerunWith, Words as Story } from "../../base/words/story";
import type { Explanation } from "./explanation";
import type { Card } from "../../model/view/paced";
import { relatedLinks } from "./related";
import { StepList } from "./step-list";
import { outcomeClasses, verdictIcon } from "./verdict";

/** What the card needs from the figure, besides its commands. */
interface Host extends RepairHost {
  readonly element: HTMLElement;
  /** Why this user can't change the run; undefined if they can. */
  readonly refuses: string | undefined;
  redraw(): void;
}

/** The elements that the card stands next to. */
interface Places {
  readonly side: HTMLElement;
  readonly scene: HTMLElement;
  /** In an embedded figure, the card stays in side, and never scrolls the page. */
  readonly embedded?: boolean;
  /** A sandbox adds its advice to the fix, and makes the fix in a pasted configuration too. */
  readonly fixer?: { readonly advice: HTMLElement; rerun(fix: string): void } | undefined;
}

/** The card counts as out of view in this much of the window's foot, in px. The playback bar covers most of it. */
const covered = 190;
/** The most characters that fit the shortcut's two lines. */
const maxShortcutLength = 32;

const button = (style: string, click: () => void, ...content: (Node | string)[]): HTMLElement =>
  h("button", { type: "button", class: `ql-b ${style}`, click }, ...content);

export class EndCard implements Part {
  readonly #answer = h("div", { class: "answer", tabindex: -1 });
  readonly #steps = new StepList((index) => this.#go(index));
  readonly #why = h("section", { class: "steps" }, h("h2", { class: "ql-h" }, Words.why, h("small", {}, Words.whyHint)), this.#steps.element);
  readonly #reruns = h("p", { class: "reruns" });
  readonly #fix = button("fix", () => this.#rerun());
  readonly #choices = h("div", { class: "choices" });
  readonly #next = h("section", { class: "next" }, h("h2", { class: "ql-h" }, Words.next), this.#choices);
  readonly #back = button("back", () => this.explanation.setClosed(true), icon("right"), Words.back);
  readonly #reopen = button("reopen", () => this.explanation.setClosed(false));
  readonly element = h("section", { class: "end-card full", role: "group", "aria-label": Words.outcome, hidden: true },
    this.#back, this.#reopen, this.#answer, this.#why, this.#next);
  /** In one column, or while a room's drawer covers the card, it repeats the answer or the current step over the narration while the card is out of view. */
  readonly banner = button("banner", () => this.#reveal());
  /** On a phone, it repeats the card's main choice in the playback bar. */
  readonly shortcut = button("shortcut", () => this.#choices.querySelector<HTMLElement>(".main")?.click());
  /** Announces the answer. A live region must be in the page before its text is. */
  readonly status = h("div", { class: "ql-vh", role: "status" });
  #view: View | undefined;
  #outcomeKey = "";
  #stateKey = "";

  /** sandbox: the card takes the place of the incidents and settings. */
  constructor(
    private readonly host: Host, private readonly hands: Hands, private readonly explanation: Explanation,
    private readonly places: Places, private readonly sandbox: boolean,
  ) {
    this.banner.hidden = this.shortcut.hidden = true;
    places.side.prepend(this.element);
    const inView = new Set<Element>(), observer = new IntersectionObserver((entries) => {
      for (const e of entries) inView[e.isIntersecting ? "add" : "delete"](e.target);
      this.banner.toggleAttribute("data-redundant", inView.size > 0);
    }, { rootMargin: `0px 0px -${covered}px` });
    for (const e of this.element.children) observer.observe(e);
  }

  update(view: View): void {
    const { element, places: { side, scene, embedded } } = this, { card } = view, justEnded = card && this.#view?.playing;
    this.#view = view;
    // Every part draws in the frame in which playback stops. Together with the card, that would be a long task on a phone.
    if (justEnded) return this.host.redraw();
    const oneColumn = !embedded && (view.narrow || this.host.element.classList.contains("mid")), replaces = this.sandbox && !oneColumn && !view.decl.recording;
    if (oneColumn === (element.parentElement === side)) {
      if (oneColumn) scene.after(element);
      else side.prepend(element);
    }
    // Steps that arrive late don't make it a new card.
    const outcomeKey = card ? JSON.stringify({ ...card.outcome, steps: undefined, pending: undefined }) : "";
    const stateKey = JSON.stringify([card?.outcome, card?.fix, card?.reruns, card?.step, card?.closed, replaces]);
    if (stateKey === this.#stateKey) return;
    const { activeElement } = element.getRootNode() as ShadowRoot, focused = activeElement?.closest(".end-card, .side, .shortcut") && activeElement;
    const closed = replaces && card?.closed === true, fresh = outcomeKey !== this.#outcomeKey;
    [this.#outcomeKey, this.#stateKey] = [outcomeKey, stateKey];
    const restore = card && !fresh ? this.#holdChoices(oneColumn ? window : side) : undefined;
    element.hidden = this.banner.hidden = !card;
    this.#back.hidden = !replaces;
    side.classList.toggle("replaced", replaces && card !== undefined && !closed);
    setAttr(element, "class", `end-card full${card ? ` ended ${outcomeClasses(card.outcome)}` : ""}${closed ? " closed" : ""}`);
    if (card && fresh) this.#draw(card, view);
    if (card) this.#drawState(card, view);
    else for (const e of [this.#answer, this.#choices, this.status]) fill(e);
    this.#steps.update(view);
    restore?.();
    const main = this.#choices.querySelector(".main"), name = main?.textContent ?? "";
    setText(this.shortcut, main === this.#fix && name.length > maxShortcutLength ? Words.rerunWithFix : name);
    this.shortcut.hidden = !main;
    // A room puts its panels at the head of the column.
    if (card && fresh && !oneColumn && view.session.shared && element.previousSibling) side.prepend(element);
    // In one column the side column doesn't scroll, and setting its position would force a layout.
    if (card && fresh && !oneColumn) side.scrollTop = 0;
    // The focus follows when the control that had it goes away.
    if (focused && !focused.getClientRects().length) (!card ? this.host.element : closed ? this.#reopen : this.#answer).focus({ preventScroll: true });
  }

  /**
   * The steps and the fix arrive above the other choices. If the reader may be about to press one of those, this returns a function that
   * scrolls them back to where they are now.
   */
  #holdChoices(scroller: Window | Element): (() => void) | undefined {
    const last = this.#choices.lastElementChild, bottom = last?.getBoundingClientRect().bottom;
    if (!last || !bottom) return undefined;
    const foot = scroller instanceof Element ? scroller.getBoundingClientRect().bottom : innerHeight - covered;
    const underFinger = matchMedia("(hover: none)").matches && (this.#choices.querySelector("button")?.getBoundingClientRect().top ?? foot) < foot;
    if (!underFinger && !this.#next.matches(":hover")) return undefined;
    return () => scroller.scrollBy({ top: (last.getBoundingClientRect().bottom || bottom) - bottom, behavior: "instant" });
  }

  #draw({ outcome }: Card, { nodes, decl }: View): void {
    const { hands } = this, { kind, verdict, label, title, text, why, steps = [], pending, recover, compare } = outcome;
    fill(this.#answer, h("p", { class: "label" }, verdictIcon(verdict), label), h("h2", {}, richText(title, nodes)),
      ...text.split("\n").map((line) => line && h("p", {}, richText(line, nodes))));
    setText(this.status, [label, title, text].filter(Boolean).map((s) => s.replaceAll("`", "").replace(/\.$/, "")).join(". "));
    fill(this.#reopen, verdictIcon(verdict), h("span", {}, Say.showAnswer(label)), icon("right"));
    // The next steps change the run.
    this.#next.hidden = this.host.refuses !== undefined || decl.recording !== undefined;
    if (this.#next.hidden) return;
    const links = (["lesson", "lab"] as const).flatMap((of) => relatedLinks(this.host.element, of).slice(0, 1));
    const others = abroad ? [] : (compare?.others ?? []);
    // No repair undoes harm, so after harm the main choice is the rerun. That arrives late, at the head of the list.
    const sign = recover?.icon ?? decl.sandbox?.incidents[recover?.incident ?? -1]?.icon ?? "";
    const repair = recover && button(verdict === "broken" ? "" : "main", () => this.#recover(recover), incidentIcon(sign), recover.title);
    fill(this.#choices,
      this.#reruns,
      this.places.fixer?.advice,
      repair,
      kind === "limit" && button("main", () => this.#startOver(), Story.startOver),
      !steps.length && !pending && why !== undefined && button("", () => this.#go(0), Story.showWhy),
      others.length > 0 && h("div", { class: "others", role: "group", "aria-label": compare?.title }, h("span", {}, compare?.title),
        ...others.map((o) => h("a", { class: "ql-b", href: `/play/${o.protocol}?incident=${encodeURIComponent(o.incident)}` }, o.label))),
      kind !== "limit" && !recover && (this.sandbox ? button("", () => this.#startOver(), Words.anotherIncident) : button("", () => this.#replay(), Words.watchAgain)),
      h("div", { class: "links" }, h("div", {}, ...links), button("quiet", () => hands.link(), icon("link"), Story.copyLink)),
    );
  }

  /** Draws what changes while the card shows, and leaves the other controls and the focus where they are. */
  #drawState({ outcome: { verdict, label, title, steps = [], recover }, fix, reruns = "", step }: Card, { nodes }: View): void {
    this.#why.hidden = !steps.length;
    fill(this.#reruns, reruns && richText(reruns, nodes));
    setText(this.#fix, fix ? rerunWith(fix.label) : "");
    this.#fix.classList.toggle("main", !recover || verdict === "broken");
    if (!fix) this.#fix.remove();
    else if (this.#fix.parentNode !== this.#choices) this.#reruns.before(this.#fix);
    const current = steps[step ?? -1];
    setAttr(this.banner, "class", `ql-b banner ${verdict ?? ""}`);
    fill(this.banner, current ? h("b", { class: "disc" }, String((step ?? 0) + 1)) : verdictIcon(verdict),
      h("span", {}, !current && label && h("span", { class: "label" }, `${label}: `), richText(current?.text ?? title, nodes)), icon("down"));
  }

  #reveal(): void {
    this.element.dispatchEvent(new Event("ql-uncover", { bubbles: true, composed: true }));
    this.#answer.scrollIntoView({ block: "start" });
  }

  #go(step: number): void {
    const outcome = this.#view?.card?.outcome, { scene, embedded } = this.places;
    if (outcome) this.explanation.go(outcome, step);
    if (embedded) return;
    // The pin is drawn in the next frame. A tall stage may have it out of view.
    requestAnimationFrame(() => requestAnimationFrame(() => {
      const pin = scene.querySelector(".callout.is-lit");
      const diagram = this.host.element.querySelector(".cited .st");
      (diagram ?? pin ?? scene).scrollIntoView({ block: "nearest" });
    }));
  }

  /** The repair applies at the end of the story, whichever step the reader is looking at. */
  #recover(repair: Recovery): void {
    const end = this.#view?.story?.end;
    if (end !== undefined) this.hands.seek(end);
    this.#showStage();
    void startRepair(this.host, repair);
  }

  #rerun(): void {
    const fix = this.#view?.card?.fix;
    if (!fix) return;
    this.#showStage();
    if (this.places.fixer) this.places.fixer.rerun(fix.settings);
    else void this.hands.vary(fix.settings);
  }

  /** A sandbox on a phone has everything for watching a run on its first screen. */
  #showStage(): void {
    if (this.places.embedded) return;
    if (this.sandbox && this.#view?.narrow) scrollTo(0, 0);
    else this.places.scene.scrollIntoView({ block: "nearest" });
  }

  #startOver(): void {
    this.#showStage();
    void this.hands.startOver();
  }

  #replay(): void {
    this.#showStage();
    this.hands.show(0);
    this.hands.toggle();
  }
}
