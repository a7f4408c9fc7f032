// Generates practice sessions from a seed, where the page uses the browser's randomness. Prints each failed check, then the session count.

import { draw, toRead, type Random } from "../../src/pages/interview/practice";
import { weakness } from "../../src/pages/interview/result";

let seed = 7;
const below: Random = (n) => {
  seed = (seed * 48_271) % 2_147_483_647;
  return Math.floor((seed / 2_147_483_647) * n);
};
const topics = ["a", "b", "c", "d", "e", "f"].map((t) => [1, 2, 3, 4].map((n) => t + String(n)));
const check = (holds: boolean, what: string): void => {
  if (!holds) console.log(what);
};
const sorted = (all: readonly string[]): string => [...all].sort().join(" ");

let drawn = 0, last: readonly string[] = [];
const times = new Map<string, number>(), firsts = new Map<string, number>();
for (; drawn < 4000; drawn++) {
  const six = draw(topics, () => false, last, below);
  check(sorted(six.map((q) => q[0] ?? "")) === "a b c d e f", `not one of each topic: ${six.join(" ")}`);
  check(!six.some((q) => last.includes(q)), `${six.join(" ")} after ${last.join(" ")}`);
  for (const q of six) times.set(q, (times.get(q) ?? 0) + 1);
  firsts.set(six[0]?.[0] ?? "", (firsts.get(six[0]?.[0] ?? "") ?? 0) + 1);
  last = six;
}
for (const q of topics.flat()) check(Math.abs((times.get(q) ?? 0) - 1000) < 100, `${q} was drawn ${times.get(q)} times, not about 1000`);
for (const t of "abcdef") check(Math.abs((firsts.get(t) ?? 0) - 667) < 100, `${t} came first ${firsts.get(t)} times, not about 667`);

// If every question is answered, four sessions ask each of them once.
const answered = new Set<string>();
for (let i = 0; i < 4; i++, drawn++) for (const q of (last = draw(topics, (q) => answered.has(q), last, below))) answered.add(q);
check(answered.size === 24, `after four practices ${answered.size} of 24 were asked`);
const again = draw(topics, (q) => q !== "a1" && answered.has(q), ["b1"], below);
check(again.includes("a1") && !again.includes("b1"), `a1 alone is not answered, and b1 was asked last: ${again.join(" ")}`);
check(draw([["a1"], []], () => true, ["a1"], below).join() === "a1", "a topic's only question is asked again");

const [well, unsaid, missed, not, nothing] = ([["right", "x"], ["right", ""], ["wrong", "x"], ["skipped", "x"], ["skipped", ""]] as const)
  .map(([outcome, said]) => weakness({ outcome, said, before: "" })) as [number, number, number, number, number];
check(well === 0 && well < unsaid && unsaid < missed && missed < not && not < nothing, `weakness: ${[well, unsaid, missed, not, nothing].join(" ")}`);
const read = toRead([{ weakness: well, lessons: ["none"] }, { weakness: missed, lessons: ["cap", "reads"] }, { weakness: nothing, lessons: ["cap"] }, { weakness: unsaid, lessons: ["cap"] }]);
check(read.map((r) => r.lesson).join(" ") === "cap reads", `to read: ${read.map((r) => r.lesson).join(" ")}`);
console.log(`${drawn} practices`);
