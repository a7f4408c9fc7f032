// The "Find a bad run" panel: the form, the search's progress, and the steps of the run that it finds. The reader can keep playing and
// changing the run, since a search remembers its starting point. In a room, the search is private until the reader presents the result.

import type { SearchFinding } from "../../base/bridge/schema";
import type { Company, Place } from "../../figure/executor";
import type { Opener } from "../../figure/opener";
import { withSettings } from "../../model/engine/override";
import { moduleOf } from "../../model/engine/scenario-check";
import { LazyStyles } from "../../base/dom/lazy-styles";
import { fill, h, setText } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import { cutProgram } from "../../model/engine/program";
import { moment } from "../../model/engine/time";
import type { Session } from "../../model/engine/session";
import type { Player } from "../../model/playback/player";
import type { Hands, View } from "../../model/view/view";
import { goal, inLine, programError } from "../../base/words/player";
import * as Say from "../../base/words/search";
import { Words } from "../../base/words/search";
import { FoundRun, runOnly, type Branch, type Start } from "./found";
import { Search, refusedLine, maxMemory, defaultsOf } from "./search";
import { SearchForm, violationOf } from "./form";
import { SearchProgress, asSentence } from "./progress";
import { chartStyles, StepList, type StepListHost } from "./step-list";
import css from "../../../styles/search.css";

/** What the panel needs from the figure. */
interface Host extends StepListHost, Pick<Hands, "show" | "why" | "link"> {
  readonly element: HTMLElement;
  readonly player: Player | undefined;
  readonly company: Company | undefined;
  held(): HTMLElement;
  tell(text: string): void;
  readonly opener: Pick<Opener, "playerOf" | "put">;
}

/** A search's starting point and goal. */
interface SearchStart extends Start {
  readonly until: string;
  /** A key for what the reader was viewing at the start. */
  readonly seen: string;
  /** The reader's whole scenario at the start. */
  readonly whole: string;
  readonly at: Pick<View, "k" | "t">;
  /** The position in the room's run, if the result will be a branch of it. */
  readonly place: Place | undefined;
}

const styles = new LazyStyles(css);

export class SearchPanel {
  readonly element = h("section", { class: "finds", tabindex: -1, "aria-label": Words.title });
  readonly #report = new SearchProgress(() => this.#draw());
  readonly #buttons = h("div", { class: "ql-ctl" });
  #form: SearchForm | undefined;
  /** The protocol and cluster that the form was built for. */
  #cluster = "";
  #search: Search | undefined;
  #start: SearchStart | undefined;
  /** The search whose result is being shown. */
  #presented: Search | undefined;
  #stepList: StepList | undefined;
  /** The branch of the found run. */
  #branch = "";
  /** That branch's name in the room, once it has been presented. */
  #shared: string | undefined;
  /** In a room, updates the note that says whose run is showing. */
  #updateRoomNote: (() => void) | undefined;
  #buttonsKey = "";
  #returnFocus: HTMLElement | undefined;

  constructor(private readonly host: Host) {
    // Don't trigger the figure's shortcuts.
    this.element.addEventListener("keydown", (e) => {
      e.stopPropagation();
      if (e.key === "Escape") this.close();
    });
    this.element.append(
      h("h2", { class: "ql-h" }, h("span", {}, Words.title), h("button", { type: "button", class: "ql-b quiet", "aria-label": Words.close, click: () => this.close() }, icon("close"))),
      this.#report.says, this.#report.numbers, this.#buttons,
    );
  }

  get open(): boolean {
    return this.element.isConnected;
  }

  show(): void {
    const view = this.host.shown();
    if (!view) return;
    this.#returnFocus = this.host.held();
    this.#place(view);
    styles.on(this.element);
    chartStyles.on(this.element); // adding styles forces a full style recalculation, so do it now rather than when a run is found
    this.element.focus({ preventScroll: true });
    if (view.narrow) this.host.element.querySelector(".cluster")?.scrollIntoView({ block: "nearest" });
    this.update(view);
  }

