// Runs the design in the page's player, and shares it with a room. The figure comes from another bundle, so only its types are imported.

import { batch, signal } from "@preact/signals-core";
import type { QuorumLab } from "../../../assembly/element/quorum-lab";
import type { Session } from "../../../model/engine/session";
import type { Figure } from "../../../figure/figure";
import { SharedText, type Seek } from "../../../assembly/room/shared-text";
import { Words } from "../../../base/words/design-run";
import { problemOf } from "../description";
import type { Design } from "../design";
import type { Workspace } from "../workspace";
import { LiveState } from "./live";
import { merged } from "./merge";
import { Overlay } from "./overlay";
import type { Playback, Trial } from "../playback";
import { examine } from "./trial";

/** The text view, which may hold changes that the design doesn't have yet. */
export interface Typing {
  readonly typed: string | undefined;
  setText(text: string): void;
}

class Superseded extends Error {}

const defaultSpeed = 2;
/** A room's playhead follows a drag once that has rested for this long, in ms. */
const restMs = 200;

export class Runs implements Playback {
  readonly #state = new LiveState();
  readonly t = signal(0);
  readonly playing = signal(false);
  readonly speed = signal(defaultSpeed);
  readonly live = this.#state.live;
  readonly previewed = signal<string | undefined>(undefined);
  readonly trial = signal<Trial | undefined>(undefined);
  readonly previewLength = signal(0);

  readonly #shared: SharedText;
  readonly #overlay: Overlay;
  #workspace: Workspace | undefined;
  #typing: Typing | undefined;
  /** The description's run that was last given to the player. */
  #ran: string | undefined;
  #requests = 0;
  #previews = 0;
  /** The session of another design or of a trial, which the page has left. */
  #left: Session | undefined;
  /** Whether a run is being opened. Meanwhile t and playing say where it is to start, and don't follow the player. */
  #opening = true;
  #previous: Promise<unknown> = Promise.resolve();
  /** The design's playhead, during a preview. */
  #resumeAt = 0;
  #seeking: ReturnType<typeof setTimeout> | undefined;

  constructor(readonly element: QuorumLab, readonly figure: Figure, readonly design: Design) {
    this.#shared = new SharedText(element, {
      text: () => this.#typing?.typed ?? design.text.peek(),
      annotates: true,
      settled: () => design.settled(),
      take: (text) => this.#take(text),
      overrule: (theirs) => {
        design.remember(theirs);
        void this.#run();
      },
      merge: async (base, theirs) => {
        const mine = design.text.peek(), text = (this.#typing?.typed ?? mine) === mine ? await merged(figure.engine, design, base, mine, theirs) : undefined;
        return text === undefined ? undefined : () => void design.receive(this.#shown(text)).then(() => this.#run());
      },
      returned: () => void ([this.previewed.value, this.trial.value] = [undefined, undefined]),
    });
    this.#overlay = new Overlay(element, figure, this.#shared.element, () => void this.#run());
  }

  /** While this is true, the URL names the room, which supplies the design. */
  get inRoom(): boolean {
    return this.#shared.inRoom;
  }

  /** The text that the player opened by itself, from a room or a link to a moment. */
  get opened(): string | undefined {
    return this.figure.player?.session.opened;
  }

