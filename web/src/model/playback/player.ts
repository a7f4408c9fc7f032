// The playhead: play, step, step back and seek. All motion in a figure derives from its virtual time.

import type { Decl } from "../../base/bridge/schema";
import type { Session } from "../engine/session";
import { eventAt, type Moment } from "../engine/time";
import type { Move } from "../view/view";
import { cruise, cruisingSpeed } from "./cruise";
import { playingTime, speedAt, timeAfter } from "./pacing";
import type { Teller } from "./teller";
import { FrameClock } from "./frame-clock";

/** The duration of a step's animation, in real ms. */
const stepAnimationMs = 240;
/** With reduced motion, playback advances one event per this many ms at the default speed. */
const reducedMotionStepMs = 600;

/** With reduced motion and pacing, playback advances one chapter per this many ms. */
const reducedMotionChapterMs = 3000;
/** How long paced playback waits for a story that is on its way, in ms. */
const storyWaitMs = 1500;

export const speedMin = 1 / 100;
export const speedMax = 100;
/** At this speed, a message with 10 ms of latency is visible for 200 ms. */
export const defaultSpeed = 1 / 20;
/** A protocol's default playback speed. */
export const speedOf = ({ minutes, seconds }: Decl): number => (minutes ? 20 : seconds ? 1 : defaultSpeed);

export class Player {
  /** How many events have happened. */
  k = 0;
  /** Virtual time in µs. Invariant: it is between the times of events k and k+1. */
  t = 0;
  playing = false;
  /** The speed wherever the story doesn't set it. */
  speed = defaultSpeed;
  /** Whether the story sets the speed. */
  auto = true;
  /** The source of the story. A room whose future is hidden has none. */
  teller: Teller | undefined;
  /** Paced playback is sped up to get from this time to the stop within ms. */
  hurry: { readonly from: number; readonly ms: number } | undefined;
  /** Whether the last move was a step. */
  stepped = false;
  /** The reader can't go past this moment until they have answered something. */
  gate: Moment | undefined;
  /** Nor can they go back before this one, where the past would give the answer away. */
  floor: Moment | undefined;
  /** Playback pauses here. */
  stop: Moment | undefined;
  /** In a challenge: the times at which playback pauses, given the story's pauses. It waits for the story while this is set. */
  pauses: ((derived: readonly number[]) => readonly number[]) | undefined;
  /** The next playback starts here, unless the reader seeks first. */
  start: Moment | undefined;

  /** The target of a seek beyond the computed part of the run; 0 if there is none. */
  #pendingSeek = 0;
  #animation: { from: number; to: number; k: number; start: number } | undefined;
  #looping = false;
  #lastTick = 0;
  /** How long playback has been waiting for the story, in ms. */
  #waited = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

  constructor(
    readonly session: Session,
    private readonly moved: (how: Move) => void,
    /** Called when playing or stepping reaches a gate or a stop. */
    private readonly stopped: () => void = () => undefined,
    private readonly clock = new FrameClock(),
  ) {
    this.k = session.first;
    this.t = session.run.timeOf(this.k);
  }

  /** Whether the reader prefers reduced motion. */
  get calm(): boolean {
    return this.#reducedMotion.matches;
  }

  /** The speed at the playhead. */
  get pace(): number {
    const paced = this.auto ? speedAt(this.teller?.story?.stretches ?? [], this.t) : undefined;
    return paced !== undefined ? paced * this.#haste : this.#cruises ? cruisingSpeed(this.session.run, this.speed) : this.speed;
  }

