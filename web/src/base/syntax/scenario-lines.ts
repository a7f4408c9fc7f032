// Helpers for parsing scenario lines.

/** Splits an action line into words. Quoted text is one word. */
export function words(line: string): string[] {
  return line.match(/(?:[^\s"]+|"(?:[^"\\]|\\.)*")+/g) ?? [];
}

export const value = (all: readonly string[], key: string): string | undefined =>
  all.find((w) => w.startsWith(`${key}=`))?.slice(key.length + 1);

/** Quotes a value for a scenario line if it would not parse as one word. */
export function quoted(text: string): string {
  return /^[^\s"#=|\\]+$/.test(text) ? text : JSON.stringify(text);
}
