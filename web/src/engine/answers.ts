// The JSON responses of the engines, as defined by wasm/bridge. Times are integer microseconds.

import type { Cell, Shape } from "./marks";
import type { Group, Stage } from "./stage";
import type { Counter, SandboxDecl, Score } from "./story";

export type { Cell, CellMark, Shape } from "./marks";

/** The name of a WebAssembly module, as assigned by the asset builder. */
export type ModuleName = string;

export type Intent = "ask" | "order" | "data" | "beat" | "tell" | "yes" | "no" | "ack";
export type Layout = "ring" | "star" | "chain" | "tiers" | "keyspace";
export type PanelKind = "log" | "queue" | "table" | "ledger" | "keyspace" | "waterfall" | "chart";

/** A value that the user can set: a parameter, an injectable bug, or a field of a command or goal. */
export interface Field {
  name: string;
  /** int, bool, string, duration, time, node, share or distribution; "list of" one of these; or the name of a named string type. */
  type: string;
  value?: string;
  help?: string;
  min?: string;
  max?: string;
  /** The allowed values of a string. */
  oneof?: string[];
  /** A positional argument, written before the name=value words. */
  arg?: boolean;
  /** A positional argument that may be omitted. */
  optional?: boolean;
  /** A named field that must be given. */
  required?: boolean;
  /** For an injectable bug, what the engine does wrong when it is on. */
  mistake?: string;
  /** The real system's keys, separated by spaces, each with an optional unit for bare numbers: "linger.ms:ms". */
  alias?: string;
  /** The real system's values, as THEIRS=OURS pairs separated by spaces. */
  values?: string;
}

export interface RoleDecl {
  name: string;
  letter: string;
  min: number;
  max: number;
  default: number;
  outside?: boolean;
  /** With at least this many nodes, the role is drawn collapsed into one. */
  crowd?: number;
  help?: string;
}

export interface StatusDecl {
  name: string;
  /** Shown in place of the name. */
  label?: string;
  shape: Shape;
  means?: string;
}

export interface KindDecl {
  name: string;
  intent: Intent;
  means?: string;
}

export interface CommandDecl {
  name: string;
  /** A verb phrase to show if the name is not a verb. */
  does?: string;
  role: string;
  letter: string;
  help?: string;
  fields?: Field[];
}

/** A point at which a person can choose for a node, with the action decide. */
export interface DecisionDecl {
  name: string;
  help: string;
  options: string[];
}

export interface GoalDecl {
  name: string;
  /** A clause that completes "Run until …", or for a measure a noun phrase. */
  label?: string;
  /** The goal has a numeric value, and is reached when that is not zero. */
  measure?: boolean;
  help?: string;
  fields?: Field[];
}

export interface PanelDecl {
  name: string;
  /** Shown in place of the name. */
  label?: string;
  kind: PanelKind;
  legend?: string;
  /** For a time series chart, which is not part of any frame: the length of one interval. */
  every?: number;
  /** The stage shows the same data. */
  onStage?: boolean;
}

/** A period during which a node believes something about itself, such as holding a lease. */
export interface SpanDecl {
  name: string;
  /** Shown in place of the name. */
  label?: string;
  /** Completes a sentence whose subject is the node. */
  means: string;
}

export interface InvariantDecl {
  name: string;
  title: string;
}

/** What a recording says about its run. */
export interface Recording {
  seed: string;
  end: number;
  /** The verdict in a few words, and in a sentence. */
  title: string;
  text: string;
  /** Further lines of the failure, such as a stack trace. */
  detail?: string;
  /** The event that shows the failure, if one does. */
  event?: number;
}

