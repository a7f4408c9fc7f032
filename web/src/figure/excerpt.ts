// The part of a long text that a page shows. Laying out a recording of many megabytes would freeze it.

/** Every scenario that an engine accepts has at most this many characters. */
const maxLength = 256 << 10;
const excerptLines = 200, linesBefore = 20;

export interface Excerpt {
  readonly text: string;
  /** The numbers of its first and last line, and of the whole text's last. */
  readonly first: number;
  readonly last: number;
  readonly total: number;
}

export const isLong = (text: string): boolean => text.length > maxLength;

/** The lines around one line. */
export function excerptOf(text: string, line = 1): Excerpt {
  const lines = text.trimEnd().split("\n"), total = lines.length;
  const first = Math.max(1, Math.min(line, total) - linesBefore), last = Math.min(total, first + excerptLines - 1);
  return { text: lines.slice(first - 1, last).join("\n").slice(0, maxLength), first, last, total };
}
