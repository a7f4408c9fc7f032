// Makes a lesson whose scripts have failed look as it does without scripts. Otherwise it would go on hiding what they were to reveal.
// The root has data-scripted until then, and the lesson's script gives its article data-served.

import type { QuorumLab } from "../../assembly/element/quorum-lab";

document.documentElement.toggleAttribute("data-scripted", true);

// By now, each module has run or has failed.
addEventListener("DOMContentLoaded", () => {
  const article = document.querySelector("[data-lesson]:not([data-served])");
  if (!article) return;
  document.documentElement.removeAttribute("data-scripted");
  for (const rule of [...document.styleSheets].flatMap((sheet) => [...sheet.cssRules])) {
    if (rule instanceof CSSMediaRule) rule.media.mediaText = rule.media.mediaText.replace(/\(scripting: ?none\)/, "(min-width: 0)");
  }
  for (const spread of article.querySelectorAll<HTMLElement>("ql-spread")) spread.dataset["place"] = "inline";
  // A figure may still come alive, and would wait for the lesson's script to open its gate.
  const ungate = (): void => article.querySelectorAll<QuorumLab>("quorum-lab").forEach((lab) => lab.conductor?.gate());
  article.addEventListener("ql-alive", ungate);
  ungate();
});
