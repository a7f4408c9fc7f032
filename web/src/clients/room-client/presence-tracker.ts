// Who is connected to a room, and what each of them is doing. None of this is in the log.

import type { ServerFrames } from "../../base/bridge/room";
import type { FromClient, Presence } from "./frames";
import type { RoomState } from "./state";

/** The shortest time between two announcements, in ms. */
const announceEveryMs = 500;

export class PresenceTracker {
  /** Those who are connected, by participant. It is empty while this client is not. */
  readonly all = new Map<number, Presence>();
  /** What this participant announced last. */
  own: Presence = {};
  handUp = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly room: { readonly me: number; readonly state: RoomState },
    private readonly viewpoint: () => Presence,
    private readonly send: (frame: FromClient) => void,
  ) {}

  hear({ here }: ServerFrames["who"]): void {
    for (const { p, gone, ...presence } of here ?? []) {
      if (gone) this.all.delete(p);
      else this.all.set(p, presence);
    }
  }

  /** The server forgets a participant's presence with their connection. */
  reconnected(): void {
    this.own = { ...this.own, hand: this.handUp };
    this.send({ m: "here", ...this.own });
  }

  /** Sends this participant's presence soon, if it has changed by then. */
  announce(): void {
    if (this.#timer || !this.room.me || this.room.state.ended) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      const now = { ...this.viewpoint(), hand: this.handUp };
      const changed = JSON.stringify(now) !== JSON.stringify(this.own);
      const handUnconfirmed = this.handUp !== (this.all.get(this.room.me)?.hand ?? false);
      this.own = now;
      if (changed || handUnconfirmed) this.send({ m: "here", ...now });
      // Someone who has left the shared moment keeps moving.
      if (now.roam) this.announce();
    }, announceEveryMs);
  }

  close(): void {
    clearTimeout(this.#timer);
  }
}
