// The "Run again with …" form. It edits the scenario's cluster line: node counts, parameters, injectable bugs, network and disk settings,
// and the seed.

import { fill, h, setText } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import { quoted } from "../../base/syntax/scenario-lines";
import { Fields, type FormField } from "./fields";
import { matches, readProperties, resolve, settingsOf, type Setting, type SettingGroup } from "../../model/engine/settings";
import type { Session } from "../../model/engine/session";
import type { Hands, View } from "../../model/view/view";
import * as Say from "../../base/words/hands";
import { Words } from "../../base/words/hands";

const titles: readonly (readonly [SettingGroup, string])[] = [
  ["main", Words.keySettings], ["nodes", Words.nodes], ["seed", Words.randomness], ["params", Words.parameters], ["bugs", Words.knownMistakes], ["world", Words.networkAndDisks],
];

interface Section {
  element: HTMLElement;
  fields: Fields;
  settings: readonly Setting[];
}

export class RerunForm {
  readonly element = h("div", { class: "ql-drawer rerun", role: "dialog", tabindex: -1, "aria-label": Words.runAgainWith, hidden: true });
  readonly #form = h("form", { class: "form" });
  readonly #query = h("textarea", {
    class: "ql-in", rows: 2, placeholder: Words.findSetting, "aria-label": Words.findSetting, spellcheck: "false", autocapitalize: "off", input: () => this.#filter(),
  });
  readonly #queryResult = h("p", { class: "small dim", role: "status" });
  readonly #status = h("p", { class: "small", role: "status" });
  readonly #close: HTMLElement;
  #sections: Section[] = [];
  #session: Session | undefined;
  #running = false;
  #returnFocus: HTMLElement | undefined;

  constructor(private readonly host: Pick<Hands, "vary">) {
    this.#close = h("button", { type: "button", class: "ql-b quiet", "aria-label": Words.close, click: () => this.close() }, icon("close"));
    this.#form.addEventListener("submit", (e) => {
      e.preventDefault();
      if (!this.#running) void this.#run();
    });
    this.element.append(
      h("h2", { class: "ql-h" }, h("span", {}, Words.runAgainWithMore), h("small", {}, Words.deedsStay), this.#close),
      this.#form,
    );
    this.element.addEventListener("keydown", (e) => {
      // Don't trigger the figure's shortcuts.
      e.stopPropagation();
      if (e.key === "Escape") this.close();
    });
  }

  show({ session, decl }: View, returnFocus: HTMLElement | undefined): void {
    const all = settingsOf(decl, session.text);
    [this.#session, this.#returnFocus, this.#query.value] = [session, returnFocus, ""];
    this.#sections = titles.map(([group, title]) => {
      const settings = all.filter((s) => s.group === group), fields = new Fields(settings.map(fieldOf), []);
      const newSeed = (): void => fields.put("seed", String(1 + (crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) % 9999));
      const button = group === "seed" ? h("button", { type: "button", class: "ql-b", click: newSeed }, Words.anotherSeed) : null;
      return { settings, fields, element: h("section", {}, h("h3", { class: "ql-h" }, title), fields.element, button) };
    });
    fill(
      this.#form,
      h("div", { class: "query" }, this.#query, this.#queryResult),
      ...this.#sections.map((s) => s.element),
      h("div", { class: "ql-ctl foot" }, h("button", { class: "ql-b main" }, icon("restart"), Words.runAgain), this.#status),
    );
    this.#filter();
    this.#say(session.branches.length > 1 ? Say.onlyBranch(session.branch) : "");
    this.element.hidden = false;
    this.#close.focus();
  }

  close(): void {
    if (this.element.hidden) return;
    this.element.hidden = true;
    this.#returnFocus?.focus({ preventScroll: true });
  }

  /** Shows only the settings that the query finds. If it is a list of properties, it also fills them in. */
  #filter(): void {
    const query = this.#query.value.trim(), all = this.#sections.flatMap((s) => s.settings), { values, unknown } = readProperties(all, query);
    const pasted = values.size + unknown.length > 0, found = pasted ? [...values.keys()] : all.filter((s) => matches(s, query.replace(/[=:]$/, "")));
    for (const { element, fields, settings } of this.#sections) {
      for (const s of settings) {
        const value = values.get(s);
        if (value !== undefined) fields.put(s.name, value);
        fields.show(s.name, found.includes(s));
      }
      element.hidden = !settings.some((s) => found.includes(s));
    }
    // A dropdown or checkbox can't hold an invalid value.
    const invalid = [...values].filter(([s, value]) => this.#valueOf(s) !== value).map(([s, value]) => `${s.label}=${value}`);
    setText(this.#queryResult, pasted ? Say.filledIn(values.size - invalid.length, invalid, unknown) : query ? Say.settingsFound(found.length) : "");
  }

  /** A setting's value in the form. An empty text field means the default. */
  #valueOf(setting: Setting): string {
    const value = this.#sections.find((s) => s.settings.includes(setting))?.fields.value(setting.name);
    return value || (setting.type === "bool" ? "false" : (setting.value ?? ""));
  }

  async #run(): Promise<void> {
    const changed = this.#sections.flatMap((s) => s.settings).flatMap((s) => {
      const value = this.#valueOf(s);
      return value === s.shown ? [] : [`${s.name}=${quoted(resolve(s, s.label, value))}`];
    });
    this.#running = true;
    this.#say(Words.theEngineRunsIt);
    for (const { fields } of this.#sections) fields.wrong(undefined);
    // The figure reports a failed engine by itself.
    await this.#session?.reachScriptEnd().catch(() => undefined);
    const refused = await this.host.vary(changed.join(" "));
    this.#running = false;
    if (refused) this.#showError(refused.message);
    else this.close();
  }

  /** Shows an error next to the button, and at the field that it is about. */
  #showError(text: string): void {
    const at = this.#sections.find((s) => s.settings.some(({ name }) => text.includes(` ${name}: `))) ?? this.#sections.find((s) => s.fields.names(text));
    if (at?.element.matches("[hidden], :has(.ql-field[hidden])")) {
      this.#query.value = "";
      this.#filter();
    }
    // The message comes first, since it sets the height of the footer that the field has to clear.
    this.#say(at?.fields.explain(text) ?? text, true);
    at?.fields.wrong(text);
    this.#form.querySelector("[aria-invalid]")?.scrollIntoView({ block: "center" });
  }

  #say(text: string, error = false): void {
    setText(this.#status, text);
    this.#status.classList.toggle("fault", error);
    this.#status.classList.toggle("dim", !error);
  }
}

/** A parameter that goes by the real system's name shows its name in scenarios in the help, instead of repeating the label there. */
function fieldOf(s: Setting): FormField {
  if (!s.alias || s.label === s.name) return s;
  return { ...s, help: [s.help?.replace(` (${s.label})`, ""), Say.inScenarios(s.name)].filter(Boolean).join("; ") };
}
