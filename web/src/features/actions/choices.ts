// The menu items for a node, a message, a link or the whole cluster. Each produces one action line in scenario syntax. Actions that would
// have no effect now, or that the figure doesn't allow, are left out.

import type { CommandDecl, NodeFrame } from "../../base/bridge/schema";
import { labelOf } from "../../drawing/draw/index";
import { isCut, isIsolated, isolation, later, may, inFlight } from "./toolbar-actions";
import { fill, h } from "../../base/dom/dom";
import type { IconName } from "../../drawing/draw/index";
import type { Ref } from "../../model/view/scene";
import type { FormField } from "./fields";
import { inboxRows } from "./inbox";
import type { Choice } from "./menu";
import { more, moreOf, speedChoice } from "./more";
import { scenarioOf } from "../../model/engine/program";
import { parseMoment } from "../../model/engine/time";
import { value, words, quoted } from "../../base/syntax/scenario-lines";
import { toggles } from "./toggles";
import { hasFlag, isDown, nodeFrame, members, regionFrame, type Hands, type SheetName, type View } from "../../model/view/view";
import { Words } from "../../base/words/hands";
import * as Say from "../../base/words/hands";

type Row = Extract<Choice, { line: string }>;

const row = (label: string, icon: IconName, line: string, more: { key?: string; detail?: string } = {}): Row => ({ label, icon, line, ...more });

/** The items of a named menu. */
export function choicesOf(name: Exclude<SheetName, "break" | "until" | "branch">, view: View, hands: Hands): Choice[] {
  switch (name) {
    case "crash":
      return allowed(crashChoices(view), view);
    case "pause":
      return allowed(pauseChoices(view), view);
    case "skew":
      return allowed([skewChoice(view)], view);
    case "lose":
      return allowed(members(view).map((n) => row(Say.loseTheDiskOf(withStatus(n, view)), "disk", `lose ${n.id}`)), view);
    case "cut":
    case "heal":
      return allowed(cutChoices(view, hands), view);
    case "slow":
      return allowed(slowChoices(view), view);
    case "hold":
      return allowed(holdChoices(view), view);
    case "drop":
      return allowed(perMessage(view, Words.drop, "drop", (id) => `drop ${id}`), view);
    case "duplicate":
      return allowed(perMessage(view, Words.duplicate, "duplicate", (id) => `duplicate ${id}`), view);
    case "delay":
      return allowed(perMessage(view, Words.delay, "delay", (id) => `delay ${id} by=${later}`), view);
    case "region":
      return allowed(regionChoices(view), view);
    case "command":
      return allowed(commands(view), view);
    case "more":
      return allowed(more(view), view);
  }
}

/** The menu items for a node, message or link. */
export function choicesFor(ref: Ref, view: View, hands: Hands): Choice[] {
  switch (ref.kind) {
    case "node":
      return nodeChoices(ref.id, view, hands);
    case "message":
      return allowed(messageChoices(ref.id, view, hands), view);
    case "link":
      return allowed(linkChoices(ref.from, ref.to, view), view);
  }
}

/** Removes the actions that the figure doesn't allow, and any separators that become redundant. */
function allowed(choices: readonly Choice[], view: View): Choice[] {
  const kept = choices.filter((c) => c === "rule" || !("line" in c) || may(view, typeof c.line === "string" ? c.line : c.line("")));
  return kept.filter((c, i) => c !== "rule" || (i > 0 && kept[i - 1] !== "rule" && kept.slice(i).some((x) => x !== "rule")));
}

// ---- nodes

/** A node's ID with its status, for a menu item. */
const withStatus = (n: NodeFrame, { decl }: View): string => (n.status && !hasFlag(n, "crashed") ? `${n.id}, ${labelOf(decl.statuses, n.status)}` : n.id);

/** A node's menu shows this many actions, and the rest under "More". A client's commands may take some of them. */
const actionsShown = 5, commandsShown = 2;

