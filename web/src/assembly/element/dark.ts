// Dark mode detection for browsers without light-dark(): Safari before 17.5 and Chrome before 123. Elsewhere, the styles follow the page's
// color-scheme on their own.

const system = matchMedia("(prefers-color-scheme: dark)");

/** Keeps a figure's data-dark attribute in sync with the page's color scheme. */
export function trackDarkMode(lab: HTMLElement, shadow: ShadowRoot): void {
  const update = (): void => {
    const probe = document.createElement("i");
    probe.style.color = "canvastext";
    shadow.append(probe);
    // "rgb(255, 255, 255)" on a dark page.
    lab.toggleAttribute("data-dark", Number.parseInt(getComputedStyle(probe).color.slice(4), 10) > 127);
    probe.remove();
  };
  update();
  system.addEventListener("change", update);
  const page = new MutationObserver(update);
  for (const e of [document.documentElement, document.body, lab]) page.observe(e, { attributes: true });
}
