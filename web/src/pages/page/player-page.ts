// The page around the player: the header buttons that open its dialogs, and the summary of its run.

import { setText } from "../../base/dom/dom";
import { cutProgram, scripted } from "../../model/engine/program";
import { servePrint } from "./print";
import { startIfDormant, startNamedIncident, type IncidentHost } from "../../features/actions/incident";
import type { Shared } from "../../features/share/menu";
import { number } from "../../base/words/numbers";
import { Words } from "../../base/words/player";
import * as Say from "../../base/words/player";

interface Lab extends HTMLElement {
  openScenario(): unknown;
  openHelp(): unknown;
  openRoom(): unknown;
  toggleExpertTools(): boolean;
  readonly figure?: Shared & IncidentHost & { toggle(): void; readonly current: { readonly untouched: boolean } };
  runAddress(): Promise<string> | undefined;
}

interface Moment {
  protocol: string;
  recording: { test: string; seed: string } | undefined;
  /** Whether the reader has replaced the page's scenario. */
  own: boolean;
  event: number;
  events: number;
  hash: string;
  nodes: number;
  text: string;
  /** The headline that an incident has set. */
  question: string | undefined;
}

function facts(m: Moment): string {
  const seed = m.recording?.seed ?? /^(?:cluster|system) .*\bseed=(\d+)/m.exec(m.text)?.[1];
  return [
    Say.nodes(m.nodes),
    seed ? Say.seed(seed) : "",
    Say.eventOf(number(m.event), number(m.events)),
    Say.trace(m.hash.slice(0, 8)),
  ].filter(Boolean).join(" · ");
}

/** Opens a dialog that depends on the current moment. */
function openPart(lab: Lab, button: HTMLElement, what = button.dataset["opens"]): void {
  const { figure } = lab;
  if (what === "share" && figure) import("../../features/share/menu").then((m) => m.openShare(figure, button)).catch(() => figure.notice.show(Words.partMissing, true));
  if (what === "keys") lab.openHelp();
  if (what === "room") lab.openRoom();
  if (what === "expert") document.querySelector("[data-opens=expert]")?.setAttribute("aria-pressed", String(lab.toggleExpertTools()));
}

/**
 * Starts a sandbox as soon as it is live, with the incident that the URL names. Without one, it waits if the URL asks for a moment or a
 * section, or if the reader prefers reduced motion.
 */
