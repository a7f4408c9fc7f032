// Draws a stage's thumbnail: the cards or the group that its protocol names, at their real size, or else the topology as icons.

import type { Card, Stage, Widget } from "../../base/bridge/schema";
import type { Scene } from "../../model/view/scene";
import { cardSize, drawCard, painterOf } from "./card";
import { sum } from "./geometry";
import { logWindows } from "./logs";
import { nodeOf } from "./nodes";
import { Pen, widthOf } from "./pen";
import { StageView } from "./stage-view";

const padding = 10, gap = 8;

/** The widget that says most about a card. */
function mainWidget(card: Card): Widget | undefined {
  const all = [...(card.widgets ?? []), ...(card.parts ?? []).flatMap((p) => p.widgets ?? [])];
  return all.find((w) => w.kind !== "facts" && w.kind !== "meter" && w.kind !== "text") ?? all[0];
}

/** A widget without its unused lines, and without those that don't fit a height. */
function trimmed(w: Widget, height: number, width?: number): Widget {
  if (!w.height || w.kind === "queue") return w;
  let n = Math.max(1, w.lines?.length ?? 0);
  // A graph needs all its vertices, so it is scaled down instead.
  if (w.kind === "graph") return { ...w, height: n };
  while (n > 1 && painterOf(w).size({ ...w, height: n }, false, width).height > height) n--;
  return { ...w, height: n, more: 0, ...(w.lines && { lines: w.lines.slice(0, n) }) };
}

function drawWidgets(pen: Pen, cards: readonly Card[], width: number, height: number): void {
  const room = height - 2 * padding, windows = logWindows(cards), shown: [Card, Widget, number][] = [];
  for (const card of cards) {
    const main = mainWidget(card), left = room - sum(shown.map(([, , h]) => h + gap)), widget = main && trimmed(main, Math.max((left + gap) / (cards.length - shown.length) - gap, 40));
    const h = widget ? painterOf(widget).size(widget, false, width - 2 * padding).height : Infinity;
    if (widget && (h <= left || !shown.length)) shown.push([card, widget, h]);
  }
  const named = shown.length > 1 && shown.every(([c]) => !/[@/]/.test(c.id)), left = padding + (named ? Math.max(...shown.map(([c]) => widthOf(c.id, "t-s t-b"))) + 8 : 0);
  let y = Math.round((height - sum(shown.map(([, , h]) => h + gap)) + gap) / 2);
  for (const [card, widget, h] of shown) {
    if ((widget.kind === "graph" || widget.kind === "grid") && h > room) {
      pen.root.setAttribute("transform", `translate(${padding} ${padding}) scale(${(room / h).toFixed(2)})`);
      return painterOf(widget).draw(pen, widget, ((width - 2 * padding) * h) / room, { axis: false, windows });
    }
    if (named) pen.text("t-s t-b", padding, y + 14, card.id);
    painterOf(widget).draw(pen.group("", left, y), widget, width - padding - left, { axis: false, windows });
    y += h + gap;
  }
}

/** A card with as many of its last widgets as fit a size. */
function shortened(card: Card, width: number, height: number): Card {
  const widgets = card.widgets ?? [];
  return widgets.length > 1 && cardSize(card, false, width).height > height ? shortened({ ...card, widgets: widgets.slice(1) }, width, height) : card;
}

/** Draws a part of a diagram: its grid with several columns if it has one, and otherwise the last cards that fit side by side. */
function drawDiagram(pen: Pen, cards: readonly Card[], { frame, width, height }: Scene & { height: number }): void {
  const context = { axis: false, windows: logWindows([]) }, across = width - gap, down = height - gap;
  const place = (w: number, h: number): void => pen.root.setAttribute("transform", `translate(${Math.round((width - w) / 2)} ${Math.round((height - h) / 2)})`);
  const grid = cards.flatMap((c) => c.widgets ?? []).find((w) => w.kind === "grid" && w.lines && w.columns?.length !== 1);
  if (grid) {
    const { totals: _, ...bare } = grid, widget = trimmed({ ...bare, tall: false }, down, across);
    place(across, painterOf(widget).size(widget, false, across).height);
    return painterOf(widget).draw(pen, widget, across, context);
  }
  const least = Math.max(...cards.map((c) => cardSize(c, false).min)), last = cards.slice(-Math.max(1, Math.floor((across + gap) / (least + gap))));
  const w = Math.floor(Math.min((across + gap) / last.length - gap, Math.max(...last.map((c) => cardSize(c, false).want))));
  const shown = last.map((c) => shortened(c, w, down)), h = Math.max(...shown.map((c) => cardSize(c, false, w).height));
  place(shown.length * (w + gap) - gap, h);
  shown.forEach((card, i) => {
    const crashed = frame.nodes.find((n) => n.id === nodeOf(card.id))?.flags?.filter((f) => f === "crashed") ?? [];
    drawCard(pen.group("", i * (w + gap)), card, { x: 0, y: 0, w, h }, crashed, context);
  });
}

/** Returns the thumbnail of a scene's stage, at the scene's width and height. */
export function thumbnail(scene: Scene & { height: number }, stage: Stage): SVGGElement {
  const cards = stage.cards.flatMap((c) => [c, ...(c.parts ?? [])]), named = stage.thumbnail.flatMap((id) => cards.find((c) => c.id === id && mainWidget(c)) ?? []);
  const members = stage.cards.filter((c) => stage.thumbnail.includes(`@${c.group}`)), group = stage.groups?.find((g) => g.name === members[0]?.group);
  const asGroup = group?.ring || group?.tiles || members.length > 7, view = new StageView(), picked = named.length ? named : asGroup ? [] : members.filter(mainWidget);
  if (picked.length && !asGroup) {
    view.root.replaceChildren();
    if (stage.rows) drawDiagram(new Pen(view.root), picked, scene);
    else drawWidgets(new Pen(view.root), picked, scene.width, scene.height);
  } else {
    const only = asGroup ? { ...stage, cards: members } : stage;
    for (const _ of view.steps({ ...scene, detail: "icons", flying: [], width: scene.width - 8 }, only));
    // A topology that is too tall even as icons is scaled down. It has no text.
    const scale = Math.min(1, scene.height / view.height);
    view.root.setAttribute("transform", `translate(${Math.round(4 + ((1 - scale) * scene.width) / 2)} 0) scale(${scale.toFixed(2)})`);
  }
  return view.root;
}
