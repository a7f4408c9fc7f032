// What a teacher expects of a class plan, as a state machine. It reads no log, and shares no code or labels with ClassPlan.

import type { Part } from "../../../src/clients/room-client/ready";

interface Poll {
  readonly text: string;
  readonly open: boolean;
  readonly right?: string | undefined;
  /** Whether it asks the current part's question, and began after the teacher last went to that part. */
  readonly planned: boolean;
}

export interface State {
  readonly parts: readonly Part[];
  readonly index: number;
  /** How many of the part's buttons have been pressed. */
  readonly pressed: number;
  readonly detour: boolean;
  /** Whether the class is on a page of "Play a node" without tables. */
  readonly inLobby: boolean;
  readonly polls: readonly Poll[];
  readonly challenges: number;
}

/** Returns the states that a step passes through. An interrupted step may stop at any of them, or have no effect. */
export type Transition = (s: State) => State[];

export const initial = (parts: readonly Part[]): State =>
  ({ parts, index: 0, pressed: 0, detour: false, inLobby: false, polls: [], challenges: 0 });

const entering = ["Start class", "Next", "Start"];
const openPoll = (s: State): Poll | undefined => s.polls.findLast(({ open }) => open);

export function mainButton(s: State): string | undefined {
  const open = openPoll(s), following = s.parts[s.index + 1];
  if (open && (s.detour || !open.planned)) return "Show votes";
  if (s.inLobby) return "Start";
  if (s.detour) return "Back to the plan";
  const label = s.parts[s.index]?.presses?.filter((name) => !entering.includes(name))[s.pressed];
  if (label === "Close poll and play the answer" && !open) return "Play the answer";
  return label ?? (following && `Next: ${following.name}`);
}

const close = (s: State, poll: Poll | undefined, right?: string): State =>
  ({ ...s, polls: s.polls.map((p) => (p === poll ? { ...p, open: false, right } : p)) });

/** Opening a run closes every poll. */
const openRun = (s: State, detour: boolean, inLobby: boolean): State =>
  ({ ...s, detour, inLobby, polls: s.polls.map((p) => ({ ...p, open: false })) });

const arrive = (s: State): State => openRun(s, false, s.parts[s.index]?.roles !== undefined);

export const leave = (forTables: boolean): Transition => (s) => [openRun(s, true, forTables)];
export const challenge: Transition = (s) => [{ ...s, challenges: s.challenges + 1 }];
export const ask = (text: string, planned: boolean): Transition => (s) => [{ ...s, polls: [...s.polls, { text, open: true, planned }] }];

/** Showing an earlier run leaves polls open. */
export const revisit: Transition = (s) => [{ ...s, detour: true, inLobby: false }];

/** The place moves first, and then the class. */
export const jump = (index: number): Transition => (s) => {
  const moved = { ...s, index, pressed: 0, detour: true, polls: s.polls.map((p) => ({ ...p, planned: false })) };
  return [moved, arrive(moved)];
};

export const press = (label: string): Transition => (s) => {
  const part = s.parts[s.index], advanced = { ...s, pressed: s.pressed + 1 };
  const poll = s.polls.findLast(({ planned }) => planned);
  if (label.startsWith("Next: ")) return jump(s.index + 1)(s);
  switch (label) {
    case "Back to the plan":
      return [arrive(s)];
    case "Start":
      return [{ ...s, inLobby: false }];
    case "Everyone":
    case "Play":
      return [advanced];
    case "Start challenge":
      return challenge(advanced);
    case "Start poll":
      return ask(part?.text ?? "", true)(advanced);
    case "Show votes":
    case "Close and play":
      return [close(s, openPoll(s))];
    case "Close poll and play the answer":
    case "Play the answer":
    case "Reveal the answer":
      return [close(s, poll), close(advanced, poll, part?.right)];
    default:
      throw new Error(`the model has no button "${label}"`);
  }
};
