// Edits the designs in its arguments at random, undoes and redoes, and prints where the canvas differs from a plain list of versions.

declare const process: { argv: readonly string[] };
import type { DesignDescription, Refusal } from "../../src/base/bridge/schema";
import { placing, withValue } from "../../src/pages/design/description";
import { Design } from "../../src/pages/design/design";
import { Refused } from "../../src/model/engine/failures";

const [engineURL = "", ...texts] = process.argv.slice(2);

async function ask<T>(_: string, request: string): Promise<T> {
  const answer = (await (await fetch(engineURL, { method: "POST", body: request })).json()) as T & { error?: Refusal };
  if (answer.error) throw new Refused(answer.error);
  return answer;
}

let seed = 61;
const below = (n: number): number => (seed = (seed * 48271) % 2147483647) % n;
const oneOf = <T>(all: readonly T[]): T | undefined => all[below(all.length || 1)];

/** Gestures by kind, so that a kind with few is tried as often as one with many. */
function gesturesOf({ components, offers, connections, incidents }: DesignDescription): string[][] {
  return [
    ["add service", "add kafka", "add postgres", "add note", "tidy"],
    offers.map((o) => o.gesture),
    [...components, ...connections, ...incidents].map((c) => c.remove),
    components.map((c) => withValue(c.rename, `Box ${below(1000)}`)),
    components.map((c) => placing([[c.name, { x: below(900), y: below(500) }]])),
    components.flatMap((c) => c.settings.map((s) => withValue(s.gesture, oneOf(s.choices) ?? "not a value"))),
    components.flatMap((c) => c.faults.map((f) => `${f.gesture} ${c.name} ${below(10)}s`)),
  ].map((all) => all.filter(Boolean)).filter((all) => all.length);
}

const counts = { edited: 0, refused: 0, typed: 0, undone: 0, redone: 0 };

for (const [n, text] of texts.entries()) {
  const design = new Design({ ask }), version = (): string => JSON.stringify([design.text.peek(), design.description.peek(), design.problem.peek()]);
  await design.open(text);
  const versions = [version()];
  let at = 0;
  const check = (what: string): void => {
    if (version() !== versions[at]) console.log(`design ${n}: after ${what}, version ${at} has changed:\n${design.text.peek()}`);
    if (design.canUndo.peek() !== at > 0 || design.canRedo.peek() !== at < versions.length - 1) console.log(`design ${n}: after ${what}, Undo or Redo is wrongly enabled`);
  };
  const record = (): void => void versions.splice(++at, Infinity, version());
  const travel = async (by: 1 | -1): Promise<void> => {
    await (by < 0 ? design.undo() : design.redo());
    if (versions[at + by] !== undefined) [at, counts[by < 0 ? "undone" : "redone"]] = [at + by, counts[by < 0 ? "undone" : "redone"] + 1];
    check(by < 0 ? "Undo" : "Redo");
  };
  for (let step = 0; step < 40; step++) {
    const description = design.description.peek(), before = design.text.peek(), choice = below(10);
    if (!description || design.problem.peek()) throw new Error(`design ${n} is invalid:\n${before}`);
    if (choice < 2) await travel(-1);
    else if (choice < 4) await travel(1);
    else if (choice < 5) {
      // Typing passes through an invalid text, and is one change. Undo and Redo end it.
      for (const typed of ["oops", `# typed ${step}\n`]) await design.replace(before + typed, true);
      counts.typed++;
      record();
      await travel(-1);
      await travel(1);
    } else {
      // Two gestures are one change, and a refusal of either changes nothing.
      const gestures = Array.from({ length: 1 + below(2) }, () => oneOf(oneOf(gesturesOf(description)) ?? []) ?? "");
      const accepted = await design.apply(...gestures).then(() => true, () => false);
      counts[accepted ? "edited" : "refused"]++;
      if (accepted && design.text.peek() !== before) record();
      check(gestures.join("; "));
    }
  }
  for (let left = at; left >= 0; left--) await travel(-1);
  if (design.text.peek() !== text) console.log(`design ${n}: undoing everything gives\n${design.text.peek()}`);
  for (let left = versions.length; left > 0; left--) await travel(1);
}

console.log(Object.values(counts).every((count) => count >= 5) ? "checked" : `too few of some steps: ${JSON.stringify(counts)}`);
