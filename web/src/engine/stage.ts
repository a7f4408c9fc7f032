// The stage in a frame: cards, groups and links, as engine.Scene describes them. Empty and zero values are omitted.

import type { Cell, CellMark, Shape } from "./marks";

export type WidgetKind =
  | "facts" | "table" | "log" | "queue" | "blocks" | "meter" | "bars" | "states" | "tree" | "graph"
  | "rows" | "grid" | "text" | "steps" | "footer";

/** The marks of cells, and those that only the stage has. */
export type StageMark = CellMark | "outlined" | "caution" | "missing" | "struck";

export interface Chip extends Omit<Cell, "mark"> {
  mark?: StageMark;
  note?: string;
  icon?: string;
  /** Absent for a box. */
  style?: "plain" | "bold" | "large";
}

export interface StageLine {
  name?: string;
  role?: string;
  shape?: Shape;
  epoch?: number;
  mark?: StageMark;
  note?: string;
  tag?: string;
  depth?: number;
  /** The number of entries in a log or a queue, of which cells may hold only some. */
  length?: number;
  bar?: number;
  cursors?: { name: string; at: number }[];
  cells: Cell[];
  /** Lost entries that the log no longer has. */
  gone?: Cell[];
  chips?: Chip[];
  strong?: boolean;
}

export interface Widget {
  kind: WidgetKind;
  name?: string;
  text?: string;
  /** If present, the text is followed by the time from then to the playhead. */
  since?: number;
  label?: string;
  mark?: StageMark;
  /** The number of lines, cells and characters that it has room for. */
  height?: number;
  width?: number;
  chars?: number;
  value?: number;
  max?: number;
  limit?: number;
  slots?: boolean;
  columns?: { name: string; chars: number }[];
  buckets?: { succeeded: number; failed: number }[];
  edges?: { from: number; to: number; label: string }[];
  /** The indexes of the edges that a graph highlights. */
  cycle?: number[];
  tall?: boolean;
  /** Of a grid: the headings of its lines' cells, an index to keep in view, and the cards that its columns align with. */
  totals?: Chip[];
  keep?: number;
  over?: string[];
  arrows?: { fromLine: number; fromColumn: number; toLine: number; toColumn: number; mark?: StageMark }[];
  steps?: { value: number; text?: string; label?: string; expected?: boolean }[];
  lines?: StageLine[];
  /** The number of lines that did not fit. */
  more?: number;
}

export interface Card {
  /** "n1" for a node, "n1/pool" for one of its parts, and "@name" for a card that belongs to no node. */
  id: string;
  title: string;
  icon: string;
  tier: number;
  control?: boolean;
  group?: string;
  ink?: number;
  busy?: number;
  queued?: number;
  excluded?: boolean;
  /** Present, even if empty, when the card has room for a status. */
  status?: string;
  shape?: Shape;
  /** Positions on the ring, in millionths of a turn from the top. */
  tokens?: number[];
  note?: string;
  badge?: Chip;
  style?: "shaded" | "bare" | "heading";
  /** Sentences call its node by its title. */
  named?: boolean;
  /** In a stage with rows: its share of its row, and whether it stands at the left of all rows instead. */
  span?: number;
  side?: boolean;
  /** The kinds of messages that leave from and arrive at a node's second card. */
  sends?: string[];
  receives?: string[];
  widgets?: Widget[];
  parts?: Card[];
}

export interface RingKey {
  name: string;
  at: number;
}

export interface Group {
  name: string;
  note?: string;
  columns?: number;
  tiles?: boolean;
  /** If set, the group is a box of a system. Its mark colors its note. */
  kind?: string;
  mark?: CellMark;
  /** Set by the page on a selected box. */
  outlined?: boolean;
  ring?: boolean;
  /** The ring has large discs, with timers and labels. */
  large?: boolean;
  keys?: RingKey[];
  selected?: RingKey;
  replicas?: string[];
}

export interface StageLink {
  /** A card's ID, optionally followed by "#" and the name of a line, or "@" and a group's name. */
  from: string;
  to: string;
  kind: "data" | "bulk" | "control" | "peer";
  state?: "idle" | "failing" | "blocked" | "quiet";
  label?: string;
  note?: string;
  both?: boolean;
}

export interface ConsoleLine {
  /** Set if the line is an input. */
  prompt?: string;
  text: string;
  error?: boolean;
}

/** A client's terminal, as engine.Console describes it. */
export interface StageConsole {
  node: string;
  title: string;
  note?: string;
  ink?: number;
  lines?: ConsoleLine[];
  prompt?: string;
  busy?: string;
  /** The start of the action line for typed input, and the action line that runs the first queued statement. */
  action?: string;
  next?: string;
  queued: string[];
  examples: string[];
}

export interface Stage {
  cards: Card[];
  groups?: Group[];
  links?: StageLink[];
  legend?: { sample: string; text: string; ink?: number }[];
  consoles?: StageConsole[];
  /** The tiers are rows. */
  rows?: boolean;
  /** The names of the timers to draw. */
  timers?: string[];
  /** The IDs of the cards or groups that a thumbnail shows. */
  thumbnail: string[];
}
