// Builds a form from declared fields, and turns its values into the words of a scenario line.

import type { Field } from "../../base/bridge/schema";
import { h, newId } from "../../base/dom/dom";
import { escaped } from "../../base/syntax/patterns";
import { quoted } from "../../base/syntax/scenario-lines";
import { pickGroups, pickNodes, type NameOf } from "./node-groups";
import { Words } from "../../base/words/hands";
import * as Say from "../../base/words/hands";

/**
 * A form field. Besides the engine's types there are three UI-only ones: "groups" splits nodes into groups, "takers" selects some nodes,
 * and "picks" holds several unquoted words.
 */
export interface FormField extends Field {
  /** The label, if it is not the name. */
  label?: string;
  /** The label of a dropdown's empty option. */
  open?: string;
  /** The initial value. Unlike value, it is shown even if it is zero. */
  shown?: string;
  /** For "groups": the nodes that need not be in any group. */
  visitors?: readonly string[];
}

/** Zero values of the field types, which mean "not set". */
const zeroValues: ReadonlySet<string> = new Set(["", "0", "0ms", "0%", "world", "false"]);

interface Entry {
  field: FormField;
  /** The entered value; "" if empty. */
  value(): string;
  put(value: string): void;
  control: HTMLElement;
}

export class Fields {
  readonly element = h("div", { class: "ql-fields" });
  readonly #entries: Entry[] = [];
  readonly #rows = new Map<string, HTMLElement>();
  readonly #error = h("p", { class: "fault small", id: newId(), role: "alert", hidden: true });

  constructor(fields: readonly FormField[], nodes: readonly string[], nameOf = (id: string): string => id) {
    for (const field of fields) {
      const entry = nodePickerTypes.has(field.type) ? nodePicker(field, nodes, nameOf) : entryOf(field, nodes, field.type === "node" ? nameOf : String);
      this.#entries.push(entry);
      this.#rows.set(field.name, this.element.appendChild(labelled(entry)));
    }
    this.element.append(this.#error);
  }

  /** The entered values as scenario words, such as "n1 key=x value=9". Empty fields are omitted. */
  words(): string {
    const words = this.#entries.map((entry) => {
      const { field } = entry, v = entry.value();
      if (field.required && field.type === "bool") return `${field.name}=${v || "false"}`;
      if (nodePickerTypes.has(field.type) || field.type === "picks" || !v) return v;
      return field.arg ? quoted(v) : `${field.name}=${quoted(v)}`;
    });
    return words.filter(Boolean).join(" ");
  }

  value(name: string): string {
    return this.#entries.find((e) => e.field.name === name)?.value() ?? "";
  }

  /** The last field that an error names as "field: …", and the position of that in the text. */
  #subject(text: string): { field: FormField; at: number } | undefined {
    const all = this.#entries.map(({ field }) => ({ field, at: text.search(new RegExp(`(?<![\\w-])${escaped(field.name)}: `)) }));
    return all.filter(({ at }) => at >= 0).sort((a, b) => b.at - a.at)[0];
  }

  /** An error as the form shows it. The text before "field: …" describes the whole line and is dropped, and the field goes by its label. */
  explain(text: string): string {
    const subject = this.#subject(text);
    return subject ? (subject.field.label ?? subject.field.name) + text.slice(subject.at + subject.field.name.length) : text;
  }

  /** Shows an error and marks the fields that it names. */
  wrong(text: string | undefined): void {
    const subject = this.#subject(text ?? "")?.field;
    this.#error.hidden = text === undefined;
    this.#error.textContent = this.explain(text ?? "");
    // In a list of labeled settings, the end may be far from the field.
    const row = subject?.label === undefined ? undefined : this.#rows.get(subject.name);
    if (row) row.after(this.#error);
    let first: HTMLElement | undefined;
    for (const { field, control } of this.#entries) {
      if (text !== undefined && (subject ? field === subject : isNamed(field, text))) {
        control.setAttribute("aria-invalid", "true");
        control.setAttribute("aria-errormessage", this.#error.id);
        first ??= control;
      } else {
        control.removeAttribute("aria-invalid");
        control.removeAttribute("aria-errormessage");
      }
    }
    first?.focus();
  }

  /** Whether the text mentions one of the fields. */
  names(text: string): boolean {
    return this.#entries.some(({ field }) => isNamed(field, text));
  }

  /** Shows or hides a field. */
  show(name: string, visible: boolean): void {
    this.#rows.get(name)?.toggleAttribute("hidden", !visible);
  }

  /** Sets a field's value. A dropdown or checkbox ignores one that it can't hold. */
  put(name: string, value: string): void {
    this.#entries.find((e) => e.field.name === name)?.put(value);
  }
}

const isNamed = (field: FormField, text: string): boolean => new RegExp(`(^|[^\\w-])${escaped(field.name)}([^\\w-]|$)`).test(text);

function labelled({ field, control }: Entry): HTMLElement {
  const range = field.min && field.max && field.type !== "string" ? Say.range(field.min, field.max) : "";
  const small = [field.help ?? "", range].filter(Boolean).join("; ");
  const content = [h("span", {}, field.label ?? field.name), control, small ? h("small", {}, small) : null];
  // A label element must not wrap a group of buttons.
  return control.getAttribute("role") === "group" ? h("div", { class: "ql-field wide-field" }, ...content) : h("label", { class: "ql-field" }, ...content);
}

function entryOf(field: FormField, nodes: readonly string[], labelOf: (option: string) => string): Entry {
  const options = optionsOf(field, nodes), preset = field.shown ?? (zeroValues.has(field.value ?? "") ? "" : (field.value ?? ""));
  if (options) {
    const select = h("select", { class: "ql-in" }, ...options.map((v) => h("option", { value: v }, labelOf(v) || (field.open ?? Words.any))));
    select.value = options.includes(preset) ? preset : (options[0] ?? "");
    const put = (v: string): void => {
      if (options.includes(v)) select.value = v;
    };
    return { field, control: select, value: () => select.value, put };
  }
  if (field.type === "bool") {
    const box = h("input", { type: "checkbox", class: "ql-check", checked: (field.shown ?? field.value) === "true" });
    const put = (v: string): void => {
      if (/^(true|false|)$/.test(v)) box.checked = v === "true";
    };
    return { field, control: box, value: () => (box.checked ? "true" : ""), put };
  }
  const input = h("input", {
    class: "ql-in",
    type: "text",
    value: preset,
    inputmode: field.type === "int" ? "numeric" : undefined,
    autocomplete: "off",
    autocapitalize: "off",
    spellcheck: "false",
  });
  return { field, control: input, value: () => input.value.trim(), put: (v) => void (input.value = v) };
}

/** The options of a field that is a dropdown: node IDs, or its declared values. */
function optionsOf(field: FormField, nodes: readonly string[]): readonly string[] | undefined {
  const all = field.oneof ?? (field.type === "node" ? nodes : undefined);
  // A required or preset field gets no empty option.
  return all && (field.required || (field.value && all.includes(field.value)) ? all : ["", ...all]);
}

const nodePickerTypes: ReadonlySet<string> = new Set(["groups", "takers"]);

function nodePicker(field: FormField, all: readonly string[], nameOf: NameOf): Entry {
  const { name, oneof: nodes = all, visitors = [] } = field, first = (field.value ?? "").split(" ").filter(Boolean);
  const picker = field.type === "groups" ? pickGroups(name, nodes, visitors, first, nameOf) : pickNodes(name, nodes, first, nameOf);
  return { field, put: () => undefined, ...picker };
}