  /** Closes the panel but keeps the search and its result for later. In a room, it returns to the shared run. */
  close(): void {
    if (!this.open) return;
    if (this.#search?.busy) this.#search.stop();
    this.host.company?.back();
    this.element.parentElement?.classList.remove("finding");
    this.element.remove();
    this.#returnFocus?.focus({ preventScroll: true });
  }

  /** Closes the panel and terminates its workers. */
  leave(): void {
    this.close();
    if (this.#search) this.#reset();
  }

  update(view: View): void {
    this.#stepList?.update(this.#showsFoundRun(view.session) ? view : undefined);
    if (!this.open) return;
    this.#place(view);
    // A found run may use a different cluster, which must not reset the form.
    const found = this.#search !== undefined || this.host.company?.shown;
    if (found ? view.decl.name !== this.#cluster.split(" ")[0] : clusterOf(view) !== this.#cluster) void this.#loadForm(view);
    this.#form?.update(view);
    this.#updateRoomNote?.();
  }

  /** Whether the figure shows a room's run rather than a private one. */
  get #showsRoomRun(): boolean {
    return this.host.company?.shown === false;
  }

  /** Whether the figure shows the found run. */
  #showsFoundRun({ branch }: Session): boolean {
    return branch === (this.#showsRoomRun ? this.#shared : this.#branch);
  }

  #refresh(): void {
    const view = this.host.shown();
    if (view) this.update(view);
  }

  /** Puts the panel in the sidebar or, in the single-column layout, over the footer. */
  #place({ narrow }: View): void {
    const { element } = this.host, to = narrow ? element : (element.querySelector(".side") ?? element);
    if (this.element.parentElement === to) return;
    this.element.parentElement?.classList.remove("finding");
    to.prepend(this.element);
    if (!narrow) to.classList.add("finding");
  }