  /** Call this once the design has its first text. plays: the run starts playing as soon as it can. */
  start(workspace: Workspace, typing: Typing, plays: boolean): void {
    const { design, figure } = this;
    [this.#workspace, this.#typing] = [workspace, typing];
    design.listeners.add((_, received) => this.#changed(received));
    // The player's text lacks the moves since its run began.
    figure.beforeInvite = figure.beforeLink = () => (this.inRoom || this.opened === design.text.peek() ? this.#previous : this.#run());
    this.element.addEventListener("ql-moment", () => this.#follow());
    workspace.selection.subscribe(() => this.#follow());
    this.#shared.start();
    if (this.inRoom) {
      [this.#ran, this.#opening] = [design.description.peek()?.run, false];
      return this.#follow();
    }
    figure.keepSpeed(defaultSpeed);
    if (this.opened === design.text.peek()) this.t.value = figure.player?.t ?? 0;
    this.playing.value = plays && !matchMedia("(prefers-reduced-motion: reduce)").matches;
    void this.#run();
  }

  /** Call this when another design has been opened. Nothing of the last one's run stays on the page. */
  restart(): void {
    // If the two designs have the same run, no other is opened.
    if (this.#opening) this.#forget();
    this.seek(0);
  }

  /** Takes the narration and the counts of the player's run off the page, also if the next run fails to open. */
  #forget(): void {
    this.#left = this.figure.player?.session;
    this.#overlay.silence();
    this.#state.clear();
  }

  toggle(): void {
    if (this.#opening) this.playing.value = !this.playing.peek();
    else this.figure.toggle();
  }

  setSpeed(speed: number): void {
    this.speed.value = speed;
    if (this.figure.player?.session.shared) this.figure.speed(speed);
    else this.figure.keepSpeed(speed);
  }

  seek(t: number): void {
    const { figure } = this;
    this.t.value = t;
    if (this.#opening) return;
    figure.seek(t);
    if (!figure.player?.session.shared) return;
    // One reader can look back alone, but going further than the room takes everyone along.
    clearTimeout(this.#seeking);
    this.#seeking = setTimeout(() => {
      this.#seeking = undefined;
      if (t > (figure.player?.t ?? t)) figure.advanceRoom(t);
      figure.redraw();
    }, restMs);
  }

  show(event: number, t: number): void {
    const { figure } = this, { player } = figure;
    if (this.playing.peek()) this.toggle();
    if (this.#opening || !player || player.session.shared || event > player.session.run.count) return this.seek(t);
    figure.show(event);
    // The page knows only roughly when an event happened that it got as part of a total.
    if (player.k === event) player.t = t;
  }

  lookInside(part: string): void {
    this.#overlay.open(part);
  }

  async recorded(): Promise<Session | undefined> {
    const { description } = this.design, run = description.peek()?.run, label = this.previewed.peek();
    for (let awaited; awaited !== this.#previous; ) await (awaited = this.#previous);
    const session = this.figure.player?.session;
    await session?.reachScriptEnd();
    // A room's run is computed only as far as someone asks.
    if (session?.shared && session.ahead && this.#workspace) {
      const { analysis } = this.#workspace;
      await analysis.settled();
      await session.reach(analysis.chart.peek()?.end ?? 0);
    }
    if (run !== description.peek()?.run || label !== this.previewed.peek()) return undefined;
    // In a room, someone else may have replaced the session.
    if (session !== this.figure.player?.session) return this.recorded();
    return session?.more || (label === undefined && this.#ran !== run) ? undefined : session;
  }

  preview(text: string, label: string): void {
    if (this.previewed.peek() === undefined) this.#resumeAt = this.t.peek();
    batch(() => {
      [this.previewed.value, this.trial.value, this.previewLength.value, this.t.value] = [label, undefined, 0, 0];
      this.playing.value = !this.figure.player?.calm;
    });
    this.#overlay.detour(label, true);
    this.#forget();
    const turn = ++this.#previews, wanted = (): boolean => turn === this.#previews && this.previewed.peek() !== undefined;
    void examine(this.figure.engine, text, wanted, (trial) => (this.trial.value = trial));
    void this.#open(undefined, (seek) => this.#shared.showPrivately(text, seek, (go) => this.figure.opener.put(text, true, go)));
  }

  #changed(received: boolean): void {
    const run = this.design.description.peek()?.run;
    if (this.design.problem.peek()) return;
    if (received) this.#ran = run;
    else if (this.inRoom || run?.trimEnd() !== this.#ran?.trimEnd() || this.previewed.peek() !== undefined) void this.#run();
    else this.#ran = run;
  }

  /** Shows the room's text, which the player already runs. */
  #take(text: string): string {
    const { design, figure } = this, t = this.t.peek(), paused = !this.playing.peek(), run = design.description.peek()?.run;
    void design.receive(this.#shown(text)).then(() => {
      // Someone else's move doesn't interrupt a reader who is looking back.
      if (paused && run?.trimEnd() === design.description.peek()?.run.trimEnd() && t < (figure.player?.t ?? 0)) figure.seek(t);
    });
    return text;
  }

  /** The engine takes a moment to describe a text. What is typed meanwhile must go into the new one. */
  #shown(text: string): string {
    this.#typing?.setText(text);
    return text;
  }

  /** Gives the player the design's run, at the playhead. */
  #run(): Promise<unknown> {
    const { design, figure } = this;
    if (this.previewed.peek() !== undefined) {
      this.#forget();
      batch(() => ([this.previewed.value, this.trial.value, this.t.value, this.playing.value] = [undefined, undefined, this.#resumeAt, false]));
    }
    this.#overlay.detour(undefined);
    this.#ran = design.description.peek()?.run;
    // A room gets an edit at once, since waiting would invite conflicts.
    return this.#open(this.inRoom ? undefined : this.#workspace?.analysis.settled(), (seek) => {
      const text = design.text.peek();
      return this.#shared.put(text, seek, (go) => figure.opener.put(text, true, go));
    });
  }

  /** Opens a run in the player, after the earlier ones and once ready resolves, unless a later request takes over. */
  #open(ready: Promise<void> | undefined, open: (seek: Seek) => Promise<void>): Promise<unknown> {
    const { figure } = this, request = ++this.#requests;
    const check = (): void => {
      if (request !== this.#requests) throw new Superseded();
    };
    const seek: Seek = async (session) => {
      check();
      // Short steps let a later edit take over.
      while (session.more && session.now < this.t.peek()) {
        await session.reach(Math.min(this.t.peek(), session.now + 500_000));
        check();
      }
      const player = figure.opener.playerOf(session);
      player.seek(Math.min(this.t.peek(), session.now));
      return player;
    };
    this.#opening = true;
    if (!figure.player?.session.shared) figure.player?.pause();
    return (this.#previous = this.#previous.then(async () => {
      check();
      await ready;
      check();
      await open(seek);
    }).catch((e: unknown) => {
      if (request !== this.#requests) return;
      this.#ran = undefined;
      // The verdict reports an error in the design.
      if (!problemOf(e) || this.previewed.peek() !== undefined) figure.failed(e as Error);
    }).then(() => {
      if (request !== this.#requests) return;
      this.#opening = false;
      if (this.playing.peek() !== (figure.player?.playing ?? false)) figure.toggle();
      figure.redraw();
    }));
  }

  /** Passes on what the player has at its playhead. */
  #follow(): void {
    const view = this.figure.shown(), selected = this.#workspace?.selection.peek(), label = this.previewed.peek();
    if (!view || this.#opening || (view.session === this.#left && !view.session.shared)) return;
    batch(() => {
      if (!this.#seeking) this.t.value = view.t;
      this.playing.value = view.playing;
      if (!view.auto) this.speed.value = view.speed;
      if (label !== undefined) this.previewLength.value = view.session.wanted;
    });
    // Rooms of earlier releases let people act in the player.
    this.#overlay.detour(label ?? (this.figure.current.executor.basis?.upto ? Words.extraActions : undefined), label !== undefined);
    this.#overlay.narrate(view);
    this.#state.update(view, this.design.description.peek()?.components ?? [], selected?.kind === "box" ? selected.name : "");
  }
}
