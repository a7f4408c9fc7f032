// The Share menu: the link, the embed code, and the run as a file.

import type { Choice } from "../actions/menu";
import { fill, h } from "../../base/dom/dom";
import { icon, type IconName } from "../../drawing/draw/index";
import type { Notice } from "../../figure/notice";
import type { FigureOptions } from "../../figure/options";
import type { Player } from "../../model/playback/player";
import type { View } from "../../model/view/view";
import * as Say from "../../base/words/share";
import { Words } from "../../base/words/share";
import { download, fileName } from "./download";
import { exportRun, windowed, type Format } from "./export-run";
import { MenuDialog } from "./menu-dialog";
import { copy } from "./moment-link";
import { ExportFields } from "./export-fields";

/** What the menu needs from the figure. */
export interface Shared {
  readonly options: FigureOptions;
  readonly notice: Notice;
  readonly player: Player | undefined;
  /** The built-in scenario that the run started from; "" for a custom one. */
  readonly origin: string;
  readonly veil: { readonly client: string | undefined };
  shown(): View | undefined;
  link(): unknown;
}

/** An entry that saves a file. */
interface FileEntry {
  label: string;
  help: string;
  icon: IconName;
  /** What follows the scenario in the file's name, where the extension alone doesn't identify the format. */
  suffix: string;
  extension: string;
  make(view: View, figure: Shared, fields: ExportFields): Promise<{ blob: Blob; warning?: string | undefined }>;
}

interface Outcome {
  text: string;
  tone: "ok" | "alarm" | "busy";
}

function textFile(format: Format, label: string, help: string, extension: string, type: string): FileEntry {
  const make: FileEntry["make"] = async (view, { player }, fields) => {
    const { text, warning } = await exportRun(view, player?.teller, format, fields);
    return { blob: new Blob([text], { type }), warning };
  };
  return { label, help, icon: "text", suffix: format === "mermaid" || format === "csv" ? "" : format, extension, make };
}

// With text/plain, some browsers would append ".txt" to the name.
const mermaid = textFile("mermaid", Words.mermaid, Words.mermaidHelp, "mmd", "text/vnd.mermaid");

const otherTexts = [
  textFile("shiviz", Words.shiviz, Words.shivizHelp, "log", "application/octet-stream"),
  textFile("otlp", Words.otlp, Words.otlpHelp, "json", "application/json"),
  textFile("perfetto", Words.perfetto, Words.perfettoHelp, "json", "application/json"),
  textFile("csv", Words.csv, Words.csvHelp, "csv", "text/csv"),
];

const pictureWords = {
  stage: { svg: [Words.stageSvg, Words.stageSvgHelp], png: [Words.stagePng, Words.stagePngHelp] },
  spacetime: { svg: [Words.spacetimeSvg, Words.spacetimeSvgHelp], png: [Words.spacetimePng, Words.spacetimePngHelp] },
} as const;

async function pictureFiles(shown: View, of: keyof typeof pictureWords): Promise<FileEntry[]> {
  const { picture, pictures } = await import("./picture");
  return !pictures(shown).includes(of) ? [] : (["png", "svg"] as const).map((as): FileEntry => {
    const [label, help] = pictureWords[of][as];
    const make: FileEntry["make"] = async (view, { player }, fields) => {
      const range = of === "spacetime" && fields.range();
      return { blob: await picture(range ? await windowed(view, player?.teller, range) : view, of, as) };
    };
    return { label, help, icon: "full", suffix: of, extension: as, make };
  });
}

const htmlFile: FileEntry = {
  label: Words.oneFile, help: Words.oneFileHelp, icon: "disk", suffix: "", extension: "html",
  make: async (view) => {
    const { oneFile } = await import("./one-file").catch(() => Promise.reject(new Error(Words.partMissing)));
    return { blob: await oneFile(view) };
  },
};

const done = (text: string, warning: string | undefined): Outcome => (warning ? { text: `${text} ${warning}`, tone: "alarm" } : { text, tone: "ok" });

async function save(figure: Shared, view: View, file: FileEntry, fields: ExportFields): Promise<Outcome> {
  const { branch, decl } = view.session, run = decl.recording ? `${decl.title}-${decl.recording.seed}` : figure.origin || decl.name;
  const name = fileName([run, branch === "main" ? "" : branch, file.suffix], file.extension);
  const { blob, warning } = await file.make(view, figure, fields);
  download(name, blob);
  return done(Say.saved(name), warning);
}

