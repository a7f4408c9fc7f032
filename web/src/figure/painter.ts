// Turns the current run into views, and has the parts draw them. It renders at most once per animation frame and has at
// most one frame request in flight.

import type { Frame } from "../base/bridge/schema";
import { Refused } from "../model/engine/failures";
import { nodesOf } from "../model/engine/names";
import type { Session } from "../model/engine/session";
import { bringPicture } from "../drawing/picture/renderers";
import { FrameClock } from "../model/playback/frame-clock";
import type { Player } from "../model/playback/player";
import { endingOf } from "../model/view/paced";
import { approximateFrame, markLocked, type Move, type View } from "../model/view/view";
import type { ShownRun } from "./current-run";
import { updateEndNotice, type EndNoticeHost } from "./end-notice";
import type { Overlays } from "./features";
import type { HiddenFuture } from "./hidden-future";
import type { Parts } from "./parts";
import type { ViewState } from "./view-state";
import { narrowBelow, narrowInColumnBelow } from "./widths";

/** During playback, the time between frame requests per node, and its upper limit, in ms. Frames of large clusters are expensive. */
const fetchMsPerNode = 2.5, maxFetchIntervalMs = 600;

const noTools: ReadonlySet<string> = new Set();

/** What the painter needs from the figure. */
interface Host extends EndNoticeHost {
  readonly current: ShownRun;
  readonly veil: HiddenFuture;
  readonly undecided: boolean;
  readonly closed: boolean;
  failed(why: Error): void;
}

/** What the painter draws into. The parts may ask for a render while they are created, so they come after the painter. */
interface Targets {
  parts(): Parts;
  /** The menus and dialogs, if they have loaded. */
  overlays(): Overlays | undefined;
}

export class Painter {
  readonly clock: FrameClock;
  /** The last view of the current run; undefined until that run's first render. */
  view: View | undefined;
  /** The playhead's frame or, while that is on its way, the last one that was known. */
  frame: Frame | undefined;
  #fetching = false;
  #fetchedAt = 0;
  /** How the playhead has moved since the last render. */
  #how: Move = "seek";
  #narrow = false;
  /** Whether the notice is about a violation or the end of the run. */
  #endNotice = false;
  readonly #host: Host;
  readonly #state: ViewState;
  readonly #engine: { readonly dead: boolean };
  readonly #targets: Targets;

  constructor(host: Host, state: ViewState, engine: { readonly dead: boolean }, targets: Targets) {
    this.#host = host;
    this.#state = state;
    this.#engine = engine;
    this.#targets = targets;
    this.clock = new FrameClock(host.options.picture || matchMedia("(pointer: coarse)").matches);
  }

