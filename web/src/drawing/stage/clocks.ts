// Texts on cards that advance with the playhead, also between events.

import type { Card } from "../../base/bridge/schema";
import { elapsed } from "../../model/engine/time";

export const hasClock = (card: Card): boolean => card.widgets?.some((w) => w.since !== undefined) ?? false;

/** The card as it reads at time t. */
export function withClocks(card: Card, t: number, playing: boolean): Card {
  if (!card.widgets || !hasClock(card)) return card;
  const widgets = card.widgets.map((w) => (w.since === undefined ? w : { ...w, text: `${w.text ?? ""} ${elapsed(w.since, t, playing)}` }));
  return { ...card, widgets };
}
