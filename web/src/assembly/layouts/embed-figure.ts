// The layout of a figure with the parts that its author lists, and of every figure in an iframe that is not compact. Nothing that a reader
// acts on has to be scrolled to within it: see embed-views.ts.

import css from "../../../styles/embed-figure.css";
import { h } from "../../base/dom/dom";
import { Width } from "../../base/dom/width";
import { Words } from "../../base/words/player";
import { menuButton } from "../../features/actions/menu-button";
import type { SandboxHost } from "../../features/sandbox/host";
import { Sandbox } from "../../features/sandbox/sandbox";
import { Caption } from "../../features/story/caption";
import { Chapters } from "../../features/story/chapters";
import { EndCard } from "../../features/story/end-card";
import { RepairButton } from "../../features/story/repair-button";
import { Scoreboard } from "../../features/story/scoreboard";
import { Code } from "../../figure/code";
import type { Layout } from "../../figure/features";
import { StageCharts } from "../../figure/stage-charts";
import type { Part } from "../../model/view/view";
import { EmbedViews } from "./embed-views";
import type { CommonParts } from "./layout";

/** Below this width, in px, the incidents open from a button, as on a phone. */
const tightBelow = 520;

/** Styles added to those that all figures share. */
export const styles = (): Promise<CSSStyleSheet> => new CSSStyleSheet().replace(css);

/** A part that gets the end card only while a condition holds. */
const withCardIf = (holds: () => boolean, part: Part): Part => ({
  element: part.element,
  update: ({ card, ...view }) => part.update(card && holds() ? { ...view, card } : view),
});

/** The stage and the views that go with it, and their parts in drawing order. */
function pictures(host: SandboxHost, { stage, consoles, spacetime }: CommonParts, timed: boolean, isSandbox: boolean): [EmbedViews, Part[]] {
  const details = h("div"), charts = new StageCharts(details, () => host.redraw(), isSandbox);
  details.append(charts.element, h("div", { class: "results-room" }));
  const contents = [["consoles", consoles.element], ["stage", stage.element], ["details", details], ["spacetime", spacetime.element]] as const;
  const front = timed && host.options.clocks ? "spacetime" : "stage";
  const views = new EmbedViews(host.element, stage, contents.filter(([name]) => timed || name !== "spacetime"), front);
  stage.unscaled = true;
  // For bulk traffic, the space-time diagram has the charts.
  const charted: Part = {
    element: charts.element,
    update(view) {
      if (!timed || !view.decl.masses) charts.update(view);
    },
  };
  return [views, [views, charted, consoles, stage, ...(timed ? [spacetime] : [])]];
}

export function embed(host: SandboxHost, common: CommonParts, show: readonly string[], isSandbox: boolean, more: Element | null): Layout {
  const { hands, stage, narration, explanation, notice, playing } = common, { element } = host;
  const timed = show.includes("spacetime"), staged = timed || show.includes("stage");
  const sections = (["incidents", "settings"] as const).filter((name) => show.includes(name));
  element.classList.add("embed", "plain", staged ? "has-stage" : "no-stage");
  const width: Width = new Width(element, () => element.classList.toggle("tight", width.px < tightBelow));
  const scoreboard = show.includes("counters") ? new Scoreboard() : undefined, sandbox = sections.length ? new Sandbox(host, sections) : undefined;
  const code = show.includes("code") ? new Code(!sandbox || !staged) : undefined;
  const [views, pictured = []] = staged ? pictures(host, common, timed, isSandbox) : [];

  // The full end card needs a side column. Without one, the caption has the short card.
  const hasColumn = (): boolean => staged && sandbox !== undefined && !element.matches(".narrow, .mid");
  const side = h("div", { class: "side" }, sandbox?.element), caption = new Caption(hands, narration, explanation, true);
  const card = sandbox && new EndCard(host, hands, explanation, { side, scene: stage.element, embedded: true, fixer: sandbox }, true);
  const short = [caption, sandbox && new RepairButton(host, hands, caption.element)].map((part) => part && withCardIf(() => !hasColumn(), part));

  const faults = show.includes("faults") ? [
    menuButton(hands, "crash", Words.crashANode, "crash", "acting roomy"),
    menuButton(hands, "cut", Words.cutTheNetwork, "cut", "acting roomy"),
    menuButton(hands, "break", Words.breaking, "cut", "acting brief"),
  ] : [];
  const chapters = new Chapters(hands);
  more?.setAttribute("title", more.textContent);
  return {
    trim(view) {
      explanation.listsSteps = hasColumn();
      return view;
    },
    content: [
      scoreboard?.element,
      views?.element,
      h("div", { class: "told" }, caption.element, notice.element, card?.status),
      h("div", { class: "view-tools" }, views?.tabs, ...faults),
      sandbox && side,
      code?.element,
      h("div", { class: "controls" }, playing.element, chapters.element, ...(staged && sandbox ? sandbox.footer : []), more),
    ],
    parts: [scoreboard, ...pictured, ...short, card && withCardIf(hasColumn, card), playing, chapters, sandbox, code].filter((p) => p !== undefined),
  };
}
