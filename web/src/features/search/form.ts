// The search form: the starting point, the faults to allow, the commands to run, and what to look for.

import type { Decl, SearchDefaults } from "../../base/bridge/schema";
import { Fields, type FormField } from "../actions/fields";
import { fill, h, newId, setText } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import { clusterSetting } from "../../model/engine/rerun";
import { moment } from "../../model/engine/time";
import type { View } from "../../model/view/view";
import * as Say from "../../base/words/search";
import { Words } from "../../base/words/search";
import type { Recipe } from "./search";

/** The maximum number of suggested commands. Each extra command multiplies the state space. */
const maxSuggestedCommands = 3;
const faultWords: Readonly<Record<string, string>> = { crash: Words.crash, loss: Words.loss, dup: Words.dup, cut: Words.cut, pause: Words.pause };
const harmWords: Readonly<Record<string, string>> = { "lost-writes": Words.lostWrite, "duplicate-writes": Words.duplicateWrite, "stale-reads": Words.staleRead };
/** The option for a goal that the reader types in. */
const typedGoal = "goal";

/** The expectation that an invariant is violated. A scenario line has its name in lower case with hyphens. */
export const violationOf = (name: string): string => (name === "linearizable" ? ["not", name] : ["violated", name.toLowerCase().replace(/[ _]/g, "-")]).join(" ");

const timersOf = (timers: number): string => (timers ? String(Math.max(timers, 0)) : Words.any);
const select = (change: () => void, ...options: HTMLOptionElement[]): HTMLSelectElement => h("select", { class: "ql-in", change }, ...options);
const option = (value: string, label: string): HTMLOptionElement => h("option", { value }, label);
const field = (label: string, ...parts: (Element | null)[]): HTMLElement => h("label", { class: "ql-field" }, h("span", {}, label), ...parts);

export class SearchForm {
  readonly element = h("form");
  readonly #here = option("", "");
  readonly #from = select(() => this.#onStartChanged(), this.#here, option("small", Words.small));
  readonly #cluster = h("small", { hidden: true });
  readonly #commands = h("textarea", { class: "ql-in", spellcheck: "false", autocapitalize: "off", "aria-label": Words.asked, input: () => (this.#edited = true) });
  readonly #bug: HTMLSelectElement;
  readonly #lookFor: HTMLSelectElement;
  readonly #goal = h("input", { class: "ql-in", type: "text", autocomplete: "off", autocapitalize: "off", spellcheck: "false", list: newId() });
  readonly #faults: Fields;
  readonly #protocol: string;
  readonly #recipes = JSON.parse(__RECIPES__) as Readonly<Record<string, Recipe>>;
  /** The bugs that are already injected in the run. */
  readonly #injectedBugs: readonly string[];
  /** Whether the reader has edited the commands. */
  #edited = false;
  #view: View | undefined;
  /** The bounds as they were when the starting point was chosen. */
  #preset = "";

