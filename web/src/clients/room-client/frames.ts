// What a page and the server of a room say to each other: package server/rooms/wire has it whole.

import type { ClientFrames, Entry, EntryKind, EntryMembers, ServerFrames } from "../../base/bridge/room";
import type { Done } from "./model";

export type { Entry, EntryKind, EntryMembers };

/** M, if it has only members of kind K. The compiler's own check for excess members skips spreads and variables. */
export type OnlyMembers<K extends EntryKind, M> = M & Record<Exclude<keyof M, keyof EntryMembers[K]>, never>;

/** Appends an entry to the room's log. */
export type Append = <K extends EntryKind, M extends EntryMembers[K]>(is: K, members?: OnlyMembers<K, M>) => Done;

/** Returns the entry if it is of one of the kinds. */
export function ofKind<K extends EntryKind>(entry: Entry | undefined, ...kinds: K[]): Entry<K> | undefined {
  return kinds.some((kind) => kind === entry?.is) ? (entry as Entry<K>) : undefined;
}

/** What somebody is doing, beside the log. */
export type Presence = ClientFrames["here"];

type Tagged<Frames> = { [M in keyof Frames]: { readonly m: M } & Frames[M] }[keyof Frames];

export type FromClient = Tagged<ClientFrames> | ({ readonly m: "do" } & Entry);
export type FromServer = Tagged<ServerFrames>;
export type Welcome = Extract<FromServer, { m: "welcome" }>;
export type Bye = Extract<FromServer, { m: "bye" }>;
export type No = Extract<FromServer, { m: "no" }>;

/** Reports whether the server may accept the same frame later. */
export const isTemporary = ({ code }: { readonly code: string }): boolean => code === "rate" || code === "down" || code === "full";

/** How long to wait before resending such a frame, in ms. */
export const retryAfter = 2000;

/** Reports whether a frame that is not a log entry is within the server's size limit. */
export const fits = (frame: FromClient): boolean => new TextEncoder().encode(JSON.stringify(frame)).length <= (frame.m === "plan" ? 64 : 16) * 1024;