function nodeChoices(id: string, view: View, hands: Hands): Choice[] {
  const n = nodeFrame(view, id), up = n && !isDown(n);
  const inbox = inboxRows(n, view, (line) => void hands.act(line));
  const commands = up ? commandsOf(view, [n], true) : [], leading = n?.outside ? commands.splice(0, commandsShown) : [];
  const switches = n ? toggles(n, view) : [], manual = switches.filter((t) => t.line.startsWith("manual "));
  const hold = holdRow(view, `from=${id}`, Words.holdWhatItSends, Words.releaseWhatItSends, { key: "h" });
  const byHand = hasFlag(n, "manual"), slow = hasFlag(n, "slow"), held = hold.icon === "release", speed = n && (n.slowable || slow) ? [speedChoice(n)] : [];
  // The repair of a fault that is in effect is listed before the rarer faults.
  const all = allowed([
    ...leading,
    ...switches.filter((t) => !manual.includes(t)),
    ...networkRows(id, view),
    ...(slow ? speed : []),
    ...(held ? [hold] : []),
    ...(byHand ? manual : []),
    ...(up ? clockRepair(id, view) : []),
    ...(slow ? [] : speed),
    row(Words.loseItsDisk, "disk", `lose ${id}`, { detail: up ? Words.andCrash : "" }),
    // By default, a crash loses unsynced writes.
    ...(up && hasFlag(n, "unsynced") ? [row(Words.crashKept, "crash", `crash ${id} disk=kept`), row(Words.crashTorn, "crash", `crash ${id} disk=torn`)] : []),
    ...(held ? [] : [hold]),
    ...(up ? [{ ...skewForm(view, [], `skew ${id}`), folded: true, title: Words.skewItsClock, icon: "skew" as const }] : []),
    ...(byHand ? [] : manual),
    "rule",
    ...regionRows(view, id),
    "rule",
    ...commands,
    "rule",
    ...(n ? moreOf(n, view) : []),
  ], view);
  const firstHidden = all.filter((c) => c !== "rule")[actionsShown], end = firstHidden ? all.indexOf(firstHidden) : all.length;
  return [
    ...(inbox.length ? [{ element: h("ul", { class: "inbox" }, ...inbox) }, "rule" as const] : []),
    ...all.slice(0, end),
    ...(firstHidden ? [{ more: all.slice(end) }] : []),
  ];
}

/** The items that isolate a node or a region, and that end its cuts. No action heals only one node's links. */
function networkRows(id: string, view: View): Row[] {
  const own = [id, ...(regionFrame(view, id)?.nodes ?? [])], cuts = view.frame.links?.filter((l) => l.state === "cut") ?? [];
  const ownCuts = cuts.filter((l) => own.includes(l.from) || own.includes(l.to));
  const isolated = isIsolated(id, view), heal = ownCuts.length === cuts.length && isolated ? Words.reconnect : Words.healEverything;
  if (isolated) return [row(heal, "heal", "heal", { key: "x" })];
  const isolate = row(Words.cutItOff, "cut", isolation(id, view), { key: "x", detail: Words.fromEveryOtherNode });
  return ownCuts.length ? [isolate, row(heal, "heal", "heal")] : [isolate];
}

/** The item that holds the messages that match a filter or, if they are held, releases them. */
function holdRow(view: View, filter: string, hold: string, release: string, more: { key?: string } = {}): Row {
  return view.frame.rules?.includes(`hold ${filter}`) ? row(release, "release", `release ${filter}`, more) : row(hold, "hold", `hold ${filter}`, more);
}

/** The item that takes back the changes to a node's clock, if any is left. The time that a wrong rate has gained or lost stays. */
function clockRepair(id: string, { run, k }: View): Row[] {
  const lines = run.actions.filter((event) => event <= k).map((event) => words(run.event(event)?.x ?? ""));
  const skews = lines.filter(([verb, node]) => verb === "skew" && node === id);
  const rate = skews.map((all) => value(all, "rate")).findLast(Boolean) ?? "100%";
  const offset = skews.reduce((sum, all) => sum + signedDuration(value(all, "offset") ?? ""), 0);
  const changes = `${rate === "100%" ? "" : " rate=100%"}${offset ? ` offset=${-offset}us` : ""}`;
  return changes ? [row(Words.correctItsClock, "skew", `skew ${id}${changes}`)] : [];
}

