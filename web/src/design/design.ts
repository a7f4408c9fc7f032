// The design: its text, what the engine says about it, and the history of changes. Changes take turns, so that each builds on the last.

import type { Asks } from "../engine/session";
import { Words } from "../words/design";
import { problemOf, type Description, type Problem } from "./description";

const maxUndo = 200;

export class Design {
  text = "";
  /** Of the last text that had no error. */
  description: Description | undefined;
  problem: Problem | undefined;
  /** received: the change came from a room. */
  readonly listeners = new Set<(text: string, received: boolean) => void>();

  readonly #past: string[] = [];
  readonly #future: string[] = [];
  #typing = false;
  #waiting = 0;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(private readonly engine: Asks) {}

  get canUndo(): boolean {
    return this.#past.length > 0;
  }

  get canRedo(): boolean {
    return this.#future.length > 0;
  }

  /** Sets the first text. */
  open(text: string): Promise<void> {
    return this.#inTurn(() => this.#show(text));
  }

  /** Replaces the text. Typed changes in a row are undone together. */
  replace(text: string, typed = false): Promise<void> {
    return this.#inTurn(() => this.#change(text, typed));
  }

  /** Replaces the text with a room's. */
  receive(text: string): Promise<void> {
    return this.#inTurn(() => (text === this.text ? this.#show(text, true) : this.#change(text, false, true)));
  }

  /** Makes another text the one that Undo restores. */
  remember(text: string): void {
    this.#past.push(text);
    this.#typing = false;
  }

  /** Resolves when no change is waiting for its turn. */
  async settled(): Promise<void> {
    while (this.#waiting) await this.#queue;
  }

  /** Applies a gesture, and returns the name of what it added, or "". Rejects with the reason if it is refused. */
  apply(gesture: string): Promise<string> {
    return this.#inTurn(async () => {
      if (this.problem) throw new Error(Words.fixTextFirst);
      const { text, added } = await this.edited(this.text, gesture);
      await this.#change(text, false);
      return added;
    });
  }

  /** What a gesture makes of any text. */
  edited(text: string, gesture: string): Promise<{ text: string; added: string }> {
    return this.engine.ask("system", `edit\n${gesture}\n${text}`);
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
      to.push(this.text);
      this.#typing = false;
      await this.#show(text);
    });
  }

  async #change(text: string, typed: boolean, received = false): Promise<void> {
    if (text === this.text) return;
    if (!(typed && this.#typing) && this.#past.push(this.text) > maxUndo) this.#past.shift();
    [this.#typing, this.#future.length] = [typed, 0];
    await this.#show(text, received);
  }

  async #show(text: string, received = false): Promise<void> {
    try {
      [this.description, this.problem] = [await this.engine.ask<Description>("system", `describe\n${text}`), undefined];
    } catch (e) {
      this.problem = problemOf(e) ?? { line: 0, text: (e as Error).message };
    }
    this.text = text;
    for (const listener of this.listeners) listener(text, received);
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    this.#waiting++;
    const done = this.#queue.then(work).finally(() => this.#waiting--);
    this.#queue = done.catch(() => undefined);
    return done;
  }
}
