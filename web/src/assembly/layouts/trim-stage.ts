// Removes from a stage what a lesson's figure hides. server/lesson/lessontest/trim.go checks that the names exist.

import { legendName, namedLineKinds, timersName } from "../../base/bridge/stage-names";
import type { Stage, Widget } from "../../base/bridge/schema";
import type { Card } from "../../drawing/stage/compact";
import type { View } from "../../model/view/view";

const nameOf = ({ id }: Card): string => id.replace(/^@/, "");

/** Returns a function that trims the stage of a view. Equal stages give the same object, which renderers don't draw again. */
export function trimming(hide: readonly string[]): (view: View) => View {
  const whileAsking = new WeakMap<Stage, Stage>(), otherwise = new WeakMap<Stage, Stage>();
  return (view) => {
    const whole = view.frame.stage, asks = view.gate !== undefined, trimmed = asks ? whileAsking : otherwise;
    if (!whole || hide.length === 0) return view;
    const stage = trimmed.get(whole) ?? trimStage(whole, new Set(hide), asks);
    trimmed.set(whole, stage);
    return { ...view, frame: { ...view.frame, stage } };
  };
}

/** A stage without the named cards, groups, contents and messages, or the links to them. asks: a prediction is open. */
export function trimStage(stage: Stage, hidden: ReadonlySet<string>, asks = false): Stage {
  const cards = trimCards(stage.cards, hidden, asks);
  if (cards.length === 0) return stage;
  const before = endsOf(stage.cards), after = endsOf(cards);
  const remains = (end: string): boolean => {
    const [card = ""] = end.split("#");
    return after.has(card) || !before.has(card);
  };
  return {
    ...stage,
    cards,
    groups: stage.groups?.filter((group) => remains(`@${group.name}`)).map((group) => (hidden.has("notes") ? { ...group, note: "" } : group)) ?? [],
    links: stage.links?.filter((link) => remains(link.from) && remains(link.to)) ?? [],
    phrases: [...[...hidden].map((kind) => ({ kind, text: "" })), ...(stage.phrases ?? [])],
    ...(hidden.has(legendName) && { legend: [] }),
    ...(hidden.has(timersName) && { timers: [] }),
  };
}

/** Everything at which a link can end. */
function endsOf(cards: readonly Card[]): Set<string> {
  return new Set(cards.flatMap((card) => [card.id, `@${card.group ?? ""}`, ...endsOf(card.parts ?? [])]));
}

function trimCards(cards: readonly Card[], hidden: ReadonlySet<string>, asks: boolean): Card[] {
  const shown = cards.filter((card) => ![nameOf(card), card.title, card.group ?? ""].some((name) => hidden.has(name)));
  return shown.map(({ parts = [], widgets = [], ...card }): Card => {
    // What follows a comma changes during a run, as in "log, t2".
    const hides = (label = ""): boolean => {
      const [name = ""] = label.split(",");
      return [name, `${nameOf(card)}/${name}`, `${card.title}/${name}`].some((form) => hidden.has(form));
    };
    const keptParts = trimCards(parts, hidden, asks), keptWidgets = widgets.flatMap((widget) => trimWidget(widget, hides));
    // A state machine's status would give away a prediction. The renderer hides it only on a card that still has the machine.
    if (asks && card.status && widgets.some(({ kind }) => kind === "states")) card.status = "";
    if (hides("status")) delete card.status;
    if (hides("notes")) delete card.note;
    if (hides("badge")) delete card.badge;
    if (hides("tally")) delete card.tally;
    if (hides("colors")) delete card.ink;
    return { ...card, anonymous: hides("ids"), ...(keptParts.length > 0 && { parts: keptParts }), ...(keptWidgets.length > 0 && { widgets: keptWidgets }) };
  });
}

type Hides = (name: string | undefined) => boolean;

function trimWidget(whole: Widget, hides: Hides): Widget[] {
  if (hides(whole.kind) || hides(whole.name)) return [];
  const widget = trimLines(whole, hides);
  if (!namedLineKinds.includes(widget.kind) || !widget.lines) return [widget];
  const lines = widget.lines.filter((line) => !hides(line.name));
  const height = (widget.height ?? 0) - (widget.lines.length - lines.length);
  // Its text would say that there are no lines yet.
  return height > 0 ? [{ ...widget, lines, height, ...(lines.length === 0 && { text: "" }) }] : [];
}

/** Removes a table's columns or a grid's totals, whose values are the lines' cells, and the notes and colors in the lines. */
function trimLines(widget: Widget, hides: Hides): Widget {
  const { columns, totals, lines } = widget, isTable = widget.kind === "table";
  const headings = isTable ? columns?.map(({ name }) => name) : totals?.map(({ text }) => text);
  const isKept = (_: unknown, i: number): boolean => !hides(headings?.[i]);
  const plain = { ...(hides("notes") && { note: "" }), ...(hides("colors") && { epoch: 0 }) };
  return {
    ...widget,
    ...(isTable && columns && { columns: columns.filter(isKept) }),
    ...(totals && { totals: totals.filter(isKept) }),
    ...(lines && { lines: lines.map((line) => ({
      ...line,
      ...plain,
      cells: line.cells.filter(isKept),
      ...(line.chips && { chips: line.chips.map((chip) => ({ ...chip, ...plain })) }),
    })) }),
  };
}
