// The layout of a lesson's figure: the parts that its author lists, with the controls pinned to the bottom of the screen. Rarely used parts
// are loaded on demand.

import { h } from "../../base/dom/dom";
import { Caption } from "../../features/story/caption";
import { Chapters } from "../../features/story/chapters";
import { Scene } from "../../features/story/scene";
import type { Part } from "../../model/view/view";
import { Words } from "../../base/words/player";
import { menuButton } from "../../features/actions/menu-button";
import type { Layout } from "../../figure/features";
import type { Figure } from "../../figure/figure";
import { atLatestEvent, framed, stageRoomIn } from "./framed-figure";
import { compareButton, type CommonParts } from "./layout";
import { trimming } from "./trim-stage";

/** Beside a challenge's task, the stage gets the window's height without this much for the rest, within limits. In px. */
const columnStage = { rest: 420, least: 300, most: 480 };
const columnSpace = (): number => Math.max(columnStage.least, Math.min(columnStage.most, innerHeight - columnStage.rest));

let shared: Promise<CSSStyleSheet> | undefined;

/** Styles added to those that all figures share. They come from the cache, since the page loads them for the prerendered figure. */
export function styles(): Promise<CSSStyleSheet> {
  return (shared ??= fetch(__LESSON_STYLES_URL__).then(async (response) => new CSSStyleSheet().replace(response.ok ? await response.text() : "")));
}

/** Lays out the parts and panels named in view, plus the controls that the page has slotted in. */
export async function lesson(figure: Figure, common: CommonParts, view: readonly string[], more: Element | null): Promise<Layout> {
  const { hands, stage, consoles, narration, explanation, notice, spacetime, playing } = common, { options } = figure;
  const shows = (name: string): boolean => view.length === 0 || view.includes(name), known = ["cluster", "spacetime", "checks", "narration", "timeline", "history", "consistency", "outcomes", "consoles", "results"], runPanels = view.filter((v) => /^(trace|joined|answers)/.test(v));
  const [tools, panels, readings, calls, models, outcomes, checks, timeline] = await Promise.all([
    options.tools?.size ? import("../../features/actions/toolbar").then((m) => new m.Tools(hands)) : null,
    view.some((v) => !known.includes(v) && !runPanels.includes(v)) ? import("../../figure/panels").then((m) => new m.Panels(view, shows("cluster"))) : null,
    runPanels.length ? import("../../figure/run-panels").then((m) => new m.RunPanels(runPanels)) : null,
    view.includes("history") ? import("../../figure/call-order").then((m) => new m.CallOrder()) : null,
    view.includes("consistency") ? import("../../figure/consistency").then((m) => new m.ConsistencyModels(hands)) : null,
    view.includes("outcomes") ? import("../../figure/outcomes").then((m) => new m.Outcomes(hands)) : null,
    view.includes("checks") ? import("../../figure/checks").then((m) => new m.Checks(hands)) : null,
    view.includes("timeline") ? import("../../figure/timeline").then((m) => new m.Timeline(hands)) : null,
  ]);
  stage.unscaled = options.layout !== undefined;
  stage.lossless = true;
  if (options.layout === "framed") {
    const listed = [outcomes, calls, models, panels, readings, checks, timeline].filter((part) => part !== null);
    return framed(figure, common, { tools, panels: listed }, more);
  }
  const inColumn = options.layout === "column";
  const cluster = shows("cluster") ? stage : null, time = shows("spacetime") ? spacetime : null;
  const chapters = new Chapters(hands), caption = new Caption(hands, narration, explanation, true), scene = new Scene(cluster?.element ?? null, caption, options.counters);
  const sentence: Part = inColumn ? { element: caption.element, update: (now) => caption.update(atLatestEvent(now)) } : caption;
  return {
    trim: trimming(options.hide ?? []),
    stageRoom: (now) => (inColumn && !now.narrow ? stageRoomIn(columnSpace(), now) : undefined),
    content: [
      tools?.element,
      shows("consoles") ? consoles.element : null,
      scene.element,
      notice.element,
      // The controls stick to the bottom of the screen. They may cover what is below the cluster, and on a phone a tall stage too.
      h("div", { class: "under" },
        // A system's results arrive later, and must not move the page.
        view.includes("results") && h("div", { class: "results-room" }),
        outcomes?.element, time?.element, calls?.element, models?.element, panels?.element, readings?.element, checks?.element, timeline?.element,
        h("div", { class: "ql-ctl bar" },
          h("div", { class: "thumb" }, h("div", { class: "acts" }, h("slot", { name: "acts" })), playing.element, tools && menuButton(hands, "break", Words.breaking, "cut", "narrow-only")),
          h("div", { class: "rest" }, chapters.element, compareButton(hands, options), h("slot", { name: "again" }), !inColumn && more),
        ),
      ),
      inColumn ? more : null,
    ],
    parts: [tools, consoles, scene, cluster, sentence, time, calls, models, outcomes, panels, readings, checks, timeline, playing, chapters].filter((p) => p !== null),
  };
}