async function copyMermaid({ player }: Shared, view: View, fields: ExportFields): Promise<Outcome> {
  const exported = exportRun(view, player?.teller, "mermaid", fields);
  const copied = await copy(exported.then(({ text }) => `\`\`\`mermaid\n${text.trimEnd()}\n\`\`\`\n`));
  const { warning } = await exported;
  return copied ? done(Words.copied, warning) : { text: Words.copyRefused, tone: "alarm" };
}

/** The view to share, or the reason why there is none. An export would reveal a hidden fault, or the answer to an open question. */
function shareable(figure: Shared): View | string {
  if (figure.veil.client !== undefined || figure.player?.gate) return Words.hidden;
  return figure.shown() ?? Words.noRun;
}

class ShareMenu {
  readonly #status = h("div", { class: "status", role: "status" });
  readonly #fields = new ExportFields();
  #busy = false;

  constructor(private readonly dialog: MenuDialog) {}

  async show(figure: Shared, button: HTMLElement): Promise<void> {
    const view = shareable(figure);
    if (typeof view === "string") return this.dialog.showBelow(button, [{ element: h("p", { class: "none", role: "status" }, view) }]);
    // The moment must not move on while the reader chooses. A room's clock is not ours to stop.
    if (!view.session.shared) {
      figure.player?.pause();
      figure.player?.settle();
    }
    const saving = (file: FileEntry): Choice =>
      ({ label: file.label, help: file.help, icon: file.icon, stays: true, pick: () => void this.#run(figure, file.label, (now) => save(figure, now, file, this.#fields)) });
    const embed = document.getElementById("embedding"), stage = await pictureFiles(view, "stage"), spacetime = await pictureFiles(view, "spacetime");
    const links: Choice[] = [];
    // A lab has its own link, which opens the editor.
    if (!figure.options.view) links.push({ label: Words.link, help: Words.linkHelp, icon: "link", pick: () => void figure.link() });
    if (embed) links.push({ label: Words.embed, help: Words.embedHelp, icon: "paste", pick: () => showEmbed(embed) });
    if (!this.#busy) fill(this.#status);
    this.#fields.update(view.t);
    this.dialog.showBelow(button, [
      ...links,
      ...[htmlFile, ...stage].map(saving),
      "rule",
      { element: this.#fields.rangeElement },
      ...spacetime.map(saving),
      { element: this.#fields.mermaidElement },
      saving(mermaid),
      { label: Words.copyMermaid, help: Words.copyMermaidHelp, icon: "copy", stays: true, pick: () => void this.#run(figure, Words.mermaid, (now) => copyMermaid(figure, now, this.#fields)) },
      ...otherTexts.map(saving),
      { element: this.#status },
    ]);
  }

  /** Runs one export at a time, and reports on it. */
  async #run(figure: Shared, label: string, job: (view: View) => Promise<Outcome>): Promise<void> {
    if (this.#busy) return;
    // A room may have hidden something since the menu opened.
    const view = shareable(figure);
    if (typeof view === "string") return this.#report({ text: view, tone: "alarm" });
    this.#busy = true;
    this.#report({ text: Say.preparing(label), tone: "busy" });
    const outcome = await job(view).catch((e: unknown): Outcome => ({ text: Say.failed((e as Error).message), tone: "alarm" }));
    this.#busy = false;
    this.#report(outcome);
    if (!this.dialog.open && outcome.tone === "alarm") figure.notice.here(figure.player?.k, outcome.text, true);
  }

  #report({ text, tone }: Outcome): void {
    const sign = tone === "alarm" ? h("span", { class: "fault" }, icon("warn")) : null;
    fill(this.#status, h("div", { class: `ql-toast ${tone}` }, sign, h("p", {}, text, tone === "busy" && h("progress", { "aria-hidden": "true" }))));
  }
}

export function showEmbed(box: HTMLElement): void {
  const close = box.querySelector("button");
  // Before Safari 17, the polyfill in popover.ts toggles a popover when any of its buttons is clicked.
  if (typeof box.showPopover === "function") box.showPopover();
  else close?.click();
  close?.focus();
}

function focused(): HTMLElement {
  const active = document.activeElement?.shadowRoot?.activeElement ?? document.activeElement;
  return active instanceof HTMLElement ? active : document.body;
}

let menu: Promise<ShareMenu> | undefined;

/** Opens the menu below the button that was pressed. */
export async function openShare(figure: Shared, button: HTMLElement): Promise<void> {
  menu ??= MenuDialog.create().then((dialog) => new ShareMenu(dialog));
  // The button may be hidden, or in a dialog that has just closed. Then the focus is on whatever led here.
  const from = button.getClientRects().length ? button : focused();
  await (await menu).show(figure, from);
}
