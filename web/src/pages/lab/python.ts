// Python for the editor: highlighting, comments and indentation. @codemirror/lang-python would add a completion engine that we don't use.

import { HighlightStyle, indentService, indentUnit, LRLanguage, syntaxHighlighting } from "@codemirror/language";
import type { Extension } from "@codemirror/state";
import { tags } from "@lezer/highlight";
import { parser } from "@lezer/python";

const indentWidth = 4;

/** Indents like the previous line: one level more after a colon or an open bracket, and one less after a statement that ends a block. */
const indentation = indentService.of((context, pos) => {
  let line = context.lineAt(pos, -1);
  if (line.from === pos && !context.simulatedBreak && pos > 0) line = context.lineAt(pos - 1, -1);
  const depth = context.lineIndent(line.from, -1), code = line.text.replace(/#[^"']*$/, "").trim();
  if (/[:([{]$/.test(code)) return depth + indentWidth;
  return /^(return|pass|break|continue)\b/.test(code) ? Math.max(0, depth - indentWidth) : depth;
});

export const python: Extension = [
  LRLanguage.define({ parser, languageData: { commentTokens: { line: "#" } } }),
  indentUnit.of(" ".repeat(indentWidth)),
  indentation,
  syntaxHighlighting(HighlightStyle.define([
    { tag: [tags.keyword, tags.modifier], class: "keyword" },
    { tag: [tags.string, tags.number, tags.bool, tags.null], class: "literal" },
    { tag: tags.function(tags.variableName), class: "call" },
    { tag: tags.comment, class: "comment" },
  ])),
];
