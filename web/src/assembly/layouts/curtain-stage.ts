// The stage behind a curtain. The engine's own could give the fault away, so this one has only what the client knows.

import type { Card, StageLink } from "../../base/bridge/schema";
import { labelOf } from "../../drawing/draw/index";
import type { View } from "../../model/view/view";
import { Words } from "../../base/words/reading";

/** Gives a card to each node of a view that only this client sees. Any other view is returned as it is. */
export function behindCurtain(view: View, client: string | undefined): View {
  const { frame, decl } = view;
  if (client === undefined || !frame.nodes.some(({ id }) => id === client)) return view;
  const cards = frame.nodes.map(({ id, outside, status }): Card => ({
    id,
    title: frame.names?.[id] ?? (outside ? Words.client : Words.server),
    icon: outside ? "client" : "server",
    tier: outside ? 0 : 1,
    status: id === client ? labelOf(decl.statuses, status) : Words.unknown,
  }));
  const links = cards.filter(({ tier }) => tier > 0).map(({ id }): StageLink => ({ from: client, to: id, kind: "data" }));
  return { ...view, frame: { ...frame, stage: { cards, links, thumbnail: [] } } };
}
