// Reads a design from a file, however an editor has saved it.

import * as Say from "../../../base/words/design-page";

/** Twenty boxes take about 4 kB. */
const maxKB = 256;

/** Without a byte order mark, UTF-16 shows in the zero byte of its first character, which is ASCII in any design. */
function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || (first && second === 0)) return "utf-16le";
  return (first === 0xfe && second === 0xff) || (first === 0 && second) ? "utf-16be" : "utf-8";
}

/** Rejects with a sentence for the reader. */
export async function readDesign(file: File): Promise<string> {
  if (file.size > maxKB * 1000) throw new Error(Say.tooLarge(file.name, maxKB));
  const buffer = await file.arrayBuffer().catch(() => undefined);
  if (!buffer) throw new Error(Say.unreadable(file.name));
  const bytes = new Uint8Array(buffer);
  const text = new TextDecoder(encodingOf(bytes)).decode(bytes).replace(/\r\n?/g, "\n");
  if (text.includes("\0")) throw new Error(Say.notText(file.name));
  if (!text.trim()) throw new Error(Say.emptyFile(file.name));
  return text;
}
