// Quotes typed text for an action line.

const hex = (code: number, digits: number): string => code.toString(16).padStart(digits, "0");

function escaped(char: string): string {
  const code = char.codePointAt(0) ?? 0;
  if (char === '"' || char === "\\") return `\\${char}`;
  // Half of a surrogate pair is not a character, and the engine would refuse its escape.
  if (code >= 0xd800 && code <= 0xdfff) return "\\ufffd";
  return code > 0xffff ? `\\U${hex(code, 8)}` : `\\u${hex(code, 4)}`;
}

/** Returns text as one word of an action line: a Go string literal in printable ASCII. */
export const quote = (text: string): string => `"${text.replace(/["\\]|[^ -~]/gu, escaped)}"`;
