// A figure: one run, one playhead, and the parts that display them. It takes the reader's commands. Its opener replaces
// the run, its painter draws it, and the run's executor moves and changes it.

import type { Asks } from "../base/bridge/ask";
import { h } from "../base/dom/dom";
import { isTyping, containKey } from "../base/dom/keyboard";
import { Lazy } from "../base/dom/lazy";
import { Engine } from "../model/engine/engine";
import type { Refused } from "../model/engine/failures";
import type { Moment } from "../model/engine/time";
import type { Player } from "../model/playback/player";
import type { Ref } from "../model/view/scene";
import { sameRef, type SheetName, type View, type Hands } from "../model/view/view";
import { Words } from "../base/words/player";
import { CurrentRun, type ShownRun } from "./current-run";
import type { Company, ExecutorHost, Executor } from "./executor";
import { Failures, reloadPage } from "./failures";
import type { Features, Overlays } from "./features";
import { HiddenFuture } from "./hidden-future";
import { scenarioTitle } from "./narration";
import { Notice, type NoticeAction } from "./notice";
import { Opener } from "./opener";
import type { FigureOptions } from "./options";
import { Painter } from "./painter";
import { Parts } from "./parts";
import type { SpaceTime } from "./spacetime";
import type { Surface } from "./surface";
import { ViewState } from "./view-state";

/** All figures on the page that have not been closed. */
export const figures = new Set<Figure>();

export class Figure implements Hands, ExecutorHost {
  readonly element: HTMLElement;
  readonly notice = new Notice();
  readonly current: ShownRun;
  readonly opener: Opener;
  /** Hides what the reader may not see yet. */
  readonly veil = new HiddenFuture();
  /** The reader can't go past this moment, whichever scenario is loaded. */
  gate: Moment | undefined;
  floor: Moment | undefined;
  /** Whether the end card is withheld, because it would answer a question on the page. */
  undecided = false;
  /** Called when the figure scrolls back into view. */
  returned: (() => void) | undefined;
  /** Lets the page put the run that it wants to share into the figure, before Invite opens a room on it. */
  beforeInvite: (() => Promise<unknown>) | undefined;
  /** The same, before Share makes a link. */
  beforeLink: (() => Promise<unknown>) | undefined;
  /** Whether the page shows the run in its own way, so that the parts needn't be drawn. */
  unseen = false;

  readonly #features: Features;
  readonly #overlays = new Lazy(() => this.#features.overlays());
  readonly #failures = new Failures(this);
  readonly #state: ViewState;
  readonly #painter: Painter;
  readonly #resize = new ResizeObserver(() => this.#painter.measure());
  readonly #parts: Parts;
  readonly #visibility: IntersectionObserver;