/** A protocol's description of itself. */
export interface Decl {
  name: string;
  title: string;
  about?: string;
  layout: Layout;
  /** It replays a recording of real code. The run can't be changed, and its texts are shown verbatim. */
  recording?: Recording;
  /** Its runs play out over seconds rather than single messages. */
  seconds?: boolean;
  /** Its runs play out over minutes. */
  minutes?: boolean;
  /** It has bulk traffic, crowds or charts. Few protocols do. */
  masses?: boolean;
  /** It has a sequential model, which says how a single copy of the data would respond. */
  model?: boolean;
  /** Its clients read and write keys, so its history can be checked against all consistency models. */
  keyed?: boolean;
  /** It decides on one value, and the model checker can find the values that are still open. */
  outcomes?: boolean;
  /** The protocol's name for its epoch, such as "term"; absent or empty if it has none. */
  epoch?: string;
  roles: RoleDecl[];
  statuses: StatusDecl[];
  kinds: KindDecl[];
  params?: Field[];
  mistakes?: Field[];
  /** The parameters of the simulated world, such as latency and loss. */
  world?: Field[];
  commands?: CommandDecl[];
  decisions?: DecisionDecl[];
  goals?: GoalDecl[];
  panels?: PanelDecl[];
  spans?: SpanDecl[];
  invariants?: InvariantDecl[];
  assumes?: string;
  sandbox?: SandboxDecl;
}

/** What happened to a message at the time it was sent. */
export type SendFate = "held" | "lost" | "cut" | "nobody" | "crashed";

export interface Send {
  m: string;
  to: string;
  kind: string;
  arg?: string;
  intent: Intent;
  epoch?: number;
  leaves: number;
  lands: number;
  /** Absent if the message is in flight. */
  fate?: SendFate;
}

export type MessageTurn = "held" | "released" | "dropped" | "duplicated" | "delayed";

/** An event's effect on a message that was sent earlier. */
export interface MessageChange {
  m: string;
  what: MessageTurn;
  lands?: number;
}

/** A node's status, epoch and summary. */
export interface NodeState {
  status: string;
  epoch?: number;
  tally?: string;
  /** When this state becomes durable, if that is later than the event. */
  from?: number;
}

export type EventKind = "start" | "recv" | "timer" | "command" | "return" | "lost" | "action" | "many";

/** A short description of an operation's invocation or response. */
export interface OpTurn {
  op: number;
  says: string;
  /** For a response: it was a failure, or the outcome is unknown. */
  sort?: "no" | "unsure";
}

/** How many messages of one kind and intent went from one node to another, and how many of them were lost. */
export type Flow = readonly [from: string, to: string, kind: string, intent: Intent, many: number, lost: number];

/** A client's calls in one 100 ms interval: how many were made, succeeded, failed, and had an unknown outcome. */
export type CallTotals = readonly [client: string, stretch: number, made: number, yes: number, no: number, unsure: number];

/** An event. Its number is its 1-based position in the branch. */
export interface RunEvent {
  /** The event's number, present when the events before it were sent only as totals. */
  e?: number;
  flows?: readonly Flow[];
  asked?: readonly CallTotals[];
  t: number;
  k: EventKind;
  /** The node, or "" for an action that targets none. */
  n: string;
  /** The number of the event that caused it. */
  c?: number;
  /** Its position among the events at the same time. */
  p?: number;
  from?: string;
  m?: string;
  /** The input as text: a message, timer, command or action. */
  x?: string;
  notes?: string[];
  /** Why the event had no notable effect. Shown only for the current event. */
  asides?: string[];
  sends?: Send[];
  msgs?: MessageChange[];
  s?: NodeState;
  f?: string;
  /** Spans that begin, change their end time or, without "on", end. A crash ends all of a node's spans. */
  spans?: { name: string; on?: boolean; until?: number }[];
  calls?: OpTurn[];
  answers?: OpTurn[];
  /** line: where a user's program failed. With the name "engine" that is an error in the program, not a violation. */
  bad?: { name: string; text: string; stack?: string; line?: number };
}

export interface BranchInfo {
  name: string;
  of?: string;
  event?: number;
  t?: number;
}

export type EndReason = "events" | "bytes" | "nodes" | "time" | "violated" | "nothing";

export interface Expectation {
  line: number;
  text: string;
  ok: boolean;
  /** The check has not finished. */
  unjudged?: boolean;
  got?: string;
  event?: number;
}

