// What this participant has asked the log for, until that has it. What the server has not acknowledged is sent again after a cut,
// under the same counter and in the same order: the log counts it once. What the room has moved away from is not.
// Unacknowledged entries are stored in the browser, so the same holds after a reload.

import { Words } from "../../base/words/room";
import type { Entry, EntryKind } from "./frames";
import type { Sent } from "./model";
import type { Stored } from "./stored";

/** What was done longer ago than this, in ms, without a connection, is not done any more. */
const offlineMax = 10_000;
/** Entries that outdate whatever was done without knowing of them. A scenario that comes by HTTP has no author, so it counts for the host too. */
const turns: ReadonlySet<EntryKind> = new Set(["branch", "seek", "show", "grant", "scenario"]);

interface Item {
  readonly k: number;
  readonly entry: Entry;
  readonly made: number;
  /** How many entries its author knew. */
  readonly knew: number;
  is: Sent["is"];
  /** Once it is saved: its stamp. */
  t?: number;
  /** Absent if an earlier page added the entry. */
  readonly settle?: (why: string | undefined) => void;
}

/** An item in storage, where `made` is a time of Date.now(). */
export type StoredItem = Pick<Item, "k" | "entry" | "made" | "knew">;

/** A page sends these by itself, so nobody misses one. */
const isAutomatic = (entry: Entry): boolean => entry.is === "stop" || entry.is === "pace" || (entry.is === "choice" && !entry["do"]);

/** A player's choice names its question, so it means the same however late it arrives. */
const isTimeless = (entry: Entry): boolean => entry.is === "choice" && !isAutomatic(entry);

/** Reports whether a user must be told that this entry waits. A table says so itself, beside the player's choice. */
export const needsNotice = (entry: Entry): boolean => !isAutomatic(entry) && !isTimeless(entry);

export class Outbox {
  #items: Item[] = [];
  /** The last counter that was used. */
  #k = 0;
  /** The last entry that was a turn of somebody else's. */
  #turned = 0;
  #stored: Stored<readonly StoredItem[]> | undefined;

  constructor(
    private readonly send: (entry: Entry) => boolean,
    private readonly now: () => number,
    private readonly changed: () => void,
    /** Reports an entry that was lost to the connection or the server, or whose caller is gone. */
    private readonly dropped: (entry: Entry, why: string) => void,
  ) {}

  /** Takes over what an earlier page left unacknowledged. Call it before the log arrives, which may have some of it. */
  restore(stored: Stored<readonly StoredItem[]>): void {
    if (this.#stored) return;
    this.#stored = stored;
    const earlier = (stored.read() ?? []).map((item): Item => {
      // If the clock was set back, the age is unknown.
      const age = Date.now() - item.made;
      return { ...item, made: age < 0 ? -Infinity : this.now() - age, is: "waits" };
    });
    this.#items = [...earlier, ...this.#items];
    this.#k = Math.max(this.#k, ...earlier.map(({ k }) => k));
  }

  #store(): void {
    const open = this.#items.filter(({ is, entry }) => is !== "saved" && !isAutomatic(entry));
    this.#stored?.write(open.length ? open.map(({ k, entry, made, knew }) => ({ k, entry, knew, made: Math.max(0, Math.floor(Date.now() - (this.now() - made))) })) : undefined);
  }

  get sent(): readonly Sent[] {
    return this.#items.map(({ k, entry, is }) => ({ k, what: entry.is === "act" ? String(entry["do"]) : entry.is, act: entry.is === "act", is }));
  }

  /** The entries that wait for a connection. */
  get waiting(): readonly Entry[] {
    return this.#items.filter(({ is }) => is === "waits").map(({ entry }) => entry);
  }

  /** Sends an entry, now or when there is a connection. It settles with why it was not done, or with nothing. */
  add(entry: Entry, knew: number): Promise<string | undefined> {
    // A page that is loaded anew does not know what the last one still had on its way: the time is always later than that.
    const k = (this.#k = Math.max(this.#k + 1, Date.now()));
    return new Promise((settle) => {
      // The log ignores a counter below one that it has, so an entry must not overtake those that wait.
      const made = this.now(), sent = !this.#items.some(({ is }) => is === "waits") && this.send({ ...entry, k });
      this.#items.push({ k, entry, made, knew, is: sent ? "sent" : "waits", settle });
      this.#store();
      this.changed();
    });
  }

  /** The connection is gone: nobody knows what has become of what was sent. */
  cut(): void {
    for (const item of this.#items) if (item.is === "sent") item.is = "waits";
    this.changed();
  }

  /** The log is here up to where it was at the welcome, in which k was our last counter: what is not in it is sent again. */
  again(k: number): void {
    this.#k = Math.max(this.#k, k);
    for (const item of [...this.#items]) {
      if (item.is !== "waits") continue;
      const expires = !isTimeless(item.entry), tooOld = expires && this.now() - item.made > offlineMax;
      if (expires && this.#turned > item.knew) this.#end(item, Words.movedOn, true);
      else if (tooOld || item.k <= k) this.#end(item, Words.wasOffline, true);
      else if (this.send({ ...item.entry, k: item.k })) item.is = "sent";
    }
    this.changed();
  }

  /** An entry has come, which is number n. */
  seen(entry: Entry, n: number, me: number): void {
    if (turns.has(entry.is) && entry.by !== me) this.#turned = n;
  }

  /** What the log has made of one of ours. */
  landed(k: number, t: number, why: string | undefined): void {
    const item = this.#items.find((i) => i.k === k);
    if (!item) return;
    if (item.is === "saved") return;
    if (why !== undefined) return this.#end(item, why);
    item.is = "saved";
    item.t = t;
    item.settle?.(undefined);
    this.#store();
    this.changed();
  }

  /** serverFault: the entry itself was acceptable. */
  refused(k: number, why: string, serverFault: boolean): void {
    const item = this.#items.find((i) => i.k === k);
    if (item) this.#end(item, why, serverFault);
  }

  /** The display has come to a moment of the log's clock: what was saved by then is seen. */
  shown(t: number): void {
    const left = this.#items.filter((i) => i.t === undefined || i.t > t);
    if (left.length === this.#items.length) return;
    this.#items = left;
    this.changed();
  }

  /** Nothing more can be sent. */
  close(): void {
    for (const item of this.#items) this.#end(item, Words.notSent, true);
  }

  #end(item: Item, why: string, lost = false): void {
    this.#items = this.#items.filter((i) => i !== item);
    item.settle?.(why);
    this.#store();
    if ((lost || !item.settle) && item.is !== "saved" && !isAutomatic(item.entry)) this.dropped(item.entry, why);
    this.changed();
  }
}
