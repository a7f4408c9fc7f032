// Names exported files, and saves them.

import { h } from "../../base/dom/dom";

/** Joins the parts into a name that is safe on any file system: "raft/leader-crash" and "otlp" give "raft-leader-crash-otlp". */
export function fileName(parts: readonly string[], extension: string): string {
  return `${parts.join("-").match(/[\p{L}\p{N}]+/gu)?.join("-") ?? "run"}.${extension}`;
}

export function download(name: string, content: Blob): void {
  const url = URL.createObjectURL(content);
  h("a", { href: url, download: name }).click();
  // The browser reads the blob after the click.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
