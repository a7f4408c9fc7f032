// The topic map. Without this script, the page is an outline that lists each stop with its description, its related stops and an example
// run. The script reduces it to rows of names, with the selected stop's details alongside and connectors to its prerequisites and
// dependents. For screen readers it remains an outline with one stop expanded at a time.

import { roundedPath, route, type Point } from "../pages/map/connectors";

const chart = document.querySelector<HTMLElement>(".ql-chart");
const views = [...document.querySelectorAll<HTMLElement>(".ql-chart > .view")];
const viewTabs = [...document.querySelectorAll<HTMLAnchorElement>(".ql-chart > .ql-seg > a")];

const nameOf = (stop: Element): HTMLAnchorElement | null => stop.querySelector(".name");
const stopsOf = (view: Element | undefined): HTMLElement[] => [...(view?.querySelectorAll<HTMLElement>("li:not(.to-come)") ?? [])];
const viewOf = (stop: Element): HTMLElement | undefined => views.find((v) => v.contains(stop));

let selected: HTMLElement | undefined;
/** The last selected stop in each view, restored when the reader returns to that view. */
const last = new Map<HTMLElement | undefined, HTMLElement>();

const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
svg.setAttribute("aria-hidden", "true");

/** Draws connectors from the selected stop to its related stops in the same view. */
function drawConnectors(): void {
  svg.replaceChildren();
  const view = selected && viewOf(selected);
  // In the single-column layout, the details appear inline and there are no connectors.
  if (!selected || !view || getComputedStyle(svg).display === "none") return;
  view.append(svg);
  const box = view.getBoundingClientRect();
  const at = (stop: Element): Point => {
    const mark = (stop.querySelector(".ql-stop") ?? stop).getBoundingClientRect();
    return [mark.left + mark.width / 2 - box.left, mark.top + mark.height / 2 - box.top];
  };
  for (const how of ["carries", "on"]) {
    for (const link of selected.querySelectorAll<HTMLAnchorElement>(`.${how} a`)) {
      const other = document.getElementById(link.hash.slice(1));
      if (!other || !view.contains(other)) continue;
      const path = document.createElementNS(svg.namespaceURI, "path") as SVGPathElement;
      path.setAttribute("class", how);
      path.setAttribute("d", roundedPath(how === "on" ? route(at(other), at(selected)) : route(at(selected), at(other))));
      svg.append(path);
    }
  }
}

/** Keeps the details card in the viewport while scrolling. */
function positionCard(): void {
  const view = selected && viewOf(selected), card = selected?.querySelector<HTMLElement>(".what");
  if (!chart || !view || !card) return;
  const box = view.getBoundingClientRect();
  chart.style.setProperty("--beside", `${Math.max(0, Math.min(12 - box.top, box.height - card.offsetHeight))}px`);
}

/** Selects a stop: shows its view and its details. */
function select(stop: HTMLElement, focus = false): void {
  const view = viewOf(stop), name = nameOf(stop);
  if (!chart || !view || !name) return;
  for (const [i, v] of views.entries()) {
    v.hidden = v !== view;
    if (v === view) viewTabs[i]?.setAttribute("aria-current", "page");
    else viewTabs[i]?.removeAttribute("aria-current");
  }
  for (const other of stopsOf(view)) {
    const on = other === stop, link = nameOf(other);
    other.classList.toggle("chosen", on);
    link?.setAttribute("aria-expanded", String(on));
    // The map is a single tab stop, navigated with the arrow keys.
    if (link) link.tabIndex = on ? 0 : -1;
  }
  const near = new Set([...stop.querySelectorAll<HTMLAnchorElement>(".on a, .carries a")].map((a) => a.hash));
  for (const other of stopsOf(view)) other.classList.toggle("near", near.has(`#${other.id}`));
  if (selected !== stop) selected?.classList.remove("chosen");
  selected = stop;
  last.set(view, stop);
  positionCard();
  if (focus) {
    name.focus({ preventScroll: true });
    name.scrollIntoView({ block: "nearest" });
  }
  drawConnectors();
}

/** Selects a stop on the user's behalf, and updates the URL. */
function navigateTo(stop: HTMLElement | undefined): void {
  if (!stop) return;
  select(stop, true);
  history.replaceState(null, "", `#${stop.id}`);
}

/** The stop that a navigation key leads to: along the row, or the nearest one in the row above or below. */
function neighbor(stop: HTMLElement, key: string): HTMLElement | undefined {
  const all = stopsOf(viewOf(stop)), i = all.indexOf(stop);
  if (key === "ArrowLeft") return all[i - 1];
  if (key === "ArrowRight") return all[i + 1];
  if (key === "Home") return all[0];
  if (key === "End") return all.at(-1);
  if (key !== "ArrowUp" && key !== "ArrowDown") return undefined;
  const down = key === "ArrowDown" ? 1 : -1, from = stop.getBoundingClientRect();
  let best: HTMLElement | undefined, least = Infinity;
  for (const other of all) {
    const to = other.getBoundingClientRect(), rows = (to.top - from.top) * down;
    const distance = rows * 10 + Math.abs(to.left - from.left);
    if (rows > 1 && distance < least) [best, least] = [other, distance];
  }
  return best;
}

const isPlainClick = (e: MouseEvent): boolean => e.button === 0 && !e.metaKey && !e.ctrlKey && !e.shiftKey && !e.altKey;

function serve(map: HTMLElement): void {
  map.classList.add("drawn");
  for (const view of views) {
    for (const stop of stopsOf(view)) nameOf(stop)?.setAttribute("role", "button");
  }
  map.addEventListener("click", (e) => {
    const link = e.target instanceof Element && isPlainClick(e) ? e.target.closest("a") : null;
    if (!link) return;
    const tab = viewTabs.indexOf(link), answer = link.closest(".panel") !== null;
    const own = link.classList.contains("name") ? link.closest("li") : undefined;
    // A search result that is on the map is selected there instead of opened.
    const named = answer ? views.flatMap(stopsOf).find((s) => nameOf(s)?.pathname === link.pathname) : undefined;
    const related = link.pathname === location.pathname && link.hash ? document.getElementById(link.hash.slice(1)) : null;
    const to = tab >= 0 ? (last.get(views[tab]) ?? stopsOf(views[tab])[0]) : (own ?? named ?? (link.closest(".what") ? related : undefined));
    if (!to) return;
    e.preventDefault();
    navigateTo(to);
  });
  map.addEventListener("keydown", (e) => {
    const link = e.target instanceof HTMLAnchorElement && e.target.classList.contains("name") ? e.target : null, stop = link?.closest("li");
    if (!link || !stop || e.metaKey || e.ctrlKey || e.altKey) return;
    if (e.key === " ") link.click();
    const to = neighbor(stop, e.key);
    if (to) navigateTo(to);
    if (to || e.key === " ") e.preventDefault();
  });
  const named = (): HTMLElement | undefined => {
    const there = document.getElementById(location.hash.slice(1));
    return there?.matches("li:not(.to-come)") ? there : there?.matches(".view") ? stopsOf(there)[0] : undefined;
  };
  addEventListener("hashchange", () => {
    const to = named();
    if (to) select(to, true);
  });
  // By default, select the first lesson that is not done.
  const all = stopsOf(views[0]), first = named() ?? all.find((s) => !s.querySelector("[data-state=done]")) ?? all[0] ?? stopsOf(views[1])[0];
  if (first) select(first);
  addEventListener("scroll", positionCard, { passive: true });
  new ResizeObserver(drawConnectors).observe(map);
  void document.fonts.ready.then(drawConnectors);
}

if (chart) serve(chart);
