// Shows two runs side by side, possibly of different protocols, with a table of their costs. The user's actions on the left run are also
// applied to the right one, where they are valid.

import type { Costs, Translation } from "../../base/bridge/schema";
import { Curves } from "../../figure/curves";
import { menuButton } from "../actions/menu-button";
import { fill, h, setText } from "../../base/dom/dom";
import { abroad } from "../../base/dom/site";
import { icon } from "../../drawing/draw/index";
import { Refused } from "../../model/engine/failures";
import { OtherRun, Column, type Abridgment, type Script } from "./columns";
import type { KeyHands } from "../actions/keys";
import { withSettings } from "../../model/engine/override";
import type { Session } from "../../model/engine/session";
import { isStarter } from "../../model/engine/program";
import { fullModuleOf, moduleOf } from "../../model/engine/scenario-check";
import { moment } from "../../model/engine/time";
import type { View } from "../../model/view/view";
import { scenarioTitle } from "../../figure/narration";
import { Costs as Words, Words as Beside } from "../../base/words/compare";
import * as Say from "../../base/words/compare";
import { number } from "../../base/words/numbers";
import { Words as Player } from "../../base/words/player";

export interface AgainstHost {
  readonly hands: KeyHands;
  readonly abridged: Abridgment | undefined;
  /** Whether the page specifies the other run, in which case there is no selector. */
  readonly named: boolean;
  /** Fetches a built-in scenario. */
  find(name: string): Promise<Script | undefined>;
  readonly changed: () => void;
  readonly failed: (why: Error) => void;
  /** Shows a notice. */
  tell(text: string): void;
  closed(): void;
}

/** The site's list of protocols and their scenarios. */
type ScenarioList = readonly { title: string; scenarios: readonly { name: string; title: string }[] }[];

/** A row of the cost table: its label, the text of a value, and the size of its bar. */
interface Row {
  label: string;
  says(c: Costs): string;
  size(c: Costs): number | undefined;
}

const rows: readonly Row[] = [
  { label: Words.messages, says: (c) => number(c.messages), size: (c) => c.messages },
  { label: Words.bytes, says: (c) => number(c.bytes), size: (c) => c.bytes },
  { label: Words.answered, says: (c) => Say.ofAll(c.answered - c.refused, c.asked), size: () => undefined },
  { label: Words.refused, says: (c) => number(c.refused), size: (c) => c.refused || undefined },
  { label: Words.median, says: (c) => (c.asked ? moment(c.median) : Words.none), size: (c) => c.median },
  { label: Words.longest, says: (c) => (c.asked ? moment(c.longest) : Words.none), size: (c) => c.longest },
  { label: Words.locked, says: (c) => (c.locked ? moment(c.locked) : Words.none), size: (c) => c.locked },
  { label: Words.exposed, says: (c) => (c.exposed ? moment(c.exposed) : Words.none), size: (c) => c.exposed },
  { label: Words.leaderless, says: (c) => (c.leaderless === undefined ? Words.none : moment(c.leaderless)), size: (c) => c.leaderless },
];

export class Against {
  readonly element = h("section", { class: "compare against", tabindex: -1, "aria-label": Words.twoRuns, hidden: true });
  readonly #name = h("b");
  /** The other run's name, when the page specifies it. */
  readonly #otherName = h("b");
  readonly #runSelect = h("select", { class: "ql-in", "aria-label": Words.which });
  readonly #values = h("input", { class: "ql-in values", type: "text", "aria-label": Words.values, placeholder: Words.valuesExample, spellcheck: "false", autocomplete: "off" });
  readonly #left: Column;
  readonly #right: Column;
  readonly #other: OtherRun;
  readonly #table = h("tbody", { role: "rowgroup" });
  /** The right-hand run's lines are dashed. */
  readonly #curves: Curves;
  readonly #heads = [h("th", { scope: "col", role: "columnheader" }), h("th", { scope: "col", role: "columnheader" })] as const;
  /** The right-hand scenario before any user actions. */
  #script: Script | undefined;
  /** The left-hand scenario at the time the right one was opened. */
  #leftText = "";
  #choice = "";
  #listed = false;
  #costsKey = "";
  #fetching = false;

