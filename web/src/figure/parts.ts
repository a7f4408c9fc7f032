// Creates a figure's parts according to its options and passes each view to them. Figure itself doesn't depend on any particular part.

import type { KeyHands } from "../actions/keys";
import type { ConsoleHost } from "../console/runner";
import { fill, h } from "../dom/dom";
import { Lazy, nextTask } from "../dom/lazy";
import { icon } from "../draw/index";
import type { Ref } from "../draw/scene";
import type { Frame } from "../engine/answers";
import { isSystem } from "../engine/program";
import type { Session } from "../engine/session";
import type { RecordingHost } from "../recording/recording";
import type { HeroHost } from "../sandbox/hero";
import type { SandboxHost } from "../sandbox/host";
import { playerLink } from "../share/open-in-player";
import { Explanation } from "../story/explanation";
import type { SystemHost } from "../system/system";
import { sendRecording, Words } from "../words/player";
import { Cluster } from "./cluster";
import { ConsoleLoader } from "./console-loader";
import * as layout from "./layout";
import { Narration } from "./narration";
import type { FigureOptions } from "./options";
import { button, PlayBar } from "./play-buttons";
import { ScreenReader } from "./screen-reader-loader";
import { SpaceTime } from "./spacetime";
import type { Part, View } from "./view";

/** What the parts need from the figure, besides its commands. */
interface Host extends KeyHands, SandboxHost, HeroHost, ConsoleHost, SystemHost, RecordingHost {
  readonly options: FigureOptions;
  /** The URL suffix for the current moment, relative to the scenario's page. */
  address(): Promise<string>;
  /** Creates a room at the current moment. */
  openRoom(): void;
}

/** The script time budget per animation frame, in ms. The browser needs about three times as long to lay out and paint the result. */
const frameBudgetMs = 3;

/** The share of the window's height that the full player's stage gets at least, if there is room. */
const minStageShare = 0.55;
/** In a window with less room than this, in px, the stage scrolls. */
const minStageHeight = 340;
/** The stage grows into spare room up to this height, in px. */
const maxStageHeight = 620;
/** The combined height of the page's header and title row, the scoreboard and one line of narration, in px. */
const aroundStage = 92 + 60 + 46;
/** The height that the expert tools add to the narration, in px. */
const expertNarration = 26;
/** The height of the strip above a scenario that was checked against real servers, in px. */
const checkedStrip = 32;

/** The height of a row of consoles with its padding, in px. Must match console.css. */
const consolesHeight = (): number => (innerHeight <= 800 ? 244 : 276);

/** The height of the home page's stage, in px. hero.css reserves the same. */
const heroHeight = 522;

/** The least height of an embedded sandbox's stage, and the height above which its cards move side by side, in px. */
const embedStage = { least: 300, most: 420 };

/** An essential part failed to load. */
export class Incomplete extends Error {}

export class Parts {
  readonly cluster: Cluster;
  readonly spacetime: SpaceTime;
  readonly #consoles: ConsoleLoader;
  readonly #explanation: Explanation;
  /** The index of the part that draws first in the next animation frame. */
  #next = 0;
  #wasPlaying = false;
  /** Whether every part has drawn once. */
  begun = false;
  readonly #footer = h("div", { class: "ql-transport" });
  /** The footer's height in px, which grows when there are branches. */
  #footerHeight = 122;
  readonly #parts = new Lazy<Part[]>(() => this.#compose());
  /** The first render, once it has started. */
  #firstRender: Promise<void> | undefined;