function autoplay(): void {
  const lab = document.querySelector<Lab>("quorum-lab[data-autoplay], quorum-lab[sandbox][controls=full]");
  const name = lab?.getAttribute("controls") === "full" && new URLSearchParams(location.search).get("incident");
  lab?.addEventListener("ql-alive", () => {
    const { figure } = lab, plays = lab.hasAttribute("data-autoplay") && !location.hash && !matchMedia("(prefers-reduced-motion: reduce)").matches;
    if (!figure || lab.hasAttribute("room")) return;
    // A share link has its incidents in it.
    if ((name && !/^#\d+\./.test(location.hash) && startNamedIncident(figure, name)) || !plays) return;
    figure.toggle();
    if (!name) startIfDormant(figure).catch((why: unknown) => figure.failed(why as Error));
  }, { once: true });
}

/** Follows a link such as /play/raft#wrong to that section of the Scenarios tab. */
function forwardAnchor(): void {
  const tab = document.querySelector<HTMLAnchorElement>("a[data-anchors]");
  if (tab?.dataset["anchors"]?.split(" ").includes(location.hash.slice(1).replace(/-heading$/, ""))) location.replace(tab.href + location.hash);
}

/** Keeps the page's headline in step with the incidents. */
function followQuestion(): void {
  const headline = document.getElementById("question"), original = headline?.textContent ?? "";
  document.addEventListener("ql-moment", (e) => {
    const { question = original, own } = (e as CustomEvent<Moment>).detail;
    if (headline && !own && headline.textContent !== question) headline.textContent = question;
  });
}

/** The code of a room that this tab has left open: "ql-class" for a class, "ql-hosting" for a room on a page. */
function leftOpen(key: string): string | null {
  try {
    return sessionStorage.getItem(key);
  } catch {
    return null;
  }
}

/** Joins the room that the URL names, or offers a way to the room that this tab has left. */
function serveRoom(): void {
  const lab = document.querySelector<Lab>(".ql-title ~ main > quorum-lab[controls=full], quorum-lab[data-main]"), code = new URLSearchParams(location.search).get("room"), hosted = leftOpen("ql-hosting");
  if (!lab) return;
  if (code && lab.hasAttribute("room")) import("../../assembly/room/arrival").then((m) => m.arrive(code, lab)).catch(() => lab.figure?.notice.show(Words.partMissing, true));
  else if (hosted) void import("../../assembly/room/bring-along").then((m) => m.offerToBring(hosted, lab));
}

/** Without its script, the home page's story is text beside a picture. */
function serveStory(): void {
  const story = document.querySelector<HTMLElement>(".ql-tale");
  if (story) import("./home-story").then((m) => m.tell(story), () => story.firstElementChild?.toggleAttribute("data-failed", true));
}

export function servePage(): void {
  let shown = false, pendingOpen: (() => void) | undefined;
  forwardAnchor();
  servePrint();
  autoplay();
  followQuestion();
  serveRoom();
  serveStory();
  if (document.querySelector("[data-join], [data-room], [data-rooms]")) void import("../../assembly/room/entrance").then((m) => m.entrance());
  if (document.querySelector("[data-start-class]")) void import("./start-button").then((m) => m.serve());
  document.addEventListener("click", (e) => {
    const button = e.target instanceof Element ? e.target.closest<HTMLElement>("[data-opens]") : null;
    const lab = button && document.querySelector<Lab>("quorum-lab");
    if (!lab) return;
    if (button.dataset["opens"] === "scenario") lab.openScenario();
    // The other dialogs must wait for the first render.
    else if (shown) openPart(lab, button);
    else pendingOpen = () => openPart(lab, button);
  });
  // The design canvas has its own Share menu, which leads to the player's.
  document.addEventListener("ql-share", ({ target }) => {
    const lab = document.querySelector<Lab>("quorum-lab");
    if (lab && target instanceof HTMLElement) openPart(lab, target, "share");
  });
  if (leftOpen("ql-class") && !document.querySelector("quorum-lab[room]") && document.querySelector("html:not([data-static]) [data-opens=room]")) void import("./class-code").then((m) => m.showClassCode());
  const box = document.getElementById("embedding");
  box?.addEventListener("toggle", (e) => {
    const lab = document.querySelector<Lab>("quorum-lab");
    if (lab && (e as ToggleEvent).newState === "open") void import("../../features/share/embed-lines").then((m) => m.embedding(box, lab));
  });
  const place = document.querySelector("[data-facts]");
  if (place) {
    document.addEventListener("ql-moment", (e) => {
      const { detail } = e as CustomEvent<Moment>, text = facts(detail);
      setText(place, text);
      // The notes are about the page's protocol, not about a user's program.
      const isProgram = detail.protocol === scripted && cutProgram(detail.text)[0] !== "";
      for (const note of document.querySelectorAll("[slot=note]")) note.toggleAttribute("hidden", isProgram);
    });
  }
  document.addEventListener("ql-moment", (e) => {
    updateTitle((e as CustomEvent<Moment>).detail);
    // The comparison with real servers applies only to the page's own scenario.
    document.getElementById("checked")?.toggleAttribute("data-changed", !document.querySelector<Lab>("quorum-lab")?.figure?.current.untouched);
    shown = true;
    pendingOpen?.();
    pendingOpen = undefined;
  });
}

/** Updates the title row when the reader loads a custom scenario. */
function updateTitle({ protocol, recording, own }: Moment): void {
  document.querySelector("[data-opens=expert]")?.toggleAttribute("hidden", Boolean(recording));
  const [name, scenario] = document.querySelectorAll<HTMLElement>(".ql-heading > *");
  if (!own || !name || !scenario) return;
  setText(name, recording ? Words.recording : protocol);
  setText(scenario, recording?.test ?? Words.yourOwnScenario);
}
