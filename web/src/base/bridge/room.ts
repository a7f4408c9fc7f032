// Code generated from protocols/play/roomlog and server/rooms/wire by make generate. DO NOT EDIT.

import type { At } from "./schema";

/** The members of each kind of log entry. The log omits those that are zero, false or empty. */
export interface EntryMembers {
  open: {
    readonly build?: string | undefined;
    readonly scenario?: string | undefined;
    readonly at?: At | undefined;
    readonly num?: number | undefined;
    readonly den?: number | undefined;
    readonly rules?: readonly string[] | undefined;
    readonly can?: number | undefined;
    readonly v?: number | undefined;
    readonly lesson?: string | undefined;
    readonly view?: readonly string[] | undefined;
    readonly page?: string | undefined;
    readonly auto?: boolean | undefined;
    readonly name?: string | undefined;
  };
  beat: Record<never, never>;
  scenario: {
    readonly scenario?: string | undefined;
    readonly at?: At | undefined;
    readonly num?: number | undefined;
    readonly den?: number | undefined;
    readonly build?: string | undefined;
    readonly lesson?: string | undefined;
    readonly view?: readonly string[] | undefined;
    readonly page?: string | undefined;
    readonly auto?: boolean | undefined;
    readonly name?: string | undefined;
  };
  end: Record<never, never>;
  play: Record<never, never>;
  pause: {
    readonly at?: At | undefined;
  };
  speed: {
    readonly num?: number | undefined;
    readonly den?: number | undefined;
    readonly auto?: boolean | undefined;
  };
  seek: {
    readonly at?: At | undefined;
  };
  until: {
    readonly cond?: string | undefined;
    readonly limit?: number | undefined;
    readonly again?: boolean | undefined;
  };
  stop: {
    readonly of?: number | undefined;
    readonly upto?: number | undefined;
    readonly at?: At | undefined;
  };
  branch: {
    readonly from?: number | undefined;
    readonly at?: At | undefined;
    readonly upto?: number | undefined;
    readonly acts?: readonly string[] | undefined;
  };
  show: {
    readonly b?: number | undefined;
  };
  act: {
    readonly b?: number | undefined;
    readonly do?: string | undefined;
    readonly at?: At | undefined;
    readonly hold?: boolean | undefined;
    readonly node?: string | undefined;
    readonly upto?: number | undefined;
  };
  incident: {
    readonly b?: number | undefined;
    readonly do?: string | undefined;
    readonly at?: At | undefined;
    readonly upto?: number | undefined;
  };
  revise: {
    readonly b?: number | undefined;
    readonly upto?: number | undefined;
    readonly scenario?: string | undefined;
    readonly at?: At | undefined;
    readonly hold?: boolean | undefined;
    readonly who?: readonly number[] | undefined;
    readonly name?: string | undefined;
    readonly do?: string | undefined;
    readonly again?: boolean | undefined;
    readonly view?: readonly string[] | undefined;
  };
  annotate: {
    readonly b?: number | undefined;
    readonly of?: number | undefined;
    readonly scenario?: string | undefined;
    readonly view?: readonly string[] | undefined;
  };
  script: {
    readonly b?: number | undefined;
    readonly do?: string | undefined;
    readonly at?: At | undefined;
    readonly upto?: number | undefined;
  };
  pace: {
    readonly b?: number | undefined;
    readonly upto?: number | undefined;
    readonly at?: At | undefined;
    readonly spans?: readonly number[] | undefined;
    readonly hold?: boolean | undefined;
  };
  join: {
    readonly u?: string | undefined;
    readonly name?: string | undefined;
    readonly like?: readonly string[] | undefined;
  };
  name: {
    readonly p?: number | undefined;
    readonly name?: string | undefined;
    readonly like?: readonly string[] | undefined;
  };
  away: {
    readonly p?: number | undefined;
  };
  back: {
    readonly p?: number | undefined;
  };
  grant: {
    readonly to?: number | readonly number[] | "*" | undefined;
    readonly can?: number | undefined;
    readonly net?: number | undefined;
    readonly lock?: readonly string[] | undefined;
  };
  own: {
    readonly node?: string | undefined;
    readonly p?: number | undefined;
  };
  forget: {
    readonly p?: number | undefined;
    readonly name?: string | undefined;
    readonly like?: readonly string[] | undefined;
  };
  ask: {
    readonly text?: string | undefined;
    readonly options?: readonly string[] | undefined;
    readonly free?: boolean | undefined;
    readonly named?: boolean | undefined;
    readonly review?: boolean | undefined;
  };
  close: {
    readonly q?: number | undefined;
    readonly right?: string | undefined;
    readonly text?: string | undefined;
    readonly options?: readonly string[] | undefined;
    readonly at?: At | undefined;
  };
  answer: {
    readonly q?: number | undefined;
    readonly right?: string | undefined;
    readonly text?: string | undefined;
    readonly options?: readonly string[] | undefined;
    readonly at?: At | undefined;
  };
  refer: {
    readonly text?: string | undefined;
    readonly lesson?: string | undefined;
    readonly anchor?: string | undefined;
  };
  reveal: {
    readonly q?: number | undefined;
    readonly options?: readonly string[] | undefined;
    readonly counts?: readonly number[] | undefined;
    readonly who?: readonly number[] | undefined;
  };
  publish: {
    readonly q?: number | undefined;
    readonly options?: readonly string[] | undefined;
    readonly counts?: readonly number[] | undefined;
  };
  challenge: {
    readonly from?: number | undefined;
    readonly at?: At | undefined;
    readonly upto?: number | undefined;
    readonly goal?: string | undefined;
    readonly allow?: string | undefined;
    readonly limit?: number | undefined;
    readonly scenario?: string | undefined;
    readonly rules?: readonly string[] | undefined;
    readonly text?: string | undefined;
    readonly options?: readonly string[] | undefined;
    readonly view?: readonly string[] | undefined;
  };
  tables: {
    readonly do?: string | undefined;
    readonly limit?: number | undefined;
    readonly free?: boolean | undefined;
    readonly of?: number | undefined;
    readonly round?: number | undefined;
  };
  deal: {
    readonly table?: number | undefined;
    readonly of?: number | undefined;
    readonly round?: number | undefined;
    readonly shift?: number | undefined;
    readonly keep?: number | undefined;
    readonly seed?: number | undefined;
  };
  choice: {
    readonly table?: number | undefined;
    readonly of?: number | undefined;
    readonly q?: number | undefined;
    readonly seat?: number | undefined;
    readonly do?: string | undefined;
    readonly text?: string | undefined;
  };
}

