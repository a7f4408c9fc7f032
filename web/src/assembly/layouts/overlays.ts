// Menus, dialogs and tools that open on top of a figure. The first render needs none of them. They form a single chunk, because separate
// chunks that each share code with the figure would split it into many small files.

import type { Asks } from "../../base/bridge/ask";
import type { Company } from "../../figure/executor";
import { LazyStyles } from "../../base/dom/lazy-styles";
import { Against } from "../../features/compare/two-runs";
import { Compare } from "../../features/compare/two-branches";
import type { Overlays } from "../../figure/features";
import { ScenarioDraft } from "../../figure/scenario-draft";
import { ScenarioEditor } from "../../figure/scenario-editor";
import type { Ref } from "../../model/view/scene";
import { Refused } from "../../model/engine/failures";
import { moment } from "../../model/engine/time";
import type { FigureOptions } from "../../figure/options";
import { KeyMap } from "../../features/actions/key-map";
import type { KeyHands } from "../../features/actions/keys";
import * as linking from "../../features/share/moment-link";
import type { ShownRun } from "../../figure/current-run";
import type { Opener } from "../../figure/opener";
import type { Notice } from "../../figure/notice";
import { ScriptedActions } from "../../figure/scripted-actions";
import type { Player } from "../../model/playback/player";
import { addClockSelector } from "../../figure/clock-choice";
import { ToolButton } from "../../figure/tool-button";
import type { SearchPanel } from "../../features/search/panel";
import type { SpaceTime } from "../../figure/spacetime";
import { Sheets, type MenuHost } from "../../features/actions/menus";
import { abroad } from "../../base/dom/site";
import { searchable } from "../../model/engine/program";
import { check, moduleOf } from "../../model/engine/scenario-check";
import type { SheetName, View, Spot } from "../../model/view/view";
import { Words } from "../../base/words/player";
import * as Say from "../../base/words/player";
import { Words as Calls } from "../../base/words/call-order";
import { Words as Traces } from "../../base/words/run-panels";
import { noLongerComes } from "../../base/words/scripted-actions";
import comparing from "../../../styles/compare.css";
import hands from "../../../styles/hands.css";

// By name: for a namespace, the bundler would add a helper to a chunk that every page loads.
export { buildDigits, encode } from "../../features/share/moment-link";

const styles = new LazyStyles(hands + comparing);

/** What the overlays need from the figure. */
interface Host extends MenuHost, KeyHands {
  readonly engine: Asks;
  readonly options: FigureOptions;
  readonly notice: Notice;
  readonly player: Player | undefined;
  readonly current: Pick<ShownRun, "origin" | "addressed" | "untouched">;
  readonly opener: Pick<Opener, "module" | "begin" | "put" | "reopen" | "playerOf">;
  /** The room that shares this run, if any. */
  readonly company: Company | undefined;
  readonly veil: { readonly client: string | undefined };
  readonly diagram: SpaceTime;
  /** The cluster diagram's focusable element. */
  readonly picture: HTMLElement;
  /** Shows a notice until the playhead moves to another event. */
  tell(text: string): void;
  /** Schedules a render. */
  redraw(): void;
  trimmed(view: View): View;
  failed(why: Error): void;
}

export class FigureOverlays implements Overlays {
  readonly #sheets: Sheets;
  #editor: ScenarioEditor | undefined;
  #help: KeyMap | undefined;
  #compare: Compare | undefined;
  #against: Against | undefined;
  #search: SearchPanel | undefined;
  #trace: ToolButton | undefined;
  #calls: ToolButton | undefined;
  #models: ToolButton | undefined;
  #outcomes: ToolButton | undefined;
  readonly #scripted = new ScriptedActions();

  constructor(private readonly host: Host) {
    this.#sheets = new Sheets(host);
    if (host.options.whole) {
      void addClockSelector(host.diagram);
      this.#calls = new ToolButton(host, "calls-tool", Calls.calls, Calls.callsHelp, async (close) => new (await import("../../figure/call-order")).CallOrder(close));
      this.#models = new ToolButton(host, "models-tool", Calls.models, Calls.modelsHelp, async (close) => new (await import("../../figure/consistency")).ConsistencyModels(host, close));
      this.#outcomes = new ToolButton(host, "outcomes-tool", Calls.outcomes, Calls.outcomesHelp, async (close) => new (await import("../../figure/outcomes")).Outcomes(host, close));
      this.#trace = new ToolButton(host, "trace-tool", Traces.trace, Traces.traceHelp, async (close) => new (await import("../../figure/trace-tool")).TraceTool(close));
    }
    const view = host.shown();
    if (view) this.#updateTools(view);
    if (host.player) this.#scripted.update(host.player.session.run);
    styles.on(host.element);
    host.element.addEventListener("click", dispatchSubmit);
  }

