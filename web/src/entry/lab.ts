// The script of a lab's page, and of the editor without a task.

import { offerHandIn } from "../pages/assignments/student/work";
import type { QuorumLab } from "../assembly/element/quorum-lab";
import { exampleOrigin, linkOrigin } from "../base/drafts/origin";
import { namedDraft } from "../pages/lab/address";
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
  const source = new Source({ subject: `lab/${id}`, fileName: `${id}.py`, show: showCode }), named = namedDraft();
  if (named !== undefined) source.openNamed(named);
  const tabs: Tabs = new Tabs(codeTab.parentElement ?? codeTab, (tab) => void (tab === codeTab && source.load()));
  const preview = new Preview(figure, source, lab), checks = new Checks(id, source, preview, showCode);
  source.listeners.add(() => {
    preview.edited();
    checks.edited();
  });
  part("share").addEventListener("click", () => void share(figure, preview));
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

/** id is "new", or "new/FILE" if the URL asks for an example. The page then has that example's code. */
async function startFreeEditor(id: string, figure: QuorumLab): Promise<void> {
  const found = await linkedRun(), link = found instanceof Error ? undefined : found;
  const menu = part("examples") as HTMLSelectElement, [, asked] = id.split("/"), served = part("editor").querySelector("code")?.textContent ?? "";
  const examples = new Map([...menu.options].filter((o) => o.value).map((o) => [exampleOrigin(o.value), o.dataset["text"] ?? ""]));
  const source = new Source({ subject: "program", fileName: "protocol.py", starter: [...examples.values()][0], examples, show: () => undefined });
  const named = namedDraft();
  if (link) source.openSeparate(link.text, linkOrigin(location.hash), Words.fromLink);
  else if (named !== undefined) source.openNamed(named);
  else if (asked) source.openSeparate(served, exampleOrigin(asked), Words.fromExample);
  if (found instanceof Error) source.say(found.message, true);

  const preview = new Preview(figure, source);
  source.listeners.add(() => {
    preview.edited();
    // Let the reader choose the same example again.
    if (menu.selectedOptions[0]?.dataset["text"] !== source.code) menu.value = "";
  });
  menu.addEventListener("change", () => {
    const origin = exampleOrigin(menu.value), text = examples.get(origin);
    if (text === undefined) return;
    source.openSeparate(text, origin, Say.opened(menu.value));
    void preview.run({ event: 0 });
  });
  part("share").addEventListener("click", () => void share(figure, preview));
  addEventListener("hashchange", () => /^#\d+\./.test(location.hash) && location.reload());
  void source.load();
  await preview.run(link ? { event: link.event, ...(link.time > 0 && { time: link.time }) } : { event: 0 });
  // A link to a moment is about the run, which on a phone is below the code.
  const linksToMoment = link !== undefined && link.event > 0;
  if (linksToMoment && scrollY === 0) part("run").scrollIntoView({ block: "nearest" });
}

const figure = document.querySelector<QuorumLab>("quorum-lab"), { lab = "", module, scenario } = document.querySelector<HTMLElement>("[data-lab]")?.dataset ?? {};
if (figure) {
  offerScrolling(part("run"), figure);
  if (module !== undefined && scenario !== undefined) startLab(lab, { module, scenario }, figure);
  else void startFreeEditor(lab, figure);
}
