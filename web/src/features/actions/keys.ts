// Keyboard shortcuts. They apply only while the figure has focus, so they don't conflict with the page's. Single-character shortcuts can be
// turned off, and the browser remembers that setting.

import { targetOf, faultTools, isUsable, lineOf, mayMore, offered, offersMore } from "./toolbar-actions";
import { isQuiet } from "../../model/engine/run";
import type { Hands, View } from "../../model/view/view";
import { Words } from "../../base/words/keys";

export interface KeyHands extends Hands {
  /** Runs until the view's default goal. */
  untilLast(): void;
}

export interface Key {
  /** The keys as shown in the help dialog, separated by spaces. */
  readonly shown: string;
  readonly says: string;
  /** The KeyboardEvent.key values that trigger it. Empty if the key is handled elsewhere and only listed here. */
  readonly keys: readonly string[];
  /** A single-character shortcut, which the user can turn off. */
  readonly letter?: boolean;
  /** Whether the shortcut applies to this figure. */
  offered?(view: View): boolean;
  /** Runs the shortcut. Returns false if it doesn't apply right now. */
  press?(view: View, hands: KeyHands, e: KeyboardEvent): boolean | void;
}

export const lettersStorageKey = "ql-keys";

/** Whether single-character shortcuts are enabled. */
export function lettersOn(): boolean {
  try {
    return localStorage.getItem(lettersStorageKey) !== "off";
  } catch {
    return true;
  }
}

/** The current event, or the last narrated one if the current event has no visible effect. */
function currentEvent(view: View): number {
  const now = view.run.event(view.k);
  return now && isQuiet(now) ? (view.run.lines(view.k, 1)[0]?.event ?? view.k) : view.k;
}

function why(view: View, hands: Hands): void {
  const ref = targetOf(view);
  hands.why(ref?.kind === "message" ? view.run.message(ref.id)?.sent : currentEvent(view));
}

function chooseNode(view: View, hands: Hands, e: KeyboardEvent): boolean {
  const node = view.decl.recording ? view.frame.nodes[Number(e.key) - 1]
    : view.frame.nodes.find((n) => n.id.slice(1) === e.key && n.id[0] === view.decl.roles[0]?.letter);
  if (!node) return false;
  hands.choose({ kind: "node", id: node.id });
  if (view.focus) hands.point({ kind: "node", id: node.id });
  return true;
}

/** A fault shortcut acts on the selection. Without a suitable selection it opens a menu, like its toolbar button. */
const faultKeys: readonly Key[] = faultTools.flatMap((tool): Key[] => tool.key && tool.says ? [{
  shown: tool.key, says: tool.says, keys: [tool.key], letter: true,
  offered: (view) => offered(view).includes(tool),
  press: (view, hands) => {
    const line = lineOf(tool, view);
    if (line) void hands.act(line);
    // With no message selected, "2" selects node 2 instead.
    else if (tool.key === "2") return false;
    else if (isUsable(tool, view)) hands.sheet(tool.name, undefined);
    return true;
  },
}] : []);

const inLivePlayer = (view: View): boolean => view.whole && !view.decl.recording;
/** A lesson's scenario text may give away the answer, so only other figures expose it. */
const outsideLesson = (view: View): boolean => view.whole || !view.tools || view.decl.recording !== undefined;

export const keys: readonly Key[] = [
  { shown: "space", says: Words.play, keys: [" "], press: (_, hands) => hands.toggle() },
  { shown: "← →", says: Words.steps, keys: ["ArrowLeft", "ArrowRight"], press: (_, hands, e) => (e.key === "ArrowLeft" ? hands.back() : e.shiftKey ? hands.untilLast() : hands.step()) },
  { shown: "⇧→", says: Words.runUntil, keys: [], offered: inLivePlayer },
  { shown: "[ ]", says: Words.speed, keys: ["[", "]"], letter: true, press: (view, hands, e) => hands.speed(view.speed * 10 ** (e.key === "[" ? -0.25 : 0.25)) },
  { shown: "+ -", says: Words.zoom, keys: ["+", "=", "-"], letter: true, press: (_, hands, e) => hands.zoom(e.key === "-" ? 1.6 : 1 / 1.6) },
  {
    shown: ", .", says: Words.pan, keys: [",", ".", "0"], letter: true,
    press: (view, hands, e) => hands.pan(e.key === "0" ? undefined : ((view.to - view.from) / 4) * (e.key === "," ? -1 : 1)),
  },
  { shown: "↑ ↓", says: Words.walk, keys: [] },
  { shown: "enter", says: Words.menu, keys: [], offered: (view) => !view.tools || view.tools.size > 0 },
  ...faultKeys,
  {
    shown: "m", says: Words.more, keys: ["m"], letter: true, offered: offersMore,
    press: (view, hands) => mayMore(view) && hands.sheet("more", undefined),
  },
  { shown: "1–9", says: Words.choose, keys: ["1", "2", "3", "4", "5", "6", "7", "8", "9"], letter: true, press: chooseNode },
  { shown: "w", says: Words.why, keys: ["w"], letter: true, press: why },
  { shown: "b", says: Words.branchHere, keys: ["b"], letter: true, offered: inLivePlayer, press: (_, hands) => hands.fork() },
  { shown: "t", says: Words.scenario, keys: ["t"], letter: true, offered: outsideLesson, press: (_, hands) => hands.scenario() },
  { shown: "c", says: Words.link, keys: ["c"], letter: true, offered: outsideLesson, press: (_, hands) => hands.link() },
  { shown: "?", says: Words.map, keys: ["?"], press: (_, hands) => hands.help() },
  {
    shown: "esc", says: Words.escape, keys: ["Escape"],
    press: (_, hands) => {
      hands.choose(undefined);
      hands.why(undefined);
    },
  },
];

/** The shortcuts that are available in this figure. */
export const activeKeys = (view: View): Key[] => keys.filter((k) => k.offered?.(view) !== false && !(k.letter && !lettersOn()));

/** Handles a key press. Returns false if it is not one of the figure's shortcuts. */
export function handleKey(e: KeyboardEvent, view: View, hands: KeyHands): boolean {
  if (e.altKey || e.ctrlKey || e.metaKey) return false;
  return activeKeys(view).some((k) => k.keys.includes(e.key) && k.press?.(view, hands, e) !== false && k.press !== undefined);
}
