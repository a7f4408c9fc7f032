// Where a class is in its plan, and what its teacher does next. It has no DOM code, and works on any page.
//
// The stored plan (ready.ts) names the current part and a visit. Every run that is opened for that part carries the visit in its log
// entry. So the log alone says whether the room is on the plan, and a detour, a reload or a failed request can't lose the place.

import type { RoomClient } from "../../clients/room-client/room-client";
import type { RoomBase } from "../../clients/room-client/room-base";
import * as Say from "../../base/words/class";
import { Words } from "../../base/words/class";
import { isTemporary } from "../../clients/room-client/frames";
import type { Done, Part as Run, Question, Refusal } from "../../clients/room-client/model";
import { hasTables } from "../../clients/room-client/page-path";
import { opened } from "../../clients/room-client/passes";
import type { Step } from "./places";
import { planRequest } from "./plan-request";
import { closesPoll, nextStep, opensPoll, stepsOf } from "./plan-steps";
import { plannedAnswer } from "./planned-answer";
import { hasStartedChallenge, startChallenge } from "./planned-challenge";
import { handOn, readyAt, readyFor, referralAt, type Part, type Ready } from "../../clients/room-client/ready";
import { latestPoll } from "../../clients/room-client/state";

export type PlanRoom = RoomBase & Pick<RoomClient, "log" | "state" | "do" | "engine" | "pass">;

/** What a plan needs from the page that the teacher is on. */
export interface PlanHost {
  /** Other controls that a plan may name, by label. */
  readonly controls: ReadonlyMap<string, Step["run"]>;
  /** Whether the next poll records names. */
  named(): boolean;
  /** The options of a poll that has none of its own. */
  nodes(): readonly string[];
  /** What the page must do before the plan goes on. */
  first(): Step | undefined;
  /** Shows a moment of the run, in µs. */
  seeAt(t: number): void;
}

/** After one of these entries, a run is no longer the one that a poll's question and answer describe. */
const changesRun: ReadonlySet<string> = new Set(["act", "incident", "revise", "script", "branch", "seek", "play", "until", "scenario"]);

export class ClassPlan {
  constructor(private readonly room: PlanRoom, private readonly host: PlanHost) {}

