// The design canvas, with or without an exercise.

import type { Asks } from "../../../src/base/bridge/ask";
import type { Browser } from "../../../src/base/drafts/browser";
import { Drafts } from "../../../src/base/drafts/drafts";
import { Design } from "../../../src/pages/design/design";
import { OpenDesign, type Address } from "../../../src/pages/design/open-design";
import { expect } from "../harness/device";
import type { Computer, Tab } from "./computer";

const blank = "system\n", start = "# Title: Shop\n", reference = "# Title: Shop: the reference design\n# the answer\n";
/** Drafts don't depend on what the engine says about a text. */
const engine = { ask: () => Promise.resolve({}) } as unknown as Asks;

export async function designTab(computer: Computer, exercise: string | undefined, browser: Browser, address: Address = {}): Promise<Tab> {
  const { random } = computer, subject = exercise ? `design/${exercise}` : "design", drafts = new Drafts(subject, browser);
  const design = new Design(engine), open = new OpenDesign(design, blank, { exercise, browser });
  if (!(await open.arrive(address))) await open.openText(blank);
  if (exercise) await open.begin(start, reference);

  const change = async (how: () => Promise<void>): Promise<void> => {
    const { draft, text } = open;
    await how();
    expect("the draft after a change", open.draft.id, draft.id);
    if (open.text !== text) computer.saved(subject, open.text);
  };
  const openSeparate = async (how: () => Promise<unknown>): Promise<void> => {
    const before = drafts.list().map((draft) => draft.current);
    await how();
    expect("the drafts after opening a design", drafts.list().map((draft) => draft.current), before);
    expect("Undo after opening a design", design.canUndo.peek(), false);
  };
  const common = {
    edit: () => change(() => design.replace(`${open.text}# ${random.words()}\n`)),
    async twoGestures() {
      await design.replace(`${open.text}# ${random.words()}\n`);
      const first = open.text;
      await change(() => design.replace(`${first}# ${random.words()}\n`));
      computer.saved(subject, first);
    },
    paste: () => change(() => design.replace(`${start}# ${random.words()}\n`)),
    undo: () => change(() => design.undo()),
    redo: () => change(() => design.redo()),
    restore: () => change(() => open.replace(random.pick([...open.draft.earlier, open]).text)),
    link: () => openSeparate(() => open.arrive({ text: `${start}# ${random.words()}\n` })),
    otherDraft: () => openSeparate(() => open.openDraft(random.pick([open.draft, ...drafts.list()]))),
  };
  const inExercise = {
    reference: () => openSeparate(() => open.openText(reference, "reference")),
    own: () => openSeparate(() => open.openOwn()),
  };
  return {
    moves: exercise ? { ...common, ...inExercise } : common,
    look() {
      if (open.text.startsWith(reference)) expect("whether a pass with the reference counts", open.own, false);
      return { draft: open.draft.current ? `${subject}#${open.draft.id}` : "", text: open.text };
    },
    settled: () => open.settled(),
    again: (next) => designTab(computer, exercise, next, open.address),
  };
}