  /** text: the run's scenario. begin: called on submit. */
  constructor({ name, title, assumes, mistakes = [], invariants = [], goals = [] }: Decl, text: string, private readonly defaults: SearchDefaults, begin: () => void) {
    const { faults, timers } = defaults;
    this.#protocol = name;
    this.#faults = new Fields([
      ...this.#faultKinds.map((f): FormField => ({ name: faultWords[f.name] ?? f.name, type: "int", shown: String(f.suggested) })),
      { name: Words.timers, type: "string", oneof: [Words.any, ...Array.from({ length: 10 }, (_, n) => String(n))], value: timersOf(timers) },
    ], []);
    this.#injectedBugs = mistakes.filter((m) => clusterSetting(text, m.name) === "true").map((m) => m.name);
    this.#bug = select(() => this.small && this.#onStartChanged(), option("", this.#injectedBugs.length ? Words.noOther : Words.none), ...mistakes.filter((m) => !this.#injectedBugs.includes(m.name)).map((m) => option(m.name, m.mistake ?? m.name)));
    const goal = field(Words.goalIs, this.#goal, h("small", {}, Say.goalHelp(goals.slice(0, 3).map((g) => g.name).join(" · ") || "crashed n1")),
      h("datalist", { id: this.#goal.getAttribute("list") ?? "" }, ...goals.map((g) => option(g.name, g.label ?? g.name))));
    goal.hidden = true;
    const harms = goals.flatMap((g) => (harmWords[g.name] ? [option(g.name, harmWords[g.name] ?? "")] : []));
    this.#lookFor = select(() => (goal.hidden = this.#lookFor.value !== typedGoal),
      option("", Words.anything), ...harms, ...(invariants.length > 1 ? invariants : []).map((i) => option(violationOf(i.name), Say.breaking(i.title ?? i.name))), option(typedGoal, Words.goal));
    this.element.addEventListener("submit", (e) => {
      e.preventDefault();
      begin();
    });
    fill(this.element,
      field(Words.from, this.#from, this.#cluster),
      h("div", { class: "ql-field" }, h("span", {}, Words.wrongs), this.#faults.element, faults.some((f) => f.never) && assumes ? h("small", {}, Say.assumes(title, assumes)) : null),
      mistakes.length ? field(Words.mistake, this.#bug) : null,
      field(Words.asked, this.#commands, h("small", {}, Words.askedHelp)),
      field(Words.lookFor, this.#lookFor), goal,
      h("div", { class: "ql-ctl" }, h("button", { class: "ql-b main" }, icon("find"), Words.title)),
    );
    if (defaults.tooLarge) this.beginSmall();
  }

  get #faultKinds(): SearchDefaults["faults"] {
    return this.defaults.faults.filter((f) => !f.never);
  }

  /** Follows the playhead. */
  update(view: View): void {
    const first = !this.#view;
    this.#view = view;
    if (this.element.hidden) return;
    setText(this.#here, Say.from(moment(view.t), view.k));
    // During playback the commands would change too fast to read.
    if (!this.#edited && (first || !view.playing)) this.#suggest(view);
  }

  /**
   * Suggests the run's upcoming commands. At its end, and for the small cluster, it suggests the protocol's defaults. It also does under
   * a load, whose next few commands are a matter of chance: they may all be reads.
   */
  #suggest({ run, k }: View): void {
    const upcoming = run.events.slice(k).filter((e) => e.k === "command" && !e.c).slice(0, maxSuggestedCommands).map((e) => `${e.n} ${e.x ?? ""}`.trim());
    const loaded = this.defaults.asks.length > 0 && run.events.some((e) => e.k === "action" && e.x?.startsWith("load "));
    const text = (this.small ? this.#recipe.asks : upcoming.length && !loaded ? upcoming : this.defaults.asks).join("\n");
    if (this.#commands.value !== text) this.#commands.value = text;
  }

  /** The protocol's default search, or a preset that finds the selected bug if the default doesn't. */
  get #recipe(): Recipe {
    const { small, faults, timers } = this.defaults, known = this.#recipes[`${this.#protocol} ${this.#bug.value || (this.#injectedBugs[0] ?? "")}`];
    return known ?? { ...small, timers, faults: Object.fromEntries(faults.map((f) => [f.name, f.usual])) };
  }

  /** Resets the form when the starting point changes, since another cluster has other nodes and commands. */
  #onStartChanged(): void {
    const { scenario, faults, timers } = this.#recipe;
    this.#edited = false;
    this.#cluster.hidden = !this.small;
    setText(this.#cluster, scenario.split("\n", 1)[0] ?? "");
    if (this.small) {
      for (const { name } of this.#faultKinds) this.#faults.put(faultWords[name] ?? name, String(faults[name] ?? 0));
      this.#faults.put(Words.timers, timersOf(timers));
    }
    if (this.#view) this.#suggest(this.#view);
    this.#preset = this.bounds;
  }

  /** Whether beginSmall would lead to another search. With a bug injected, that includes undoing the reader's changes to the bounds. */
  get offersSmall(): boolean {
    return !this.small || (this.mistaken && !this.until && this.bounds !== this.#preset);
  }

  /** The small cluster's scenario if the search starts there; "" if it starts in the reader's run. */
  get small(): string {
    return this.#from.value && this.#recipe.scenario.trimEnd();
  }

  beginSmall(): void {
    this.#from.value = "small";
    this.#onStartChanged();
  }

  /** The bugs to inject. The small cluster starts without any, so it needs the run's own as well. */
  get mistakes(): string[] {
    return [...(this.small ? this.#injectedBugs : []), this.#bug.value].filter(Boolean);
  }

  /** The goal in the syntax of an expect line; "" for any violation. */
  get until(): string {
    const { value } = this.#lookFor;
    if (value === typedGoal) return this.#goal.value.trim();
    // Violating an invariant that is not guaranteed doesn't end the run, so it needs the counting goal.
    const waived = this.#view?.frame.invariants?.find((i) => i.because && value === violationOf(i.name));
    return waived ? value.replace("violated", "violations") : value;
  }

  /** Whether there are no commands although the protocol needs some to do anything. */
  get idle(): boolean {
    return !this.#commands.value.trim() && (this.small ? this.#recipe : this.defaults).asks.length > 0;
  }

  /** Whether a bug is injected. */
  get mistaken(): boolean {
    return this.#injectedBugs.length > 0 || this.#bug.value !== "";
  }

  /** Whether crashes are within the protocol's fault model. */
  get crashes(): boolean {
    return this.#faultKinds.some((f) => f.name === "crash");
  }

  crashMore(): void {
    this.#faults.put(Words.crash, String(Number(this.#faults.value(Words.crash) || 0) + 1));
  }

  /** The search bounds, in the syntax of package protocols/search/bounds. */
  get bounds(): string {
    const faults = this.#faultKinds.map((f) => `${f.name}=${this.#faults.value(faultWords[f.name] ?? f.name) || "0"}`), timers = this.#faults.value(Words.timers);
    return [
      `faults ${[...faults, `timeout=${timers === Words.any ? "any" : timers}`].join(" ")}`,
      ...this.mistakes.map((name) => `mistake ${name}`),
      ...this.#commands.value.split("\n").filter((line) => line.trim()).map((line) => `ask ${line.trim()}`),
      ...(this.until ? [`until ${this.until}`] : []),
    ].join("\n");
  }
}
