// Syntax highlighting for a scenario and the Python program that may come before it.

import { h } from "../base/dom/dom";
import { cutProgram } from "../model/engine/program";

/** One element for each line of the text. errorLine: the number of a line to underline. */
export function highlight(text: string, errorLine = 0): HTMLElement[] {
  const [program, scenario] = cutProgram(text), programLines = program.split("\n").length - (scenario || !program ? 1 : 0);
  return text.split("\n").map((source, i) => {
    const line = h("span", { class: i + 1 === errorLine ? "err" : undefined });
    line.append(...(i < programLines ? tokenizePython : tokenize)(source), "\n");
    return line;
  });
}

const pythonToken = /("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|#.*|\b(?:and|assert|break|class|continue|def|del|elif|else|for|if|in|is|lambda|not|or|pass|return|while)\b)/;

function tokenizePython(line: string): (Node | string)[] {
  return line.split(pythonToken).map((part, i) => (i % 2 ? h("span", { class: part.startsWith("#") ? "c" : /^\w/.test(part) ? "k" : "v" }, part) : part));
}

function* tokenize(line: string): Generator<Node | string> {
  if (/^\s*#/.test(line)) {
    yield h("span", { class: "c" }, line);
    return;
  }
  const verb = /^(\s*(?:at\s+\S+\s+)?[a-z-]+)(.*)$/.exec(line);
  if (!verb) {
    yield line;
    return;
  }
  yield h("span", { class: "k" }, verb[1] ?? "");
  for (const part of (verb[2] ?? "").split(/((?<==)[^\s]+)/)) yield part && /^[\d.]/.test(part) ? h("span", { class: "v" }, part) : part;
}