  get #ready(): Ready {
    return readyFor(this.room.code);
  }

  get parts(): readonly Part[] {
    return this.#ready.plan ?? [];
  }

  get index(): number {
    return this.#ready.part ?? 0;
  }

  get part(): Part | undefined {
    return this.parts[this.index];
  }

  /** The runs that were opened for the current part, oldest first. Earlier releases had no visits, and used the room's own page. */
  get #runs(): readonly Run[] {
    const { visit } = this.#ready, { parts } = this.room;
    if (visit) return parts.filter((run) => run.visit === visit);
    return parts.filter(({ page }) => (this.part?.roles ? hasTables(page) : !page)).slice(-1);
  }

  /** Whether the room has a plan, and shows something else. */
  get detour(): boolean {
    return this.part !== undefined && !this.#runs.at(-1)?.shown;
  }

  /** The log entry with which the class came to the current part. */
  get #since(): number {
    return this.#runs[0]?.since ?? Infinity;
  }

  /** The current part's polls so far. */
  get #polls(): readonly Question[] {
    const since = this.#since;
    return this.room.questions.filter(({ text, closed = Infinity }) => text === this.part?.text && closed > since);
  }

  get #openPoll(): Question | undefined {
    return this.room.questions.findLast((q) => q.is === "open");
  }

  /** The next step, or undefined at the end. An open poll must end before another one starts or the class moves on. */
  get next(): Step | undefined {
    const { part, detour } = this, open = this.#openPoll;
    const unplanned = open && (detour || open.text !== part?.text);
    if (unplanned) return this.#close(open, Words.closeAndShow);
    const first = this.host.first();
    if (first || !part) return first;
    return detour ? this.#back : this.#within(part, open);
  }

  /** What the teacher may do instead of the next step. */
  get alternatives(): Step[] {
    const { room } = this, poll = latestPoll(room.questions), steps: Step[] = [];
    const graded = poll !== undefined && poll.right === undefined && plannedAnswer(room, poll) !== undefined;
    const canPlay = !hasTables(room.part?.page);
    if (poll?.is === "open") steps.push(this.#close(poll, Words.closeAndShow));
    if (poll?.is === "open" && !graded && canPlay) steps.push(this.#close(poll, Words.closeAndRun));
    const next = this.next?.label, nextReveals = next === (Words.closeAndAnswer as string) || next === (Words.revealAndRun as string);
    if (graded && !nextReveals) steps.push(this.#close(poll, Words.lift));
    if (this.detour && poll?.is !== "open") steps.push(this.#back);
    return steps.filter(({ label }) => label !== next);
  }

  get #back(): Step {
    const run = this.#runs.at(-1);
    // Tables end when the room goes elsewhere, so they are opened again.
    return { label: Words.backToPlan, run: () => (run && !this.part?.roles ? this.room.show(run.branch) : this.#reopen()) };
  }

  #within(part: Part, open: Question | undefined): Step | undefined {
    const { room } = this, polls = this.#polls, poll = polls.at(-1);
    const controls = new Map<string, Step["run"]>([...this.host.controls, [Words.start, () => this.#challenge(part)]]);
    const steps = stepsOf(part, (label) => opensPoll(label) || closesPoll(label) || controls.has(label));
    const graded = poll !== undefined && plannedAnswer(room, poll) !== undefined;
    // The page that started the challenge may have gone before it could store that step.
    const challenged = hasStartedChallenge(room, part, this.#since);
    const taken = Math.max(this.#ready.step ?? 0, challenged ? steps.indexOf(Words.start) + 1 : 0);
    const i = nextStep(steps, taken, polls, graded), label = steps[i];
    if (poll && label && closesPoll(label)) return this.#close(poll, label);
    const closesLater = label !== undefined && !opensPoll(label) && steps.slice(i).some(closesPoll);
    if (open && !closesLater) return this.#close(open, steps.findLast(closesPoll) ?? Words.closeAndShow);
    if (!label) return this.#onward;
    if (opensPoll(label)) return { label, run: () => this.#ask(part) };
    const run = async (): Done => {
      const refused = await controls.get(label)?.();
      if (!refused) handOn(room.code, { ...this.#ready, step: i + 1 });
      return refused ?? undefined;
    };
    return { label, run };
  }

  get #onward(): Step | undefined {
    const index = this.index + 1, to = this.parts[index];
    return to && { label: Say.nextPart(to.name), run: () => this.goTo(index) };
  }

  async #ask({ text = "", options = this.host.nodes(), right }: Part): Done {
    // A hidden incident is there to be explored, and a question without an answer is about what the class has done.
    const describesRun = right !== undefined && !this.room.part?.incident;
    const refused = describesRun ? await this.#restore() : undefined;
    return refused ?? this.room.ask({ text, options, named: this.host.named() });
  }

  async #challenge(part: Part): Done {
    return (await this.#restore()) ?? startChallenge(this.room, part);
  }

  /** Returns the step that ends a poll in the named way. Showing only the votes lets the class discuss and vote again. */
  #close(poll: Question, way: string): Step {
    const { room } = this, answer = plannedAnswer(room, poll), plays = way === (Words.closeAndRun as string);
    if (!answer || way === (Words.closeAndShow as string)) {
      return { label: plays ? way : Words.closeAndShow, run: () => room.close(poll.q, plays) };
    }
    const run = async (): Done => {
      const notRestored = plays ? await this.#restore() : undefined;
      const refused = notRestored ?? (await room.lift(poll.q, answer));
      if (refused !== undefined) return refused;
      if (answer.see !== undefined) this.host.seeAt(answer.see);
      return plays ? room.play() : undefined;
    };
    if (!plays) return { label: way, run };
    return { label: poll.is === "open" ? Words.closeAndAnswer : Words.revealAndRun, run };
  }

  /** Opens the part's run again, if someone has changed it or moved its playhead. */
  #restore(): Done {
    const changed = this.room.log.slice(this.#runs.at(-1)?.since).some(({ is }) => changesRun.has(is));
    const reopens = changed && this.#ready.visit !== undefined && this.part?.run !== undefined;
    return reopens ? this.#reopen() : Promise.resolve(undefined);
  }

  /** A part without a run of its own goes on with the last one before it. */
  #reopen(): Done {
    const { parts, index, part } = this, source = part?.roles ? part : parts.slice(0, index + 1).findLast(({ run }) => run);
    return source ? this.#open(source, this.#ready) : Promise.resolve(Words.noRun);
  }

  /** Moves the class to a part. */
  async goTo(index: number): Done {
    const { room, parts } = this, to = parts[index], was = this.#ready, ready = readyAt(parts, index);
    if (!to) return undefined;
    if (to.run ?? to.roles) return this.#open(to, ready);
    const { script, visit } = this.part?.roles ? ready : was;
    handOn(room.code, { ...ready, script, visit });
    // The lesson has the answer to the part's question, so its link waits for that.
    const refused = await room.refer(referralAt(to.name, to.right === undefined ? to.page : ""));
    if (refused !== undefined) handOn(room.code, was);
    else if (this.detour) return (await this.#back.run()) ?? undefined;
    return refused;
  }

  /** Moves everyone to a part's run or tables, and makes `ready` the place in the plan. */
  async #open(source: Part, ready: Ready): Done {
    const { room } = this, { pass } = room, runs = room.parts.length, was = this.#ready;
    if (!("secret" in pass)) return Words.noRun;
    try {
      const { request, place } = await planRequest(room.engine, source, ready);
      // This page may be gone before the response arrives. If the request is lost instead, the next step repeats it.
      handOn(room.code, place);
      await opened(request, pass);
    } catch (e) {
      const { code, say, name, message } = e as Partial<Refusal> & Error;
      // Repeating a request that the server has refused won't help, so the class stays at its part.
      if (code && !isTemporary({ code })) handOn(room.code, was);
      // A failed download throws a TypeError, in the browser's own words.
      return say ?? (name === "TypeError" ? Words.noRun : message);
    }
    await new Promise<void>((arrived) => {
      const check = (): void => {
        if (room.parts.length <= runs) return;
        stop();
        arrived();
      };
      const stop = room.watch(check);
      check();
    });
    return undefined;
  }
}