const signedDuration = (text: string): number => (text.startsWith("-") ? -1 : 1) * (parseMoment(text.replace(/^[-+]/, ""))?.t ?? 0);

/** Nodes to crash, leader first, followed by nodes to restart. */
function crashChoices(view: View): Choice[] {
  const all = members(view), leaderStatuses = view.session.charge;
  const up = all.filter((n) => !isDown(n)).sort((a, b) => Number(leaderStatuses.has(b.status)) - Number(leaderStatuses.has(a.status)));
  return [
    ...up.map((n) => row(Say.crash(withStatus(n, view)), "crash", `crash ${n.id}`)),
    "rule",
    ...all.filter(isDown).map((n) => row(Say.restart(n.id), "restart", `restart ${n.id}`)),
  ];
}

function pauseChoices(view: View): Choice[] {
  return members(view)
    .filter((n) => !isDown(n))
    .map((n) => hasFlag(n, "paused") ? row(Say.resume(n.id), "play", `resume ${n.id}`) : row(Say.pause(withStatus(n, view)), "freeze", `pause ${n.id}`));
}

/** In a challenge, the rate has no preset value. */
function skewForm(view: View, who: readonly FormField[], verb: string): Extract<Choice, { form: readonly FormField[]; line(w: string): string }> {
  return {
    form: [
      ...who,
      { name: "rate", type: "share", ...(view.frame.challenge ? {} : { value: "150%" }), help: Words.rateHelp },
      { name: "offset", type: "duration", help: Words.offsetHelp },
    ],
    submit: Words.skew,
    line: (w) => `${verb} ${w}`,
  };
}

function skewChoice(view: View): Choice {
  const up = members(view).filter((n) => !isDown(n)).map((n) => n.id);
  const chosen = view.chosen?.kind === "node" ? view.chosen.id : view.focus?.kind === "node" ? view.focus.id : "";
  return skewForm(view, [{ name: "node", type: "node", oneof: up, arg: true, value: up.includes(chosen) ? chosen : (up[0] ?? "") }], "skew");
}

// ---- regions

/** Items that move a node to another region. */
function regionRows(view: View, id: string): Row[] {
  const regions = view.frame.regions ?? [];
  if (regions.some((r) => r.name === id)) return [];
  return regions.filter((r) => !r.nodes.includes(id)).map((r) => row(Say.putInto(id, r.name), "place", `region ${r.name} ${id}`, { detail: r.nodes.join(", ") }));
}

/** The region menu. It preselects the selected node, or else the first node without a region, or else the first node. */
function regionChoices(view: View): Choice[] {
  const regions = (view.frame.regions ?? []).map((r) => r.name), ids = view.frame.nodes.map((n) => n.id), chosen = view.chosen?.kind === "node" ? view.chosen.id : "";
  const free = ids.filter((id) => !view.frame.regions?.some((r) => r.nodes.includes(id))), first = ids.includes(chosen) ? chosen : (free[0] ?? ids[0] ?? "");
  return [
    ...regionRows(view, first),
    "rule",
    {
      form: [{ name: "node", type: "node", oneof: ids, arg: true, value: first }, { name: "region", type: "string", oneof: regions, arg: true, value: regions[0] ?? "" }],
      submit: Words.putThere, title: Words.anotherNode, icon: "place", folded: true,
      line: (w) => {
        const [node = "", region = ""] = words(w);
        return `region ${region} ${node}`;
      },
    },
  ];
}

// ---- commands

/** Every command that a running node accepts, each listed once. Client commands come first, since they are used most. */
function commands(view: View): Choice[] {
  const up = view.frame.nodes.filter((n) => !isDown(n));
  return commandsOf(view, [...up].sort((a, b) => Number(b.outside ?? false) - Number(a.outside ?? false)), false);
}

/** The commands of the given nodes. The first form is expanded unless folded is set. */
function commandsOf(view: View, nodes: readonly NodeFrame[], folded: boolean): Choice[] {
  const targets = new Map<CommandDecl, string[]>();
  for (const n of nodes) {
    for (const c of view.decl.commands ?? []) {
      if (c.role === n.role && n.commands?.includes(c.name) && may(view, `command ${n.id} ${c.name}`)) targets.set(c, [...(targets.get(c) ?? []), n.id]);
    }
  }
  return [...targets].map(([c, ids], i): Choice => commandForm(view, c, ids, folded || i > 0));
}

