// Reads the submissions in its argument as a lesson's page reads a draft, and prints each answer that differs from the graded one.

declare const process: { argv: readonly string[] };
import { chosen, match, parseSubmission, wordingOf, type Item } from "../../src/pages/lesson/submission";

interface Case {
  name: string;
  submission: string;
  texts: Record<string, string>;
  malformed?: boolean;
}

const { key: { items }, cases } = JSON.parse(process.argv[2] ?? "") as { key: { items: Item[] }; cases: Case[] };

for (const c of cases) {
  const submission = parseSubmission(c.submission), answers = match(items, submission?.answers ?? []);
  if (!submission !== (c.malformed ?? false)) console.log(`${c.name}: read as ${JSON.stringify(submission)}`);
  for (const [i, item] of items.entries()) {
    const restored = chosen(wordingOf(item, submission?.language ?? "").options ?? [], answers[i] ?? {})?.text;
    const graded = /^(?:Correct|Incorrect): “(.*?)”/.exec(c.texts[item.id] ?? "")?.[1];
    if (restored !== graded) console.log(`${c.name}: ${item.id}: restored ${restored}, but graded ${graded}`);
  }
}

console.log(`${cases.length} cases`);
