// Combines two people's changes to a design, if one of them has only moved boxes and notes.

import type { DesignDescription } from "../../../base/bridge/schema";
import type { Asks } from "../../../base/bridge/ask";
import { askSystem } from "../ask";
import { placing, type Point } from "../description";
import type { Design } from "../design";

const placed = ({ components, notes }: DesignDescription): Map<string, Point | null> => new Map([...components, ...notes].map((c) => [c.name, c.position]));
const content = ({ run, title, notes }: DesignDescription): string => JSON.stringify([run.trimEnd(), title, notes.map((n) => [n.name, n.text])]);

/** The new positions, if they are all that has changed. */
function moves(from: DesignDescription, to: DesignDescription): [string, Point][] | undefined {
  if (content(from) !== content(to)) return undefined;
  const before = placed(from), changed = [...placed(to)].filter(([name, at]) => JSON.stringify(at) !== JSON.stringify(before.get(name)));
  return changed.every((c): c is [string, Point] => c[1] !== null) ? changed : undefined;
}

/** Returns undefined if both changed more than positions, or if a text has an error. */
export async function merged(engine: Asks, design: Design, base: string, mine: string, theirs: string): Promise<string | undefined> {
  const describe = (text: string): Promise<DesignDescription> => askSystem(engine, `describe\n${text}`);
  try {
    const [was, my, their] = await Promise.all([describe(base), describe(mine), describe(theirs)]);
    const own = moves(was, my), moved = own ?? moves(was, their), [text, into] = own ? [theirs, their] : [mine, my];
    const kept = moved?.filter(([name]) => placed(into).has(name));
    return kept && (kept.length ? (await design.edited(text, placing(kept))).text : text);
  } catch {
    return undefined;
  }
}
