// The default layout of a small figure, with controls to inject faults and step. See whole-player.ts and lesson-figure.ts for the other
// layouts.

import { menuButton } from "../../features/actions/menu-button";
import { h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import type { KeyHands } from "../../features/actions/keys";
import type { Layout } from "../../figure/features";
import type { Narration } from "../../figure/narration";
import type { Notice } from "../../figure/notice";
import type { SpaceTime } from "../../figure/spacetime";
import type { Cluster } from "../../figure/cluster";
import type { PlayBar } from "../../figure/play-buttons";
import { Caption } from "../../features/story/caption";
import { Chapters } from "../../features/story/chapters";
import type { Explanation } from "../../features/story/explanation";
import { Scene } from "../../features/story/scene";
import type { Part } from "../../model/view/view";
import { Words } from "../../base/words/player";

/** The parts that every layout uses. */
export interface CommonParts {
  readonly hands: KeyHands;
  readonly stage: Cluster;
  readonly consoles: Part;
  readonly narration: Narration;
  readonly explanation: Explanation;
  readonly notice: Notice;
  readonly spacetime: SpaceTime;
  readonly playing: PlayBar;
}

export interface LayoutOptions {
  /** Two branches that the Compare button shows side by side. */
  readonly compare?: readonly string[] | undefined;
  /** Another scenario that the Compare button shows next to this one. */
  readonly against?: string | undefined;
}

export function small({ hands, stage, consoles, narration, explanation, notice, spacetime, playing }: CommonParts, options: LayoutOptions, more: Element | null): Layout {
  const chapters = new Chapters(hands), caption = new Caption(hands, narration, explanation), scene = new Scene(stage.element, caption);
  return {
    content: [
      consoles.element,
      scene.element,
      notice.element,
      spacetime.element,
      h("div", { class: "ql-ctl bar" }, playing.element, chapters.element, menuButton(hands, "crash", Words.crashANode, "crash", "acting"), menuButton(hands, "cut", Words.cutTheNetwork, "cut", "acting"), compareButton(hands, options), more),
    ],
    parts: [consoles, scene, stage, caption, spacetime, playing, chapters],
  };
}

/** The Compare button, if the author has named two branches or another scenario. */
export function compareButton(hands: KeyHands, { compare: [left, right] = [], against }: LayoutOptions): Element | null {
  if (!against && !(left && right)) return null;
  return h("button", { type: "button", class: "ql-b compares", click: () => (against ? hands.against(against) : hands.compare(left, right)) }, icon("compare"), Words.compare);
}
