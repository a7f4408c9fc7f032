/** The attributes of <quorum-lab>. */
export interface QuorumLabAttributes {
  /** A scenario from SCENARIOS.md: "raft/leader-crash". To run your own, put it in a <pre slot="text"> inside the element. */
  scenario?: string;
  /** A system's sandbox to run in place of a scenario: "kafka". */
  sandbox?: string;
  /** The parts to show, from "counters stage incidents settings code". */
  show?: string;
  /** Overrides settings in the scenario's cluster line: "acks=all broker=5". */
  settings?: string;
  /** The time to start at: "513ms". */
  at?: string;
  /** Overrides the random seed. */
  seed?: string | number;
  /** Overrides the number of nodes. */
  nodes?: string | number;
  /** Labels events with logical clocks. */
  clocks?: "lamport" | "vector";
  /** By default, the figure is dark when the surrounding text is light. */
  theme?: "light" | "dark";
  /** Makes the figure 340 px high. */
  compact?: boolean | "";
  /** A recorded run: the URL fragment of a share link. */
  run?: string;
  /** The URL of a page with the full player, if you have one. */
  more?: string;
  /** The open part of a system of several engines: "log". */
  "open-part"?: string;
  /** The box to outline in a system of several engines: "log". */
  "selected-box"?: string;
}

declare global {
  interface HTMLElementTagNameMap {
    "quorum-lab": HTMLElement;
  }
}