function commandForm(view: View, command: CommandDecl, targets: readonly string[], folded: boolean): Choice {
  const [first = ""] = targets, chosen = view.chosen?.kind === "node" && targets.includes(view.chosen.id) ? view.chosen.id : first;
  const who: FormField[] = targets.length > 1 ? [{ name: "node", type: "node", oneof: [...targets], arg: true, value: chosen, help: Words.takerHelp }] : [];
  const does = command.does ?? command.name;
  // A command without inputs needs no form.
  if (!who.length && !command.fields?.length) return row(does, "send", `command ${first} ${command.name}`);
  return {
    form: [...who, ...(command.fields ?? []).map((field) => filledIn(field, command.name, view))],
    submit: targets.length > 1 ? does : `${first} ${does}`,
    title: does,
    icon: "send",
    folded,
    line: (w) => {
      if (!who.length) return `command ${first} ${command.name} ${w}`;
      const [taker = first, ...rest] = words(w);
      return ["command", taker, command.name, ...rest].join(" ");
    },
  };
}

/** In a challenge, a field starts with the value that the rules demand. Any other that is required starts with its latest value in the run. */
function filledIn(field: FormField, command: string, { frame: { challenge }, run, k }: View): FormField {
  if (!challenge) return field;
  const earlier = field.required ? run.actions.filter((n) => n <= k).map((n) => value(words(run.event(n)?.x ?? ""), field.name)) : [];
  const shown = challenge.with?.find((w) => w.command === command && w.name === field.name)?.value ?? earlier.filter((v) => v && !v.includes("%")).at(-1);
  return shown === undefined ? field : { ...field, shown };
}

// ---- messages

function messageChoices(id: string, view: View, hands: Hands): Choice[] {
  const message = view.run.message(id);
  if (!message) return [];
  const { kind, to } = message.send, { from } = message;
  const state = view.run.flying(view.k, view.t).find((f) => f.id === id)?.state;
  const there = state !== undefined && state !== "dropped" && state !== "lost";
  return [
    ...(there ? [
      row(state === "held" ? Words.release : state === "waiting" ? Words.deliver : Words.deliverNow, "release", `deliver ${id}`),
      row(Words.drop, "drop", `drop ${id}`, { key: "d" }),
      row(Words.duplicate, "duplicate", `duplicate ${id}`, { key: "2" }),
      row(Words.delayALittle, "delay", `delay ${id} by=${later}`, { key: "l" }),
      { form: [{ name: "by", type: "duration", value: "100ms", help: Words.laterHelp }], submit: Words.delay, title: Words.delayByLonger, icon: "delay", folded: true, line: (w: string) => `delay ${id} ${w}` } as const,
    ] : []),
    "rule",
    row(Say.holdTo(kind, to), "hold", `hold from=${from} to=${to} kind=${quoted(kind)}`, { key: "h", detail: Words.thisAndLater }),
    row(Say.holdEvery(kind), "hold", `hold kind=${quoted(kind)}`),
    "rule",
    { label: Words.whyWasItSent, icon: "branch", key: "w", pick: () => hands.why(message.sent) },
    { element: traceContext(id, view) },
  ];
}

/** Shows a request's traceparent header. Responses don't carry one. */
function traceContext(id: string, { session }: View): HTMLElement {
  const says = h("p", { class: "small dim none", hidden: true });
  void session.engine.ask(session.module, `context ${session.id} ${id}\n`).then(({ traceparent }) => {
    says.hidden = !traceparent;
    says.style.overflowWrap = "anywhere";
    fill(says, `${Words.traceparent} `, h("code", {}, traceparent));
  }, () => undefined);
  return says;
}

/** One item per in-flight message. */
function perMessage(view: View, label: string, sign: IconName, line: (id: string) => string): Choice[] {
  return inFlight(view).map((f) => row(`${label} ${f.kind}${f.arg ? ` ${f.arg}` : ""}`, sign, line(f.id), { detail: Say.way(f.from, f.to) }));
}

