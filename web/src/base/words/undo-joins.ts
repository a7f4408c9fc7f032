// Text for undoing a flood of joins.

import { format } from "./assign";
import { plural } from "./put";

export enum Words {
  title = "Undo joins",
  notice = "Someone may be flooding this class with joins",
  fromHere = "Undo joins from here on…",
  who = "Who is removed",
  real = "These are my students",
  afterward = "Anyone who has a draft or a grade, or whom you admitted or merged, stays. A real student who is removed can ask to join again. If the requests keep coming, get a new class code in Settings.",
}

const time = (ms: number): string => format(ms, { month: "short", day: "numeric", hour: "numeric", minute: "2-digit", second: "2-digit" });
const during = (from: string, to: string): string => (from === to ? `on ${from}` : `between ${from} and ${to}`);

export const statement = (n: number, since: number, until: number): string =>
  `${plural(n, "1 person", `${n} people`)} joined or asked to join ${during(time(since), time(until))}, and handed in nothing and attended no meeting. ` +
  "Removing them frees their places, and new students will then need your approval.";
export const remove = (n: number): string => `Remove ${n} and close joining`;
export const removed = (n: number): string => `Removed ${plural(n, "1 person", `${n} people`)} and closed joining.`;
export const nobody = (since: number): string =>
  `There is no one to remove. Everyone who has joined since ${time(since)} has work or has attended a meeting, or you admitted or merged them.`;
