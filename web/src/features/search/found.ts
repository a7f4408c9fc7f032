// A run that the search found, as a branch of the run it started from, and its variants: without one action, or with another continuation.

import type { Counterexample, CounterexampleStep, Future } from "../../base/bridge/schema";
import type { Session } from "../../model/engine/session";
import { editScenario, scenarioOf } from "../../model/engine/program";
import { withoutDescription } from "../../model/engine/rerun";
import { parseMoment } from "../../model/engine/time";
import type { Player } from "../../model/playback/player";

/** The starting point of a search. */
export interface Start {
  /** The scenario up to that moment. */
  readonly text: string;
  /** The reader's whole scenario and the branch searched; undefined if the result is not a branch of it. */
  readonly own: { readonly text: string; readonly branch: string } | undefined;
  readonly mistakes: readonly string[];
}

/** A scenario, and how to open it at the start of its branch. */
export interface Branch {
  readonly text: string;
  readonly name: string;
  open(session: Session, playerOf: (session: Session) => Player): Promise<Player>;
}

/** A scenario without its recorded output. */
export const runOnly = (text: string): string => editScenario(text, (scenario) => (scenario.split(/^----$/m)[0] ?? "").trimEnd());

export class FoundRun {
  /** Its `at T ACTION` lines, from where it diverges from the searched run. */
  readonly #actionLines: readonly string[];
  readonly branch: Branch;
  readonly #parentBranch: string;

  /** text must have the injected bugs switched on. alone: the injected bugs cause a violation before the search's starting point. */
  constructor({ text, own }: Start, readonly told: Counterexample, readonly alone: boolean) {
    this.#actionLines = told.rest.split("\n").filter((line) => /^at \S+ (?!run)/.test(line));
    this.#parentBranch = own?.branch ?? "main";
    // An injected bug changes the run from the start, so the reader's later lines don't carry over.
    const base = own?.text ?? withoutDescription(text);
    this.branch = alone ? branchOf(withoutDescription(told.scenario), "main", "") : this.#appendBranch(base, "bad-run", [told.rest]);
  }

  /** Appends a new branch to base. from: the moment to show first. */
  #appendBranch(base: string, baseName: string, lines: readonly string[], from = this.told.fork): Branch {
    const { fork } = this.told, name = unusedName(baseName, [...scenarioOf(base).matchAll(/^branch (\S+)/gm)].map((m) => m[1]));
    return branchOf([base, `branch ${name}${this.#parentBranch === "main" ? "" : ` of=${this.#parentBranch}`} at=${fork}`, ...lines].join("\n"), name, from);
  }

  /** The index of the action line behind a step, if any. Client commands don't count. actions: the branch's action events. */
  deed({ event }: CounterexampleStep, actions: readonly number[]): number | undefined {
    const faultLines = [...this.#actionLines.keys()].filter((i) => !/^at \S+ command /.test(this.#actionLines[i] ?? ""));
    return this.alone || !faultLines.length ? undefined : faultLines[actions.slice(-faultLines.length).indexOf(event)];
  }

  /** The run without one of its action lines, as a new branch of text. */
  without(lineIndex: number, text: string): Branch {
    const runLine = /^run \S+$/m.exec(this.told.rest) ?? [];
    return this.#appendBranch(runOnly(text), "what-if", [...this.#actionLines.filter((_, i) => i !== lineIndex), ...runLine]);
  }

  /** The run up to a step, followed by a random continuation, as a new branch of text. */
  onward({ rest, from }: Future, good: boolean, text: string): Branch {
    return this.#appendBranch(runOnly(text), good ? "good-future" : "bad-future", [rest], from);
  }
}

function branchOf(text: string, name: string, fork: string): Branch {
  return {
    text, name,
    async open(session, playerOf) {
      await session.reachScriptEnd();
      if (session.branch !== name) await session.switchTo(name);
      session.wanted = Math.max(session.wanted, session.now); // so that the timeline covers the whole branch
      const player = playerOf(session), at = parseMoment(fork);
      if (at) player.goTo(at);
      return player;
    },
  };
}

/** An unused branch name: bad-run, bad-run-2 and so on. */
function unusedName(name: string, taken: readonly (string | undefined)[]): string {
  for (let n = 1; ; n++) {
    const one = n === 1 ? name : `${name}-${n}`;
    if (!taken.includes(one)) return one;
  }
}
