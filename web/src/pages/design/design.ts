// The design: its text, what the engine says about it, and the history of changes. Changes take turns, so that each builds on the last.

import type { DesignDescription } from "../../base/bridge/schema";
import type { Asks } from "../../base/bridge/ask";
import { batch, signal } from "@preact/signals-core";
import { Words } from "../../base/words/design";
import { askSystem } from "./ask";
import { problemOf, type Problem } from "./description";

const maxUndo = 200;

export class Design {
  readonly text = signal("");
  /** Of the last text that had no error. */
  readonly description = signal<DesignDescription | undefined>(undefined);
  readonly problem = signal<Problem | undefined>(undefined);
  readonly canUndo = signal(false);
  readonly canRedo = signal(false);
  /** Called after the signals have changed. received: the change came from a room. */
  readonly listeners = new Set<(text: string, received: boolean) => void>();

  readonly #past: string[] = [];
  readonly #future: string[] = [];
  #typing = false;
  #waiting = 0;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(private readonly engine: Asks) {}

  /** Starts on another design, with an empty history. */
  open(text: string): Promise<void> {
    return this.#inTurn(() => {
      [this.#past.length, this.#future.length, this.#typing] = [0, 0, false];
      return this.#show(text);
    });
  }

  /** Replaces the text. Typed changes in a row are undone together. */
  replace(text: string, typed = false): Promise<void> {
    return this.#inTurn(() => this.#change(text, typed));
  }

  /** Replaces the text with a room's. */
  receive(text: string): Promise<void> {
    return this.#inTurn(() => (text === this.text.peek() ? this.#show(text, true) : this.#change(text, false, true)));
  }

  /** Makes another text the one that Undo restores. */
  remember(text: string): void {
    this.#past.push(text);
    [this.#typing, this.canUndo.value] = [false, true];
  }

  /** Resolves when no change is waiting for its turn. */
  async settled(): Promise<void> {
    while (this.#waiting) await this.#queue;
  }

  /** Applies gestures as one change, and returns the name of what they added, or "". Rejects with the reason if one is refused. */
  apply(...gestures: string[]): Promise<string> {
    return this.#inTurn(async () => {
      if (this.problem.peek()) throw new Error(Words.fixTextFirst);
      let text = this.text.peek(), added = "";
      for (const gesture of gestures) {
        const result = await this.edited(text, gesture);
        [text, added] = [result.text, result.added || added];
      }
      await this.#change(text, false);
      return added;
    });
  }

  /** What a gesture makes of any text. */
  edited(text: string, gesture: string): Promise<{ text: string; added: string }> {
    return askSystem(this.engine, `edit\n${gesture}\n${text}`);
  }

  undo(): Promise<void> {
    return this.#travel(this.#past, this.#future);
  }

  redo(): Promise<void> {
    return this.#travel(this.#future, this.#past);
  }

  #travel(from: string[], to: string[]): Promise<void> {
    return this.#inTurn(async () => {
      const text = from.pop();
      if (text === undefined) return;
      to.push(this.text.peek());
      this.#typing = false;
      await this.#show(text);
    });
  }

  async #change(text: string, typed: boolean, received = false): Promise<void> {
    if (text === this.text.peek()) return;
    if (!(typed && this.#typing) && this.#past.push(this.text.peek()) > maxUndo) this.#past.shift();
    [this.#typing, this.#future.length] = [typed, 0];
    await this.#show(text, received);
  }

  async #show(text: string, received = false): Promise<void> {
    let description = this.description.peek(), problem: Problem | undefined;
    try {
      description = await askSystem(this.engine, `describe\n${text}`);
    } catch (e) {
      problem = problemOf(e) ?? { line: 0, text: (e as Error).message };
    }
    batch(() => {
      [this.text.value, this.description.value, this.problem.value] = [text, description, problem];
      [this.canUndo.value, this.canRedo.value] = [this.#past.length > 0, this.#future.length > 0];
    });
    for (const listener of this.listeners) listener(text, received);
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    this.#waiting++;
    const done = this.#queue.then(work).finally(() => this.#waiting--);
    this.#queue = done.catch(() => undefined);
    return done;
  }
}