  /**
   * Waits until the parts can draw the frame. If the page has a prerendered figure, also waits for the end of the script
   * and for the story, which that figure shows. So does a recording, which opens with its verdict.
   */
  async drawable(player: Player, frame: Frame): Promise<boolean> {
    const host = this.#host, parts = this.#targets.parts(), { session } = player;
    await Promise.all([parts.ready(session, frame), bringPicture(frame), bringPicture(host.veil.frame(frame))]);
    if (host.options.first?.() || session.decl.recording) await Promise.all([this.#awaitStory(player), parts.bring(frame, session)]);
    return !host.closed;
  }

  async #awaitStory(player: Player): Promise<void> {
    do {
      await player.session.reachScriptEnd();
      await this.#refreshStory(player);
    } while (player.teller?.stale && !this.#host.closed);
  }

  /** Brings the story up to date, as far as the reader may see it. A challenge has its own deadline and verdict, so it gets no ending. */
  #refreshStory({ teller, gate, last, session }: Player): Promise<void> | undefined {
    const { deadline } = session;
    const limit = gate ? { event: last, t: gate.t } : deadline === undefined ? undefined : { event: Infinity, t: deadline };
    return teller?.refresh(limit, this.#host.veil.client !== undefined);
  }

  /** Called when the current run has been replaced, with its first frame. keepView: keep the window and the selection. */
  begin(frame: Frame, keepView: boolean): void {
    if (!keepView) this.#state.reset();
    this.frame = frame;
    this.view = undefined;
    this.#state.causes.turn(undefined);
    this.schedule();
  }

  /** Called when a session's run has changed. Only the current one matters. */
  changed(session: Session): void {
    const { current } = this.#host;
    if (session !== current.session) return;
    current.player?.mend();
    if (session.text) this.#targets.overlays()?.keep(session.text);
    this.#state.causes.again();
    this.schedule("seek", true);
  }

  /** Adapts the figure to its width and to its footer's height. */
  measure(): void {
    const { element, options } = this.#host, width = element.clientWidth;
    if (!width) return;
    const narrow = width < (options.layout ? narrowInColumnBelow : narrowBelow);
    if (narrow !== this.#narrow) {
      this.#narrow = narrow;
      this.#state.window.turn(narrow);
      this.#targets.overlays()?.close();
    }
    this.#targets.parts().measure();
    element.classList.toggle("narrow", narrow);
    element.classList.toggle("mid", !narrow && width < 1100);
    this.schedule();
  }

  /** Schedules a render. background: during playback, it can wait for playback's next frame. */
  schedule(how: Move = "seek", background = how === "play"): void {
    const { element, current } = this.#host;
    // Another update in the same animation frame must not override a step.
    if (this.#how !== "step") this.#how = how;
    if (element.dataset["frame"] && this.#outdated) element.dataset["frame"] = "-1";
    this.clock.request(this.paint, !(background && current.player?.playing));
  }

  /** Whether the last render shows another run, or another moment than the paused playhead. */
  get #outdated(): boolean {
    const { view } = this, { player } = this.#host.current;
    if (!view || !player) return true;
    return !player.playing && (view.playing || view.k !== player.k || view.t !== player.t || !player.session.known(player.k));
  }

  /** Renders at once. */
  readonly paint = (): void => {
    const { current, closed } = this.#host, { session, player } = current;
    if (!session || !player || !this.frame || closed) return;
    const how = this.#how;
    this.#how = player.playing ? "play" : "seek";
    const known = session.known(player.k);
    if (known) this.frame = known;
    this.#fetchFrame(session, player, how);
    this.#state.window.follow(player, how);
    this.#state.causes.update(session.run);
    this.view = this.#viewOf(player, this.frame, how);
    this.#draw(this.view, player, known);
  };

  #viewOf(player: Player, nearest: Frame, how: Move): View {
    const { veil, options, current, undecided } = this.#host, { executor } = current, { session, k } = player;
    const state = this.#state, { causes, window } = state;
    const before = player.playing || veil.client ? undefined : session.known(session.run.previous(k, session.first) ?? -1);
    const gate = player.gate?.t ?? Infinity, run = veil.run(session.run, player.last);
    const frame = veil.frame(markLocked(approximateFrame(nearest, session.run, k)));
    void this.#refreshStory(player);
    const { teller, atEnd } = player, story = teller ? teller.story : veil.client === undefined ? executor.story?.() : undefined;
    const ending = teller ? (atEnd ? teller.ending() : undefined) : k === story?.last && !player.playing ? endingOf(story) : undefined;
    return {
      session,
      run,
      decl: session.decl,
      k,
      t: player.t,
      frame,
      before,
      playing: player.playing,
      calm: player.calm,
      speed: player.pace,
      auto: teller && player.auto,
      story,
      ending: undecided ? undefined : ending,
      replays: current.replays,
      stepped: player.stepped,
      chosen: state.chosen,
      focus: state.focus,
      lit: causes.event,
      causes: causes.causes,
      consequences: causes.consequences,
      from: window.from,
      to: window.from + window.length,
      end: Math.min(session.now, gate, session.decl.recording?.end ?? Infinity),
      wanted: Math.min(session.wanted, gate),
      gate: player.gate?.t,
      floor: player.floor?.t,
      narrow: this.#narrow,
      nodes: nodesOf(frame, session.decl.recording !== undefined),
      mine: executor.mine,
      authors: executor.authors,
      own: current.own,
      whole: options.whole,
      tools: session.decl.recording ? noTools : (executor.tools ?? options.tools),
      goal: state.goalOf(session),
      how,
    };
  }

  /** known: the playhead's own frame, if it has arrived. */
  #draw(view: View, player: Player, known: Frame | undefined): void {
    const host = this.#host, { element, options } = host, parts = this.#targets.parts(), { session, k, how, before } = view;
    if (!parts.begun && element.classList.contains("waiting")) {
      void parts.first(view).then(() => this.schedule());
      return;
    }
    if (!host.unseen) parts.update(view);
    this.#targets.overlays()?.update(view);
    host.notice.moved(k);
    this.#endNotice = updateEndNotice(host, view, this.#endNotice);
    // Tests wait on these attributes: the current event, and the event whose frame is fully rendered, including its
    // differences from the previous one.
    const whole = how !== "film" && (before ?? (player.playing || host.veil.client || session.run.previous(k, session.first) === undefined));
    element.dataset["k"] = String(k);
    element.dataset["frame"] = String(known && whole ? known.event : -1);
    element.dataset["hash"] = view.frame.hash;
    // The footer's height is known only after it renders, and the layout above depends on it.
    if (element.classList.contains("waiting") && parts.measure()) this.measure();
    else options.drawn?.();
    options.moved(view);
  }

  // Makes one request at a time: the current frame first, then the previous one, to show what the last step changed.
  #fetchFrame(session: Session, player: Player, how: Move): void {
    if (this.#fetching || this.#engine.dead) return;
    const { k } = player;
    const before = session.run.previous(k, session.first), known = session.known(k);
    let want: number | undefined;
    if (!known || known.judging) want = k;
    else if (!player.playing && how !== "film" && before !== undefined && !session.known(before)) want = before;
    const now = performance.now();
    // Throttle during playback. Between frames, node statuses are derived from events.
    const intervalMs = Math.min(fetchMsPerNode * (this.frame?.nodes.length ?? 0), maxFetchIntervalMs);
    if (want === undefined || (player.playing && now < this.#fetchedAt + intervalMs)) return;
    this.#fetching = true;
    this.#fetchedAt = now;
    session.frame(want).then(
      (frame) => {
        this.#fetching = false;
        // During playback the playhead has moved on, and this is the closest frame available.
        if (session === this.#host.current.session && player.playing && frame.event <= player.k) this.frame = frame;
        // A step's animation may have ended meanwhile, and nothing would replace one more frame of it.
        this.schedule(how === "film" ? this.#how : how, true);
      },
      (e: unknown) => {
        this.#fetching = false;
        // An action may have changed the run during the request.
        if (e instanceof Refused) this.schedule();
        else this.#host.failed(e as Error);
      },
    );
  }
}
