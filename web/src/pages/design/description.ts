// A design's errors, title and gestures. A gesture is one line that edits the text: see protocols/compose/edit.

/** The center of a box or a note, in the diagram's own pixels. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** An error in the text. Its line is 0 if it has none. */
export interface Problem {
  readonly line: number;
  readonly text: string;
}

/** The problem that an engine's refusal stands for. The figure comes from another bundle, so instanceof can't recognize one. */
export function problemOf(e: unknown): Problem | undefined {
  return e instanceof Error && "refused" in e && "line" in e ? { line: Number(e.line), text: e.message } : undefined;
}

/** Completes a gesture with a value, which may contain anything. */
export const withValue = (gesture: string, value: string): string => `${gesture} ${JSON.stringify(value)}`;

/** The gesture that places boxes and notes, by their names. */
export const placing = (positions: Iterable<readonly [string, Point]>): string =>
  ["place", ...Array.from(positions, ([name, { x, y }]) => `${name}=${Math.round(x)},${Math.round(y)}`)].join(" ");

export const titleOf = (text: string): string => /^# Title:(.*)$/m.exec(text)?.[1]?.trim() ?? "";