/** The state of a challenge. */
export interface Challenge {
  /** The event at which the reader takes over, and the deadline. */
  from: number;
  until: number;
  locked: string[];
  /** The number of actions taken, and the number remaining if there is a limit. */
  did: number;
  actions?: number;
  left: { verb: string; left: number; of: number }[];
  /** The values that the rules demand in commands. */
  with?: { command: string; name: string; value: string }[];
  /** near: a readable description of the goal and the progress toward it. met replaces it after a winning verdict. */
  goals: { line: number; text: string; ok: boolean; got: string; near: string; met: string }[];
  /** The first event at which all goals hold. */
  reached?: number;
}

/** The result of replaying an attempt in a fresh simulation. */
export interface Verdict {
  reached: boolean;
  /** The event at which the goal was reached or came closest; 0 if it never got closer than at the start. */
  event: number;
  t: number;
  line?: number;
  goal?: string;
  got?: string;
  /** The action that the rules forbid. */
  refused?: string;
  seed: number;
  text: string;
  /** For a failed attempt, the explanation for the reader. */
  says?: string;
}

/** The progress of checking an attempt, or its verdict. */
export interface Judgement {
  more: boolean;
  passed: number;
  verdict?: Verdict;
  /** With a verdict: the attempt as `at T ACTION` lines, and the scenario of the run that the verdict is about. */
  actions?: string;
  scenario?: string;
  /** If only the scenario's own seed was checked: how many more seeds to try, and the request body for trying them. */
  seeds?: number;
  tried?: string;
}

/** The part of a run that has been computed since the last response. */
export interface Run {
  challenge?: Challenge;
  decl?: Decl;
  text?: string;
  branch: string;
  branches?: BranchInfo[];
  /** A snapshot after event keep, sent instead of the earlier events, which can be requested separately. */
  since?: Frame;
  keep: number;
  events: RunEvent[];
  count: number;
  now: number;
  more?: boolean;
  at?: number;
  /** In the response to until: whether the goal was reached. */
  found?: boolean;
  /** In the response to an incident whose phase was over: the earlier time at which it applies. */
  rewound?: number;
  ended?: { reason: EndReason; name?: string; text: string; event?: number };
  expect?: Expectation[];
  hash: string;
  /** The time that the engine spent on the request plus the time to parse the response, in ms. Not every worker reports it. */
  took?: number;
  /** In a room: the outcomes of the actions that have been applied. */
  acts?: { n: number; by: number; event: number; refused?: string }[];
  /** In a room whose scenario plays: in pairs, an action's event and the participant behind it. */
  authors?: number[];
  /** In such a room: each incident, with the event of its first action and the number of its actions. */
  incidents?: { name: string; event: number; actions: number }[];
  notes?: ScenarioNote[];
}

/** Why a line of a room's scenario did not do what its author meant. For a goal, from and to span the wait. */
export interface ScenarioNote {
  kind: "skipped" | "waiting" | "stopped";
  line: string;
  why?: string;
  from: number;
  to: number;
}

export type NodeFlag = "crashed" | "paused" | "skewed" | "unsynced" | "locked" | "manual" | "ended" | "slow";

export interface TimerState {
  name: string;
  set: number;
  due: number;
  /** The timer's name in a `fire` action; absent for a timer internal to the engine. */
  fire?: string;
  /** The timer is due and is waiting for the user to fire it. */
  waits?: boolean;
}

export interface InboxItem {
  m: string;
  kind: string;
  from: string;
  text?: string;
  /** When the message is delivered automatically if the user doesn't act, in µs. */
  until?: number;
}

export interface NodeFrame {
  id: string;
  role: string;
  /** The node is a client of the cluster, not a member. */
  outside?: boolean;
  status: string;
  epoch?: number;
  tally?: string;
  tier?: number;
  place?: number;
  /** Its tokens on the hash ring, in millionths of a turn from the top. */
  places?: number[];
  /** The keys that it stores, with their positions on the ring. */
  keys?: [string, number][];
  flags?: string[];
  fields?: [string, string][];
  timers?: TimerState[];
  cells?: Cell[];
  inbox?: InboxItem[];
  commands?: string[];
}

export interface LinkFrame {
  from: string;
  to: string;
  state: "cut" | "lossy" | "slow";
  /** A description of the loss rate or latency. */
  says?: string;
}

