// A lab's page, or the editor without a task.

import type { Browser } from "../../../src/base/drafts/browser";
import { Drafts } from "../../../src/base/drafts/drafts";
import { exampleOrigin, linkOrigin } from "../../../src/base/drafts/origin";
import { OpenCode } from "../../../src/pages/lab/open-code";
import { expect } from "../harness/device";
import type { Bar, Computer, Tab } from "./computer";
import type { Homework } from "./ledger";
import { labPoints, starter } from "./material";
import { setup } from "./setup";

/** Without homework, it is the editor without a task. named is the draft in the address. */
export function codeTab(computer: Computer, homework: Homework | undefined, browser: Browser, named?: string): Promise<Tab> {
  const { random } = computer, subject = homework?.work ?? "program", drafts = new Drafts(subject, browser), code = new OpenCode(drafts, starter);
  if (named !== undefined) code.openNamed(named);
  let changed = (): void => undefined, undo: (() => void) | undefined;
  code.followed = () => changed();

  const someProgram = (): string => `${random.pick(setup.programs).code}# ${random.words()}\n`;
  const written = (): void => {
    if (code.text !== starter) computer.saved(subject, code.text);
    changed();
  };
  const replace = (text: string): void => {
    undo = code.mark();
    code.replace(text);
    written();
  };
  const openSeparate = (text: string, origin: string): void => {
    const before = drafts.list().map((draft) => draft.current);
    undo = code.mark();
    code.openSeparate(text, origin);
    expect("the text that was opened", code.text, text);
    expect("the drafts after opening a text", drafts.list().map((draft) => draft.current), before);
  };
  const common = {
    type() {
      for (const letter of `# ${random.words()}\n`) code.edit(code.text + letter);
      written();
    },
    paste() {
      code.edit(someProgram());
      written();
    },
    reset() {
      undo = code.mark();
      code.reset();
      changed();
    },
    undo() {
      undo?.();
      undo = undefined;
      changed();
    },
    restore() {
      if (code.draft.earlier.length > 0) replace(random.pick(code.draft.earlier).text);
    },
  };
  const free = {
    example: () => openSeparate(random.pick(setup.programs).code, exampleOrigin(String(random.below(2)))),
    link: () => openSeparate(someProgram(), linkOrigin(`#1.${random.below(2)}`)),
    otherDraft: () => code.open(random.pick([drafts.open(), ...drafts.list()])),
  };
  const bar = (assigned: Homework): Bar => ({
    homework: assigned,
    points: () => labPoints(code.text),
    session: computer.session(assigned, {
      name: subject, text: () => code.text, untouched: () => code.untouched, borrowed: () => code.separate, load: replace,
      onChange: (listener) => void (changed = listener),
    }, browser),
  });
  return Promise.resolve({
    ...(homework ? { moves: { ...common, file: () => replace(someProgram()) }, bar: bar(homework) } : { moves: { ...common, ...free } }),
    look: () => ({ draft: code.separate && !code.draft.current ? "" : `${subject}#${code.draft.id}`, text: code.text }),
    settled: () => Promise.resolve(),
    again: (next) => codeTab(computer, homework, next, code.draft.id),
  });
}
