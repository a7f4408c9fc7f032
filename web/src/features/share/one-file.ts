// Saves a run and the player as one HTML file, which opens from a disk with no network.

import { fullModuleOf } from "../../model/engine/scenario-check";
import type { Session } from "../../model/engine/session";
import { scenarioTitle } from "../../figure/narration";
import type { FigureOptions } from "../../figure/options";
import type { View } from "../../model/view/view";
import { Words } from "../../base/words/player";
import * as Say from "../../base/words/one-file";
import { engine, playerUrl, template } from "./one-file-parts";
import type { SavedRun } from "./one-file-run";

/** What a view doesn't say about its figure. */
interface Lab extends Element {
  readonly figure?: {
    readonly player: { readonly session: Session } | undefined;
    readonly options: FigureOptions;
    readonly origin: string;
    readonly current: { readonly addressed: boolean };
    readonly veil: { readonly client: string | undefined };
  };
}

export async function oneFile(view: View): Promise<Blob> {
  const run = await savedRun(view), [page, module] = await Promise.all([template(), engine(run.module)]);
  // Without "<", users' text can't end its element or start a comment.
  const values: Record<string, string> = {
    title: run.title.replaceAll("&", "&amp;").replaceAll("<", "&lt;"),
    run: JSON.stringify(run).replaceAll("<", "\\u003c"),
    engine: module,
  };
  return new Blob([page.replace(/\{\{(title|run|engine)\}\}/g, (_, name: string) => values[name] ?? "")], { type: "text/html" });
}

async function savedRun({ session, decl, k, t }: View): Promise<SavedRun> {
  const figure = [...document.querySelectorAll<Lab>("quorum-lab")].find((lab) => lab.figure?.player?.session === session)?.figure;
  // The scenario would reveal what a curtain hides.
  if (figure?.veil.client !== undefined) throw new Error(Words.curtained);
  const { scripted: branch } = session, text = await session.script(), { hash } = await session.frame(k);
  const module = await fullModuleOf(session); // the file can't download it later, for a comparison or another protocol
  const scenario = figure?.options.whole && figure.current.addressed ? figure.origin : "", title = scenarioTitle(text)?.trim();
  return {
    title: title ? Say.titled(title, decl.title) : decl.title,
    moment: { build: (session.engine.build ?? __BUILD__).slice(0, 16), scenario, branch, event: k, time: Math.floor(t), hash, text },
    start: figure && scenario ? figure.options.text : decl.recording ? "" : text,
    sandbox: Boolean(scenario && figure?.options.sandbox),
    module,
    player: playerUrl(scenario),
  };
}
