// Hides what the reader may not see yet. The filtered run keeps the original event numbers and replaces hidden events with empty ones, so
// parts draw it like any other run.

import type { Frame, NodeFrame, RunEvent } from "../base/bridge/schema";
import { RunModel } from "../model/engine/run";

/** The operator's viewpoint: every node's internal state is visible, but injected faults and in-flight messages are not. */
export const operator = "*";

/** Flags that a node can't observe about itself. */
const unobservableFlags: readonly string[] = ["paused", "skewed", "slow"];

export class HiddenFuture {
  /** The viewpoint: a node's ID, operator, or undefined to show everything. */
  client: string | undefined;
  #source: RunModel | undefined;
  #key = "";
  #filtered = new RunModel();

  /** The run up to event `last`, as seen from the viewpoint. */
  run(run: RunModel, last: number): RunModel {
    if (this.client === undefined && last >= run.count) return run;
    const key = `${run.version} ${Math.min(last, run.count)} ${this.client ?? ""}`;
    if (run !== this.#source || key !== this.#key) {
      [this.#source, this.#key] = [run, key];
      this.#filtered.fold(0, run.events.slice(0, last).map((e) => this.#filterEvent(e)));
    }
    return this.#filtered;
  }

  frame(frame: Frame): Frame {
    const { client } = this;
    if (client === undefined) return frame;
    const visible = { ...frame };
    // A stage is drawn from the state of the whole run, so it could give away what is hidden. So could an engine's counters.
    delete visible.stage;
    delete visible.counters;
    if (client === operator) {
      for (const name of ["links", "rules"] as const) delete visible[name];
      return { ...visible, nodes: frame.nodes.map((n) => ({ ...n, flags: (n.flags ?? []).filter((f) => !unobservableFlags.includes(f)) })), wire: [] };
    }
    for (const name of ["links", "rules", "panels", "invariants", "measured", "harm", "score"] as const) delete visible[name];
    return { ...visible, nodes: frame.nodes.map((n) => (n.id === client ? n : opaqueNode(n))), wire: [] };
  }

  #filterEvent(e: RunEvent): RunEvent {
    if (this.client === undefined) return e;
    if (this.client === operator ? e.k === "action" || e.k === "lost" : e.n !== this.client) return { t: e.t, k: "timer", n: "" };
    // An endpoint can't observe messages in flight or an event's cause.
    const { sends: _sends, msgs: _msgs, c: _cause, ...seen } = e;
    return seen;
  }
}

/** A node with only its identity and position. */
function opaqueNode({ id, role, outside, tier, place }: NodeFrame): NodeFrame {
  return {
    id, role, status: "",
    ...(outside === undefined ? {} : { outside }),
    ...(tier === undefined ? {} : { tier }),
    ...(place === undefined ? {} : { place }),
  };
}
