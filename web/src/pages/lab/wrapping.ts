// Wraps long lines. Indentation has a meaning in Python, so a line continues well to the right of where it starts.

import type { Extension, Range } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";

/** In columns. The extra indentation is not a multiple of 4, so that it doesn't look like a block. */
const extraIndent = 6, maxIndent = 18;

const hangingIndents = EditorView.decorations.compute(["doc"], ({ doc }) => {
  const ranges: Range<Decoration>[] = [];
  let from = 0;
  for (const line of doc.iterLines()) {
    const indent = line.length - line.trimStart().length;
    ranges.push(Decoration.line({ attributes: { style: `--hang: ${Math.min(indent + extraIndent, maxIndent)}ch` } }).range(from));
    from += line.length + 1;
  }
  return Decoration.set(ranges);
});

export const wrapping: Extension = [EditorView.lineWrapping, hangingIndents];