  constructor(
    readonly engine: Asks & Pick<Engine, "restart">,
    readonly options: FigureOptions,
    features: (figure: Figure) => Features,
  ) {
    figures.add(this);
    // The tabindex lets the figure receive keys after a click in browsers that don't focus buttons.
    this.element = h("div", { class: options.whole ? "lab whole" : options.view ? `lab figure ${options.layout === "framed" ? "framed" : "lesson"}` : "lab figure", role: "group", "aria-label": scenarioTitle(options.text) ?? (options.name || Words.aRun), tabindex: -1 });
    const current = new CurrentRun(this, options);
    this.current = current;
    this.#state = new ViewState(options.window);
    this.#painter = new Painter(this, this.#state, this.#failures, { parts: () => this.#parts, overlays: () => this.#overlays.now });
    this.opener = new Opener(this, current, this.#failures, this.#painter);
    // Added first, so that errors can be shown before the parts have loaded.
    this.element.append(this.notice.element);
    this.#features = features(this);
    this.#parts = new Parts(this, this.#features, this.#resize);
    // Prefetch the overlays on hover or focus, so that the first click needn't wait. Readers who never interact don't load them.
    for (const near of ["pointerenter", "focusin"]) this.element.addEventListener(near, () => void this.#overlays.get().catch(() => undefined), { once: true });
    this.element.addEventListener("keydown", (e) => this.#onKey(e));
    this.element.addEventListener("keydown", containKey);
    this.#resize.observe(this.element);
    // Pause when scrolled out of view.
    this.#visibility = new IntersectionObserver((entries) => {
      const seen = entries.at(-1)?.isIntersecting ?? true;
      if (seen) this.returned?.();
      else this.player?.pause();
    });
    this.#visibility.observe(this.element);
  }

  #onKey(e: KeyboardEvent): void {
    if (e.defaultPrevented || isTyping(e)) return;
    // A run that was just opened has no view until it renders, and the key must not be lost.
    if (!this.#painter.view) this.#painter.paint();
    if (!this.#painter.view) return;
    // Comparing branches is read-only, so only navigation keys work.
    if (this.#overlays.now?.compares && !/^( |Arrow\w+|[[\]t?])$/.test(e.key)) return;
    // Use the current selection: a fast user can select a node and crash it before the next render.
    const view = { ...this.#painter.view, chosen: this.#state.chosen, focus: this.#state.focus };
    if (this.#features.list.some((feature) => feature.key?.(e, view))) e.preventDefault();
  }

  /** Loads the engine and opens the scenario. */
  async start(): Promise<void> {
    if (!Engine.possible) {
      this.lacks(Words.noWebAssembly);
      return;
    }
    await this.visit(this.options.fragment);
    if (!this.element.classList.contains("failed")) await this.opener.begin();
  }

  /** Supplies a scenario that was not in the page. With overrides, it is no longer the site's version. */
  bring(text: string, module: string | undefined, overrides: string): void {
    Object.assign(this.options, { text, overrides, module: this.options.module ?? module }, overrides && { scenario: "" });
    const title = scenarioTitle(text);
    if (title) this.element.setAttribute("aria-label", title);
  }

  /** Marks the figure as failed and shows the reason. */
  lacks(why: string, ...doings: NoticeAction[]): void {
    this.#failures.lacks(why, ...doings);
  }

  failed(why: Error): void {
    if (!this.closed) this.#failures.report(why);
  }

  /** Opens a moment link. Other fragments are ignored. */
  async visit(fragment: string): Promise<void> {
    if (/^#\d+\./.test(fragment)) await (await this.#loadOverlays())?.visit(fragment);
  }

  get closed(): boolean {
    return !figures.has(this);
  }

  close(): void {
    figures.delete(this);
    this.#overlays.now?.dispose();
    this.player?.pause();
    this.current.session?.close();
    this.#resize.disconnect();
    this.#visibility.disconnect();
    this.#painter.clock.cancel(this.#painter.paint);
  }

  // ---- commands (Hands)

  get #executor(): Executor {
    return this.current.executor;
  }

  /**
   * Tells the page that the reader is moving or changing the run, and returns the executor for that. So the commands are only for
   * the reader's input. Anything else moves the player itself.
   */
  #takeControl(): Executor {
    this.options.taken?.();
    return this.#executor;
  }

  step(): void {
    this.#takeControl().step();
  }

  back(): void {
    this.#takeControl().back();
  }

  toggle(): void {
    if (this.current.replays) this.#executor.show(0);
    this.#takeControl().toggle();
  }

  play(): void {
    this.#takeControl().play();
  }

  incident(index: number): Promise<number | undefined> {
    return this.#executor.incident(index);
  }

  get refuses(): string | undefined {
    return this.#executor.refuses;
  }

  async annotate(text: string): Promise<boolean> {
    return (await this.#executor.annotate?.(text)) ?? false;
  }

  get leads(): boolean {
    return this.#executor.leads ?? true;
  }

  seek(t: number): void {
    this.#takeControl().seek(t);
  }

  show(k: number): void {
    this.#takeControl().show(k);
  }

  speed(factor: number): void {
    this.#executor.speed(factor);
  }

  keepSpeed(speed: number): void {
    this.opener.keepSpeed(speed);
  }

  autoSpeed(): void {
    if (this.#executor.autoSpeed) this.#executor.autoSpeed();
    else this.opener.keepSpeed(undefined);
  }

  vary(settings: string): Promise<Refused | undefined> {
    return this.opener.vary((m, player) => m.vary(this, player, settings));
  }

  async startOver(): Promise<void> {
    await this.opener.vary((m, player) => m.startOver(this, player));
  }

  /** Plays another run of the same sandbox. */
  async watch(text: string): Promise<void> {
    await this.opener.vary((m) => m.watch(this, text));
  }

  zoom(factor: number, held?: number): void {
    if (!this.player) return;
    this.#state.window.zoom(this.player, factor, held);
    this.#painter.schedule();
  }

  showWindow(from: number, length: number): void {
    this.#state.window.set(from, length);
    this.#painter.schedule();
  }

  pan(by?: number): void {
    if (!this.player) return;
    this.#state.window.pan(this.player, by);
    this.#painter.schedule();
  }

  choose(ref: Ref | undefined): void {
    this.#state.chosen = ref;
    this.#painter.schedule();
  }

  point(ref: Ref | undefined): void {
    if (sameRef(ref, this.#state.focus)) return;
    this.#state.focus = ref;
    this.#painter.schedule();
  }

  why(event: number | undefined): void {
    this.#state.causes.turn(event);
    this.#painter.schedule();
  }

  async act(line: string): Promise<Refused | undefined> {
    const refused = await this.#takeControl().act(line);
    if (refused && !this.#overlays.now?.chooses) this.notice.brief(refused.message);
    return refused;
  }

  advanceRoom(t: number): void {
    this.#executor.advance?.(t);
  }

  acted(line: string, t: number): void {
    this.#overlays.now?.acted(line, t);
  }

  async until(goal: string): Promise<Refused | undefined> {
    const refused = await this.#takeControl().until(goal);
    if (!refused) this.#state.goal = goal;
    else if (!this.#overlays.now?.chooses) this.notice.brief(refused.message);
    return refused;
  }

  /** The playhead and its session, for code that controls the figure. */
  get player(): Player | undefined {
    return this.current.player;
  }

  get origin(): string {
    return this.current.origin;
  }

  /** The length of the visible time window, in µs. */
  get sight(): number {
    return this.#state.window.length;
  }

  /** Reports that the reader must answer something before the run can continue. */
  stopped(): void {
    this.options.stopped?.();
  }

  /** Shows a notice until the playhead moves to another event. */
  tell(text: string, ...doings: NoticeAction[]): void {
    this.notice.here(this.player?.k, text, false, ...doings);
  }

  /** Schedules a render. */
  redraw(): void {
    this.#painter.schedule("seek", true);
  }

  untilLast(): void {
    const { view } = this.#painter;
    if (view?.whole && !view.decl.recording) void this.until(view.goal);
  }

  fork(): void {
    this.#takeControl().fork();
  }

  async compare(left?: string, right?: string): Promise<void> {
    await (await this.#loadOverlays())?.compare(left, right);
  }

  async against(name = ""): Promise<void> {
    await (await this.#loadOverlays())?.against(name);
  }

  switchTo(branch: string): void {
    this.#takeControl().switchTo(branch);
  }

  rename(name: string): void {
    this.#executor.rename(name);
  }

  prune(branch: string): void {
    this.#executor.prune(branch);
  }

  async menu(ref: Ref, at: { x: number; y: number } | undefined): Promise<void> {
    if (this.current.session?.decl.recording) {
      // A recording has no actions to offer, so a message shows its causes instead.
      if (ref.kind === "message") this.why(this.current.session.run.message(ref.id)?.sent);
    } else if (!this.options.tools || this.options.tools.size) (await this.#loadOverlays())?.menu(ref, at ?? this.#parts.where(ref));
  }

  /** The URL suffix for the current moment, relative to the scenario's page; "" at the start. */
  async address(short = true): Promise<string> {
    const player = this.player, hands = player && (await this.#loadOverlays());
    return hands ? hands.address(player, short) : "";
  }

  /** Draws another view in the diagram that owns an element, until the next render. closedWidth: its width if it is hidden. */
  drawOnce(element: Element | null, view: View, closedWidth: number): void {
    this.#parts.drawOnly(element, view, closedWidth);
    this.#painter.schedule();
  }

  /** A view without what a lesson's figure hides. */
  trimmed(view: View): View {
    return this.#parts.layout?.trim?.(view) ?? view;
  }

  /** Brings one of a lesson figure's views to the front, if they are tabs; by default, the first. */
  bringToFront(view: string | undefined): void {
    this.#parts.layout?.bringToFront?.(view);
  }

  get diagram(): SpaceTime {
    return this.#parts.spacetime;
  }

  /** Invites people to the run, in a room that opens at the current moment. */
  async openRoom(): Promise<void> {
    await this.beforeInvite?.();
    if (this.player) await this.options.invite?.().catch(() => this.notice.show(Words.partMissing, true, reloadPage));
  }

  async link(): Promise<void> {
    await this.beforeLink?.();
    if (!this.#blockedByCurtain()) await (await this.#loadOverlays())?.link();
  }

  async sheet(name: SheetName, anchor: HTMLElement | undefined, verb?: string): Promise<void> {
    const box = anchor?.getBoundingClientRect(), ref = this.#state.focus ?? this.#state.chosen;
    (await this.#loadOverlays())?.sheet(name, anchor, box ? { x: box.left - 14, y: box.bottom + 18, above: box.top } : this.#parts.where(ref), verb);
  }

  async draw(): Promise<void> {
    (await this.#loadOverlays())?.draw();
  }

  async again(): Promise<void> {
    (await this.#loadOverlays())?.again();
  }

  async search(): Promise<void> {
    // A student must solve a room's challenge without the model checker.
    const { refuses, company } = this.#executor;
    // The panel opens in the side column, which a room's drawer may cover.
    this.element.dispatchEvent(new Event("ql-uncover", { bubbles: true, composed: true }));
    if (refuses && !company) this.notice.brief(refuses, false);
    else if (!this.#blockedByCurtain()) await (await this.#loadOverlays())?.search();
  }

  get company(): Company | undefined {
    return this.#executor.company;
  }

  // ---- used by menus

  shown(): View | undefined {
    return this.#painter.view;
  }

  held(): HTMLElement {
    const active = (this.element.getRootNode() as ShadowRoot | Document).activeElement;
    return active instanceof HTMLElement ? active : this.picture;
  }

  get picture(): HTMLElement {
    return this.#parts.cluster.focusable;
  }

  get surface(): Surface {
    return this.#parts.cluster.surface;
  }

  async scenario(): Promise<void> {
    // A lesson's scenario text may give away the answer. The playground, one click away, has the editor.
    if (!this.options.view && !this.#blockedByCurtain()) await this.edit((await this.current.session?.script()) ?? this.options.text, this.held());
  }

  /** Whether a curtain is hiding part of the run, in which case it shows a notice. The scenario text and links would reveal that part. */
  #blockedByCurtain(): boolean {
    const is = this.veil.client !== undefined;
    if (is) this.notice.brief(Words.curtained, false);
    return is;
  }

  async help(): Promise<void> {
    (await this.#loadOverlays())?.help();
  }

  /** Opens the scenario editor on a text. */
  async edit(text: string, back: HTMLElement | undefined, problem?: Refused): Promise<void> {
    (await this.#loadOverlays())?.edit(text, back, problem);
  }

  /** Loads the overlays. On failure, shows a notice and returns undefined. */
  async #loadOverlays(): Promise<Overlays | undefined> {
    try {
      return await this.#overlays.get();
    } catch {
      this.notice.show(Words.partMissing, true, reloadPage);
      return undefined;
    }
  }
}