  /** Replaces the buttons, keeping focus inside the panel. */
  #setButtons(...buttons: (HTMLElement | null | undefined)[]): void {
    const held = this.#buttons.contains(this.host.held());
    fill(this.#buttons, ...buttons);
    if (held) (this.#buttons.querySelector("button") ?? this.element).focus({ preventScroll: true });
  }

  // ---- the form

  /** Builds the form for the current cluster, once its default settings have loaded. */
  async #loadForm(view: View): Promise<void> {
    const cluster = (this.#cluster = clusterOf(view));
    this.#end();
    this.#form?.element.remove();
    this.#form = undefined;
    this.#report.say(Words.preparing);
    try {
      const text = await textOf(view), offer = await defaultsOf(view.decl.name, text);
      if (cluster !== this.#cluster) return;
      this.#form = new SearchForm(view.decl, text, offer, () => void this.#begin());
    } catch (e) {
      this.#report.say(refusedLine(e) === undefined ? Words.noFind : Say.failed((e as Error).message));
      return this.#setButtons(button(Words.tryAgain, true, () => void this.#loadForm(this.host.shown() ?? view)));
    }
    this.element.append(this.#form.element);
    this.#report.say(Words.help);
    this.#refresh();
  }

  /** Ends the search and removes its results. */
  #end(): void {
    this.#search?.close();
    this.#stepList?.close();
    this.#search = this.#stepList = this.#updateRoomNote = this.#shared = undefined;
    this.#buttonsKey = "";
    this.host.company?.searches(false);
    this.#setButtons();
  }

  /** Returns to the form and, in a room, to the shared run. */
  #reset(): void {
    this.#end();
    this.host.company?.back();
    if (!this.#form) return void (this.#cluster = "");
    this.#form.element.hidden = false;
    this.#report.say(Words.help);
    this.#refresh();
  }

  // ---- the search

  /** again: the starting point of an earlier search, to reuse. */
  async #begin(again?: SearchStart): Promise<void> {
    const { player, company } = this.host, form = this.#form;
    if (!player || !form) return;
    this.#end();
    if (form.idle) return this.#report.say(Words.nobodyAsks);
    player.settle();
    const { session } = player, { small, mistakes, until } = form, same = !small && !mistakes.length;
    const begun = (this.#start = again ?? {
      mistakes, until, seen: viewKey(player), whole: runOnly(session.text), at: { k: player.k, t: player.t }, place: same ? company?.place : undefined,
      own: same && !company ? { text: runOnly(session.text), branch: session.branch } : undefined,
      text: small || (await textOf(player)),
    });
    const search: Search = (this.#search = new Search(session.decl.name, `${begun.text}\n----\n${form.bounds}`, () => this.#report.soon(search)));
    if (form.element.contains(this.host.held())) this.element.focus({ preventScroll: true });
    form.element.hidden = true;
    this.#draw();
    this.#reportErrors(search, search.begin(true));
  }

  #reportErrors(search: Search, work: Promise<void>): void {
    work.catch((e: unknown) => {
      if (this.#search !== search) return;
      const began = search.progress !== undefined;
      this.#reset();
      const line = refusedLine(e) ?? 0, { message } = e as Error, inProgram = line > 0 && line < cutProgram(this.#start?.text ?? "")[0].split("\n").length;
      this.#report.say(inProgram ? programError(inLine(line) + message) : Say.failed(message));
      // The reader can fix a bad line in the form. If the run itself can't be searched, offer the small cluster.
      if (refusedLine(e) === 0 && !began) this.#setButtons(this.#smallClusterButton(true));
    });
  }

  #draw(): void {
    const search = this.#search;
    if (!search) return;
    this.host.company?.searches(search.busy);
    if (search.found) return this.#reportErrors(search, this.#onFound(search, search.found));
    this.#report.tell(search, Boolean(this.#start?.until));
    this.#updateButtons(search);
  }

  /** Shows the buttons for the search's current state, rebuilding them only when they change. */
  #updateButtons(search: Search): void {
    const { state, busy, progress: p, memory, skipped } = search, key = [busy || state, skipped, !busy && !p, p?.all, memory].join(), form = this.#form;
    if (key === this.#buttonsKey || !form) return;
    this.#buttonsKey = key;
    const go = (label: string): HTMLElement => button(label, true, () => this.#reportErrors(search, search.go())), again = button(Words.change, false, () => this.#reset());
    const crash = (): void => {
      form.crashMore();
      void this.#begin(this.#start);
    };
    // If an injected bug was not found, it may need different faults or commands.
    const elsewhere = form.mistaken ? this.#smallClusterButton(true) : null;
    const random = (label: string, main: boolean): HTMLElement => button(label, main, () => this.#reportErrors(search, search.drawOnly()));
    const exhaustive = skipped ? button(Words.tryAllAnyway, false, () => this.#reportErrors(search, search.go())) : null;
    if (busy) this.#setButtons(button(Words.stop, true, () => search.stop()), exhaustive);
    else if (skipped) this.#setButtons(random(Words.goOn, true), exhaustive, this.#smallClusterButton(false), again);
    else if (p?.all) this.#setButtons(elsewhere, form.crashes ? button(Words.oneMoreCrash, !elsewhere, crash) : null, again, h("details", {}, h("summary", {}, Words.tried), h("pre", { class: "ql-code" }, form.bounds)));
    else if (!p?.limit) this.#setButtons(p && go(Words.goOn), this.#smallClusterButton(false), again);
    else this.#setButtons(p.limit === "bytes" && memory < maxMemory ? go(Say.more(2 * memory)) : null, search.draws ? random(Words.drawInstead, false) : null, this.#smallClusterButton(false), again);
  }

  /** The button that retries with the protocol's small cluster, for runs that are too large to search. */
  #smallClusterButton(main: boolean): HTMLElement | null {
    const form = this.#form;
    return form?.offersSmall ? button(form.mistaken ? Words.tryKnown : Words.trySmall, main, () => {
      form.beginSmall();
      void this.#begin();
    }) : null;
  }

  // ---- the result

  async #onFound(search: Search, found: SearchFinding): Promise<void> {
    const begun = this.#start;
    if (!begun || this.#presented === search) return;
    this.#presented = search;
    this.#report.say(Words.telling);
    this.#setButtons();
    const told = await search.tell(), { player } = this.host;
    if (this.#search !== search || !player) return;
    this.#report.say(verdict(found, begun.until, player.session));
    // A run whose loads have been ended is another scenario, and no branch of the reader's or the room's.
    if (told.start) this.#start = { ...begun, place: undefined };
    const tell = async (from: Start): Promise<void> => {
      const start = told.start ? { ...from, text: told.start.trimEnd(), own: undefined } : from;
      const bugs = start.mistakes.map((name) => `${name}=true`).join(" "), { engine } = player.session;
      const text = await withSettings(engine, await moduleOf(engine, start.text, player.session.module), start.text, bugs);
      if (this.#search === search) await this.#showResult(search, new FoundRun({ ...start, text }, told, found.before !== undefined));
    };
    const offer = (label: string, go: () => Promise<void>): void => this.#setButtons(button(label, true, () => this.#reportErrors(search, go())), button(Words.change, false, () => this.#reset()));
    if (viewKey(player) === begun.seen) return tell(begun);
    // The reader has moved on in the meantime, so ask before replacing anything.
    offer(Words.showIt, async () => {
      const session = this.host.player?.session, start = session && !this.host.company ? await startIn(session, begun) : begun;
      if (this.#search !== search) return;
      if (start) return tell(start);
      setText(this.#report.numbers, Words.replaces);
      offer(Words.showInstead, () => {
        setText(this.#report.numbers, "");
        return tell(begun);
      });
    });
  }

  /** Loads a branch into the figure, at its start. */
  async #loadBranch(branch: Branch): Promise<void> {
    const { host } = this, seek = (session: Session): Promise<Player> => branch.open(session, (s) => host.opener.playerOf(s));
    await (host.company ? host.company.aside(branch.text, seek) : host.opener.put(branch.text, true, seek));
  }

  /** Shows the found run and lists its steps. */
  async #showResult(search: Search, run: FoundRun): Promise<void> {
    const { host } = this, { steps } = run.told;
    this.#setButtons();
    await this.#loadBranch(run.branch);
    await nextPaint();
    const session = host.player?.session;
    if (this.#search !== search || !session) return;
    this.#branch = run.branch.name;
    const { actions } = session.run, last = steps.at(-1)?.event ?? 0;
    const go = async (event: number): Promise<void> => {
      await this.#switchTo(run);
      host.show(event);
    };
    const stepList = (this.#stepList = new StepList(steps, session.run, host, (event) => this.#reportErrors(search, go(event)), (step) => {
      const lineIndex = run.deed(step, actions);
      return lineIndex === undefined ? null : button(Words.whatIf, false, () => this.#reportErrors(search, this.#whatIf(run.without(lineIndex, this.#textWith(run)))));
    }));
    this.#buttons.after(stepList.element);
    const why = (): void => this.#reportErrors(search, go(last).then(() => (host.shown()?.lit === last ? undefined : host.why(last))));
    this.#setButtons(...this.#shareButtons(search, run), this.#seeksViolation ? button(Words.why, false, why) : null, button(Words.change, false, () => this.#reset()));
    this.#refresh();
    if (this.#seeksViolation) await stepList.weigh(search, () => this.#refresh());
    await stepList.lead(search, (future, good) => this.#reportErrors(search, this.#playContinuation(run.onward(future, good, this.#textWith(run)), good)));
    search.close();
  }

  /** Whether the search is for a violation rather than a custom goal. */
  get #seeksViolation(): boolean {
    return /^(violated |$)/.test(this.#start?.until ?? "");
  }

  /** Shows the end of the run without one of its actions, and reports whether it still fails. */
  async #whatIf(branch: Branch): Promise<void> {
    const { host } = this;
    await this.#loadBranch(branch);
    const { player } = host;
    if (!player) return;
    const { run, now } = player.session;
    player.seek(now);
    if (this.#seeksViolation) host.tell(run.event(run.count)?.bad ? Say.stillBreaks(branch.name) : Say.saved(branch.name, moment(now)));
  }

  /** Plays a continuation right away, because on a phone the panel covers the Play button. */
  async #playContinuation(branch: Branch, good: boolean): Promise<void> {
    await this.#loadBranch(branch);
    this.host.player?.play();
    this.host.tell(good ? Say.goodFuture(branch.name) : Say.badFuture(branch.name));
  }

  /** The figure's scenario if it contains the found run, or else the found run's own. */
  #textWith({ branch }: FoundRun): string {
    const session = this.host.player?.session;
    return session?.branches.some((b) => b.name === branch.name) && session.text ? session.text : branch.text;
  }

  /** Switches to the found run, in case the reader has moved to another branch or back to the room's run. */
  async #switchTo(run: FoundRun): Promise<void> {
    const session = this.host.player?.session;
    if (session && this.#showsFoundRun(session)) return;
    if (!this.#showsRoomRun && session?.branches.some((b) => b.name === this.#branch)) await session.switchTo(this.#branch);
    else await this.#loadBranch(run.branch);
  }

  /** The buttons for sharing the run: by link, or by presenting it to the room. */
  #shareButtons(search: Search, run: FoundRun): (HTMLElement | null)[] {
    const { company } = this.host, link = button(Words.link, !company, () => this.host.link(), "link"), place = this.#start?.place;
    if (!company) return [link];
    const forbidden = company.forbids(place === undefined), back = button(Words.backToRoom, false, () => company.back());
    const present = async (): Promise<void> => {
      const { branch, why } = await company.present(run.told.scenario, place && { ...place, text: this.#start?.text ?? "", fork: run.told.fork });
      if (branch === undefined) return this.host.tell(why ?? "");
      this.#shared = branch;
      this.#setButtons(back, link, button(Words.change, false, () => this.#reset()));
      this.#refresh();
    };
    this.#updateRoomNote = () => {
      back.hidden = link.hidden = !company.shown;
      setText(this.#report.numbers, company.shown ? (forbidden ?? Words.seenAlone) : this.#shared === undefined ? Words.withRoom : Words.shownToAll);
    };
    return [forbidden ? null : button(Words.showToRoom, true, () => this.#reportErrors(search, present())), back, link];
  }
}

/** The key that the form depends on: the protocol, its program and its cluster. A room's run has no scenario text, so its node IDs are used. */
function clusterOf({ session, decl, nodes }: View): string {
  const [program, scenario] = cutProgram(session.text);
  return `${decl.name} ${/^cluster .*$/m.exec(scenario)?.[0] ?? [...nodes].join()} ${program}`;
}

/** Waits for the next paint. Rendering a new run and its steps together would take too long for one frame. */
const nextPaint = (): Promise<unknown> => new Promise((go) => requestAnimationFrame(() => setTimeout(go)));

/** The scenario up to the playhead. */
const textOf = async ({ session, k, t }: Pick<View, "session" | "k" | "t">): Promise<string> => runOnly((await session.ask(`text ${session.id} ${k} ${Math.floor(t)}`)).text);

/** Finds a search's starting point in the current run; undefined if a later change has removed it. */
async function startIn(session: Session, begun: SearchStart): Promise<Start | undefined> {
  const text = runOnly(session.text), { own } = begun, shown = session.branch;
  if (text === begun.whole) return begun;
  if (!own || !session.branches.some((b) => b.name === own.branch)) return undefined;
  if (shown !== own.branch) await session.switchTo(own.branch);
  const { run } = session, { k, t } = begun.at, there = k === run.count || (k < run.count && run.timeOf(k + 1) >= Math.floor(t));
  if (there && (await textOf({ session, k, t })) === begun.text) return { ...begun, own: { ...own, text } };
  if (shown !== own.branch) await session.switchTo(shown);
  return undefined;
}

/** A key that changes whenever the reader moves or changes the run. */
const viewKey = ({ session, k }: Player): string => `${session.id} ${session.branch} ${k} ${session.text}`;

/** Summarizes the result in a sentence or two. */
function verdict({ name, text, steps = 0, before }: SearchFinding, until: string, { decl }: Session): string {
  if (before !== undefined) return Say.before(moment(before));
  if (name === "engine" && /^line \d/.test(text)) return `${Say.foundError(steps)} ${asSentence(programError(text))}`;
  const wanted = decl.invariants?.find((i) => violationOf(i.name) === until.replace("violations", "violated")), invariant = (wanted ?? decl.invariants?.find((i) => i.name === name))?.title ?? name;
  if (until) return wanted ? asSentence(Say.found(steps, invariant)) : Say.reached(steps, goal(decl, until));
  return `${asSentence(steps ? Say.found(steps, invariant) : Say.drawnFound(invariant))} ${asSentence(text)}`;
}

const button = (label: string, main: boolean, go: () => void, sign?: "link"): HTMLElement =>
  h("button", { type: "button", class: main ? "ql-b main" : "ql-b", click: go }, sign ? icon(sign) : null, label);
