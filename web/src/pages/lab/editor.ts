// The labs' editor, for Python.

import { Words } from "../../base/words/lab";
import { CodeEditor } from "./code-editor";
import { python } from "./python";

export class Editor extends CodeEditor {
  constructor(host: HTMLElement, code: string, edited: (code: string) => void, submit: () => void) {
    super(host, code, edited, submit, python, Words.editor);
  }
}