export type EntryKind = keyof EntryMembers;

/** A log entry of one of the kinds K. t is its timestamp in µs, by its author, and k the author's counter. */
export type Entry<K extends EntryKind = EntryKind> = {
  [Is in K]: { readonly is: Is; readonly t?: number; readonly by?: number; readonly k?: number } & EntryMembers[Is];
}[K];

/** The members of each frame, by its m. */
export interface ClientFrames {
  hello: {
    readonly v: number;
    readonly room?: string;
    readonly who?: string;
    readonly secret?: string;
    readonly code?: string;
    readonly n?: number;
  };
  vote: {
    readonly q: number;
    readonly x: string;
    readonly named?: boolean;
  };
  try: {
    readonly c: number;
    readonly text: string;
    readonly acts: number;
    readonly goal?: boolean;
    readonly earlier?: boolean;
  };
  open: {
    readonly c: number;
    readonly p: number;
    readonly digest?: string;
  };
  plan: {
    readonly text?: string;
  };
  here: {
    readonly hand?: boolean;
    readonly roam?: boolean;
    readonly b?: number;
    readonly at?: At;
    readonly on?: string;
    readonly apart?: boolean;
    readonly finds?: boolean;
  };
  hash: {
    readonly b: number;
    readonly ev: number;
    readonly a: number;
    readonly x: string;
  };
  move: {
    readonly p?: number;
  };
  echo: Record<never, never>;
  door: {
    readonly open?: boolean;
  };
}

/** The members of each frame, by its m. */
export interface ServerFrames {
  welcome: {
    readonly v: number;
    readonly room: string;
    readonly code: string;
    readonly p: number;
    readonly k: number;
    readonly n: number;
    readonly h: number;
    readonly build: string;
    readonly keep: number;
  };
  log: {
    readonly n: number;
    readonly h: number;
    readonly e: readonly Entry[] | null;
  };
  tick: {
    readonly h: number;
  };
  echo: Record<never, never>;
  no: {
    readonly k?: number;
    readonly q?: number;
    readonly c?: number;
    readonly plan?: boolean;
    readonly code: string;
    readonly say: string;
  };
  ok: {
    readonly q?: number;
    readonly c?: number;
  };
  votes: {
    readonly q: number;
    readonly who: readonly number[] | null;
  };
  tries: {
    readonly c: number;
    readonly t: readonly { readonly p: number; readonly acts?: number; readonly goal?: boolean; readonly digest?: string; readonly solutions?: readonly { readonly acts?: number; readonly try: number; readonly digest: string }[] }[] | null;
  };
  tried: {
    readonly c: number;
    readonly p: number;
    readonly digest?: string;
    readonly text: string;
  };
  solved: {
    readonly c: number;
    readonly text: string;
  };
  plan: {
    readonly text?: string;
  };
  planned: Record<never, never>;
  who: {
    readonly here: readonly { readonly p: number; readonly gone?: boolean; readonly hand?: boolean; readonly roam?: boolean; readonly b?: number; readonly at?: At; readonly on?: string; readonly apart?: boolean; readonly finds?: boolean }[] | null;
  };
  moved: {
    readonly p?: number;
    readonly code: string;
  };
  door: {
    readonly p?: number;
    readonly code: string;
  };
  differ: {
    readonly b?: number;
    readonly ev: number;
    readonly yours: string;
    readonly others: string;
  };
  state: {
    readonly is: string;
    readonly say: string;
  };
  bye: {
    readonly code: number;
    readonly say: string;
    readonly after: number;
  };
}
