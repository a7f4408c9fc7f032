// The common faults, shared by the toolbar and the keyboard shortcuts. Each produces an action line for the selection, or opens a menu if
// nothing suitable is selected.

import type { NodeFrame } from "../../base/bridge/schema";
import type { IconName } from "../../drawing/draw/index";
import type { Ref } from "../../model/view/scene";
import { hasFlag, isDown, nodeFrame, regionFrame, type SheetName, type View } from "../../model/view/view";
import { Words } from "../../base/words/player";

export interface FaultTool {
  readonly name: SheetName;
  readonly icon: IconName;
  readonly on: "node" | "link" | "message";
  /** Its shortcut key, and the description in the help dialog. */
  readonly key?: string;
  readonly says?: string;
  /** The verbs of the action lines that it produces. */
  readonly verbs: readonly string[];
  /** Its label for the current selection. */
  label(view: View): string;
  /** Its action line for the current selection. */
  line(view: View): string | undefined;
  /** Whether it applies to this run at all. */
  there?(view: View): boolean;
  /** Whether it has a possible target right now. */
  helps?(view: View): boolean;
}

/** Whether the figure allows a verb at all; a lesson lists those that it does. Allowing "cut" also allows "partition" and "isolate". */
export function offers({ tools, decl }: View, verb: string): boolean {
  if (!tools || tools.has(verb)) return true;
  return verb === "partition" || verb === "isolate" ? tools.has("cut") : verb === "command" && (decl.commands ?? []).some((c) => tools.has(c.name));
}

/** Whether the user may apply an action line now. A challenge has a budget for each verb and forbids lines that name a locked node. */
export function may(view: View, line: string): boolean {
  const [verb = "", ...rest] = line.split(/[ =,|]+/), { tools, frame: { challenge } } = view;
  if (!offers(view, verb)) return false;
  // A command can be allowed, and budgeted, under its own name.
  const [, command = ""] = verb === "command" ? rest : [];
  if (command && tools && !tools.has(verb) && !tools.has(command)) return false;
  if (!challenge) return true;
  const { left, locked, actions = 1 } = challenge, of = (name: string): number | undefined => left.find((b) => b.verb === name)?.left;
  const budget = command ? (of(command) ?? of(verb)) : verb === "command" ? Math.max(...left.map((b) => b.left)) : (of(verb) ?? (verb === "partition" ? of("cut") : 0));
  return actions > 0 && (budget ?? 0) > 0 && !rest.some((word) => locked.includes(word));
}

/** The target of an action: the item with keyboard focus, or else the selection. */
export const targetOf = (view: View): Ref | undefined => view.focus ?? view.chosen;

const targetNode = (view: View): NodeFrame | undefined => {
  const ref = targetOf(view);
  return ref?.kind === "node" ? nodeFrame(view, ref.id) : undefined;
};

const targetMessage = (view: View): string | undefined => {
  const ref = targetOf(view);
  return ref?.kind === "message" && inFlight(view).some((f) => f.id === ref.id) ? ref.id : undefined;
};

/** The in-flight messages that can still be acted on. */
export const inFlight = (view: View): ReturnType<View["run"]["flying"]> =>
  view.run.flying(view.k, view.t).filter((f) => f.state !== "dropped" && f.state !== "lost");

export const isCut = (view: View, a: string, b: string): boolean => view.frame.links?.some((l) => l.from === a && l.to === b && l.state === "cut") ?? false;

/** The delay that one click adds to a message. */
export const later = "20ms";

/** What a node or a region has links to: the other nodes, or the other regions and the nodes outside all of them. */
function peersOf(id: string, view: View): string[] {
  const regions = regionFrame(view, id) ? (view.frame.regions ?? []) : [], placed = regions.flatMap((r) => r.nodes);
  return [...regions.filter((r) => r.nodes.length).map((r) => r.name), ...view.frame.nodes.map((n) => n.id)].filter((n) => n !== id && !placed.includes(n));
}

/** Whether all links of a node or a region are cut. To a node outside all regions, only a region's nodes have links. */
export function isIsolated(id: string, view: View): boolean {
  const own = [id, ...(regionFrame(view, id)?.nodes ?? [])], peers = peersOf(id, view);
  return peers.length > 0 && peers.every((peer) => own.some((n) => isCut(view, n, peer) && isCut(view, peer, n)));
}

/**
 * The action line that isolates a node or a region. A challenge may have no budget for isolate, and a room's stored build may not know
 * it. A partition heals the links within each group, so there each isolated peer is a group of its own.
 */
export function isolation(id: string, view: View): string {
  if (may(view, "isolate") && !view.session.engine.build) return `isolate ${id}`;
  const peers = peersOf(id, view), apart = peers.filter((peer) => isIsolated(peer, view));
  return `partition ${[id, peers.filter((peer) => !apart.includes(peer)).join(" "), ...apart].filter(Boolean).join(" | ")}`;
}

function cutLine(view: View): string | undefined {
  const ref = targetOf(view);
  switch (ref?.kind) {
    case "node":
      return isIsolated(ref.id, view) ? "heal" : isolation(ref.id, view);
    case "link":
      return isCut(view, ref.from, ref.to) || isCut(view, ref.to, ref.from) ? `heal ${ref.from} ${ref.to}` : `cut ${ref.from} ${ref.to} both=true`;
    case "message": {
      const m = view.run.message(ref.id);
      return m && `cut ${m.from} ${m.send.to}`;
    }
  }
  return undefined;
}

