// A walk's state: it takes a step, perhaps with a fault in the middle, and checks the invariants.

import type { Step } from "../../../src/assembly/room/places";
import { expect, restartServer, until } from "../harness/device";
import { perform, required, type Classroom } from "./classroom";
import { checkNoEarlyAnswer, checkOneRoom, checkPlace, checkSamePage } from "./invariants";
import type { Ledger } from "./ledger";
import type { State, Transition } from "./model";
import type { Participant } from "./participant";

const faults = ["a reload", "a reload", "a short outage", "a long outage", "a server kill"] as const;
type Fault = (typeof faults)[number];

export class Walk {
  /** The chance that a fault interrupts a step. */
  faultRate = 0.3;
  /** After an interrupted step, several states of the model may look the same. */
  #possible: readonly State[];
  #random: number;

  constructor(readonly classroom: Classroom, readonly ledger: Ledger, start: State, seed: number) {
    this.#possible = [start];
    this.#random = seed;
  }

  get state(): State {
    return required("the model's state", this.#possible[0]);
  }

  /** Returns a number in [0, 1), from SplitMix32. */
  random(): number {
    this.#random = (this.#random + 0x9e3779b9) | 0;
    const a = Math.imul(this.#random ^ (this.#random >>> 16), 0x21f0aaad), b = Math.imul(a ^ (a >>> 15), 0x735a2d97);
    return ((b ^ (b >>> 15)) >>> 0) / 2 ** 32;
  }

  pick<T>(among: readonly T[]): T {
    return required("something to pick", among[Math.floor(this.random() * among.length)]);
  }

  /** Has someone run a command, which must succeed unless it is interrupted. Returns whether it ran undisturbed. */
  async act(who: Participant, what: string, command: Step["run"], transition: Transition = (s) => [s]): Promise<boolean> {
    const interrupted = this.random() < this.faultRate && who.online;
    console.log(`${who.name} ${what}`);
    if (interrupted) await this.#interrupt(who, command);
    else expect("the refusal", await perform(who, command), undefined);
    this.#possible = this.#possible.flatMap((s) => (interrupted ? [s, ...transition(s)] : transition(s).slice(-1)));
    await this.check();
    return !interrupted;
  }

  /** Takes a step that must leave the plan's place as it is. */
  async happen(what: string, event: () => void | Promise<void>): Promise<void> {
    console.log(what);
    await event();
    await this.check();
  }

  /** Injects a fault at one of the command's network events, or right after the command if it has fewer. */
  async #interrupt(who: Participant, command: Step["run"]): Promise<void> {
    const { network } = who.device, fault = this.pick(faults);
    const at = this.pick(fault === "a reload" ? [1, 1, 1, 2, 3, 4, 5, 6] : [0, 0, 1, 1, 2, 3, 4, 5]);
    let events = 0, recovered: Promise<void> | undefined;
    console.log(`  with ${fault} at network event ${at}`);
    network.onTraffic = () => {
      if (events++ === at) recovered = this.inject(fault, who);
    };
    network.onTraffic();
    const refused = await perform(who, command);
    network.onTraffic = () => undefined;
    if (refused) console.log(`  and is told: ${refused}`);
    await (recovered ?? this.inject(fault, who));
  }

  async inject(fault: Fault, who: Participant): Promise<void> {
    if (fault === "a reload") return who.load();
    if (fault === "a server kill") {
      await restartServer();
      // This skips the clients' backoff.
      for (const { room } of this.classroom.online) room.resume();
      return;
    }
    who.device.setOnline(false);
    await until("the responses are lost", () => who.device.network.requests === 0);
    if (fault === "a long outage") who.device.sleep(60_000);
    who.device.setOnline(true);
  }

  async check(): Promise<void> {
    const { classroom } = this;
    await classroom.settle();
    checkOneRoom(classroom);
    checkSamePage(classroom);
    this.#possible = checkPlace(classroom, this.#possible);
    checkNoEarlyAnswer(classroom, this.state);
    await this.ledger.check();
  }
}
