// The data of "Play a node", as the bridge's requests roleplay and round have it. Package protocols/roleplay defines what it means.

/** A protocol's seats and rounds. */
export interface Roleplay {
  protocol: string;
  title: string;
  guarantee: string;
  /** In the order in which players fill them. */
  seats: Seat[];
  rounds: { title: string; intro: string }[];
}

export interface Seat {
  node: string;
  /** Its short name: "n2", "Payment". */
  name: string;
  /** Completes "You are". */
  role: string;
  job: string;
}

/** One round at one table so far. It determines the run. */
export interface Deal {
  protocol: string;
  /** From 0. */
  round: number;
  /** Selects the round's variant. */
  seed: number;
  /** The seats that people play. The protocol plays the others. */
  players: Player[];
  answers: Answer[];
}

export interface Player {
  seat: number;
  /** The number of answers that must be given before this player is asked: 0 unless they joined during the round. */
  after: number;
}

export interface Answer {
  /** The question's number. */
  q: number;
  /** Empty if the protocol decided. */
  option: string;
}

/** What one seat may see of a deal. It has either a turn or a debrief. */
export interface View {
  /** Absent for a spectator. */
  node?: NodeView;
  turn?: Turn;
  debrief?: Debrief;
}

export interface NodeView {
  seat: number;
  down: boolean;
  sheet: Sheet;
  /** Oldest first. */
  messages: Message[];
}

export interface Sheet {
  lines: { name: string; chips: Chip[]; note: string; mark: string }[];
  footer: string;
  footerNote: string;
  footerMark: string;
  footerIcon: string;
  status: string;
  brief: string;
}

/** As on the stage: see engine.Chip. */
export interface Chip {
  text: string;
  note: string;
  style: string;
  mark: string;
  epoch: number;
}

export interface Message {
  kind: "from" | "to" | "timeout" | "client" | "crash" | "restart" | "choice" | "protocol";
  /** Of from and to: "n1", "n2, n3". */
  peers: string;
  /** Of choice and protocol: the label of the option that the player, or the protocol in their place, picked. */
  head: string;
  text: string;
  /** How often it happened in a row. */
  times: number;
  /** The question is about it. */
  current: boolean;
}

/** The question that the table waits for. Only the seat that is asked gets its text and offers. */
export interface Turn {
  q: number;
  seat: number;
  text?: string;
  offers?: { option: string; label: string; detail: string }[];
}

export interface Debrief {
  /** Lucky: someone chose an unsafe option, and no invariant was violated. */
  verdict: "safe" | "lucky" | "violated";
  /** "Atomicity violated". */
  label: string;
  /** The headline, addressed to the viewer. */
  title: string;
  /** How the round ended. */
  text: string;
  /** Each text states what the invariant requires. */
  violations: { name: string; text: string }[];
  /** Every seat at the end. */
  nodes: NodeView[];
  /** What happened, on every node. */
  steps: Step[];
  /** What to learn: why each unsafe option that was chosen is forbidden, and what safe ones cost or avoided. */
  lessons: Lesson[];
  /** The number of answers to keep for "Rewind and choose again". */
  rewind: number;
  /** The round as a scenario, with each choice as a decide action. */
  scenario: string;
}

export interface Step {
  /** Microseconds. */
  at: number;
  /** Bold, and possibly empty: "You choose “Abort alone”." */
  lead: string;
  text: string;
  /** A player's choice is safe, lucky or at fault. */
  kind: "event" | "fault" | "safe" | "lucky" | "blamed" | "violation";
  /** Of one seat's choice; otherwise -1. */
  seat: number;
}

export interface Lesson {
  kind: "blamed" | "lucky" | "unsafe" | "cost" | "avoided";
  seat: number;
  lead: string;
  text: string;
}
