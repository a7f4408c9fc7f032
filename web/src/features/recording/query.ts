// Turns a search into a pattern.

import { escaped } from "../../base/syntax/patterns";

const isNumber = (word: string): boolean => /^\d/.test(word);

/**
 * The pattern ignores case and the punctuation between words, and matches only whole numbers. A word before a number may have a
 * short ending. So "order 5" finds order=5, /orders/5 and {"order_id":5}, but not "order 51". It has one group, the whole match.
 * An empty search has no pattern.
 */
export function patternOf(query: string): RegExp | undefined {
  const text = query.trim(), words = text.match(/\p{L}+|\p{N}+/gu);
  if (!text) return undefined;
  const ending = (next = ""): string => (isNumber(next) ? "[\\p{L}_]{0,3}" : "");
  const source = words?.map((word, i) => (isNumber(word) ? `(?<!\\d)${word}(?!\\d)` : word + ending(words[i + 1]))).join("[^\\p{L}\\p{N}]*");
  return new RegExp(`(${source ?? escaped(text)})`, "iu");
}