/** Items to hold messages and to release them. */
function holdChoices(view: View): Choice[] {
  const kinds = view.decl.kinds.map((k) => k.name), rules = view.frame.rules ?? [];
  const held = inFlight(view).some((f) => f.state === "held");
  return [
    ...rules.map((rule) => row(Words.release, "release", rule.replace(/^hold/, "release"), { detail: rule.replace(/^hold ?/, "") || "everything" })),
    ...(held || rules.length ? [row(Words.releaseEverything, "release", "release")] : []),
    ...(held ? [row(Words.dropWhatIsHeld, "drop", "drop held")] : []),
    "rule",
    {
      title: Words.holdHelp,
      form: [
        { name: "kind", type: "string", oneof: kinds },
        { name: "from", type: "node" },
        { name: "to", type: "node" },
      ],
      submit: Words.hold,
      line: (w) => `hold ${w}`,
    },
  ];
}

// ---- links

/** A link's overrides at the playhead, from the last action that set them; "" if it has none. */
export function linkOverrides(view: View, from: string, to: string): string {
  let overrides = "";
  for (const k of view.run.actions) {
    if (k > view.k) break;
    const all = words(view.run.event(k)?.x ?? ""), [verb, a, b] = all;
    const back = value(all, "both") === "true" && a === to && b === from;
    if (verb === "link" && ((a === from && b === to) || back)) overrides = all.slice(3).filter((w) => !w.startsWith("both=")).join(" ");
  }
  return overrides;
}

function linkChoices(from: string, to: string, view: View): Choice[] {
  const there = isCut(view, from, to), back = isCut(view, to, from);
  const own = linkOverrides(view, from, to) || linkOverrides(view, to, from);
  return [
    ...(there || back ? [row(Words.heal, "heal", `heal ${from} ${to}`, { key: "x" })] : []),
    ...(there && back ? [] : [row(Words.cutBothWays, "cut", `cut ${from} ${to} both=true`, { key: "x" })]),
    ...(there ? [] : [row(Say.cutToOnly(from, to), "cut", `cut ${from} ${to}`)]),
    ...(back ? [] : [row(Say.cutToOnly(to, from), "cut", `cut ${to} ${from}`)]),
    "rule",
    ...(own ? [row(Words.asOthers, "heal", `link ${from} ${to} both=true`, { detail: Say.now(own) })] : []),
    row(Words.makeItSlow, "slow", `link ${from} ${to} latency=200ms both=true`, { detail: Words.slowly }),
    row(Words.makeItLossy, "lossy", `link ${from} ${to} loss=50% both=true`, { detail: Words.halfIsLost }),
    { ...linkForm(view, [], `link ${from} ${to}`), title: Words.itsOwnValues, icon: "slow", folded: true },
    "rule",
    holdRow(view, `from=${from} to=${to}`, Say.holdTo(from, to), Say.releaseTo(from, to), { key: "h" }),
    holdRow(view, `from=${to} to=${from}`, Say.holdTo(to, from), Say.releaseTo(to, from)),
  ];
}

/** The form for a link's overrides. Empty fields keep the cluster's defaults. */
function linkForm(view: View, who: readonly FormField[], verb: string, latency = ""): Extract<Choice, { form: readonly FormField[]; line(w: string): string }> {
  const defaultOf = (name: string): string => {
    const set = value(words(/^\s*(?:cluster|system)\s.*$/m.exec(scenarioOf(view.session.text))?.[0] ?? ""), name);
    return set ?? view.decl.world?.find((f) => f.name === name)?.value ?? "";
  };
  const field = (name: string, type: string, help: string): FormField => ({ name, type, help: defaultOf(name) ? Say.elsewhere(help, defaultOf(name)) : help });
  return {
    form: [
      ...who,
      { ...field("latency", "distribution", Words.latencyHelp), value: latency },
      field("loss", "share", Words.lossHelp),
      field("dup", "share", Words.dupHelp),
      { name: "order", type: "string", oneof: ["fifo", "any"], open: Words.asElsewhere, help: Words.orderHelp },
      { name: "both", type: "bool", value: "true", help: Words.bothHelp },
    ],
    submit: Words.changeTheLink,
    line: (w) => `${verb} ${w}`,
  };
}