  update(view: View): void {
    styles.on(this.host.element);
    this.#compare?.update(view);
    this.#against?.update(view);
    this.#updateTools(view);
    if (!this.#maySearch) this.#search?.leave();
    this.#search?.update(view);
    this.#scripted.update(view.session.run);
  }

  /** During a room's challenge, or behind a curtain, a search would give away the answer. */
  get #maySearch(): boolean {
    return !this.host.shown()?.decl.recording && this.host.veil.client === undefined && (this.host.current.addressed || Boolean(this.host.company));
  }

  #updateTools(view: View): void {
    this.#calls?.update(view, view.decl.model === true);
    this.#models?.update(view, view.decl.keyed === true);
    this.#outcomes?.update(view, view.decl.outcomes === true && searchable(view.session) && !abroad && this.#maySearch);
    // A recording has no commands to trace, and its event list has the logs.
    this.#trace?.update(view, !view.decl.recording);
  }

  /** Whether a menu is open. Menus display their own errors. */
  get chooses(): boolean {
    return this.#sheets.open;
  }

  /** Whether two branches are being compared. */
  get compares(): boolean {
    return this.#compare?.open ?? false;
  }

  /** Closes any open menu. */
  close(): void {
    this.#sheets.close(false);
  }

  menu(ref: Ref, at: Spot): void {
    this.#sheets.about(ref, at);
  }

  sheet(name: SheetName, anchor: HTMLElement | undefined, at: Spot, verb?: string): void {
    if (verb) this.#sheets.only(verb, anchor, at);
    else this.#sheets.named(name, anchor, at);
  }

  draw(): void {
    this.#sheets.draw();
  }

  again(): void {
    this.#sheets.again();
  }

  /** Toggles the "Find a bad run" panel. */
  async search(): Promise<void> {
    this.#search ??= new (await import("../../features/search/panel")).SearchPanel(this.host);
    if (this.#search.open) this.#search.close();
    else this.#search.show();
  }

  /** Closes the search panel and terminates its workers, and closes the editor, which listens to other tabs. */
  dispose(): void {
    this.#search?.leave();
    this.#editor?.close();
  }

  help(): void {
    const { host } = this, view = host.shown();
    if (view) (this.#help ??= this.#addOverlay(new KeyMap())).show(view, host.held());
  }

  // ---- scenario editor

  edit(text: string, returnFocus: HTMLElement | undefined, problem?: Refused): void {
    const { host } = this;
    this.#editor ??= this.#addOverlay(new ScenarioEditor(
      { check: (t) => check(host.engine, t, host.opener.module), apply: (t) => host.opener.reopen(t) }, new ScenarioDraft(host.options)));
    this.#editor.show(text, returnFocus, problem);
  }

  /** Updates the editor after an action has changed the scenario text. */
  keep(text: string): void {
    this.#editor?.keep(text);
  }

  // ---- comparisons

  /** Toggles the side-by-side view of the current branch and another. */
  async compare(left?: string, right?: string): Promise<void> {
    const { host } = this, { player } = host;
    if (!player) return;
    const compare = (this.#compare ??= this.#addComparison(new Compare({ ...this.#comparisonHost(), switchTo: (branch) => host.switchTo(branch) })));
    if (compare.open) {
      compare.close();
      return;
    }
    const { session } = player;
    if (left && left !== session.branch) {
      await session.reachScriptEnd();
      const { t } = player;
      await session.switchTo(left);
      player.seek(t);
    }
    const others = session.branches.filter((b) => b.name !== session.branch).map((b) => b.name);
    const parent = session.branches.find((b) => b.name === session.branch)?.of;
    const other = right ?? (parent && others.includes(parent) ? parent : others.at(-1)), view = host.shown();
    if (view && other) this.#showComparison(() => compare.show(view, other));
  }

  /** Toggles the side-by-side view of this run and another, which may use a different protocol. */
  async against(name: string): Promise<void> {
    const { host } = this, { options } = host, view = host.shown();
    if (!view) return;
    const against = (this.#against ??= this.#addComparison(new Against({
      ...this.#comparisonHost(),
      named: options.against !== undefined && !options.whole,
      find: async (wanted) => {
        const found = await (await import("../../model/engine/site-scenario")).scenario(wanted);
        if (found?.starter && found.starter.module === host.opener.module) return { text: found.text, module: found.starter.module };
        return found && { text: found.text, module: found.module ?? (await moduleOf(host.engine, found.text, host.opener.module)) };
      },
      tell: (text) => host.notice.brief(text),
    })));
    if (against.open) against.close();
    else await this.#showComparison(() => against.show(view, options.name.replace(/^.*: /, ""), name));
  }

  /** Called after an action at time t, so that the compared run can apply it too. */
  acted(line: string, t: number): void {
    void this.#against?.act(line, t);
    const { player, options, notice } = this.host, [first, ...others] = (player && this.#scripted.lost(player.session.run)) ?? [];
    // In a lesson, the prose says what happens next.
    if (first && options.whole) notice.brief(noLongerComes(first.x ?? "", moment(first.t), others.length), false);
  }

  /** The callbacks that both kinds of comparison need. */
  #comparisonHost() {
    const { host } = this, { layout, counters, view = [] } = host.options;
    const spacetime = view.length === 0 || view.includes("spacetime");
    return {
      hands: host,
      abridged: layout === "framed" ? { trim: (whole: View) => host.trimmed(whole), counters, spacetime } : undefined,
      changed: () => host.redraw(),
      failed: (why: Error) => host.failed(why),
      closed: () => {
        this.#setComparing(false);
        host.picture.focus({ preventScroll: true });
        host.redraw();
      },
    };
  }

  #setComparing(open: boolean): void {
    const { element } = this.host;
    element.classList.toggle("comparing", open);
    element.dispatchEvent(new CustomEvent("ql-comparing", { bubbles: true, composed: true, detail: open }));
  }

  #showComparison<T>(show: () => T): T {
    const { host } = this;
    this.close();
    this.#setComparing(true);
    const shown = show();
    host.redraw();
    return shown;
  }

  // ---- links

  /** Opens a moment link, and says so if the replay differs from the original run. */
  async visit(fragment: string): Promise<void> {
    const { host } = this, { notice } = host, link = await linking.read(fragment);
    if (typeof link === "string") {
      await host.opener.begin();
      notice.show(link, true);
      return;
    }
    try {
      const opened = await host.opener.put(link.text, link.scenario !== host.options.scenario, (session) => linking.arrive(session, link, () => host.opener.playerOf(session)));
      const difference = opened && linking.difference(link, opened.player, opened.frame);
      if (difference) notice.here(opened.player.k, difference, true, { label: Words.editTheScenario, go: () => host.scenario() });
    } catch (e) {
      if (!(e instanceof Refused)) {
        host.failed(e as Error);
        return;
      }
      await host.opener.begin();
      const where = e.line ? Say.inLine(e.line) : "";
      notice.show(Say.unreadableLink(where, e.message), true, { label: Words.editItsText, go: () => this.edit(link.text, undefined, e) });
    }
  }

  /**
   * The URL suffix for the current moment, relative to the scenario's page. For an unmodified run it is "" at the start and, if short is
   * set, "?at=…" later. Otherwise it is a link fragment that encodes the whole run.
   */
  async address(player: Player, short = true): Promise<string> {
    const { untouched, origin } = this.host.current, { session, k } = player;
    if (untouched && k <= session.first) return "";
    // Only a full link can carry the current branch and a challenge's rules.
    if (!short || !untouched || session.branches.length > 1 || this.host.shown()?.frame.challenge) return linking.fragmentOf(player, origin);
    return `?at=${encodeURIComponent(await linking.momentOf(player))}`;
  }

  /** Creates a link to the current moment and puts it in the address bar and on the clipboard, or shows it for manual copying. */
  async link(): Promise<void> {
    const { host } = this, { player, notice, options } = host, { addressed } = host.current;
    if (!player || options.view) return;
    player.pause();
    player.settle();
    try {
      const here = options.whole && !abroad && addressed;
      const { url, copied } = await linking.publish(this.address(player), here ? undefined : (options.more ?? ""));
      if (copied) {
        notice.brief(here ? Words.linkCopied : Words.linkCopiedOnly, false);
        return;
      }
      const returnFocus = host.held(), box = linking.selected(url, here, () => {
        notice.hide();
        returnFocus.focus({ preventScroll: true });
      });
      notice.put(box.element);
      box.show();
    } catch (e) {
      notice.brief((player.session.decl.recording ? Say.sendRecording : Say.sendAsFile)((e as Error).message));
    }
  }

  // ---- placement

  /** Adds an overlay to the figure. */
  #addOverlay<T extends { element: Element }>(part: T): T {
    this.host.element.append(part.element);
    return part;
  }

  /** Adds a side-by-side view, which takes the place of the single run. */
  #addComparison<T extends { element: Element }>(part: T): T {
    const { element } = this.host;
    (element.querySelector(":scope > .body") ?? element.firstElementChild)?.after(part.element);
    return part;
  }
}

/**
 * Dispatches submit events manually, because a sandboxed frame without allow-forms doesn't fire them. No form here is ever sent to a
 * server.
 */
function dispatchSubmit(e: Event): void {
  const button = e.target instanceof Element ? e.target.closest("button") : null, form = button?.form;
  if (!form || button.type !== "submit" || e.defaultPrevented) return;
  e.preventDefault();
  if (form.reportValidity()) form.dispatchEvent(new SubmitEvent("submit", { bubbles: true, cancelable: true, submitter: button }));
}
