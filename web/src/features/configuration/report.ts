// Draws the report of a configuration. What can make a verdict differ from the real system's comes first.

import type { Entry, Place, Report } from "../../base/bridge/schema";
import { h } from "../../base/dom/dom";
import { icon, type IconName } from "../../drawing/draw/index";
import * as Say from "../../base/words/configuration";
import { Words } from "../../base/words/configuration";
import { placeButton, withCode } from "./changes";
import type { Pasted } from "./pasted";

/** The most entries in one list. Text that is not a configuration file can have an invalid entry on every line. */
const maxListed = 500;
/** The most invalid lines above the table of incidents. */
const maxInvalid = 4;

const withStatus = ({ entries }: Report, status: Entry["status"]): Entry[] => entries.filter((e) => e.status === status);

export const countsOf = (report: Report): string =>
  Say.counts(report.system, withStatus(report, "applied").length, withStatus(report, "not-modeled").length, withStatus(report, "invalid").length);

const setting = (key: string, value: string | undefined, reason: string | undefined): HTMLElement =>
  h("div", {}, key && h("code", {}, key, value !== undefined && h("b", {}, ` = ${value}`)), reason && h("p", {}, withCode(reason)));

function section(name: string, sign: IconName, title: string, count: number, ...content: (Node | false)[]): HTMLElement[] {
  return count ? [h("section", { class: `report-${name}` }, h("h3", {}, icon(sign), Say.counted(title, count)), ...content)] : [];
}

const entryList = (entries: readonly Entry[], pasted: Pasted, reveal: (place: Place) => void, max = maxListed): HTMLElement => h("ul", { class: "report-entries" },
  ...entries.slice(0, max).map((e) => h("li", {}, placeButton(e, pasted, reveal), setting(e.key, e.value, e.reason))),
  entries.length > max && h("li", {}, Say.more(entries.length - max)));

/** The settings that the real system's documentation warns against. A default has no line to show. */
const drawUnsafe = ({ unsafe = [] }: Report, pasted: Pasted, reveal: (place: Place) => void): HTMLElement[] =>
  section("unsafe", "warn", Words.unsafe, unsafe.length, h("ul", { class: "report-entries" }, ...unsafe.map((w) => h("li", {},
    w.file < 0 ? h("span", { class: "dim" }, Words.notSet) : placeButton(w, pasted, reveal), setting(w.key, w.value, Say.sourced(w.reason, w.source))))));

const isUnsafe = ({ unsafe = [] }: Report, e: Entry): boolean => unsafe.some((w) => w.file === e.file && w.line === e.line && w.key === e.key);

/** The unsafe settings, and the lines that can make the real system's result differ from a run's. Only the invalid ones are cut short. */
export function drawWarnings(report: Report, pasted: Pasted, reveal: (place: Place) => void): HTMLElement[] {
  const valid = report.entries.filter((e) => e.important && e.status !== "invalid" && !isUnsafe(report, e));
  const all = [...valid, ...withStatus(report, "invalid")];
  return [
    ...drawUnsafe(report, pasted, reveal),
    ...section("ignored", "warn", Words.warnings, all.length, entryList(all, pasted, reveal, Math.min(maxListed, valid.length + maxInvalid))),
  ];
}

/** unfolded: the other unmodeled keys are listed from the start. */
export function drawReport(report: Report, pasted: Pasted, reveal: (place: Place) => void, unfolded: boolean): HTMLElement[] {
  const list = (entries: readonly Entry[]): HTMLElement => entryList(entries, pasted, reveal);
  const invalid = withStatus(report, "invalid"), applied = withStatus(report, "applied"), ignored = withStatus(report, "not-modeled");
  const important = ignored.filter((e) => e.important && !isUnsafe(report, e)), rest = ignored.filter((e) => !e.important), { assumed } = report;
  return [
    ...section("invalid", "close", Words.invalid, invalid.length, h("p", {}, Words.invalidNote), list(invalid)),
    ...drawUnsafe(report, pasted, reveal),
    ...section("ignored", "warn", Words.important, important.length, list(important)),
    ...section("applied", "ok", Words.applied, applied.length, list(applied)),
    ...section("assumed", "help", Words.assumed, assumed.length, h("p", {}, Words.assumedNote),
      h("ul", { class: "report-entries" }, ...assumed.map((a) => h("li", {}, setting(a.key, a.value, a.reason))))),
    ...(rest.length ? [h("details", { open: unfolded }, h("summary", {}, Say.counted(important.length ? Words.otherNotModeled : Words.notModeled, rest.length)), list(rest))] : []),
  ];
}