const endpointFields = (view: View): FormField[] => {
  // With a single server, the only links are to its clients.
  const inside = members(view), ids = (inside.length > 1 ? inside : view.frame.nodes).map((n) => n.id), { chosen } = view;
  const [a, b] = chosen?.kind === "link" ? [chosen.from, chosen.to] : [ids[0] ?? "", ids[1] ?? ""];
  return [{ name: "from", type: "node", oneof: ids, arg: true, value: a }, { name: "to", type: "node", oneof: ids, arg: true, value: b }];
};

function slowChoices(view: View): Choice[] {
  const pairs = members(view).flatMap((a, i, all) => all.slice(i + 1).map((b) => [a.id, b.id] as const));
  const own = pairs.flatMap(([a, b]) => {
    const overrides = linkOverrides(view, a, b) || linkOverrides(view, b, a);
    return overrides ? [row(Say.pairAsOthers(a, b), "heal", `link ${a} ${b} both=true`, { detail: Say.now(overrides) })] : [];
  });
  // A slow machine delays everything it does, while a slow link delays only its messages.
  const machines = members(view).filter((n) => !isDown(n) && (n.slowable || hasFlag(n, "slow"))).map((n) =>
    hasFlag(n, "slow") ? row(Say.machineAsOthers(n.id), "heal", `slow ${n.id} speed=100%`) : row(Say.slowMachine(n.id), "slow", `slow ${n.id} speed=20%`, { detail: Words.fiveTimes }));
  return [...machines, "rule", ...own, "rule", { ...linkForm(view, endpointFields(view), "link", "200ms"), title: Words.oneLink }];
}

/** Items to partition the network and to heal it. */
function cutChoices(view: View, hands: Hands): Choice[] {
  const all = members(view), ids = all.map((n) => n.id), leaderStatuses = view.session.charge;
  const leader = all.find((n) => leaderStatuses.has(n.status) && !hasFlag(n, "crashed"));
  // Put the leader, if any, in the minority, since that is the interesting partition.
  const first = leader ? [leader.id, ...ids.filter((id) => id !== leader.id)] : ids;
  const minority = first.slice(0, Math.floor(ids.length / 2)).sort(), majority = ids.filter((id) => !minority.includes(id));
  // Actions may not name nodes that a challenge has locked.
  const free = (some: readonly string[]): string[] => some.filter((id) => !view.frame.challenge?.locked.includes(id));
  const cutting = ids.length > 1 && (may(view, "cut") || may(view, "partition"));
  return [
    ...(view.frame.links?.some((l) => l.state === "cut") ? [row(Words.healEverything, "heal", "heal")] : []),
    "rule",
    ...(cutting ? [{ label: Words.drawLine, icon: "draw" as const, pick: () => hands.draw() }] : []),
    ...(ids.length > 2 ? [row(`${minority.join(", ")} | ${majority.join(", ")}`, "cut", `partition ${minority.join(" ")} | ${majority.join(" ")}`, { detail: Words.twoSides })] : []),
    ...all.filter((n) => !isIsolated(n.id, view)).map((n) => row(Say.cutOff(withStatus(n, view)), "cut", isolation(n.id, view))),
    "rule",
    ...(ids.length > 2 ? [{
      title: Words.pickGroups, icon: "cut" as const, folded: true, submit: Words.cut,
      form: [{ name: "groups", type: "groups", oneof: free(ids), visitors: free(view.frame.nodes.map((n) => n.id).filter((id) => !ids.includes(id))), value: free(minority).join(" "), help: Words.groupsHelp }],
      line: (w: string) => `partition ${w}`,
    }] : []),
    {
      title: Words.oneLink, icon: "cut", folded: ids.length > 2, submit: Words.cut,
      form: [...endpointFields(view), { name: "both", type: "bool", value: "true", help: Words.bothHelp }],
      line: (w) => `cut ${w}`,
    },
  ];
}
