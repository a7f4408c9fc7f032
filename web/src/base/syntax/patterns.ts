// Helpers for building regular expressions.

/** The source of a pattern that matches a text literally. RegExp.escape would need Safari 18.2. */
export const escaped = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
