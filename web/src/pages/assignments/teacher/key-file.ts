// Saves a teacher link as a small web page. Opening the file and following its link is all it takes to get back in.
// The stored key is not enough, because Safari clears a site's storage after seven days without a visit.

import { h } from "../../../base/dom/dom";
import { download, fileName } from "../../../features/share/download";
import * as Say from "../../../base/words/assign";
import { Words } from "../../../base/words/assign";
import type { About } from "../api";
import { dateValue } from "./deadline";

export function saveKeyFile({ title, due }: About, link: string): void {
  const heading = Say.keyFileTitle(title);
  const body = h("body", {},
    h("h1", {}, heading),
    h("p", {}, Say.due(due)),
    h("p", {}, h("a", { href: link }, Words.openResults)),
    h("p", {}, Words.keyFileNote),
    h("code", {}, link));
  const name = fileName([title, dateValue(due), "teacher", "key"], "html");
  download(name, new Blob([Words.keyFileHead, h("title", {}, heading).outerHTML, body.outerHTML], { type: "text/html" }));
}
