/** Joins the parts of a text form, and leaves out the empty ones. */
export const list = (parts: readonly (string | false | 0 | undefined)[], separator = ", "): string => parts.filter(Boolean).join(separator);
