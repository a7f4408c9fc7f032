// Matches a search of the palette with its entries, and with its notes about the parts that it doesn't have.

export interface Entry {
  readonly kind: string;
  /** Its label, and other words that find it. */
  readonly text: string;
}

export interface Note {
  readonly terms: readonly string[];
  /** The kind of the entry that is most like the missing part, or "". */
  readonly nearest: string;
}

const mostNotes = 2;

const singular = (word: string): string => (word.length > 3 ? word.replace(/s$/, "") : word);
const wordsOf = (text: string): string[] => text.toLowerCase().split(/[^\p{L}\p{N}]+/u).filter(Boolean).map(singular);

/** What a query finds. Of these, the first that finds anything counts: a missing part's whole name, as in "aws s3"; the start of an
 * entry's words; the start of a missing part's name; and one whole word of an entry, as in "kafka cluster". */
export function search<E extends Entry, N extends Note>(query: string, entries: readonly E[], notes: readonly N[]): { entries: E[]; notes: N[] } {
  const typed = wordsOf(query);
  const isNamed = (term: string): boolean => wordsOf(term).every((word) => typed.includes(word));
  const isStarted = (text: string): boolean => typed.every((start) => wordsOf(text).some((word) => word.startsWith(start)));
  const substitutes = (fits: (term: string) => boolean): { entries: E[]; notes: N[] } => {
    const found = notes.filter((note) => note.terms.some(fits)).slice(0, mostNotes);
    return { entries: entries.filter((entry) => found.some((note) => note.nearest === entry.kind)), notes: found };
  };
  const results = [
    substitutes(isNamed),
    { entries: entries.filter((entry) => isStarted(entry.text)), notes: [] },
    substitutes(isStarted),
    { entries: entries.filter((entry) => wordsOf(entry.text).some((word) => typed.includes(word))), notes: [] },
  ];
  return results.find((result) => result.entries.length + result.notes.length > 0) ?? { entries: [], notes: [] };
}
