/** Formats a join code in two groups, such as "KHD 472M". */
export const codeInGroups = (code: string): string => `${code.slice(0, 3)} ${code.slice(3)}`;