  /** resized: observes the footer, so that the figure can react when its height changes. */
  constructor(private readonly host: Host, private readonly resized: ResizeObserver) {
    this.cluster = new Cluster(host, !host.options.whole, (view) => (host.options.compact ? 224 : this.#height(view)));
    this.cluster.maxHeight = (view) => this.#maxHeight(view);
    this.spacetime = new SpaceTime(host, host.options.spans, host.options.clocks);
    this.#consoles = new ConsoleLoader(host);
    this.#explanation = new Explanation(host, host.options.whole || (host.options.show ?? []).some((part) => part === "incidents" || part === "settings"));
    void this.#parts.get().catch(() => undefined);
  }

  async #compose(): Promise<Part[]> {
    const { host } = this, { options, element, notice } = host, { whole, view, compact, show } = options, screenReader = new ScreenReader();
    const basics = { hands: host, stage: this.cluster, consoles: this.#consoles, narration: new Narration(whole ? 1 : compact || options.hero || show ? 0 : 2), explanation: this.#explanation, notice, spacetime: this.spacetime, playing: new PlayBar(host, whole) };
    let arranged: layout.Layout;
    if (whole) arranged = await (await import("./whole-player")).whole(basics, this.#footer, host, options.sandbox ?? false);
    else if (view) arranged = await (await import("./lesson-figure")).lesson(basics, options, view, this.#playgroundLink(h("span", {}, Words.playground)));
    else if (options.hero) arranged = (await import("../sandbox/hero")).hero(host, basics, this.#playgroundLink(Words.openTheSandbox));
    else if (show) arranged = (await import("./embed-figure")).embed(host, basics, show, options.sandbox ?? false, this.#playgroundLink(options.sandbox ? Words.openTheSandbox : Words.openInThePlayground));
    else if (compact) arranged = (await import("./compact-figure")).low(element, basics, this.#playgroundLink(Words.openInThePlayground));
    else arranged = layout.small(basics, options, this.#playgroundLink(Words.openInThePlayground));
    element.prepend(...arranged.content.filter((e) => e instanceof Element), screenReader.element);
    this.resized.observe(this.#footer);
    const narration = element.querySelector(".narr");
    if (narration) fill(narration, h("p", { class: "ql-say past" }, Words.loading));
    return [...arranged.parts, screenReader];
  }

  #playgroundLink(label: string | Element): HTMLElement | null {
    const { host } = this, { more, view } = host.options, link = more ? playerLink(more, label, () => host.address(), (why) => this.#refuseLink(why)) : null;
    // One press opens a room on any lesson figure.
    return link && view ? h("span", { class: "onward" }, button(Words.invite, { class: "ql-b quiet", title: Words.invite, click: () => host.openRoom() }, icon("room")), link) : link;
  }

  /** Without its recording, the player would show an unrelated run. */
  #refuseLink(why: Error): boolean {
    const recorded = this.host.player?.session.decl.recording !== undefined;
    if (recorded) this.host.notice.brief(sendRecording(why.message));
    return recorded;
  }

  /** Waits until the parts have loaded. Throws Incomplete if they fail to. */
  async ready({ decl: { masses, recording }, module }: Session, frame: Frame): Promise<void> {
    try {
      const all = await this.#parts.get();
      await this.#consoles.bring(frame);
      if (masses) (await import("./bulk-traffic")).join(all, this.host, this.cluster, this.spacetime);
      if (isSystem(module)) (await import("../system/system")).join(all, this.host, this.cluster);
      if (recording) (await import("../recording/recording")).join(all, this.host, this.cluster, this.spacetime);
    } catch {
      throw new Incomplete();
    }
  }

  /** Loads everything that the parts need to draw this frame. */
  async bring(frame: Frame, session: Session): Promise<void> {
    await Promise.all([this.spacetime.ready, ...(this.#parts.now ?? []).map((p) => p.bring?.(frame, session))]);
  }

  /**
   * Draws a view. During animation, parts draw in turn until the time budget runs out, and the next animation frame continues with the
   * rest. A paused view is drawn in full, and so is the first frame of playback, so that the Play button changes at once.
   */
  update(shown: View): void {
    const view = this.#explanation.extend(shown);
    const all = this.#parts.now ?? [], animating = view.playing ? this.#wasPlaying : view.how === "film", end = performance.now() + frameBudgetMs;
    this.#wasPlaying = view.playing;
    if (!animating) this.#next = 0;
    for (let left = all.length; left > 0 && !(animating && left < all.length && performance.now() > end); left--) {
      all[this.#next]?.update(view);
      this.#next = (this.#next + 1) % all.length;
    }
  }

  /** Draws a view in the diagram that owns an element. closedWidth: its width if it is hidden. */
  drawOnly(element: Element | null, view: View, closedWidth: number): void {
    this.cluster.closedWidth = this.spacetime.closedWidth = closedWidth;
    this.#parts.now?.find((p) => p.element === element)?.update(view);
    this.cluster.closedWidth = this.spacetime.closedWidth = undefined;
  }

  /** The first render. Each part draws in its own task, which keeps the page responsive while the prerendered figure is still showing. */
  first(view: View): Promise<void> {
    return (this.#firstRender ??= this.#renderInTasks(this.#explanation.extend(view)));
  }

  async #renderInTasks(view: View): Promise<void> {
    for (const part of this.#parts.now ?? []) {
      await nextTask();
      if (part.steps) for (const _ of part.steps(view)) await nextTask();
      else part.update(view);
    }
    await nextTask();
    this.begun = true;
  }

  /** Measures the footer, and returns whether its height has changed. */
  measure(): boolean {
    const was = this.#footerHeight;
    this.#footerHeight = this.#footer.offsetHeight;
    return was !== this.#footerHeight;
  }

  #height(view: View): number {
    // On a wide page, the height leaves room for five rows of the space-time diagram.
    const { nodes } = view.frame;
    if (this.host.options.hero) return heroHeight;
    if (view.decl.recording) return 200;
    // Consoles take the spare room, and so do a system's charts.
    if (view.frame.stage?.consoles) return 150;
    if (isSystem(view.session.module)) return view.frame.stage ? 150 : view.narrow ? 330 : 260;
    if (this.host.options.show) return embedStage.least;
    // A crowded figure with four tiers needs extra height for the labels between them.
    if (!view.whole) return !view.narrow ? Math.max(340, 537 - this.spacetime.height(view)) : this.host.options.view && nodes.length < 4 ? 230 : nodes[9] && nodes.some((n) => n.tier === 3) ? 390 : 318;
    if (nodes.length === 1 && !view.frame.stage) return 150;
    if (view.narrow) return 330;
    return Math.max(minStageHeight, Math.min(this.#room(), Math.max(maxStageHeight, Math.ceil(minStageShare * innerHeight))));
  }

  /** The height that the full player has left for its stage. */
  #room(): number {
    return innerHeight - aroundStage - (this.host.options.checked ? checkedStrip : 0) - (this.host.element.classList.contains("plain") ? 0 : expertNarration) - this.#footerHeight;
  }

  /** The height into which the full player's stage must fit, where the page doesn't scroll. A system's stage has its own layout. */
  #maxHeight(view: View): number | undefined {
    if (this.host.options.show) return embedStage.most;
    if (!view.whole || view.narrow || this.host.element.classList.contains("mid") || isSystem(view.session.module)) return undefined;
    return this.#room() - (view.frame.stage?.consoles ? consolesHeight() : 0);
  }

  /** The viewport position of an item in the cluster diagram, or a default position near its center. */
  where(ref: Ref | undefined): { x: number; y: number } {
    return ref ? this.cluster.where(ref) : this.cluster.middle();
  }
}