export interface WireMessage {
  m: string;
  from: string;
  to: string;
  kind: string;
  arg?: string;
  text?: string;
  intent: Intent;
  epoch?: number;
  leaves: number;
  lands: number;
  /** "" if it is in flight, or else the reason that it isn't. */
  state?: string;
}

export interface PanelRow {
  name: string;
  node?: string;
  epoch?: number;
  /** A divider is drawn after the cell whose "at" has this value. */
  bar?: number;
  /** In a chart, the unit of the values. */
  unit?: string;
  cells: Cell[];
}

export interface Panel {
  name: string;
  kind: PanelKind;
  legend?: string;
  columns?: string[];
  /** The columns of a log are numbered from 0. */
  zeroBased?: boolean;
  /** The accounts of a ledger count different things, so they have no total. */
  mixedUnits?: boolean;
  every?: number;
  rows: PanelRow[];
}

export interface Invariant {
  name: string;
  title: string;
  ok: boolean;
  /** It could not be checked; says gives the reason. */
  unjudged?: boolean;
  says?: string;
  /** For a history check: the event of the response that no order explains, and the operations involved. */
  event?: number;
  ops?: number[];
  /** The setting under which it is not guaranteed. */
  because?: string;
  /** Why it holds although the counter of the same harm is above zero, or the reverse. */
  differs?: string;
}

/** Lost writes, duplicate writes or stale reads; and, when there are any, failed writes that took effect or writes still waiting. */
export interface Harm {
  /** The name of the corresponding goal. */
  name: string;
  title: string;
  /** Missing where it is not measured. */
  count?: number;
  /** The first case, and the event at which its operation returned. */
  says?: string;
  event?: number;
  /** The first few cases, briefly: "m14, m15". */
  items?: string;
}

export interface OpenOp {
  op: number;
  client: string;
  text: string;
  since: number;
}

/** A region and its nodes. */
export interface RegionFrame {
  name: string;
  nodes: string[];
  /** The round-trip time to each region, in µs. */
  trips: number[];
}

export interface Frame {
  challenge?: Challenge;
  event: number;
  t: number;
  /** The moment in scenario notation: "507.2ms#1". */
  at: string;
  hash: string;
  nodes: NodeFrame[];
  /** The impaired links. An entry that covers all links between two regions uses the regions' names. */
  links?: LinkFrame[];
  regions?: RegionFrame[];
  wire?: WireMessage[];
  rules?: string[];
  panels?: Panel[];
  invariants?: Invariant[];
  /** Whether the client history is linearizable, for protocols that don't guarantee it. */
  measured?: Invariant;
  harm?: Harm[];
  score?: Score;
  /** The figures that the engine declares for the scoreboard. */
  counters?: Counter[];
  /** If it is absent, the nodes are drawn as circles. */
  stage?: Stage;
  /** The groups of a system that has regions, and therefore no stage. */
  boxes?: Group[];
  /** What sentences call the nodes whose cards are named, by ID. */
  names?: Readonly<Record<string, string>>;
  /** A check is still running. Requesting the frame again returns more of the result. */
  judging?: boolean;
  ops?: OpenOp[];
}

export interface Replay {
  events: number;
  hash: string;
}

/** One input to a node: its index, its event and its text. */
export interface SightInput {
  i: number;
  event: number;
  t: number;
  text: string;
}

/** A node's inputs in two branches since it last started. */
export interface Sight {
  node: string;
  same: boolean;
  /** The 0-based index of the first input that differs; -1 if none does. */
  apart: number;
  counts: [number, number];
  down: [boolean, boolean];
  /** Present only for the node named in the request. */
  inputs?: [SightInput[], SightInput[]];
}

/** A run's costs up to some moment. Times are in µs. */
export interface Costs {
  messages: number;
  bytes: number;
  asked: number;
  answered: number;
  refused: number;
  median: number;
  longest: number;
  /** The longest time that a lock was held; absent if the protocol has no locks. */
  locked?: number;
  /** How long others could see changes that might still be undone. */
  exposed?: number;
  /** How long there was no leader. */
  leaderless?: number;
}

/** Why the engine rejected a request. */
export interface Refusal {
  /** The scenario line that caused it; 0 if none did. */
  line: number;
  text: string;
}
