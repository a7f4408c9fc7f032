// A room without a figure or a page: its replica, and the commands that need nothing else. Room in model.ts documents
// the members. Run pages (Core) and tables (TableRoom) extend it, and tests use it as it is.

import type { At } from "../../base/bridge/schema";
import type { Answer, Ask, Clock, Done, Grant, May, Referral, Room } from "./model";
import { sessionsOf } from "./sessions";
import { clockOf, mayOf, playingVersion, referralOf, rights } from "./state";
import { Words } from "../../base/words/room";
import { Replica } from "./replica";
import type { RoomBase } from "./room-base";
import { ScriptPlayback } from "./script-playback";
import { keepLog } from "./stored-log";

/** How long the room runs for a goal that is not reached, in µs of virtual time. */
const untilMax = 60_000_000;

export class RoomClient extends Replica implements RoomBase {
  readonly #scripted = new ScriptPlayback(this, () => this.log);

  get usual(): May | undefined {
    const { v, usual } = this.state;
    return usual && mayOf(v, usual.can, usual.lock ?? []);
  }

  get rules(): readonly string[] {
    return this.state.rules ?? [];
  }

  get clock(): Clock {
    return clockOf(this.state);
  }

  get referral(): Referral | undefined {
    return referralOf(this.state, this.log);
  }

  get lesson(): string {
    return this.part?.lesson ?? "";
  }

  get namesPolls(): boolean {
    return (this.state.v ?? 1) >= playingVersion;
  }

  sessions(): Promise<string[]> {
    return sessionsOf(this.engine, this.id, this.log, this);
  }

  play(): Done {
    return this.#scripted.play() ?? this.do("play");
  }

  speed(num: number, den: number): Done {
    return this.do("speed", { num, den });
  }

  until(goal: string, again = false): Done {
    return this.do("until", { cond: goal, limit: untilMax, ...(again ? { again } : {}) });
  }

  show(branch: number): Done {
    return this.do("show", { b: branch });
  }

  seek(at: At): Done {
    return this.do("seek", { at });
  }

  refer(to: Referral): Done {
    return this.do("refer", { ...to });
  }

  own(node: string, p: number): Done {
    return this.do("own", { node, p });
  }

  grant(to: number | readonly number[] | "*", { act, drive, teach, own, lock, net }: Grant): Done {
    let can: number = rights.watch;
    if (act) can += rights.act;
    if (drive) can += rights.drive;
    if (teach) can += rights.teach;
    if (own && (this.state.v ?? 1) > 1) can += rights.own;
    return this.do("grant", { to: typeof to === "number" ? [to] : to, can, lock, net });
  }

  hand(up: boolean): void {
    if (!this.delivery.hand(up)) return;
    this.presence.handUp = up;
    this.presence.announce();
  }

  sendOut(p: number): Done {
    return this.do("grant", { to: [p], can: 0 });
  }

  name(p: number, name: string): Done {
    return this.do("name", { p, name });
  }

  door(open: boolean): void {
    this.delivery.request({ m: "door", open });
  }

  move(p?: number): void {
    this.delivery.request({ m: "move", ...(p ? { p } : {}) });
  }

  end(): Done {
    return this.do("end");
  }

  keep(): void {
    // Logs are stored by code, and a class's next meeting has the same one.
    if (this.state.ended && !this.classId) keepLog(this.code, { me: this.me, log: this.log });
  }

  ask({ text, options, free, named }: Ask): Done {
    return this.do("ask", { text, options, free, review: free && this.namesPolls, named });
  }

  publish(q: number, answers: Parameters<Room["publish"]>[1]): Done {
    return this.do("publish", { q, options: answers.map((a) => a.text), counts: answers.map((a) => a.count) });
  }

  vote(q: number, x: string): Done {
    if (!this.me) return Promise.resolve(Words.screenWatches);
    if (this.state.ended) return Promise.resolve(Words.over);
    // The student's notice comes from the same field, so the server gets a named vote only from someone who was told.
    this.delivery.vote({ m: "vote", q, x, ...(this.questions[q - 1]?.named ? { named: true } : {}) });
    this.derive();
    this.changed();
    return Promise.resolve(undefined);
  }

  async close(q: number, run = false): Promise<string | undefined> {
    const why = await this.do("close", { q });
    return why ?? (run ? this.play() : undefined);
  }

  lift(q: number, { right = "?", why: text = "", whys: options = [], see }: Answer): Done {
    return this.do(this.questions[q - 1]?.closed ? "answer" : "close", { q, right, text, options, ...(see === undefined ? {} : { at: [see] }) });
  }
}
