// Recovers the text of a <pre slot="text"> that a Markdown renderer has processed. Without a blank line before the <pre>, Markdown
// takes the text's first blank line as the end of the HTML, and renders the rest: indented lines become code blocks, comments become
// headings, and other lines become paragraphs.

import { dedent } from "./own-text";

const indentStep = "    ";

/** The original text; undefined if the renderer has dropped something that changes its meaning. */
export function unrender(pre: Element): string | undefined {
  let text = "";
  for (const node of pre.childNodes) {
    const source = node instanceof Element ? sourceOf(node) : node instanceof Text ? node.data : "";
    if (source === undefined) return undefined;
    text = node instanceof Element ? `${text.trimEnd()}\n\n${source.trimEnd()}` : text + source;
  }
  text = dedent(text);
  if (!/^\s*class /m.test(text)) return text;
  // Directly under a paragraph, "====" is the underline of a heading, and disappears. So does an indentation of less than four spaces.
  return (/^\s*cluster /m.test(text) && !/^====/m.test(text)) || /^ {1,3}\S/m.test(text) ? undefined : text;
}

function sourceOf(block: Element): string | undefined {
  const code = block.matches("pre") ? block : block.querySelector("pre"), level = /^h([1-6])$/.exec(block.localName)?.[1];
  if (code) return code.textContent.replace(/^(?=.)/gm, indentStep);
  // VitePress ends a heading with a link that holds a zero-width space. Some renderers curl quotes.
  const text = block.textContent.replaceAll("\u200b", "").replace(/[“”]/g, '"').replace(/[‘’]/g, "'");
  if (level) return text.trim().includes("\n") ? undefined : `${"#".repeat(Number(level))} ${text}`;
  return block.matches("p") && !block.querySelector("em, strong, code, a") ? reindent(text.split("\n")) : undefined;
}

/** A paragraph loses its indentation. That of classes and methods is certain, but the end of any other block is not. */
function reindent(lines: readonly string[]): string | undefined {
  const restored: string[] = [];
  let depth = 0, inClass = false;
  for (const line of lines.map((l) => l.trim())) {
    const opens = /^(\w+)\b[^#]*:\s*(#.*)?$/.exec(line)?.[1];
    if (opens === "class" || line === "====") [depth, inClass] = [0, opens === "class"];
    else if (opens === "def" && !/\(\s*self\b/.test(line)) depth = 0;
    else if (opens === "def" && inClass) depth = 1;
    else if (opens) return undefined;
    restored.push(indentStep.repeat(depth) + line);
    if (opens) depth++;
  }
  return restored.join("\n");
}
