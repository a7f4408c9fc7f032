// The layout of the home page's figure: the heart of a sandbox's stage, and one button that starts its first incident.

import type { Stage } from "../../base/bridge/schema";
import { fill, h } from "../../base/dom/dom";
import type { Layout } from "../../figure/features";
import type { CommonParts } from "./layout";
import type { FigureOptions } from "../../figure/options";
import type { Hands, Part, View } from "../../model/view/view";
import { Caption } from "../../features/story/caption";
import { Words } from "../../base/words/sandbox";
import { IdlePause } from "../../features/sandbox/idle-pause";
import { incidentIcon, startIncident, type IncidentHost } from "../../features/actions/incident";
import { hasFault, renewAtLimit } from "../../features/sandbox/renewal";

/** What this layout needs from the figure. */
export interface HeroHost extends IncidentHost, Pick<Hands, "startOver"> {
  readonly element: HTMLElement;
  readonly options: FigureOptions;
  readonly opener: { open(text: string, at: string): Promise<unknown> };
}

const cropped = new WeakMap<Stage, Stage>();

/** Reduces a stage to the group of the first card in its thumbnail. Results are cached, because the renderer compares stages by identity. */
function crop(stage: Stage): Stage {
  const known = cropped.get(stage), group = stage.cards.find((c) => c.id === stage.thumbnail[0])?.group;
  if (known || !group) return known ?? stage;
  const part = { ...stage, cards: stage.cards.filter((c) => c.group === group), legend: [] };
  cropped.set(stage, part);
  return part;
}

/** The button that starts the incident, and afterwards starts over. The figure has the class "triggered" in between. */
class Trigger implements Part {
  readonly element = h("button", { type: "button", class: "ql-b trigger", click: () => void this.#press() });
  #broken: boolean | undefined;
  #busy = false;

  constructor(private readonly host: HeroHost) {}

  update(view: View): void {
    const incident = view.decl.sandbox?.incidents[0], broken = view.ending !== undefined || hasFault(view);
    renewAtLimit(view, this.host);
    if (!incident || broken === this.#broken) return;
    this.#broken = broken;
    this.host.element.classList.toggle("triggered", broken);
    fill(this.element, incidentIcon(broken ? "restart" : incident.icon), broken ? Words.startOver : incident.title);
  }

  async #press(): Promise<void> {
    const { host } = this, { player } = host;
    if (this.#busy || !player) return;
    this.#busy = true;
    await (this.#broken ? host.opener.open(host.options.text, host.options.at).then(() => host.player?.play()) : startIncident(host, 0));
    this.#busy = false;
  }
}

/** Lays out the figure. The page's note stands in place of the caption until the incident starts. */
export function hero(host: HeroHost, { hands, stage, narration, explanation, notice, playing }: CommonParts, more: Element | null): Layout {
  host.element.classList.add("hero");
  const caption = new Caption(hands, narration, explanation, true), trigger = new Trigger(host), idle = new IdlePause(host);
  const narrowed = (view: View): View => (view.frame.stage ? { ...view, frame: { ...view.frame, stage: crop(view.frame.stage) } } : view);
  const scene: Part = { element: stage.element, update: (view) => stage.update(narrowed(view)), steps: (view) => stage.steps(narrowed(view)) };
  return {
    content: [
      stage.element,
      h("div", { class: "story" }, h("div", { class: "invitation" }, h("slot", { name: "note" })), caption.element),
      notice.element,
      h("div", { class: "ql-ctl hero-bar" }, playing.element, trigger.element, more, idle.element),
    ],
    parts: [scene, caption, playing, trigger, idle],
  };
}