  /** Whether playback is paced even where the story sets no pace. */
  get #cruises(): boolean {
    return this.auto && this.teller?.telling.sandbox === true;
  }

  /** The factor by which hurry speeds up paced playback. */
  get #haste(): number {
    const { hurry, stop } = this, stretches = this.teller?.story?.stretches ?? [];
    return hurry && stop ? Math.max(1, (playingTime(stretches, stop.t) - playingTime(stretches, hurry.from)) / hurry.ms) : 1;
  }

  /** Whether the playhead rests at the end of the story. A step onto the last event is about that event, so it doesn't count. */
  get atEnd(): boolean {
    const { session, k, t } = this, { end, last = 0 } = this.teller?.story ?? {};
    if (end === undefined || this.playing || this.stepped) return false;
    return session.over(k, session.run) || (t === end && k >= last);
  }

  play(): void {
    if (this.playing) return;
    this.stepped = false;
    if (this.start) this.goTo(this.start);
    this.settle();
    if (this.#atGate) return this.stopped();
    this.playing = true;
    if (this.calm) this.#playStepwise();
    else this.#startLoop();
    this.moved("play");
  }

  pause(): void {
    if (!this.playing) return;
    this.playing = false;
    clearTimeout(this.#timer);
    this.moved("seek");
  }

  /** Steps to the next visible event, computing more of the run if necessary. Returns whether there is one. */
  async step(): Promise<boolean> {
    if (this.#pendingSeek) {
      await this.session.reach(this.#pendingSeek);
      this.mend();
    }
    this.#halt();
    const { run } = this.session;
    let next = run.next(this.k);
    while (next === undefined && !this.session.ended) {
      const count = run.count;
      await this.session.reachEvent(count);
      if (run.count === count) return false;
      next = run.next(this.k);
    }
    if (next === undefined) return false;
    if (run.timeOf(next) > (this.session.deadline ?? Infinity)) {
      this.seek(run.timeOf(next));
      this.stopped();
      return true;
    }
    if (next > this.last) {
      this.stopped();
      return true;
    }
    if (this.calm) this.#arrive(next);
    else this.#animateStep(next, run.timeOf(next));
    return true;
  }

  /** Steps to the previous visible event, with the animation reversed. */
  back(): void {
    this.#halt();
    const { run } = this.session;
    const before = run.previous(this.k, this.session.first);
    if (before === undefined) return;
    if (this.floor && before < this.#first) return this.stopped();
    this.k = before;
    if (this.calm) this.#arrive(before);
    else this.#animateStep(before, run.timeOf(before));
  }

  /** Jumps to time t without animation, so that scrubbing follows the pointer. */
  seek(to: number): void {
    const t = Math.min(to, this.session.deadline ?? this.session.decl.recording?.end ?? Infinity);
    this.#animation = this.start = undefined;
    this.stepped = false;
    this.#pendingSeek = t > this.session.now ? t : 0;
    this.t = Math.max(this.floor?.t ?? 0, Math.min(t, this.session.now, this.gate?.t ?? Infinity));
    this.k = Math.max(this.#first, Math.min(this.session.run.countAt(this.t), this.last));
    this.session.computeTo(t);
    // Playback stops at the end of the story, however it gets there.
    if (t === this.teller?.story?.end) this.pause();
    this.moved("seek");
    if (this.floor && t < this.floor.t) this.stopped();
  }

  /** Jumps to just after event k. */
  show(k: number): void {
    this.#animation = this.start = undefined;
    this.stepped = false;
    this.#pendingSeek = 0;
    // A challenge may restart with fewer nodes, so even session.first can be past the end of the run.
    this.k = Math.min(this.session.run.count, Math.max(this.#first, Math.min(k, this.last)));
    this.t = this.session.run.timeOf(this.k);
    this.moved("seek");
    if (this.floor && k < this.k) this.stopped();
  }

  /** The first event that may be shown. */
  get #first(): number {
    return Math.max(this.session.first, this.floor ? eventAt(this.session.run, this.floor) : 0);
  }

  /** The last event that may be shown. */
  get last(): number {
    return this.gate ? eventAt(this.session.run, this.gate) : Infinity;
  }

  /** Whether the playhead is at the gate. */
  get #atGate(): boolean {
    return this.gate !== undefined && (this.k >= this.last && this.t >= this.gate.t);
  }

  /** Jumps to a moment given in scenario notation. */
  goTo(at: Moment): void {
    if (at.place === undefined) this.seek(at.t);
    else this.show(eventAt(this.session.run, at));
  }

  /** Follows a playhead that someone else controls. */
  follow(event: number, t: number, playing: boolean): void {
    const k = Math.max(this.session.first, event);
    this.#animation = undefined;
    // Stop the local animation.
    this.clock.cancel(this.#tick);
    clearTimeout(this.#timer);
    this.#looping = false;
    if (this.k === k && this.t === t && this.playing === playing) return;
    [this.k, this.t, this.playing, this.stepped] = [k, t, playing, false];
    this.moved(playing ? "play" : "seek");
  }

  /** Adjusts the playhead after the run has changed: its event may be gone, or a pending seek may have become possible. */
  mend(): void {
    if (this.#pendingSeek && this.session.now > this.t) this.seek(this.#pendingSeek);
    if (this.k > this.session.run.count) this.show(this.session.run.count);
  }

  /** Ends any motion. It reports that, because there may be no further event to step to. */
  #halt(): void {
    if (this.#animation) this.moved("seek");
    this.settle();
    this.start = undefined;
    this.#pendingSeek = 0;
    this.pause();
  }

  /** Finishes any step animation immediately. */
  settle(): void {
    const step = this.#animation;
    if (!step) return;
    this.#animation = undefined;
    this.k = step.k;
    this.t = step.to;
  }

  #arrive(k: number): void {
    this.#animation = undefined;
    this.k = k;
    this.t = this.session.run.timeOf(k);
    this.stepped = true;
    this.moved("step");
  }

  #animateStep(k: number, to: number): void {
    this.stepped = true;
    this.#animation = { from: this.t, to, k, start: performance.now() };
    this.moved("film");
    this.#startLoop();
  }

  #startLoop(): void {
    if (!this.#looping) this.#lastTick = performance.now();
    this.#looping = true;
    this.clock.request(this.#tick, true);
  }

  readonly #tick = (now: number): void => {
    this.#looping = false;
    if (this.#animation) this.#advanceAnimation(now);
    else if (this.playing && !this.calm) this.#advance(now - this.#lastTick, 100);
    this.#lastTick = now;
    this.#looping = this.#animation !== undefined || (this.playing && !this.calm);
    if (this.#looping) this.clock.request(this.#tick, !this.playing);
  };

  #advanceAnimation(now: number): void {
    const step = this.#animation;
    if (!step) return;
    const progress = (now - step.start) / stepAnimationMs;
    if (progress >= 1) {
      this.#arrive(step.k);
    } else {
      this.t = step.from + (step.to - step.from) * Math.max(0, progress);
      this.moved("film");
    }
  }

  // Elapsed time is capped at maxMs, so that playback doesn't jump ahead after the tab was in the background.
  #advance(ms: number, maxMs = ms): void {
    const { session } = this;
    // Without the story, playback could rush past a key event.
    this.#waited = this.auto && this.teller?.stale ? this.#waited + ms : 0;
    if ((this.#waited && this.#waited < storyWaitMs) || this.#awaitsPauses) return;
    const wanted = this.#timeAfter(Math.min(ms, maxMs));
    const ahead = Math.max(2_000_000 * (this.#cruises ? cruisingSpeed(session.run, this.speed) : this.speed), 200_000);
    if (session.now < wanted + ahead) session.computeTo(wanted + 2 * ahead);
    const t = Math.min(wanted, session.now);
    if (t < wanted && session.ended) this.playing = false;
    const end = this.#pausePoint();
    if (end && t >= end.t) return this.#pauseAt(end);
    this.t = Math.max(this.t, t);
    this.k = Math.max(this.k, session.run.countAt(this.t));
    this.moved(this.playing ? "play" : "seek");
  }

  get #awaitsPauses(): boolean {
    return this.pauses !== undefined && this.teller?.stale === true;
  }

  /** The time that playback reaches after another ms. */
  #timeAfter(ms: number): number {
    const stretches = (this.auto && this.teller?.story?.stretches) || [];
    if (speedAt(stretches, this.t) !== undefined) return timeAfter(stretches, playingTime(stretches, this.t) + ms * this.#haste);
    if (!this.#cruises) return this.t + ms * 1000 * this.speed;
    const { session } = this, { t, wanted } = cruise(session.run, session.now, this.t, ms, this.pace);
    if (wanted > session.now) session.computeTo(wanted);
    return t;
  }

  /** Where playback will pause: the gate, or the stop if that is still ahead and comes first, or else the end of the story or a challenge's next pause. */
  #pausePoint(): Moment | undefined {
    const { gate, stop, session: { deadline } } = this;
    if (deadline !== undefined) {
      const times = this.pauses?.(this.teller?.story?.pauses?.map((p) => p.t) ?? []) ?? [];
      return { t: Math.min(deadline, ...[...times, stop?.t ?? 0].filter((t) => t > this.t)), place: undefined };
    }
    if (!stop || stop.t < this.t || (stop.t === this.t && eventAt(this.session.run, stop) <= this.k)) {
      const { end, last = 0 } = this.teller?.story ?? {};
      return gate ?? (end !== undefined && (this.t < end || this.k < last) ? { t: end, place: undefined } : undefined);
    }
    return gate && gate.t < stop.t ? gate : stop;
  }

  #pauseAt(at: Moment): void {
    this.playing = this.stepped = false;
    this.t = Math.max(this.t, at.t);
    this.k = Math.max(this.k, eventAt(this.session.run, at));
    this.moved("seek");
    this.stopped();
  }

  /** chapterMs: how long to stay before moving to the next chapter. */
  #playStepwise(chapterMs = reducedMotionStepMs): void {
    if (this.session.deadline !== undefined || (this.auto && speedAt(this.teller?.story?.stretches ?? [], this.t) !== undefined)) return this.#playChapter(chapterMs);
    if (this.#busy) return this.#playInJumps();
    const pace = Math.min(4000, Math.max(100, (reducedMotionStepMs * defaultSpeed) / this.speed));
    this.#timer = setTimeout(async () => {
      if (!this.playing) return;
      const at = this.k, end = this.#pausePoint(), last = end && eventAt(this.session.run, end);
      await this.step();
      // step() clears playing, so it is restored below.
      if (this.k === at) return this.moved("seek");
      if (end && last !== undefined && this.k >= last) return this.#pauseAt(end);
      this.playing = true;
      this.#playStepwise();
    }, pace);
  }

  /** Whether the run has bulk traffic, and stepping to its next event would fall behind continuous playback. */
  get #busy(): boolean {
    const { decl, run } = this.session, next = run.next(this.k);
    return decl.masses === true && next !== undefined && run.timeOf(next) < this.#timeAfter(reducedMotionStepMs);
  }

  #playInJumps(): void {
    this.#timer = setTimeout(() => {
      this.#advance(reducedMotionStepMs);
      if (this.playing) this.#playStepwise();
    }, reducedMotionStepMs);
  }

  #playChapter(ms: number): void {
    this.#timer = setTimeout(() => {
      if (this.#awaitsPauses || this.session.now < (this.session.ended ? 0 : (this.session.deadline ?? 0))) return this.#playChapter(reducedMotionStepMs);
      const story = this.teller?.story, next = story?.chapters.find((c) => c.event > this.k), end = this.#pausePoint();
      if (end && (!next || next.event >= eventAt(this.session.run, end))) return this.#pauseAt(end);
      if (next) this.show(next.event);
      else this.seek(Math.max(this.t, story?.stretches.at(-1)?.to ?? 0));
      this.#playStepwise(reducedMotionChapterMs);
    }, ms);
  }
}
