// Keeps this browser's copy of the class plan (ready.ts) and the room's copy the same. The later change wins, so a laptop that
// was closed while offline doesn't undo what the teacher has done on another device since.

import { Words } from "../../base/words/room";
import { fits, isTemporary, retryAfter, type FromClient, type No } from "./frames";
import { adopt, onHandOn, versionFor, type Version } from "./ready";

export class PlanSync {
  /** Whether a teacher is connected. */
  #on = false;
  /** Whether the room's copy has been read on this connection. */
  #compared = false;
  /** The time of the last version sent. */
  #sent: number | undefined;
  #retry: ReturnType<typeof setTimeout> | undefined;
  readonly close = onHandOn(() => this.#upload());

  constructor(private readonly room: { readonly code: string }, private readonly send: (frame: FromClient) => boolean, private readonly refused: (why: string) => void) {}

  /** on: whether there is a connection and this participant may teach. */
  turn(on: boolean): void {
    if (on === this.#on) return;
    [this.#on, this.#compared, this.#sent] = [on, false, undefined];
    this.read();
  }

  /** Asks for the room's copy. */
  read(): void {
    clearTimeout(this.#retry);
    if (this.#on) this.send({ m: "plan" });
  }

  /** Takes the room's copy, which is "" if there is none. */
  told(text: string): void {
    const theirs = parse(text), ours = versionFor(this.room.code);
    this.#compared = true;
    if (theirs && theirs.at >= (ours?.at ?? 0)) return adopt(this.room.code, theirs);
    // A co-teacher's older version may have overwritten the one that was sent.
    this.#sent = undefined;
    this.#upload();
  }

  failed(no: No): void {
    if (!isTemporary(no)) return this.refused(no.say);
    clearTimeout(this.#retry);
    this.#retry = setTimeout(() => this.read(), retryAfter);
  }

  #upload(): void {
    const ours = versionFor(this.room.code);
    if (!this.#on || !this.#compared || !ours || ours.at === this.#sent) return;
    const frame: FromClient = { m: "plan", text: JSON.stringify(ours) };
    this.#sent = ours.at;
    if (fits(frame)) this.send(frame);
    else this.refused(Words.tooLarge);
  }
}

/** The server doesn't check the text, and another client may have written it. */
function parse(text: string): Version | undefined {
  try {
    const { at, ready } = JSON.parse(text) as Partial<Version>;
    return typeof at === "number" && ready && Array.isArray(ready.plan ?? []) ? { at, ready } : undefined;
  } catch {
    return undefined;
  }
}
