// A protocol's settings as the "Run again" form offers them, under their scenario names and the real system's.

import type { Decl, Field } from "../../base/bridge/schema";
import { clusterLineOf } from "./program";
import { words } from "../../base/syntax/scenario-lines";
import * as Say from "../../base/words/hands";
import { Words } from "../../base/words/hands";

export type SettingGroup = "main" | "nodes" | "params" | "bugs" | "world" | "seed";

export interface Setting extends Field {
  group: SettingGroup;
  label: string;
  /** Every key that names it, each with an optional unit for bare numbers: "linger.ms:ms". */
  keys: readonly string[];
  /** Its value in the current run. */
  shown: string;
}

/** The settings of the simulator that affect a run. The limits on events and memory are not editable. */
const editableWorld: ReadonlySet<string> = new Set(["latency", "loss", "dup", "order", "fsync", "limit"]);

/** Normalizes a name as the scenario parser does, so that min.insync.replicas equals min-insync-replicas. */
const fold = (name: string): string => name.toLowerCase().replace(/(?!^)[._-]/g, "");
const withoutUnit = (key: string): string => key.split(":")[0] ?? "";
const keyOf = ({ keys }: Setting, name: string): string | undefined => keys.find((key) => fold(withoutUnit(key)) === fold(name));
const settingNamed = (all: readonly Setting[], name: string): Setting | undefined => all.find((s) => s.name === name) ?? all.find((s) => keyOf(s, name));

/** settingsOf lists the settings of a scenario's cluster, beginning with those that its sandbox offers. */
export function settingsOf(decl: Decl, text: string): Setting[] {
  const setting = (group: SettingGroup, field: Field): Setting => {
    const aliases = field.alias?.split(" ") ?? [];
    // An alias in the style of a scenario's own names is a synonym rather than the real system's key. A key with other values than
    // the setting's, such as enable.auto.commit:true=auto,false=after, can't be its label either.
    const label = aliases.filter((key) => !key.includes("=")).map(withoutUnit).find((key) => /[._A-Z]/.test(key)) ?? field.name;
    return { ...field, group, label, keys: [...aliases, field.name], shown: field.value ?? "" };
  };
  // Only the last role with a letter can vary in number.
  const roles = decl.roles.filter((r) => r.min < r.max && r === decl.roles.findLast((other) => other.letter === r.letter));
  const numbered = roles.find((r) => r.letter === "n"), fixed = decl.roles.reduce((n, r) => n + (r.letter === "n" && r !== numbered ? r.default : 0), 0);
  const all = [
    ...roles.map((r): Setting => {
      const label = Say.roles(r.name), value = String(r.default), keys = [r.name, label, ...(r === numbered && !fixed ? ["nodes"] : [])];
      return { name: r.name, type: "int", value, min: String(r.min), max: String(r.max), help: r.help ?? "", group: "nodes", label, keys, shown: value };
    }),
    ...(decl.params ?? []).map((f) => setting("params", f)),
    ...(decl.mistakes ?? []).map((f) => setting("bugs", { ...f, help: f.mistake ?? f.help ?? "" })),
    ...(decl.world ?? []).filter((f) => editableWorld.has(f.name)).map((f) => setting("world", f)),
    setting("seed", { name: "seed", type: "int", value: "1", help: Words.seedHelp }),
  ];
  const cluster = words(clusterLineOf(text));
  const given = cluster.map((w) => w.replace(/^nodes=(\d+)$/, (_, n: string) => `${numbered?.name ?? ""}=${Number(n) - fixed}`));
  for (const [s, value] of readProperties(all, given.join("\n")).values) s.shown = value;
  const main = (decl.sandbox?.settings ?? []).flatMap(({ param, name }) => {
    const s = settingNamed(all, param);
    return s ? [Object.assign(s, { group: "main", label: name, keys: [...s.keys, name] })] : [];
  });
  return [...new Set([...main, ...all])];
}

/** otherSettingsOf lists the settings that differ from those of a sandbox's own scenario, original, and that it has no control for. */
export function otherSettingsOf(decl: Decl, original: string, text: string): Setting[] {
  const before = settingsOf(decl, original);
  return settingsOf(decl, text).filter((s, i) => s.group !== "main" && s.shown !== before[i]?.shown);
}

/** resolve returns a value that was given under a key in the engine's spelling. A bare duration has the key's unit, or else ms. */
export function resolve(setting: Setting, key: string, value: string): string {
  const same = (other: string): boolean => other.toLowerCase() === value.toLowerCase();
  const rule = keyOf(setting, key)?.split(":")[1], translates = rule?.includes("=");
  const alias = (translates ? rule?.split(",") : setting.values?.split(" "))?.map((pair) => pair.split("=")).find(([theirs = ""]) => same(theirs))?.[1];
  const choice = alias ?? (setting.type === "bool" ? ["true", "false"] : setting.oneof)?.find((c) => same(c) || (/[a-z]/i.test(c) && fold(c) === fold(value)));
  if (choice !== undefined) return choice;
  if (translates || !/^-?\d+(\.\d+)?$/.test(value)) return value;
  if (rule === "fraction") return `${Number(`${value}e2`)}%`;
  return value + (rule ?? (/duration|time|distribution/.test(setting.type) ? "ms" : ""));
}

export interface Properties {
  values: Map<Setting, string>;
  /** The keys that name no setting. */
  unknown: string[];
}

/** readProperties reads key=value pairs, as in a .properties file or a cluster line, and YAML's "key: value" lines. */
export function readProperties(all: readonly Setting[], text: string): Properties {
  const values = new Map<Setting, string>(), unknown: string[] = [];
  const lines = text.replace(/^[ \t]*[#!].*|[ \t]#[^"\n]*$/gm, "").replace(/^[ \t]*([\w.-]+):[ \t]+/gm, "$1=");
  for (const [, key = "", written = ""] of lines.matchAll(/([\w.-]+)[ \t]*=[ \t]*("(?:[^"\\\n]|\\.)*"|\S+)/g)) {
    const setting = settingNamed(all, key), value = written.replace(/^"(.*)"$/, (_, inner: string) => inner.replace(/\\(.)/g, "$1"));
    if (setting) values.set(setting, resolve(setting, key, value));
    else unknown.push(key);
  }
  return { values, unknown };
}

/** matches reports whether every word of a query is part of a setting's names or help. */
export function matches({ keys, help = "" }: Setting, query: string): boolean {
  const text = fold([...keys.map(withoutUnit), help].join(" "));
  return query.split(/\s+/).every((word) => text.includes(fold(word)));
}
