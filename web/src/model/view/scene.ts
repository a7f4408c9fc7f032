// What the renderers are given. They draw data and know no protocol: everything that a mark depends on is said here.

import type { Decl, Frame } from "../../base/bridge/schema";
import type { Arrow, Cut, Flying, Mark, Operation, Reign, SpanBar, Stream, Track } from "../engine/run-items";

/** A thing in the cluster that a hand can point at. */
export type Ref =
  | { kind: "node"; id: string }
  | { kind: "message"; id: string }
  | { kind: "link"; from: string; to: string };

/** A numbered disc on the picture. at is an end of a stage: "n1", "n1/pool", "n1#row name" or "@name". */
export interface Callout {
  label: string;
  at: string;
  lit: boolean;
}

/** The cluster at one moment. */
export interface Scene {
  /** CSS pixels. The figure is drawn at this width. */
  width: number;
  decl: Decl;
  frame: Frame;
  /** Virtual time in microseconds. It may lie between two events; timers and messages are drawn at it. */
  t: number;
  flying: readonly Flying[];
  chosen?: Ref | undefined;
  /** Where the keyboard is. */
  focus?: Ref | undefined;
  /** Nothing moves: names stand where this scene alone puts them, so that a moment looks the same however one came to it. */
  still?: boolean | undefined;
  /** Nodes that the last step changed, for readers who want no motion. */
  changed: ReadonlySet<string>;
  /** The height wanted; without it the layout takes what it needs. */
  height?: number | undefined;
  /** A stage that is higher than this, and than height, is scaled down as far as it stays legible. */
  maxHeight?: number | undefined;
  /** The stage takes its compact form to fit maxHeight, at any width, instead of being scaled down. */
  unscaled?: boolean;
  /** The compact form gives logs their full width, with their totals, even if that flattens their circle. */
  lossless?: boolean;
  /** Phone manners: labels under nodes, only what is held, dropped or late is named. Default: under 520 px. */
  narrow?: boolean | undefined;
  /** How a stage draws its cards: with their widgets (the default), as icons, or as icons with IDs. */
  detail?: "full" | "icons" | "named" | undefined;
  /** The bulk traffic on a stage. Pass the same array while it doesn't change. */
  streams?: readonly Stream[] | undefined;
  callouts?: readonly Callout[] | undefined;
}

export interface SpaceTimeData {
  width: number;
  /** The height of a line; none: what so many usually have. */
  line?: number | undefined;
  decl: Decl;
  /** The rows, from the top. */
  nodes: readonly string[];
  tracks: readonly Track[];
  /** In order of time. Give the same arrays while nothing in them changes: then a frame costs one attribute. */
  marks: readonly Mark[];
  /** Those of the window and half of it again on either side, or more; in order of leaving. */
  arrows: readonly Arrow[];
  /** The label of a node's row. By default it is the node's ID. */
  labelOf?: ((node: string) => string) | undefined;
  /** By their calls. */
  operations?: readonly Operation[] | undefined;
  /** Numbers of the operations that no order explains. */
  broken?: ReadonlySet<number> | undefined;
  /** Of the whole run: with any, there is a line for them under the nodes. */
  cuts?: readonly Cut[] | undefined;
  /** Drawn over the lines of their nodes. */
  spans?: readonly SpanBar[] | undefined;
  /** Which spans a node's line has room for over it, of the whole run: whatever the window shows, rows stay where they are. */
  lanes?: ReadonlyMap<string, readonly string[]> | undefined;
  /** Whether lines have room for clocks under them. */
  clocks?: boolean | undefined;
  /** The window, in microseconds. */
  from: number;
  to: number;
  /** The moment shown: what lies right of it is drawn in pencil. */
  now: number;
  /** How far is computed: lines end there. Default: they go on. */
  end?: number | undefined;
  /** An event whose causes and consequences are lit. */
  chosen?: number | undefined;
  causes: ReadonlySet<number>;
  consequences: ReadonlySet<number>;
  /** The moment of an event, for causes that have no mark. */
  timeOf?: ((event: number) => { t: number; node: string } | undefined) | undefined;
  /** An event in two or three words, for a cause that the window does not show. */
  nameOf?: ((event: number) => string) | undefined;
  narrow?: boolean | undefined;
}

/** What the space-time diagram has at a place. */
export interface SpaceTimeHit {
  event?: number;
  t?: number;
  node?: string;
  /** The axis, or the playhead. */
  head?: boolean;
  /** The sign at the edge that stands for a playhead out of sight. */
  back?: boolean;
}

/** Something that a hand did. */
export interface FaultMark {
  t: number;
  event: number;
  /** The action's verb, as the scenario's text has it: it chooses the sign. */
  verb: string;
  label?: string | undefined;
}

export interface Fork {
  name: string;
  /** Where it left, and how far it is computed. */
  t: number;
  to: number;
  reigns: readonly Reign[];
  label?: string | undefined;
}

export interface TimelineData {
  width: number;
  decl: Decl;
  reigns: readonly Reign[];
  faults: readonly FaultMark[];
  /** Moments of commit or decision: ticks under the band. */
  commits: readonly number[];
  forks: readonly Fork[];
  /** How much is computed, in microseconds. */
  end: number;
  now: number;
  /** A scale that is not linear, between times and positions from 0 to 1. It has no axis. Its key changes when it does. */
  scale?: { key: unknown; place(t: number): number; timeAt(place: number): number } | undefined;
  /** What the space-time diagram shows. */
  window?: { from: number; to: number } | undefined;
  /** What an empty stretch is called, such as "no leader". */
  nobody?: string | undefined;
  narrow?: boolean | undefined;
}
