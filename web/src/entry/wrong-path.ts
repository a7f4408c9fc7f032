// Replaces an exported page with an explanation if it is opened from a disk or at another path than it was written for. No other
// file of the site would load then, so server/internal/program/staticsite puts this script inside every page.

import * as Say from "../base/words/wrong-path";
import { Words } from "../base/words/wrong-path";

/** The site's base path, and the page's path within the site. Neither ends in a slash; 404.html has no path. */
const { base = "", path } = document.currentScript?.dataset ?? {};

/** Replaces the page. `served` is the path at which a host serves the site. */
function explain(title: string, why: string, advice: string, command: string, served?: string): void {
  const element = (tag: string, textContent = ""): HTMLElement => Object.assign(document.createElement(tag), { textContent });
  const head = element("head"), body = element("body"), code = element("pre", command);
  head.append(element("title", title), ...document.querySelectorAll("meta"));
  body.append(element("h1", title), element("p", why), element("p", advice), code);
  body.style = "font:1rem/1.5 system-ui,sans-serif;max-width:42rem;margin:3rem auto;padding:0 1rem";
  code.style = "white-space:pre-wrap;overflow-wrap:anywhere;padding:1rem;background:#8882";
  // window.stop() would be quicker, but then Chromium never paints the page.
  const root = document.documentElement;
  root.style = "color-scheme:light dark;visibility:hidden";
  addEventListener("DOMContentLoaded", () => {
    // Without an icon, a browser requests /favicon.ico. The page's policy allows only the site's own.
    const icon = document.querySelector("link[rel=icon]");
    if (icon && served !== undefined) {
      icon.setAttribute("href", served + icon.getAttribute("href")?.slice(base.length));
      head.append(icon);
    }
    root.replaceChildren(head, body);
    root.style.visibility = "";
  });
}

const here = location.pathname.replace(/\/(index\.html)?$/, "");
if (location.protocol === "file:") {
  explain(Words.fromDisk, Words.noFiles, base ? Words.previewCopy : Words.previewHere, base ? Words.serveCopy : Words.serve);
} else if (path !== undefined && here.endsWith(path)) {
  const served = here.slice(0, here.length - path.length);
  // Some hosts redirect every URL to lowercase.
  if (served.toLowerCase() !== base.toLowerCase()) explain(Words.wrongPath, Say.servedAt(base, served), Words.exportAgain, Say.exportCommand(location.origin + served), served);
}
