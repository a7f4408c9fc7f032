// The layout of a lesson's figure that the page can pin beside its text. The page sets its height, and the views share that.

import { menuButton } from "../../features/actions/menu-button";
import { h, setAttr } from "../../base/dom/dom";
import { isSystem } from "../../model/engine/program";
import type { Layout } from "../../figure/features";
import type { Figure } from "../../figure/figure";
import { Caption } from "../../features/story/caption";
import { Chapters } from "../../features/story/chapters";
import { Scoreboard } from "../../features/story/scoreboard";
import type { Part, View } from "../../model/view/view";
import { Words } from "../../base/words/player";
import { Words as Reading } from "../../base/words/reading";
import { behindCurtain } from "./curtain-stage";
import { compareButton, type CommonParts } from "./layout";
import { Panes, type PaneName } from "./panes";
import { trimming } from "./trim-stage";

/** The height of the row above a system's stage that opens its parts, in px. The build checks it against framed-figure.css. */
export const partsRowHeight = 52;

/** The height of a row of consoles with its padding, in px. Must match console.css. */
export const consolesHeight = 244;

/** The parts that a figure's view and tools add to the common ones. */
export interface ListedParts {
  readonly tools: Part | null;
  readonly panels: readonly Part[];
}

/** Consoles stand above the stage, in its pane. */
const paneOf = (view: string): PaneName => (view === "cluster" || view === "consoles" ? "cluster" : view === "spacetime" ? view : "details");

/** Bulk traffic is mostly not narrated, so after this many events a sentence may contradict the picture. */
const maxEventsSinceSentence = 40;

/** Whether the latest sentence says nothing about the present: there is none, it is about the run's set-up, or it is too old. */
function isOutdated({ run, k, t, decl, mine, playing }: View): boolean {
  const event = run.lines(k, 1)[0]?.event;
  if (event === undefined) return true;
  if (mine.has(event)) return false;
  const isSetUp = t > 0 && run.timeOf(event) === 0 && run.event(event)?.k === "action";
  const isOvertaken = decl.masses === true && k - event > maxEventsSinceSentence;
  return isSetUp || (isOvertaken && !playing);
}

/** Whether the playhead rests at least a millisecond after the latest sentence, which is then about something else. */
const isEarlier = ({ run, k, t, playing }: View): boolean => !playing && t - run.timeOf(run.lines(k, 1)[0]?.event ?? k) >= 1000;

/** The height that a stage has in a space, which it shares with the row of a system's parts. */
export const stageRoomIn = (space: number, { session }: View): number => space - (isSystem(session.module) ? partsRowHeight : 0);

/** At rest, a sentence beside the text is about the latest event, as after a step, and not about its chapter. */
export const atLatestEvent = (view: View): View => ({ ...view, stepped: !view.playing });

export function framed(figure: Figure, common: CommonParts, { tools, panels }: ListedParts, links: Element | null): Layout {
  const { stage, consoles, spacetime, narration, explanation, notice, playing } = common, { view = [], counters } = figure.options;
  const listed = view.length > 0 ? view : ["cluster", "narration", "spacetime"];
  const names = [...new Set(listed.filter((name) => name !== "narration").map(paneOf))];
  const results = listed.includes("results") && h("div", { class: "results-room" });
  const details = h("div", { class: "under" }, results, ...panels.map((part) => part.element));
  const hasConsoles = listed.includes("consoles"), hasStage = listed.includes("cluster");
  const cluster = hasConsoles ? h("div", {}, consoles.element, hasStage && stage.element) : stage.element;
  const contents = { cluster, spacetime: spacetime.element, details };
  const panes = new Panes(names.map((name) => [name, contents[name]]), () => figure.redraw());
  const scoreboard = counters?.length === 0 ? null : new Scoreboard(counters), tabs = names.length > 1 ? panes.tabs : null;
  const caption = new Caption(figure, narration, explanation, true), chapters = new Chapters(figure);
  const sentence: Part = {
    element: caption.element,
    update(now) {
      caption.update(atLatestEvent(now));
      narration.element.classList.toggle("outdated", isOutdated(now));
      setAttr(narration.element.querySelector(".at") ?? narration.element, "data-before", isEarlier(now) ? Reading.earlier : undefined);
    },
  };
  const breaking = tools && menuButton(figure, "break", Words.breaking, "cut", "narrow-only");
  const diagrams = [hasConsoles ? consoles : null, hasStage ? stage : null, names.includes("spacetime") ? spacetime : null];
  const trim = trimming(figure.options.hide ?? []);
  return {
    trim: (whole) => trim(behindCurtain(whole, figure.veil.client)),
    content: [
      links,
      tools?.element,
      (tabs ?? scoreboard) && h("div", { class: "top" }, tabs, scoreboard?.element),
      panes.element,
      h("div", { class: listed.includes("narration") ? "told" : "told silent" }, h("div", {}, caption.element, notice.element)),
      h("div", { class: "ql-ctl bar" },
        playing.element, breaking, compareButton(figure, figure.options),
        chapters.element, h("slot", { name: "steps" }), h("slot", { name: "acts" }),
      ),
    ],
    parts: [tools, panes, scoreboard, ...diagrams, sentence, ...panels, playing, chapters].filter((part) => part !== null),
    stageRoom: (now) => Math.max(1, stageRoomIn(panes.stageRoom - (hasConsoles ? consolesHeight : 0), now)),
    bringToFront: (name) => panes.select(name === undefined ? undefined : paneOf(name)),
  };
}
