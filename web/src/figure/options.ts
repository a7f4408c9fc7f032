// A figure's configuration, supplied by its page.

import type { ModuleName } from "../base/bridge/ask";
import type { View } from "../model/view/view";

/** The parts that a sandbox shows by default on another page. */
export const sandboxParts: readonly string[] = ["counters", "stage", "incidents", "settings"];
/** The parts that a scenario shows by default in an iframe. */
export const iframeParts: readonly string[] = ["counters", "stage", "spacetime", "faults"];
/** The parts that an author can list. */
export const embedParts: readonly string[] = [...sandboxParts, "code", "spacetime", "faults"];

export interface FigureOptions {
  /** The full player, rather than a small figure with controls to inject faults and step. */
  whole: boolean;
  /** Only the cluster, one sentence and one row of controls, for tight spaces. */
  compact?: boolean;
  /** Only the stage. The page controls playback, so the figure has no story and no shortcuts. */
  picture?: boolean;
  /** The parts of the sandbox page to show, from embedParts. */
  show?: readonly string[] | undefined;
  /** The run has no script to finish: it plays on until the reader starts an incident. */
  sandbox?: boolean;
  /** The page shows a comparison with real servers above the player. */
  checked?: boolean;
  name: string;
  text: string;
  /** Settings that the engine has yet to merge into text. It does so when it first opens that text. */
  overrides?: string;
  at: string;
  module: ModuleName | undefined;
  /** The URL of the full player, which smaller figures link to. */
  more: string | undefined;
  /** Two branches that the Compare button shows side by side. */
  compare?: readonly string[] | undefined;
  /** Another scenario that the Compare button shows next to this one. */
  against?: string | undefined;
  /** The name of the built-in scenario that text comes from. */
  scenario: string;
  /** The fragment of the page's URL, which may be a moment link. */
  fragment: string;
  /** The action verbs that the user may use; undefined allows all. */
  tools?: ReadonlySet<string> | undefined;
  /** In a lesson's figure, the parts and panels to show besides the cluster and the narration. */
  view?: readonly string[] | undefined;
  /** The names of the counters that a lesson's figure shows; all by default. */
  counters?: readonly string[] | undefined;
  /** The names of what a lesson's figure leaves out of its stage. */
  hide?: readonly string[] | undefined;
  /** For a figure beside a lesson's text. "framed": the page sets its height. "column": it takes the height that it needs. */
  layout?: string | undefined;
  /** The spans to draw on the nodes' lines. By default, those that add to what the lines already show. */
  spans?: readonly string[] | undefined;
  /** The logical clocks shown initially: lamport or vector. The full player always lets the reader choose. */
  clocks?: string | undefined;
  /** The initial length of the space-time window, in µs. By default, a multiple of the message latency. */
  window?: number | undefined;
  /** Called when playing or stepping reaches a gate or a stop. */
  stopped?(): void;
  /** Called when the reader moves the playhead or changes the run. */
  taken?(): void;
  /** Called with true when there is no run to show, and with false on a retry. */
  failed?(is: boolean): void;
  /** Whether the page has a prerendered figure. If so, the script is computed to its end before that figure is replaced. */
  first?(): boolean;
  /** Called when something has been rendered: a frame, or an error. */
  drawn?(): void;
  /** Called when a run is ready for its first render. */
  alive(): void;
  /** Called when the playhead has moved or more of the run is known. */
  moved(view: View): void;
  /** Opens a room on the run. It rejects if the code for that can't be loaded. */
  invite?(): Promise<void>;
}

/** Reads the options of a figure beside a lesson's text from its element's attributes, whose lists have a name per line. */
export function readingOptions(attribute: (name: string) => string | undefined): Pick<FigureOptions, "counters" | "hide" | "layout"> {
  const names = (list: string): string[] | undefined => attribute(list)?.split("\n").filter(Boolean);
  return { counters: names("data-counters"), hide: names("data-hide"), layout: attribute("data-layout") };
}
