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

export async function startCanvas(element: QuorumLab, figure: Figure, graded: boolean): Promise<DesignHost> {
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
  const text = new TextView(workspace), sheets = new Sheets(workspace, diagram), library = new Library(workspace, runs);
  text.view.subscribe(() => void requestAnimationFrame(() => diagram.fit()));
  mountExamples(workspace, library);

  const linked = await library.start();
  part("loading").remove();
  text.restart();
  library.onOpen = () => {
    text.restart();
    runs.restart();
    diagram.fit();
  };
  mountHistory(design);
  mountDesignsMenu(workspace, library);
  mountShareMenu(workspace, library);
  mountPalette((gesture, at) => {
    sheets.open.value = "";
    if (text.view.peek() === "text" && !design.problem.peek()) text.view.value = "both";
    void diagram.add(gesture, at);
  });
  runs.start(workspace, text, library.example.peek() !== undefined);
  return {
    saved: linked,
    borrowed: () => runs.borrowed,
    text: () => design.text.peek(),
    replace: (next) => void design.replace(next),
    settled: () => design.settled(),
    onChange: (listener) => {
      design.listeners.add(listener);
      return () => void design.listeners.delete(listener);
    },
    preview: (scenario, label) => {
      sheets.open.value = "";
      if (text.view.peek() === "text") text.view.value = "diagram";
      workspace.playback.preview(scenario, label);
    },
    setGrade: (grade) => void (sheets.grade.value = grade),
  };
}
