// What a page and the server of a room say to each other: package server/wire has it whole.

import type { At } from "../bridge/schema";
import type { Pass } from "./model";

/** An entry of the room's log, as package protocols/roomlog lists them by their kind. */
export interface Entry {
  readonly is: string;
  readonly t?: number;
  readonly by?: number;
  readonly k?: number;
  readonly [member: string]: unknown;
}

/** What somebody is doing, beside the log. */
export interface Presence {
  readonly hand?: boolean;
  readonly roam?: boolean;
  readonly b?: number;
  readonly at?: At;
  readonly on?: string;
  readonly apart?: boolean;
  readonly finds?: boolean;
}

export type FromClient =
  | ({ readonly m: "hello"; readonly v: number; readonly n: number } & (Omit<Pass, "code"> | ({ readonly code: string } & Partial<Pass>)))
  | ({ readonly m: "do" } & Entry)
  | { readonly m: "vote"; readonly q: number; readonly x: string; readonly named?: boolean }
  | { readonly m: "try"; readonly c: number; readonly text: string; readonly acts: number; readonly goal: boolean }
  | { readonly m: "open"; readonly c: number; readonly p: number }
  | ({ readonly m: "here" } & Presence)
  | { readonly m: "plan"; readonly text?: string }
  | { readonly m: "hash"; readonly b: number; readonly ev: number; readonly a: number; readonly x: string }
  | { readonly m: "move"; readonly p?: number }
  | { readonly m: "door"; readonly open: boolean }
  | { readonly m: "echo" };

export interface Welcome {
  readonly m: "welcome";
  readonly room: string;
  readonly code: string;
  /** The participant; none: a screen. */
  readonly p?: number;
  readonly k?: number;
  readonly n?: number;
  readonly h?: number;
  readonly build?: string;
  readonly keep?: number;
}

export interface Bye {
  readonly m: "bye";
  readonly code: number;
  readonly say?: string;
  /** ms to wait; below 0: for good. */
  readonly after?: number;
}

export interface No {
  readonly m: "no";
  readonly k?: number;
  readonly q?: number;
  readonly c?: number;
  readonly plan?: boolean;
  readonly code: string;
  readonly say: string;
}

/** Reports whether the server may accept the same frame later. */
export const isTemporary = ({ code }: No): boolean => code === "rate" || code === "down" || code === "full";

/** How long to wait before resending such a frame, in ms. */
export const retryAfter = 2000;

/** Reports whether a frame that is not a log entry is within the server's size limit. */
export const fits = (frame: FromClient): boolean => new TextEncoder().encode(JSON.stringify(frame)).length <= (frame.m === "plan" ? 64 : 16) * 1024;

export type FromServer =
  | Welcome
  | Bye
  | { readonly m: "log"; readonly n: number; readonly h?: number; readonly e: readonly Entry[] }
  | { readonly m: "tick"; readonly h: number }
  | { readonly m: "echo" }
  | No
  | { readonly m: "plan"; readonly text?: string }
  | { readonly m: "planned" }
  | { readonly m: "ok"; readonly q?: number; readonly c?: number }
  | { readonly m: "votes"; readonly q: number; readonly who: readonly number[] | null }
  | { readonly m: "tries"; readonly c: number; readonly t: readonly { readonly p: number; readonly acts?: number; readonly goal?: boolean }[] | null }
  | { readonly m: "tried"; readonly c: number; readonly p: number; readonly text: string }
  | { readonly m: "who"; readonly here: readonly ({ readonly p: number; readonly gone?: boolean } & Presence)[] | null }
  | { readonly m: "moved"; readonly p?: number; readonly code: string }
  | { readonly m: "door"; readonly code: string }
  | { readonly m: "differ"; readonly b?: number; readonly ev: number; readonly yours: string; readonly others: string }
  | { readonly m: "state"; readonly is?: string; readonly say?: string };
