// The less common actions: adding and removing nodes, generating load, and fixing the outcome of decisions and random choices.

import type { CommandDecl, DecisionDecl, NodeFrame } from "../../base/bridge/schema";
import type { FormField } from "./fields";
import { words } from "../../base/syntax/scenario-lines";
import type { Choice } from "./menu";
import { hasFlag, members, type View } from "../../model/view/view";
import { Words } from "../../base/words/hands";
import * as Say from "../../base/words/hands";

type Form = Extract<Choice, { form: readonly FormField[]; line(w: string): string }>;

/** The "More" menu for the whole cluster. */
export function more(view: View): Choice[] {
  const { nodes } = view.frame;
  // Clients first, since most commands go to them.
  const up = nodes.filter((n) => !hasFlag(n, "crashed")).sort((a, b) => Number(b.outside ?? false) - Number(a.outside ?? false));
  return [
    ...addChoices(view),
    ...nodes.map((n): Choice => removeChoice(n, Say.remove(n.id))),
    "rule",
    ...loadForms(view, up),
    "rule",
    ...(members(view).length ? [randomCrashForm(view)] : []),
    ...(nodes.length ? [chooseForm([{ name: "node", type: "node", oneof: nodes.map((n) => n.id), arg: true, value: nodes[0]?.id ?? "" }], "choose")] : []),
    "rule",
    ...(view.decl.decisions ?? []).map((decision) => decideForm(decision, view)),
  ];
}

/** The same actions for one node. */
export function moreOf(n: NodeFrame, view: View): Choice[] {
  return [...(hasFlag(n, "crashed") ? [] : loadForms(view, [n])), chooseForm([], `choose ${n.id}`), removeChoice(n, Words.removeIt)];
}

/** The item that slows a node down, or restores its speed. */
export const speedChoice = (n: NodeFrame): Choice =>
  hasFlag(n, "slow") ? { label: Words.asFastAsOthers, icon: "heal", line: `slow ${n.id} speed=100%` } : slowForm(n);

/** An "add" item for each role that is below its maximum size. */
function addChoices({ decl, frame }: View): Choice[] {
  return decl.roles.filter((r) => frame.nodes.filter((n) => n.role === r.name).length < r.max)
    .map((r) => ({ label: Say.addAnother(r.name), detail: r.help ?? "", icon: "add", line: `add ${r.name}` }));
}

const removeChoice = (n: NodeFrame, label: string): Choice => ({ label, detail: Words.forGood, icon: "remove", line: `remove ${n.id}` });

/** A load form for each command that at least one of the nodes accepts. */
function loadForms({ decl }: View, nodes: readonly NodeFrame[]): Choice[] {
  return (decl.commands ?? []).flatMap((c) => {
    const targets = nodes.filter((n) => n.role === c.role && n.commands?.includes(c.name)).map((n) => n.id);
    return targets.length ? [loadForm(c, targets)] : [];
  });
}

function loadForm(command: CommandDecl, targets: readonly string[]): Form {
  const [first = ""] = targets, who: FormField[] = targets.length > 1 ? [{ name: "nodes", type: "takers", oneof: [...targets], value: first, help: Words.takersHelp }] : [];
  return {
    form: [
      ...who,
      // Explain how to number the values of a text field, so that they are unique.
      ...(command.fields ?? []).map((f): FormField => (f.type === "string" && !f.oneof ? { ...f, help: [f.help, Words.numberHelp].filter(Boolean).join("; ") } : f)),
      { name: "think", type: "distribution", value: "100ms", help: Words.thinkHelp },
      { name: "every", type: "distribution", help: Words.everyHelp },
      { name: "count", type: "int", min: "1", help: Words.countHelp },
      { name: "until", type: "time", help: Words.untilHelp },
    ],
    submit: Say.keepGiving(command.name),
    title: Say.againAndAgain(command.name),
    icon: "load",
    folded: true,
    line: (w) => {
      const [nodes = first, ...rest] = who.length ? words(w) : [first, ...words(w)];
      // every and think are alternative ways to set the rate.
      const some = rest.some((word) => word.startsWith("every=")) ? rest.filter((word) => !word.startsWith("think=")) : rest;
      return ["load", nodes, command.name, ...some].join(" ");
    },
  };
}

/** The form for a slow machine. Its work takes longer, but its clock is unaffected. */
const slowForm = (n: NodeFrame): Form => ({
  form: [{ name: "speed", type: "share", value: "20%", min: "1%", max: "1000%", help: Words.speedHelp }],
  submit: Words.slowDown,
  title: Words.slowMachine,
  icon: "slow",
  folded: true,
  line: (w) => `slow ${n.id} ${w}`,
});

/** The form that makes nodes crash and restart at random. */
function randomCrashForm(view: View): Form {
  const ids = members(view).map((n) => n.id);
  return {
    form: [
      { name: "nodes", type: "takers", oneof: ids, value: ids.join(" "), help: Words.failersHelp },
      { name: "every", type: "distribution", value: "exp(10s)", help: Words.upHelp },
      { name: "for", type: "distribution", value: "exp(1s)", help: Words.downHelp },
      { name: "disk", type: "string", oneof: ["lost", "kept", "torn", "gone"], help: Words.diskHelp },
      { name: "count", type: "int", min: "1", help: Words.crashesHelp },
    ],
    submit: Words.letThemFail,
    title: Words.failingByThemselves,
    icon: "crash",
    folded: true,
    line: (w) => `fail ${w}`,
  };
}

function chooseForm(who: readonly FormField[], verb: string): Form {
  return {
    form: [...who, { name: "picks", type: "picks", arg: true, help: Words.picksHelp }],
    submit: Words.settle,
    title: Words.settleNext,
    icon: "settle",
    folded: true,
    line: (w) => `${verb} ${w}`,
  };
}

/** The form that settles a node's next decision of one kind. */
function decideForm({ name, help, options }: DecisionDecl, view: View): Form {
  const ids = view.frame.nodes.map((n) => n.id);
  return {
    form: [
      { name: "node", type: "node", oneof: ids, arg: true, value: members(view)[0]?.id ?? "" },
      { name: "option", type: "string", oneof: options, arg: true, value: options[0] ?? "", help },
      { name: "about", type: "string", help: Words.aboutHelp },
    ],
    submit: Words.decide,
    title: Say.decideNext(name),
    icon: "settle",
    folded: true,
    line: (w) => {
      const [node = "", ...rest] = words(w);
      return ["decide", node, name, ...rest].join(" ");
    },
  };
}
