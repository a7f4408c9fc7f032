// What lets one into a room. It stays in this browser, so that the room opens again by itself, and never stands in an address.

import type { At } from "../../base/bridge/schema";
import { Words } from "../../base/words/room";
import type { Pass, Refusal } from "./model";

const prefix = "ql-room-";
/** A room has had so many codes at most, for who comes by the first. */
const codesMost = 50;
/** A code as it is kept, however it was typed. */
export const plainCode = (code: string): string => code.toUpperCase().replace(/[^A-Z0-9]/g, "");
const key = (code: string): string => prefix + plainCode(code);

/** A tab that has joined as a second guest of this browser, or as a member of a class, keeps its pass to itself. */
const placeOf = (code: string): Storage => (sessionStorage.getItem(key(code)) === null ? localStorage : sessionStorage);

/** What stands under a code: a pass, or, where the room has another by now, that one. */
const found = (code: string): Partial<Pass> | null => JSON.parse(placeOf(code).getItem(key(code)) ?? "null") as Partial<Pass> | null;

/** What this browser has of a room, by the code that it has or had. */
export function kept(code: string): Pass | undefined {
  try {
    let pass = found(code);
    for (let i = 0; pass?.code && !pass.secret && i < codesMost; i++) pass = found(pass.code);
    return pass?.secret ? (pass as Pass) : undefined;
  } catch {
    return undefined;
  }
}

/** All that this browser has. */
export function all(): Pass[] {
  try {
    return Object.keys(localStorage).filter((k) => k.startsWith(prefix)).flatMap((k) => {
      const pass = found(k.slice(prefix.length));
      return pass?.secret ? (pass as Pass) : [];
    });
  } catch {
    return [];
  }
}

export function forget(code: string): void {
  try {
    placeOf(code).removeItem(key(code));
  } catch {
    // It was never there.
  }
}

/** Keeps a pass, in the place of one that this browser has had for the room: whoever may have another asks first (device-transfer.ts). */
export function keep(pass: Pass, place = (): Storage => placeOf(pass.code)): Pass {
  try {
    place().setItem(key(pass.code), JSON.stringify(pass));
  } catch {
    // Without a place to keep it, the room is left with the page.
  }
  return pass;
}

export const keepInTab = (pass: Pass): Pass => keep(pass, () => sessionStorage);

/** The room has another code: its address of before still leads to the pass. */
export function renamed(pass: Pass, code: string): Pass {
  const now = keep({ ...pass, code }, () => placeOf(pass.code));
  try {
    placeOf(pass.code).setItem(key(pass.code), JSON.stringify({ code }));
  } catch {
    // The room is left with the page.
  }
  return now;
}

/** Asks the server. It rejects with a Refusal. read is for a successful response that isn't JSON. */
export async function ask<T>(path: string, body: unknown, { read, ...init }: RequestInit & { readonly read?: (answer: Response) => Promise<T> } = {}): Promise<T> {
  const silent: Refusal = { code: "down", say: Words.noAnswer };
  let answer: Response;
  try {
    answer = await fetch(path, { ...init, method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) });
    if (read && answer.ok) return await read(answer);
  } catch {
    throw silent;
  }
  const said = (await answer.json().catch(() => ({ error: silent }))) as T & { error?: Refusal };
  if (!answer.ok || said.error) throw said.error ?? silent;
  return said;
}

const pass = async (path: string, body: unknown): Promise<Pass> => keep(await ask<Pass>(path, body));

export const join = (code: string, name: string): Promise<Pass> => pass("/rooms/join", { code, name });

/** Joins without asking for a nickname. If this one is empty or taken, the server picks one. */
export const joinAsGuest = (code: string, name: string): Promise<Pass> => pass("/rooms/join", { code, name, guest: true });

/** Joins as another guest, for this tab only. */
export const joinInTab = async (code: string): Promise<Pass> => keepInTab(await ask<Pass>("/rooms/join", { code, name: "", guest: true }));

/** Where a code leads: into a room, to somebody's place in one, or nowhere, and why. */
export type Leads = Partial<Refusal> & { readonly moves?: boolean; readonly room?: string; readonly in?: string; readonly name?: string; readonly page?: string; readonly named?: boolean; readonly class?: string };

export const leads = (code: string): Promise<Leads> => ask<Leads>("/rooms/code", { code }).catch((why: Refusal) => why);

/** With a code that another device of the same person was given: this one takes its place. */
export async function move(code: string): Promise<Pass> {
  const moved = await ask<Pass>("/rooms/move", { code });
  // A lectern's pass is for all its tabs, even if this one had a member's.
  if (moved.class) forget(moved.code);
  return keep(moved);
}

export interface Opening {
  readonly name: string;
  readonly scenario: string;
  /** Without it, after the last action. */
  readonly at?: At;
  readonly num: number;
  readonly den: number;
  readonly rules: readonly string[];
  /** The lesson that it belongs to, by its id. */
  readonly lesson: string;
  /** What that shows of the run besides. */
  readonly view?: readonly string[];
  /** The path of the page that shows it. */
  readonly page?: string;
  /** What everyone else may do, as a sum of rights. By default they watch. */
  readonly can?: number;
  /** The version of the log. */
  readonly v?: number;
  /** Whether the story sets the speed. */
  readonly auto?: boolean;
  /** Where not everybody may open rooms. */
  readonly key: string;
}

/** A class with its teacher's key, and a topic. It starts a meeting, or moves on the one in progress. */
export interface MeetingStart {
  readonly id: string;
  readonly key: string;
  readonly plan: string;
  readonly title: string;
}

/** Where a scenario goes instead of a new room. */
export type Venue = Pass | MeetingStart;

/** Opens a room or, given a teacher's pass, moves that room on to the scenario. */
export async function opened(opening: Opening, within?: Venue): Promise<Pass> {
  if (!within || "secret" in within) return pass("/rooms", { can: 1, ...opening, in: within });
  // Whichever button starts a meeting, its students watch until the teacher lets them act.
  return keepInTab(await ask<Pass>("/rooms", { ...opening, can: 1, name: Words.teacher, meeting: within }));
}
