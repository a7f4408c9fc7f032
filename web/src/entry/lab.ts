// The script of a lab's page, and of the editor without a task.

import { offerHandIn } from "../pages/assignments/student/work";
import type { QuorumLab } from "../assembly/element/quorum-lab";
import { Checks } from "../pages/lab/checks";
import { offerScrolling } from "../pages/lab/overflow";
import { part } from "../pages/lab/page";
import { Preview, type LabParts } from "../pages/lab/preview";
import { share } from "../pages/lab/share";
import { Source } from "../pages/lab/source";
import { Tabs } from "../pages/lab/tabs";
import { decode, type Link } from "../features/share/link";
import * as Say from "../base/words/lab";
import { Words } from "../base/words/lab";

function startLab(id: string, lab: LabParts, figure: QuorumLab): void {
  figure.classList.add("graded");
  const codeTab = part("code-tab"), showCode = (): void => tabs.select(codeTab);
  const source = new Source({ draft: id, fileName: `${id}.py`, show: showCode });
  const tabs: Tabs = new Tabs(codeTab.parentElement ?? codeTab, (tab) => void (tab === codeTab && source.load()));
  const preview = new Preview(figure, source, lab), checks = new Checks(id, source, preview, showCode);
  source.listeners.add(() => {
    preview.edited();
    checks.edited();
  });
  source.submitted = () => void checks.run();
  part("start").addEventListener("click", () => void source.focus());
  tabs.select(source.untouched ? part("task-tab") : codeTab);
  void preview.run({ event: 0 });
  offerHandIn({
    name: `lab/${id}`,
    text: () => source.code,
    untouched: () => source.untouched,
    borrowed: () => source.borrowed,
    load(code) {
      source.replace(code, Words.fromAssignment);
      showCode();
    },
    onChange: (listener) => void source.listeners.add(listener),
  });
}

/** The run in the page's URL, if it has one. A damaged link gives an error. */
const linkedRun = async (): Promise<Link | Error | undefined> => (/^#\d+\./.test(location.hash) ? decode(location.hash).catch((e: unknown) => e as Error) : undefined);

async function startFreeEditor(id: string, figure: QuorumLab): Promise<void> {
  const found = await linkedRun(), link = found instanceof Error ? undefined : found;
  // Each link has its own draft, so that opening one never overwrites the reader's work.
  const source = new Source({ draft: link ? id + location.hash : id, fileName: "protocol.py", starter: link?.text, show: () => undefined });
  const preview = new Preview(figure, source), examples = part("examples") as HTMLSelectElement;
  source.listeners.add(() => {
    preview.edited();
    // Let the reader choose the same example again.
    if (examples.selectedOptions[0]?.dataset["text"] !== source.code) examples.value = "";
  });
  examples.addEventListener("change", () => {
    const text = examples.selectedOptions[0]?.dataset["text"];
    if (text === undefined) return;
    source.replace(text, Say.opened(examples.value));
    void preview.run({ event: 0 });
  });
  addEventListener("hashchange", () => /^#\d+\./.test(location.hash) && location.reload());
  if (found) source.say(found instanceof Error ? found.message : Words.fromLink, !link);
  void source.load();
  await preview.run(link ? { event: link.event, ...(link.time > 0 && { time: link.time }) } : { event: 0 });
  // A link to a moment is about the run, which on a phone is below the code.
  const linksToMoment = link !== undefined && link.event > 0;
  if (linksToMoment && scrollY === 0) part("run").scrollIntoView({ block: "nearest" });
}

const figure = document.querySelector<QuorumLab>("quorum-lab"), { lab = "", module, scenario } = document.querySelector<HTMLElement>("[data-lab]")?.dataset ?? {};
if (figure) {
  offerScrolling(part("run"), figure);
  part("share").addEventListener("click", () => void share(figure));
  if (module !== undefined && scenario !== undefined) startLab(lab, { module, scenario }, figure);
  else void startFreeEditor(lab, figure);
}
