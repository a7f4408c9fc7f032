// The verdict beside the diagram.

import type { DesignVerdict } from "../../../base/bridge/schema";
import { computed, effect, signal } from "@preact/signals-core";
import { h } from "../../../base/dom/dom";
import { Words as SweepWords } from "../../../base/words/design-sweep";
import * as Say from "../../../base/words/design-verdict";
import { Words } from "../../../base/words/design-verdict";
import { withValue, type Problem } from "../description";
import type { Diagram } from "../diagram/diagram";
import { button, part, patch, resetField, type Content } from "../dom";
import type { Workspace } from "../workspace";
import { undoAction } from "../undo-action";
import { checklist } from "./checklist";
import { pathSection, type Extent } from "./path";
import { allowsUpdates, changeOf, figuresOf, harmsOf, isSerious, missesOnlyForRefusals, rowsOf, shownRows, type Row } from "./summary";
import { coded, link, sentence } from "./text";
import type { Checked, Verdicts } from "./verdicts";

const note = (key: string, ...content: (Node | string)[]): HTMLElement => h("p", { class: "verdict-note", "data-key": key }, ...content);

/** Asks what only the design's author knows. The answer is a target. */
function question(verdict: DesignVerdict, rows: readonly Row[]): Content {
  const ask = (text: string, ...answers: HTMLElement[]): HTMLElement => h("div", { class: "verdict-hint", "data-key": "question" }, h("p", {}, text), ...answers);
  const answer = (label: string, line: number, ...target: string[]): HTMLElement => (
    button(label, { "data-gesture": withValue(["target", line].join(" "), target.join(" ")) })
  );
  if (verdict.undecided) {
    return ask(Words.mayKeysRepeat, answer(Words.keysOnce, 0, "double-booked", "=", "0"), answer(Words.keysUpdated, 0, allowsUpdates));
  }
  if (harmsOf(verdict).some(isSerious)) return undefined;
  const outdated = rows.find((r) => missesOnlyForRefusals(verdict, r));
  return outdated && ask(Words.refusalsCount, answer(Words.countFailures, outdated.line, "availability", ">=", outdated.bound));
}

class Panel {
  /** What the reader has unfolded since the selection last changed. */
  readonly #allChecks = signal(false);
  readonly #extent = signal<Extent | undefined>(undefined);
  readonly #chosenStep = signal(-1);
  /** While something is selected, its settings need the room. */
  readonly #selected = computed(() => this.workspace.selection.value !== undefined);

