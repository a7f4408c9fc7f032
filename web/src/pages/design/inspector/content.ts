// What the inspector shows for a box, an arrow, an incident or a note.

import type { DesignComponent, DesignConnection, DesignDescription, DesignHandler, DesignIncident, DesignLoad, DesignOffer, DesignSetting, DesignStatement } from "../../../base/bridge/schema";
import { h } from "../../../base/dom/dom";
import * as Say from "../../../base/words/design-inspector";
import { Words } from "../../../base/words/design-inspector";
import { button, details, type Content } from "../dom";
import type { Selection } from "../workspace";
import { setting } from "./settings";

type Settings = (all: readonly DesignSetting[]) => Content[];

/** graded: the design is for an exercise, which has named its routes. */
export function contentOf(selected: Selection, description: DesignDescription, graded: boolean): Content[] {
  const settings: Settings = (all) => all.filter((s) => !(graded && s.gesture.startsWith("rename-route "))).map(setting);
  const show = <T>(found: T | undefined, content: (found: T) => Content[]): Content[] => (found ? content(found) : []);
  switch (selected.kind) {
    case "box":
      return show(description.components.find((c) => c.name === selected.name), (c) => box(c, description, settings));
    case "arrow":
      return show(description.connections.find((c) => c.id === selected.id), (c) => arrow(c, description, settings));
    case "incident":
      return show(description.incidents.find((i) => i.line === selected.line), incident);
    case "note":
      return show(description.notes.find((n) => n.name === selected.name), (n) => [title(Words.note), field(Words.text, n.rewrite, n.text), footer(remove(n.remove))]);
  }
}

const title = (text: string, kind = ""): HTMLElement => h("h2", { tabindex: -1 }, text, " ", h("small", {}, kind));
const heading = (text: string): HTMLElement => h("h3", { "data-key": text }, text);
const footer = (...content: Content[]): HTMLElement => h("footer", {}, ...content);
const remove = (gesture: string, label: string = Words.remove): Content => gesture && button(label, { "data-key": label, "data-gesture": gesture });

/** A text field whose value completes a gesture. */
const field = (label: string, gesture: string, value: string, more: Record<string, string> = {}): HTMLElement =>
  h("label", { class: "setting", "data-key": label }, h("span", {}, label),
    h("input", { class: "ql-in", value, "data-value": value, "data-sets": gesture, autocomplete: "off", autocapitalize: "off", spellcheck: "false", ...more }));

function box(c: DesignComponent, { connections, loads, offers }: DesignDescription, settings: Settings): Content[] {
  const touches = ({ from, to }: DesignOffer | DesignConnection): boolean => from === c.name || to === c.name;
  const own = connections.filter(touches), bugs = c.settings.filter((s) => s.bug), more = c.settings.filter((s) => !s.main && !s.bug);
  return [
    title(c.name, c.title),
    ...c.settings.filter((s) => s.main).map(setting),
    ...c.handlers.flatMap((r) => (c.role === "visitors" ? route(r, loads.filter((l) => l.visitors === c.name && l.route === r.name), settings) : handler(r, settings))),
    c.addRoute && field(Words.newRoute, c.addRoute, "", { placeholder: Words.routeExample }),
    own.length > 0 && heading(Words.connections),
    own.length > 0 && h("ul", { class: "connections" }, ...own.map((a) => h("li", { "data-key": a.id }, button(a.title, { class: "ql-b quiet", "data-selects": a.id })))),
    details(`more-${c.name}`, Words.moreSettings, field(Words.name, c.rename, c.name), ...more.map(setting)),
    folded(`regions-${c.name}`, Words.regions, c.placement),
    folded(`bugs-${c.name}`, Words.bugs, bugs, Words.aboutBugs),
    footer(
      offers.some(touches) && button(Words.connect, { "data-key": "connect", "data-connect": c.name }),
      c.engine && c.machines.length > 0 && button(Words.lookInside, { "data-key": "inside", "data-inside": c.name }),
      c.engine && h("a", { href: `/protocols/${c.engine}`, target: "_blank" }, Say.reference(c.title)),
    ),
  ];
}

const folded = (key: string, summary: string, settings: readonly DesignSetting[], hint = ""): Content =>
  settings.length > 0 && details(key, summary, hint && h("p", {}, hint), ...settings.map(setting));

const removable = (text: string, gesture: string): HTMLElement =>
  h("h3", { "data-key": text }, text, gesture && button(Words.remove, { class: "ql-b quiet", "data-gesture": gesture, "aria-label": Say.removeNamed(text) }));

const handler = (r: DesignHandler, settings: Settings): Content[] => [
  removable(r.title, r.remove),
  ...settings(r.settings),
  h("ol", { class: "statements", "data-key": r.title }, ...r.statements.map(statement)),
];

/** A route of the visitors: its name, its loads, and then its other settings. */
const route = (r: DesignHandler, loads: readonly DesignLoad[], settings: Settings): Content[] => [
  removable(Say.requests(r.name), r.remove),
  ...settings(r.settings.slice(0, 1)),
  ...loads.flatMap((l) => [loads.length > 1 && heading(l.title), ...settings(l.settings)]),
  ...settings(r.settings.slice(1)),
];

function statement({ text, depth, up, down, remove: gesture }: DesignStatement): HTMLElement {
  const tool = (sign: string, does: string, label: string): Content => does && button(sign, { class: "ql-b quiet", "data-gesture": does, "aria-label": label, title: label });
  return h("li", {}, h("code", { title: text }, "\u00a0\u00a0".repeat(depth) + text),
    tool("↑", up, Say.earlier(text)), tool("↓", down, Say.later(text)), tool("✕", gesture, Say.removeNamed(text)));
}

function arrow(c: DesignConnection, { offers }: DesignDescription, settings: Settings): Content[] {
  const others = offers.filter((o) => o.from === c.from && o.to === c.to);
  return [
    title(c.title),
    ...settings(c.settings),
    others.length > 0 && heading(Words.also),
    others.length > 0 && h("ul", { class: "offers" }, ...others.map((o) => h("li", { "data-key": o.gesture }, button(o.title, { "data-gesture": o.gesture }), h("small", {}, o.help)))),
    footer(remove(c.remove, Words.disconnect), c.also.length > 0 && h("small", {}, Say.alsoRemoves(c.also))),
  ];
}

function incident({ label, start, end, move, remove: gesture }: DesignIncident): Content[] {
  const seconds = (us: number): string => `${us / 1e6}s`, named = { "data-incident": label };
  return [
    title(label),
    move ? field(Words.startsAt, move, seconds(start), { ...named, "data-then": seconds(Math.max(end - start, 0)) }) : h("p", {}, Words.noFixedTime),
    move && end > start && field(Words.lasts, `${move} ${seconds(start)}`, seconds(end - start), named),
    footer(remove(gesture)),
  ];
}
