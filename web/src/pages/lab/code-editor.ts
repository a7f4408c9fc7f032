// The code editor. CodeMirror generates styles, which the site's Content Security Policy allows only as a shadow root's adopted sheets.

import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from "@codemirror/commands";
import { bracketMatching } from "@codemirror/language";
import type { Extension } from "@codemirror/state";
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import css from "../../../styles/lab-editor.css";
import { LazyStyles } from "../../base/dom/lazy-styles";
import { marks, setNotes } from "./marks";
import type { Notes } from "./notes";
import { wrapping } from "./wrapping";

/** After Escape, Tab leaves the editor for this long, in ms, unless another key is pressed. */
const leaveMs = 60_000;

/** When Chrome itself replaces several lines, it adds inline styles, and reports each as a violation of the policy. */
const typeOverSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data, isComposing }, view) {
    if (inputType !== "insertText" || data === null || isComposing || view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
    return true;
  },
});

export class CodeEditor {
  readonly #view: EditorView;

  /** Replaces host's content. edited: called after each change. submit: called on Ctrl+Enter or Cmd+Enter. */
  constructor(host: HTMLElement, code: string, edited: (code: string) => void, submit: () => void, language: Extension, label: string) {
    const root = host.attachShadow({ mode: "open" });
    this.#view = new EditorView({
      root, parent: root, doc: code,
      extensions: [
        lineNumbers(), history(), bracketMatching(), highlightSpecialChars(), language, marks, wrapping, typeOverSelection,
        keymap.of([
          { key: "Escape", run: (view) => (view.setTabFocusMode(leaveMs), true) },
          { key: "Mod-Enter", run: () => (submit(), true) },
          ...defaultKeymap, ...historyKeymap, indentWithTab,
        ]),
        EditorView.contentAttributes.of({ "aria-label": label, "aria-description": host.dataset["keys"] ?? "", tabindex: "0" }),
        EditorView.updateListener.of((update) => update.docChanged && edited(update.state.doc.toString())),
      ],
    });
    new LazyStyles(css).on(this.#view.dom);
    host.replaceChildren();
  }

  destroy(): void {
    this.#view.destroy();
  }

  get focused(): boolean {
    return this.#view.hasFocus;
  }

  focus(): void {
    this.#view.focus();
  }

  /** Replaces all the code, as one step of the undo history. */
  replace(code: string): void {
    this.#view.dispatch({ changes: { from: 0, to: this.#view.state.doc.length, insert: code }, selection: { anchor: 0 }, scrollIntoView: true, annotations: isolateHistory.of("full") });
  }

  /** Like replace, but changes only what differs, so that the cursor and the scroll position stay. */
  update(code: string): void {
    const old = this.#view.state.doc.toString(), shorter = Math.min(old.length, code.length);
    let from = 0, kept = 0;
    while (from < shorter && old[from] === code[from]) from++;
    while (from + kept < shorter && old.at(-1 - kept) === code.at(-1 - kept)) kept++;
    this.#view.dispatch({ changes: { from, to: old.length - kept, insert: code.slice(from, code.length - kept) }, annotations: isolateHistory.of("full") });
  }

  annotate(notes: Notes): void {
    this.#view.dispatch({ effects: setNotes.of(notes) });
  }

  /** Scrolls as many of the lines into view as fit, preferring the earlier ones in the list. The page stays where it is. */
  reveal(lines: readonly number[]): void {
    const view = this.#view, scroller = view.scrollDOM;
    view.requestMeasure({
      read: () => {
        const { scrollTop, clientHeight } = scroller, room = clientHeight - 3 * view.defaultLineHeight;
        let top = Infinity, bottom = -Infinity;
        for (const line of lines) {
          const block = view.lineBlockAt(this.#line(line).from), from = Math.min(top, block.top), to = Math.max(bottom, block.bottom);
          if (top > bottom || to - from <= room) [top, bottom] = [from, to];
        }
        return top < scrollTop || bottom > scrollTop + room ? top - 0.4 * Math.max(0, room - (bottom - top)) : undefined;
      },
      write: (top) => top !== undefined && scroller.scrollTo({ top }),
    });
  }

  /** Puts the cursor at the end of a line. */
  goTo(line: number): void {
    const { to } = this.#line(line);
    this.#view.dispatch({ selection: { anchor: to }, effects: EditorView.scrollIntoView(to, { y: "center" }) });
    this.focus();
  }

  #line(n: number): { from: number; to: number } {
    const { doc } = this.#view.state;
    return doc.line(Math.min(Math.max(n, 1), doc.lines));
  }
}