  constructor(private readonly workspace: Workspace, private readonly verdicts: Verdicts, private readonly diagram: Diagram) {
    this.#selected.subscribe(() => {
      [this.#allChecks.value, this.#extent.value] = [false, undefined];
    });
    verdicts.followed.subscribe(() => {
      this.#chosenStep.value = -1;
    });
  }

  get problem(): Problem | undefined {
    return this.workspace.design.problem.value ?? this.verdicts.refusal.value;
  }

  /** The title of the trial run that is shown in place of the design's own. */
  get #watched(): string | undefined {
    return this.workspace.playback.previewed.value;
  }

  get #shownExtent(): Extent {
    return this.#extent.value ?? (this.#selected.value ? "worst" : "key");
  }

  content(): Content[] {
    const { verdicts, problem, workspace: { graded } } = this, current = verdicts.current.value, followed = verdicts.followed.value, { text, tone, isAboutOwnRun } = verdicts.headline.value;
    const said = current && !problem ? verdicts.breaks.headline(current.verdict) : undefined, [before, figure, after] = said?.parts ?? [text, "", ""];
    const needsLabel = graded ? said !== undefined : isAboutOwnRun && this.#watched !== undefined;
    const headline = h(graded ? "p" : "h2", { class: graded ? "verdict-line" : "verdict-headline", "data-tone": tone, "data-key": "headline", "aria-live": "polite" },
      (needsLabel ? Words.ownRun : "") + before, h("span", {}, figure), after, said?.also ? h("small", {}, ` ${said.also}`) : "");
    if (problem) return [headline, note("problem", Say.onLine(problem.line, problem.text)), button(Words.showText, { "data-do": "text", "data-key": "text" })];
    if (!current) return [headline];
    const path = (followed !== undefined || (!graded && !this.#selected.value && current.verdict.routes.length > 0)) && pathSection(followed, this.#shownExtent, this.#chosenStep.value);
    return graded ? [this.#hint(current), headline, path] : [headline, verdicts.breaks.watchLink(current.verdict), ...this.#details(current), path];
  }

  #details(current: Checked): Content[] {
    const { verdict, description } = current, previous = this.verdicts.previous.value, running = this.verdicts.running.value;
    const rows = rowsOf(verdict), targets = rows.filter((r) => r.line), folded = this.#selected.value && !this.#allChecks.value, why = rows.find((r) => r.why)?.why;
    const drained = verdict.chart.auditAt > 0 && !verdict.stopped && !verdict.counts.some((c) => c.unmeasured || (c.ids && (c.name === "waiting" || c.name === "unchecked")));
    const scored = this.#selected.value && targets.length > 0 && !rows.some((r) => r.state === "harmed");
    const extent = scored ? Say.score(targets.filter((r) => r.state === "met").length, targets.length) : drained ? Words.audited : Words.wholeRun;
    // The rows are never about another fault, even if the headline is.
    const scope = this.#watched !== undefined ? SweepWords.notTrial : this.verdicts.breaks.hasHeadline(verdict) ? SweepWords.without : extent;
    return [
      h("header", { "data-key": "scope" }, note("scope", running ? Words.running : scope), this.#selected.value ? link(folded ? Words.showAll : Words.showLess, "checks") : ""),
      verdict.stopped && h("p", { class: "verdict-stopped", "data-key": "stopped" }, ...coded(sentence(verdict.stopped))),
      checklist(folded ? rows.filter((r) => ["missed", "harmed", "noted"].includes(r.state)) : shownRows(verdict, rows), description.targets),
      (!folded || verdict.undecided === true) && question(verdict, rows),
      !folded && why && note("why", why.includes("no audit has run") && !description.audited ? Words.noAudit : sentence(why)),
      !folded && verdict.backlog && note("backlog", sentence(verdict.backlog)),
      verdict.refunded > 0 && note("refunded", Say.refunded(verdict.refunded)),
      ...(folded ? [] : verdict.lapses.map((lapse) => note("lapse", ...coded(sentence(lapse))))),
      previous && note("previous", ...coded(Say.previous(changeOf(previous.description, description), figuresOf(previous.verdict, verdict)))),
      this.#hint(current),
      targets.length === 0 && button(Words.addTargets, { class: "ql-b verdict-wide", "data-gesture": "targets", "data-key": "targets" }),
      this.verdicts.breaks.section(folded, this.#watched),
    ];
  }

  #hint({ verdict }: Checked): Content {
    const next = this.workspace.design.description.value?.next, { graded } = this.workspace;
    // After harm, only a suggestion about a connection, such as a refund, is still of use.
    if (!next?.text || (next.optional && (graded || ((harmsOf(verdict).length > 0 || verdict.undecided) && !next.box)))) return undefined;
    // How to connect a box is what an exercise asks, so the choice is the learner's.
    const action = graded && next.box ? button(Say.chooseConnection(next.box), { "data-do": "connect" }) : next.gesture && button(next.label, { "data-gesture": next.gesture });
    return h("div", { class: "verdict-hint", "data-key": "hint" }, h("p", {}, ...coded(next.text)), action);
  }

  async press(control: HTMLElement): Promise<void> {
    const { workspace, verdicts } = this, { design, playback } = workspace, { gesture, follow, step, row } = control.dataset;
    if (gesture) await workspace.edit(gesture);
    if (follow) this.follow(follow);
    const chosen = step ? verdicts.followed.peek()?.path?.steps[Number(step)] : undefined;
    if (chosen) {
      this.#chosenStep.value = Number(step);
      playback.show(chosen.event, chosen.t);
    }
    switch (control.dataset["do"] ?? "") {
      case "text": return void control.dispatchEvent(new CustomEvent("design-show-text", { bubbles: true, detail: { line: this.problem?.line ?? 0 } }));
      case "connect": return this.diagram.offerConnections(design.description.peek()?.next.box ?? "");
      case "checks": return void (this.#allChecks.value = !this.#allChecks.peek());
      case "steps": return void (this.#extent.value = this.#shownExtent === "key" ? "all" : "key");
      case "break":
        this.#allChecks.value = true;
        return verdicts.breaks.start();
      case "stop": return verdicts.breaks.stop();
      case "close": return verdicts.breaks.close();
      case "watch": return playback.preview(await verdicts.breaks.text(Number(row)), verdicts.breaks.title(Number(row)));
      case "use":
        await design.replace(await verdicts.breaks.text(Number(row)));
        return workspace.notify(Words.used, undoAction(design, Words.undo));
    }
  }

  follow(id: string): void {
    this.#extent.value = "key";
    this.verdicts.follow(id);
  }
}

export function mountVerdict(root: HTMLElement, workspace: Workspace, verdicts: Verdicts, diagram: Diagram): void {
  const panel = new Panel(workspace, verdicts, diagram);
  effect(() => {
    const outcome = panel.problem ? "refused" : verdicts.running.value ? "running" : "done";
    patch(root, ...panel.content());
    part("page").dataset["outcome"] = outcome;
    root.setAttribute("aria-busy", String(outcome === "running"));
  });
  root.addEventListener("click", (e) => {
    const control = (e.target as Element).closest("button");
    if (!control) return;
    e.stopPropagation();
    panel.press(control).catch((why: unknown) => workspace.notify((why as Error).message));
  });
  root.addEventListener("change", (e) => {
    const field = e.target as HTMLInputElement, gesture = field.dataset["bound"];
    if (gesture) void workspace.edit(withValue(gesture, field.value.trim())).then((added) => added ?? resetField(field));
  });
  root.addEventListener("submit", (e) => {
    e.preventDefault();
    panel.follow((e.target as Element).querySelector("input")?.value.trim().replace(/^\d/, "o$&") ?? "");
  });
}
