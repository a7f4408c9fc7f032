// The text form of a graph widget.

const marks: Readonly<Record<string, string>> = { committed: "committed", doubt: "in doubt", undone: "failed", locked: "locked", lost: "lost" };

export const Words = { marks, empty: "empty" } as const;

export const edge = (from: string, to: string, label: string): string => `${from} to ${to}${label && ` (${label})`}`;
export const edges = (list: string): string => `edges: ${list}`;
export const cycle = (list: string): string => `cycle: ${list}`;
export const more = (n: number): string => `+${n} more`;
