// Identifies a design's settings across edits.

import type { DesignDescription, DesignSetting } from "../../../base/bridge/schema";

/** The settings by owner and name. Their gestures can't serve as keys, since a load's contain a line number, which edits shift. */
export function settingsOf({ components, connections, loads }: DesignDescription): Map<string, DesignSetting> {
  const named = (owner: string, settings: readonly DesignSetting[]) => settings.map((s) => [`${owner} ${s.name}`, s] as const);
  const routes = loads.map((l) => `${l.visitors} ${l.route}`);
  const earlierLoads = (i: number): number => routes.slice(0, i).filter((route) => route === routes[i]).length;
  return new Map([
    ...components.flatMap((c) => named(c.name, c.settings)),
    ...connections.flatMap((c) => named(`>${c.id}`, c.settings)),
    ...loads.flatMap((l, i) => named(`@${routes[i]} ${earlierLoads(i)}`, l.settings)),
  ]);
}