function holdLine(view: View): string | undefined {
  const ref = targetOf(view), m = ref?.kind === "message" ? view.run.message(ref.id) : undefined;
  let rule: string | undefined;
  if (ref?.kind === "node") rule = `from=${ref.id}`;
  if (ref?.kind === "link") rule = `from=${ref.from} to=${ref.to}`;
  if (m) rule = `from=${m.from} to=${m.send.to} kind=${m.send.kind}`;
  return rule && `${view.frame.rules?.includes(`hold ${rule}`) ? "release" : "hold"} ${rule}`;
}

const forNode = (line: (n: NodeFrame) => string | undefined) => (view: View): string | undefined => {
  const n = targetNode(view);
  return n && line(n);
};

const forMessage = (line: (id: string) => string) => (view: View): string | undefined => {
  const id = targetMessage(view);
  return id && line(id);
};

/** The region tool appears only if a challenge or lesson asks for it. Otherwise regions are in each node's menu. */
const offersRegions = ({ frame, tools }: View): boolean => (frame.regions?.length ?? 0) > 0 && (tools?.has("region") ?? frame.challenge?.left.some((l) => l.verb === "region") ?? false);

const fixedLabel = (label: string) => (): string => label;
const anyInFlight = (view: View): boolean => inFlight(view).length > 0;
const hasSeveralNodes = (view: View): boolean => view.frame.nodes.length > 1;

/** The verbs of the "More" menu. */
const moreVerbs = ["add", "remove", "load", "choose", "decide"];
export const offersMore = (view: View): boolean => moreVerbs.some((verb) => offers(view, verb));
export const mayMore = (view: View): boolean => moreVerbs.some((verb) => may(view, verb));

/** In toolbar order. */
export const faultTools: readonly FaultTool[] = [
  {
    name: "crash", icon: "crash", on: "node", key: "k", says: Words.keyCrash, verbs: ["crash", "restart"],
    label: (v) => (isDown(targetNode(v)) || (!may(v, "crash") && may(v, "restart")) ? Words.restart : Words.crash),
    line: forNode((n) => `${isDown(n) ? "restart" : "crash"} ${n.id}`),
  },
  {
    name: "pause", icon: "freeze", on: "node", key: "p", says: Words.keyPause, verbs: ["pause", "resume"],
    label: (v) => (hasFlag(targetNode(v), "paused") ? Words.resume : Words.pause),
    line: forNode((n) => (isDown(n) ? undefined : `${hasFlag(n, "paused") ? "resume" : "pause"} ${n.id}`)),
  },
  { name: "skew", icon: "skew", on: "node", key: "s", says: Words.keySkew, verbs: ["skew"], label: fixedLabel(Words.skew), line: () => undefined },
  { name: "region", icon: "place", on: "node", verbs: ["region"], label: fixedLabel(Words.place), line: () => undefined, there: offersRegions },
  { name: "lose", icon: "disk", on: "node", verbs: ["lose"], label: fixedLabel(Words.loseDisk), line: forNode((n) => `lose ${n.id}`) },
  { name: "cut", icon: "cut", on: "link", key: "x", says: Words.keyCut, verbs: ["cut", "partition", "isolate"], label: fixedLabel(Words.cut), line: cutLine, helps: hasSeveralNodes },
  {
    name: "heal", icon: "heal", on: "link", verbs: ["heal"], label: fixedLabel(Words.heal), line: () => "heal",
    helps: (v) => v.frame.links?.some((l) => l.state === "cut") ?? false,
  },
  { name: "slow", icon: "slow", on: "link", verbs: ["link", "slow"], label: fixedLabel(Words.slow), line: () => undefined, helps: hasSeveralNodes },
  { name: "hold", icon: "hold", on: "message", key: "h", says: Words.keyHold, verbs: ["hold", "release"], label: fixedLabel(Words.hold), line: holdLine },
  { name: "drop", icon: "drop", on: "message", key: "d", says: Words.keyDrop, verbs: ["drop"], label: fixedLabel(Words.drop), line: forMessage((id) => `drop ${id}`), helps: anyInFlight },
  {
    name: "duplicate", icon: "duplicate", on: "message", key: "2", says: Words.keyDuplicate, verbs: ["duplicate"],
    label: fixedLabel(Words.duplicate), line: forMessage((id) => `duplicate ${id}`), helps: anyInFlight,
  },
  { name: "delay", icon: "delay", on: "message", key: "l", says: Words.keyDelay, verbs: ["delay"], label: fixedLabel(Words.delay), line: forMessage((id) => `delay ${id} by=${later}`), helps: anyInFlight },
];

/** Whether the figure allows at least one of the tool's verbs. */
export const isOffered = (d: FaultTool, view: View): boolean => d.there?.(view) !== false && d.verbs.some((verb) => offers(view, verb));
export const offered = (view: View): FaultTool[] => faultTools.filter((d) => isOffered(d, view));

/** Whether the tool can be used on anything right now. */
export const isUsable = (tool: FaultTool, view: View): boolean => tool.helps?.(view) !== false && tool.verbs.some((verb) => may(view, verb));

/** The tool's action line for the selection, if it is allowed. */
export function lineOf(tool: FaultTool, view: View): string | undefined {
  const line = tool.line(view);
  return line && may(view, line) ? line : undefined;
}
