// The theme follows the system unless the reader has chosen one. This runs before the first paint, to avoid a flash.

import { Words } from "../../base/words/player";
import * as Say from "../../base/words/player";
type Theme = "light" | "dark";

const storageKey = "ql-theme";
const root = document.documentElement;
const system = matchMedia("(prefers-color-scheme: dark)");

// If storage is blocked, a choice applies only to the current page.
function loadTheme(): Theme | undefined {
  try {
    const t = localStorage.getItem(storageKey);
    return t === "light" || t === "dark" ? t : undefined;
  } catch {
    return undefined;
  }
}

function saveTheme(theme: Theme | undefined): void {
  try {
    if (theme) localStorage.setItem(storageKey, theme);
    else localStorage.removeItem(storageKey);
  } catch {
    // This page shows the choice, and the next one follows the system.
  }
}

let chosen = loadTheme();

function apply(): void {
  if (chosen) root.dataset["theme"] = chosen;
  else delete root.dataset["theme"];
  for (const b of document.querySelectorAll<HTMLElement>("[data-theme-switch]")) {
    b.setAttribute("aria-label", Say.theme(chosen ?? Words.followsTheSystem));
  }
}

apply();

document.addEventListener("DOMContentLoaded", apply);
// After a return from the back/forward cache, the theme may have been changed on another page.
addEventListener("pageshow", (e) => {
  if (!e.persisted) return;
  chosen = loadTheme();
  apply();
});
document.addEventListener("click", (e) => {
  if (!(e.target instanceof Element) || !e.target.closest("[data-theme-switch]")) return;
  const shown = chosen ?? (system.matches ? "dark" : "light");
  const other: Theme = shown === "dark" ? "light" : "dark";
  // Switching back to the system's theme clears the choice.
  chosen = other === (system.matches ? "dark" : "light") ? undefined : other;
  saveTheme(chosen);
  apply();
});
