// Scores the cases in its argument, and prints each difference from what the case expects.

declare const process: { argv: readonly string[] };
import type { Item } from "../../src/pages/grading/lesson-answers";
import { scoreLesson } from "../../src/pages/grading/lesson-scoring";

interface Case {
  name: string;
  submission: string;
  points: number;
  texts: Record<string, string>;
  malformed?: boolean;
}

const { key: { items }, cases } = JSON.parse(process.argv[2] ?? "") as { key: { items: Item[] }; cases: Case[] };

for (const c of cases) {
  const { points, of, parts, note } = await scoreLesson(items, c.submission, () => Promise.reject(new Error(`${c.name} was replayed`)), () => undefined);
  const got = JSON.stringify([points, of, note !== "", parts.map((p) => p.text)]);
  const want = JSON.stringify([c.points, 6, c.malformed ?? false, items.map((item) => c.texts[item.id] ?? "No answer.")]);
  if (got !== want) console.log(`${c.name}: got ${got}, want ${want}`);
}

const answers = [{ id: "challenge-split", actions: "" }, { id: "exercise-1", text: "Because" }, { id: "question-1", choice: "A" }];
const stopped = await scoreLesson(items, JSON.stringify({ version: 1, answers }), () => Promise.resolve({ passed: false, text: "crashed", cutOff: true }), () => undefined);
if (stopped.points !== 1 || !stopped.cutOff || stopped.parts.at(-1)?.text !== "Because") console.log(`a replay that crashes costs more than its item: ${JSON.stringify(stopped)}`);

console.log(`${cases.length} cases`);
