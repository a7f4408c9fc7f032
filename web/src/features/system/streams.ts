// The traffic on the arrows between a system's boxes.

import type { Stream } from "../../model/engine/run-items";
import type { View } from "../../model/view/view";

type Source = (view: View) => readonly Stream[] | undefined;

/** Wraps a source of streams, so that an arrow counts only what goes its way. Polls and result rows go the other way. */
export function alongArrows(source: Source): Source {
  let from: readonly Stream[] | undefined, result: readonly Stream[] | undefined;
  return (view) => {
    const streams = source(view), { stage } = view.frame;
    if (!stage?.groups?.[0]?.kind) return streams;
    if (streams === from) return result;
    const box = new Map(stage.cards.map((c) => [c.id, `@${c.group}`])), arrows = new Set(stage.links?.map((l) => `${l.from} ${l.to}`));
    from = streams;
    return (result = streams?.map((s) => (arrows.has(`${box.get(s.from)} ${box.get(s.to)}`) ? s : { ...s, requests: 0 })));
  };
}
