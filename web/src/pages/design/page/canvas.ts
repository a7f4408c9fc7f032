// The canvas: it creates what the views share, mounts them, and opens the first design.

import { effect, signal } from "@preact/signals-core";
import type { QuorumLab } from "../../../assembly/element/quorum-lab";
import type { Figure } from "../../../figure/figure";
import { Design } from "../design";
import { mountDiagram } from "../diagram/diagram";
import { part } from "../dom";
import type { DesignHost } from "../host";
import { mountInspector } from "../inspector/inspector";
import { mountDesignsMenu } from "./designs-menu";
import { designVersions, mountDraftBar } from "./draft-bar";
import { mountExamples } from "./examples";
import { mountHistory } from "./history";
import { Library } from "./library";
import { mountPalette } from "./palette";
import { remaining } from "./selection";
import { mountShareMenu } from "./share-menu";
import { Sheets } from "./sheets";
import { TextView } from "./text-view";
import { notify, sentence } from "./toast";
import { Runs } from "../run/runs";
import { mountTimeline } from "../timeline/timeline";
import { mountVerdict } from "../verdict/panel";
import { Verdicts } from "../verdict/verdicts";
import type { Selection, Workspace } from "../workspace";

/** styles/design/page.css has the same width. */
const narrowWindow = matchMedia("(max-width: 899px)");

export async function startCanvas(element: QuorumLab, figure: Figure, exercise: string | undefined): Promise<DesignHost> {
  const graded = exercise !== undefined;
  const design = new Design(figure.engine), runs = new Runs(element, figure, design), verdicts = new Verdicts(figure.engine, design, runs, graded);
  const narrow = signal(narrowWindow.matches), selection = signal<Selection | undefined>(undefined);
  narrowWindow.addEventListener("change", () => (narrow.value = narrowWindow.matches));
  const workspace: Workspace = {
    design, playback: runs, analysis: verdicts, selection, narrow, graded, notify,
    edit: (...gestures) => design.apply(...gestures).catch((e: unknown) => {
      notify(sentence((e as Error).message));
      return undefined;
    }),
  };
  effect(() => {
    const description = design.description.value, selected = selection.peek();
    if (description && selected) selection.value = remaining(selected, description);
  });
  effect(() => void (part("page").dataset["text"] = design.text.value));

  const diagram = mountDiagram(part("diagram"), workspace);
  mountTimeline(part("timeline"), workspace);
  mountVerdict(part("verdict"), workspace, verdicts, diagram);
  mountInspector(part("inspector"), workspace, diagram);
  const library: Library = new Library(workspace, runs, exercise, () => text.commit()), { open } = library;
  const text = new TextView(workspace, (typed) => open.typed(typed)), sheets = new Sheets(workspace, diagram);
  text.view.subscribe(() => void requestAnimationFrame(() => diagram.fit()));
  mountExamples(workspace, library);

  await library.start();
  part("loading").remove();
  text.restart();
  open.listeners.add((change) => {
    if (change !== "switched") return;
    selection.value = undefined;
    text.restart();
    runs.restart();
    diagram.fit();
  });
  mountHistory(design);
  mountDesignsMenu(workspace, library);
  mountDraftBar(workspace, library, () => runs.inRoom);
  mountShareMenu(workspace, library);
  mountPalette((gesture, at) => {
    sheets.open.value = "";
    if (text.view.peek() === "text" && !design.problem.peek()) text.view.value = "both";
    void diagram.add(gesture, at);
  });
  runs.start(workspace, text, library.example.peek() !== undefined);
  return {
    open,
    versionsButton: () => designVersions(workspace, library),
    preview: (scenario, label) => {
      sheets.open.value = "";
      if (text.view.peek() === "text") text.view.value = "diagram";
      workspace.playback.preview(scenario, label);
    },
    setGrade: (grade) => void (sheets.grade.value = grade),
  };
}
