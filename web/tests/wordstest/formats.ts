// Checks how times, goals and labels are displayed, and prints a line for each mismatch.

import { labelOf } from "../../src/drawing/draw/ink";
import { momentText, ticks } from "../../src/drawing/draw/ticks";
import { named } from "../../src/model/engine/names";
import { readableTimes } from "../../src/model/engine/sentences";
import { moment, span, stretch } from "../../src/model/engine/time";
import { told } from "../../src/pages/lesson/words";
import { goal } from "../../src/base/words/player";

const ms = 1000, s = 1000 * ms, min = 60 * s, h = 60 * min;
const axis = (from: number, to: number, most: number): string => ticks(from, to, most).map((t) => t.text).join(" | ");
const decl = { goals: [{ name: "leader", label: "a leader is elected" }, { name: "isr", label: "in-sync replicas", measure: true }, { name: "got" }] };
const statuses = [{ name: "leads", label: "leader" }, { name: "follower" }];
const nodes = Object.assign(new Set(["c1", "n1", "n2"]), { names: { c1: "a shopper", n2: "Payments" } });

const cases: readonly (readonly [got: string, want: string])[] = [
  [moment(519 * ms), "519 ms"],
  [moment(8_825_000), "8.82 s"],
  [moment(999_999), "999 ms"],
  [moment(2_450), "2.4 ms"],
  [moment(12_400 * ms), "12.40 s"],
  [moment(125_400 * ms), "2 min 5.40 s"],
  [moment(12 * h + 90 * ms), "12 h 0 min 0.09 s"],
  // A clock never shows a time that has not come.
  [moment(h - 1), "59 min 59.99 s"],
  [span(2500 * ms), "2.5 s"],
  [span(12_500 * ms), "12.5 s"],
  [span(125_400 * ms), "2 min 5 s"],
  [span(3 * h), "3 h"],
  [stretch(360 * ms, 600 * ms, 1100 * ms), "360–600 ms of 1.1 s"],
  [stretch(0, 195 * ms, 12 * h), "0–195 ms of 12 h"],
  [stretch(0, 90 * s, 80 * s), "0 s – 1 min 30 s"],
  [stretch(43_199_886 * ms, 43_200_081 * ms, 43_200_090 * ms), "11 h 59 min 59.89 s – 12 h 0 min 0.08 s of 12 h"],
  [stretch(8_600 * ms, 8_840 * ms, 9 * s), "8.6–8.84 s of 9 s"],
  [stretch(8_601 * ms, 8_609 * ms, 9 * s), "8.601–8.609 s of 9 s"],
  [stretch(43_199_886 * ms, 43_200_081 * ms, 43_200_090 * ms, true), "195 ms of 12 h"],
  [stretch(360 * ms, 600 * ms, 1100 * ms, true), "360–600 ms of 1.1 s"],
  [momentText(1_040_500, s), "1.04 s"],
  [momentText(1_040_500, 10 * ms), "1.0405 s"],
  [momentText(43_199_886 * ms, s), "11 h 59 min 59.88 s"],
  [momentText(90 * min, 12 * h), "1 h 30 min"],
  [axis(0, 200 * ms, 4), "0 ms | 50 | 100 | 150 | 200"],
  [axis(8_800 * ms, 8_900 * ms, 2), "8.8 s | 8.85 | 8.9"],
  [axis(0, 2 * min, 8), "0 s | 30 s | 1 min | 1 min 30 s | 2 min"],
  [axis(0, 12 * h, 8), "0 s | 5 h | 10 h"],
  [axis(12 * h - 100 * ms, 12 * h + 100 * ms, 4), "11 h 59 min 59.9 s | 12 h | 12 h 0 min 0.1 s"],
  [told("2186.745ms#1"), "2.18 s"],
  [told("751032.868ms"), "12 min 31 s"],
  [readableTimes("after 2148.5ms, with timeout=1500ms"), "after 2.14\u00a0s, with timeout=1500ms"],
  [readableTimes("1020.1ms is before 1020.5ms"), "1.0201\u00a0s is before 1.0205\u00a0s"],
  [told("2s"), "2 s"],
  [told("90m"), "1 h 30 min"],
  [told("1h"), "1 h"],
  [told("1m30s"), "1 min 30 s"],
  [told("1s250ms#2"), "1.25 s"],
  [told("250µs"), told("0.25ms")],
  [told("40"), "40"],
  [named("c1 asks n1 and n2. c1’s order is in n2's log.", nodes), "A shopper asks n1 and Payments. A shopper’s order is in Payments' log."],
  [named("n2 drops n2.4 and runs “tell n2”, to=n2.", nodes), "Payments drops n2.4 and runs “tell n2”, to=n2."],
  [named("Success rate for c1: 97%", nodes), "Success rate for shoppers: 97%"],
  [goal(decl, "leader"), "a leader is elected"],
  [goal(decl, "isr"), "in-sync replicas > 0"],
  [goal(decl, "got"), "“got”"],
  [goal(decl, "leader n3"), "“leader n3”"],
  [goal({}, "violated"), "an invariant is violated"],
  [labelOf(statuses, "leads"), "leader"],
  [labelOf(statuses, "follower"), "follower"],
  [labelOf(undefined, "log"), "log"],
];
for (const [got, want] of cases) if (got !== want) console.log(`got “${got}”, want “${want}”`);
console.log(`${cases.length} texts`);