  constructor(private readonly figure: AgainstHost) {
    const { hands, abridged } = figure, options = { menus: true, abridged };
    this.#left = new Column(hands, options, Words.leftRun, "compare", this.#name);
    // Event numbers differ between the runs, so a click on a right-hand event seeks to its time.
    this.#right = new Column(rightColumnHands(hands, (k) => hands.seek(this.#other.session?.run.timeOf(k) ?? 0)), options, Words.rightRun, "compare", this.#runSelect, this.#values);
    this.#other = new OtherRun(figure.changed, figure.failed);
    this.#curves = new Curves(() => figure.changed());
    this.#runSelect.addEventListener("change", () => void this.#choose(this.#runSelect.value, this.#values.value));
    this.#values.addEventListener("change", () => void this.#choose(this.#runSelect.value, this.#values.value));
    this.element.append(
      h("div", { class: "halves" }, this.#left.element, this.#right.element),
      this.#curves.element,
      h(
        "div",
        { class: "tell" },
        h(
          "div",
          { class: "ql-h" },
          h("span", {}, Words.heading),
          h("small", {}, Words.together),
          figure.named ? null : menuButton(hands, "break", Player.breaking, "cut", "breaks"),
          h("button", { type: "button", class: "ql-b", click: () => this.close() }, icon("close"), Beside.close),
        ),
        h("div", { class: "ql-scroll", tabindex: "0", role: "group", "aria-label": Words.heading }, h("table", { class: "ql-t num costs", role: "table" }, h("thead", { role: "rowgroup" }, h("tr", { role: "row" }, h("th", { scope: "col", role: "columnheader" }, Words.upTo), ...this.#heads)), this.#table)),
      ),
    );
    this.element.addEventListener("keydown", (e) => {
      if (e.key !== "Escape" || e.target === this.#values) return;
      e.stopPropagation();
      this.close();
    });
  }

  get open(): boolean {
    return !this.element.hidden;
  }

  /** Opens the comparison. choice is a scenario name, a protocol name, a setting such as "bug=true", or "" for the same scenario. */
  async show(view: View, name: string, choice: string): Promise<void> {
    this.element.hidden = false;
    setText(this.#name, scenarioTitle(view.session.opened) ?? titleOf(name));
    this.update(view);
    await this.#fillSelect(view, choice);
    await this.#choose(choice, "");
  }

  close(): void {
    if (!this.open) return;
    this.element.hidden = true;
    this.#other.close();
    this.#costsKey = this.#leftText = "";
    this.figure.closed();
  }

  update(view: View): void {
    if (!this.open) return;
    this.#view = view;
    this.#left.update(view);
    if (this.#leftText && this.#leftText !== view.session.opened) this.#mirrorEdits(view);
    const right = this.#other.beside(view);
    if (!right) return;
    this.#right.update(right);
    this.#curves.update(view, this.#left.time.element, view.decl.masses === true, right.session);
    // Different protocols are best told apart by name. If the page specifies both runs, that is the only heading.
    const differentProtocols = view.decl.title !== right.decl.title, protocolsOnly = differentProtocols && this.figure.named;
    const title = isScenario(this.#choice) ? scenarioTitle(right.session.opened) : undefined;
    if (protocolsOnly) {
      setText(this.#name, view.decl.title);
      setText(this.#otherName, right.decl.title);
    } else if (title) {
      setText(this.#otherName, title);
    }
    setText(this.#left.count, protocolsOnly ? "" : view.decl.title);
    setText(this.#right.count, protocolsOnly ? "" : right.decl.title);
    setText(this.#heads[0], differentProtocols ? view.decl.title : (this.#name.textContent ?? ""));
    setText(this.#heads[1], differentProtocols ? right.decl.title : (title ?? titleOf(this.#choice)) || Words.asItIs);
    void this.#fetchCosts(view, right);
  }

  #view: View | undefined;

  /** Applies an action from the left run at the same time. */
  async act(line: string, t: number): Promise<void> {
    const { session } = this.#other;
    if (!this.open || !session) return;
    try {
      await session.act(session.run.countAt(t), t, line);
      this.#costsKey = "";
    } catch (e) {
      if (e instanceof Refused) this.figure.tell(Say.notThere(e.message));
      else this.figure.failed(e as Error);
    }
  }

  /** Fills the selector: this run with each injectable bug, the same scenario in other protocols, and the built-in scenarios. */
  async #fillSelect({ decl, session }: View, choice: string): Promise<void> {
    if (this.figure.named) {
      setText(this.#otherName, isProtocol(choice) ? Words.sameText : titleOf(choice));
      this.#runSelect.replaceWith(this.#otherName);
      this.#values.remove();
      return;
    }
    if (this.#listed) return;
    this.#listed = true;
    const option = (value: string, label: string): HTMLElement => h("option", { value }, label);
    const bugs = (decl.mistakes ?? []).map((m) => option(`${m.name}=true`, m.name));
    const thisRun = h("optgroup", { label: Words.thisRun }, option("", Words.asItIs), ...bugs);
    fill(this.#runSelect, thisRun);
    const listing = otherProtocols(session).then((others) => thisRun.after(...others.map((p) => option(p.name, Say.sameTextIn(p.title)))));
    // After a starter, the list has to wait for the full module's download. The comparison opens without it.
    if (isStarter(session.module)) listing.catch((e: unknown) => this.figure.tell((e as Error).message));
    else await listing;
    const response = abroad ? undefined : await fetch("/scenarios/all.json").catch(() => undefined);
    const all = response?.ok ? ((await response.json()) as ScenarioList) : [];
    this.#runSelect.append(...all.map((p) => h("optgroup", { label: p.title }, ...p.scenarios.map((s) => option(s.name, s.title)))));
  }

  async #choose(choice: string, values: string): Promise<void> {
    const view = this.#view;
    if (!view) return;
    this.#choice = choice;
    this.#runSelect.value = choice;
    try {
      const own: Script = { text: view.session.text, module: view.session.module };
      const base = choice === "" || choice.includes("=") ? own : isProtocol(choice) ? await translate(view.session, choice) : await this.figure.find(choice);
      if (choice !== this.#choice) return;
      if (!base) throw new Error(Words.notLoaded);
      const settings = `${choice.includes("=") ? choice : ""} ${values}`;
      const text = await withSettings(view.session.engine, base.module, base.text, settings);
      if (choice === this.#choice) await this.#run(view, { ...base, text });
    } catch (e) {
      if (choice !== this.#choice) return;
      this.figure.tell(e instanceof Refused ? e.message : (e as Error).message);
    }
  }

  async #run(view: View, script: Script): Promise<void> {
    this.#leftText = view.session.opened;
    if (!(await this.#other.open(view.session.engine, script, view.t))) return;
    this.#script = script;
    this.#costsKey = "";
    if (!this.open) this.#other.close();
    this.figure.changed();
  }

  /** Applies edits of the left scenario to any identical lines in the right one. */
  #mirrorEdits(view: View): void {
    const before = this.#leftText.split("\n"), now = view.session.opened.split("\n"), script = this.#script;
    this.#leftText = view.session.opened;
    if (isProtocol(this.#choice)) void this.#choose(this.#choice, this.#values.value);
    if (isProtocol(this.#choice) || !script || before.length !== now.length) return;
    const lines = script.text.split("\n").map((line) => {
      const i = before.indexOf(line);
      return i < 0 ? line : (now[i] ?? line);
    });
    const text = lines.join("\n");
    if (text !== script.text) void this.#run(view, { ...script, text }).catch(this.figure.failed);
  }

  async #fetchCosts(left: View, right: View): Promise<void> {
    const key = `${left.k} ${right.k} ${Math.floor(left.t / 1000)} ${left.session.text.length}`;
    if (this.#fetching || key === this.#costsKey) return;
    this.#fetching = true;
    try {
      const both = await Promise.all([costsOf(left.session, left), costsOf(right.session, right)]);
      this.#costsKey = key;
      this.#draw(both);
    } catch {
      // The run changed in the meantime. The next render asks again.
    } finally {
      this.#fetching = false;
      if (key !== this.#costsKey) this.figure.changed();
    }
  }

  #draw(both: readonly [Costs, Costs]): void {
    const visibleRows = rows.filter((r) => r.size(both[0]) !== undefined || r.size(both[1]) !== undefined || r.label === Words.answered);
    fill(this.#table, ...visibleRows.map((r) => {
      const max = Math.max(...both.map((c) => r.size(c) ?? 0));
      return h("tr", { role: "row" }, h("th", { scope: "row", role: "rowheader" }, r.label), ...both.map((c, i) => {
        const size = r.size(c) ?? 0, bar = h("span", { class: i ? "much hollow" : "much", "aria-hidden": "true" });
        bar.style.width = `${max ? Math.round((60 * size) / max) : 0}px`;
        return h("td", { role: "cell" }, size ? bar : null, r.says(c));
      }));
    }));
  }
}

const costsOf = (session: Session, { k, t }: View): Promise<Costs> => session.costs(k, t);

/** Whether a choice names a protocol to run the same scenario in. Scenario names contain "/", and settings contain "=". */
const isProtocol = (choice: string): boolean => /^[^/=]+$/.test(choice);

const isScenario = (choice: string): boolean => choice.includes("/");

/** The other protocols of the session's full module that can run its scenario. */
async function otherProtocols(session: Session): Promise<readonly Translation[]> {
  const { engine, module, text } = session, asked = isStarter(module) ? (engine.aside ?? engine) : engine;
  return (await asked.ask(await fullModuleOf(session), `others\n${text}`)).protocols;
}

/** The session's scenario adapted to another protocol, which may be in a different module. */
async function translate(session: Session, protocol: string): Promise<Script | undefined> {
  const { engine, text, module: own } = session, cluster = `cluster ${protocol}`;
  let module = await moduleOf(engine, cluster, own);
  // The module needs both protocols. If a starter lacks the other one, its full module may have it.
  if (isStarter(own) && module !== own) module = await moduleOf(engine, cluster, await fullModuleOf(session));
  const { protocols: [translation] } = await engine.ask(module, `others ${protocol}\n${text}`);
  return translation && { text: translation.text, module };
}

/** A heading from a scenario's name: saga/order-goes-on becomes "order goes on". */
const titleOf = (name: string): string => name.slice(name.lastIndexOf("/") + 1).replaceAll("-", " ");

/** The right column's commands. Actions apply to both runs, but event numbers refer to the right one. */
function rightColumnHands(hands: KeyHands, show: (k: number) => void): KeyHands {
  return new Proxy(hands, {
    get: (target, name) => {
      if (name === "show") return show;
      if (name === "why") return () => undefined;
      const value: unknown = Reflect.get(target, name);
      return typeof value === "function" ? value.bind(target) : value;
    },
  });
}
