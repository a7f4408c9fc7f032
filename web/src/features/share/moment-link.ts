// Creates and opens links to a moment of a run.

import type { Frame } from "../../base/bridge/schema";
import { BadLink, buildDigits, decode, encode, type Link } from "./link";
import { h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icons";
import type { Player } from "../../model/playback/player";
import type { Session } from "../../model/engine/session";
import { site } from "../../base/dom/site";
import { Words } from "../../base/words/texts";
import * as Say from "../../base/words/texts";

export { buildDigits, encode };

const digits = (build = __BUILD__): string => build.slice(0, buildDigits);

/** The link fragment for the player's moment. scenario: the built-in scenario that the run started from, or "". */
export async function fragmentOf({ session, k, t }: Player, scenario: string): Promise<string> {
  const { scripted: branch } = session, text = await session.script(), { hash } = await session.frame(k);
  return encode({ build: digits(session.engine.build), scenario, branch, event: k, time: Math.floor(t), hash, text });
}

/** The player's moment in scenario notation: "513ms", or "381.25ms#2" after the second of several simultaneous events. */
export async function momentOf({ session, k, t }: Player): Promise<string> {
  const { run } = session, us = Math.floor(t);
  await session.reach(us);
  return `${us / 1000}ms${k < run.countAt(us) ? `#${k - run.countAt(us - 1)}` : ""}`;
}

/** Decodes a fragment. Returns the link, or an error message. */
export async function read(fragment: string): Promise<Link | string> {
  try {
    return await decode(fragment);
  } catch (e) {
    if (!(e instanceof BadLink)) throw e;
    return `${e.message} ${advice[e.fault]}`;
  }
}

const advice = {
  foreign: Words.ownShown,
  damaged: Words.askAgain,
  large: Words.sendText,
  unable: Words.ownShown,
};

/** Moves a session to a link's branch and moment, or as close as the run allows. */
export async function arrive(session: Session, link: Link, player: () => Player): Promise<Player> {
  if (link.branch !== session.branch) {
    await session.reachScriptEnd();
    if (session.branches.some((b) => b.name === link.branch)) await session.switchTo(link.branch);
  }
  await session.reachEvent(link.event - 1);
  const p = player();
  p.show(link.event);
  if (link.time > p.t) {
    await session.reach(link.time);
    p.seek(link.time);
  }
  return p;
}

/** A message for the reader if the replay differs from the link's run. */
export function difference(link: Link, { session }: Player, frame: Frame): string | undefined {
  const onBranch = session.branch === link.branch;
  if (onBranch && frame.event === link.event && frame.hash === link.hash) return undefined;
  if (link.build === digits(session.engine.build)) return Say.notAsMade(link.event, Say.hashes(frame.hash.slice(0, 8), link.hash.slice(0, 8)));
  // Another build's hash differs even if only an encoding does.
  return onBranch && hasMoment(session, link) ? undefined : Words.otherRun;
}

/**
 * Whether the run has the linked event at the link's time. That is the playhead's, which lies between the event and the next. With the
 * time 0, a link names only the event.
 */
function hasMoment({ run }: Session, { event, time }: Link): boolean {
  if (event > run.count) return false;
  return time === 0 || (run.timeOf(event) <= time && (event === run.count || run.timeOf(event + 1) >= time));
}

/**
 * Builds a link and tries to copy it to the clipboard. suffix: the URL suffix for the moment. page: the playground page to link to ("" for
 * the default one), or undefined to link to this page and update its address bar.
 */
export async function publish(suffix: Promise<string>, page: string | undefined): Promise<{ url: string; copied: boolean }> {
  const pendingUrl = suffix.then((moment) => {
    const url = page === undefined ? new URL(location.href) : new URL(page || __PLAY_URL__, site);
    const { searchParams, hash } = new URL(moment, site), at = searchParams.get("at");
    url.hash = hash;
    // The link has the run itself, so the incident must not start again.
    if (url.searchParams.has("incident")) url.searchParams.delete("incident");
    if (at) url.searchParams.set("at", at);
    else if (url.searchParams.has("at")) url.searchParams.delete("at");
    if (page === undefined) history.replaceState(history.state, "", url);
    return url.href;
  });
  const copied = await copy(pendingUrl);
  return { url: await pendingUrl, copied };
}

/** Copies text that is still being computed. Safari allows clipboard writes only during a user gesture, but accepts a promise. */
export async function copy(text: Promise<string>): Promise<boolean> {
  try {
    // Firefox before 127 lacks ClipboardItem.
    if (typeof ClipboardItem === "undefined") {
      await navigator.clipboard.writeText(await text);
    } else {
      const blob = text.then((t) => new Blob([t], { type: "text/plain" }));
      blob.catch(() => undefined); // a clipboard that refuses at once never awaits it, and the caller reports text's failure
      await navigator.clipboard.write([new ClipboardItem({ "text/plain": blob })]);
    }
    return true;
  } catch {
    return false;
  }
}

/** A field with the link preselected, for manual copying. here: the link is also in the address bar. */
export function selected(url: string, here: boolean, close: () => void): { element: HTMLElement; show(): void } {
  const field = h("input", { class: "ql-in", readonly: true, value: url, "aria-label": Words.linkToThisMoment });
  const status = h("span", { class: "small dim", role: "status" });
  // Without the Clipboard API, some browsers can still copy the selection.
  const copy = (): void => {
    field.select();
    status.textContent = document.execCommand("copy") ? Words.copied : Words.copyByKeyboard;
  };
  const element = h(
    "div",
    { class: "ql-toast linked", keydown: (e) => e.stopPropagation() },
    icon("link"),
    h("p", {}, h("b", {}, Words.linkIs), here ? h("span", { class: "wide" }, Words.alsoInAddress) : null),
    field,
    h("button", { type: "button", class: "ql-b", click: copy }, icon("copy"), Words.copy),
    h("button", { type: "button", class: "ql-b quiet", "aria-label": Words.close, click: close }, icon("close")),
    status,
  );
  return {
    element,
    show: () => {
      field.focus();
      // Focus scrolls only the field into view.
      element.parentElement?.scrollIntoView({ block: "nearest" });
      field.select();
    },
  };
}
