// Takes over a participant's identity with a transfer code or a recovery file. A browser holds one identity per room, so
// the user must confirm if it already has a different one, or if they only followed a link.

import { fill, h } from "../../base/dom/dom";
import * as Say from "../../base/words/room";
import { Words } from "../../base/words/room";
import { codeInGroups } from "./code";
import type { Pass, Refusal } from "../../clients/room-client/model";
import type { Kept } from "./own";
import { all, ask, keep, move, type Leads } from "../../clients/room-client/passes";

/** Proof of an identity: a transfer code with its lookup result, or a pass from a recovery file. */
export type Credential = { readonly code: string; readonly to: Leads } | { readonly pass: Pass };

/** An identity that can be taken over. */
interface Offer {
  readonly room: string;
  /** The room's join code. */
  readonly in: string;
  readonly name: string;
  readonly take: () => Promise<Pass>;
}

/** The pass in a recovery file. */
export function recovered(text: string): Pass {
  try {
    const { room, code, who, secret } = JSON.parse(text) as Pass;
    if ([room, code, who, secret].every((s) => typeof s === "string")) return { room, code, who, secret };
  } catch {
    // It is another file.
  }
  throw { code: "file", say: Words.noRecovery } satisfies Refusal;
}

/** Fetches the server's summary of a pass's room. */
async function fetchSummary(pass: Pass): Promise<Kept | undefined> {
  return (await ask<{ rooms: readonly Kept[] }>("/rooms/kept", { passes: [pass] })).rooms[0];
}

async function offerFor(credential: Credential): Promise<Offer> {
  if ("code" in credential) {
    const { code, to } = credential;
    return { room: to.room ?? "", in: to.in ?? "", name: to.name ?? "", take: () => move(code) };
  }
  const { pass } = credential, is = await fetchSummary(pass);
  if (!is?.name) throw { code: "pass", say: Words.placeGone } satisfies Refusal;
  return { room: pass.room, in: pass.code, name: is.name, take: () => Promise.resolve(keep(pass)) };
}

/**
 * Takes over the identity, asking for confirmation in form if needed. If the user declines, resolves to their existing
 * pass for the room, or to undefined.
 */
export async function takeOver(form: HTMLFormElement, credential: Credential, linked: boolean): Promise<Pass | undefined> {
  const offer = await offerFor(credential), own = all().find((p) => p.room === offer.room), is = own && (await fetchSummary(own));
  const other = own && is?.name && is.name !== offer.name ? { pass: own, name: is.name, teaches: is.teaches ?? false } : undefined;
  return other || linked ? confirmTakeOver(form, offer, other) : offer.take();
}

function confirmTakeOver(form: HTMLFormElement, { name, in: code, take }: Offer, other: { pass: Pass; name: string; teaches: boolean } | undefined): Promise<Pass | undefined> {
  // Clear the page, which may be showing the transfer code as if it were a join code.
  for (const e of Array.from(form.parentElement?.children ?? [])) if (e !== form) e.remove();
  document.querySelector("[data-room-is]")?.replaceChildren();
  document.querySelector("#invitation")?.remove();
  document.querySelector("[data-room]")?.removeAttribute("data-room");
  document.title = Say.goOnAs(name);
  return new Promise((resolve, reject) => {
    const button = (label: string, main: boolean, go: () => Promise<Pass | undefined>): HTMLElement =>
      h("button", { type: "button", class: main ? "ql-b main" : "ql-b", click: () => void go().then(resolve, reject) }, label);
    fill(form, h("div", { class: "ql-taking" },
      h("h1", { class: "ql-h1" }, h("bdi", {}, Say.goOnAs(name))),
      h("p", {}, h("bdi", {}, Say.placeOf(name, codeInGroups(code)))),
      other ? h("p", { class: "doubt" }, h("bdi", {}, Say.placeLost(other.name, other.teaches))) : null,
      h("p", { class: "fault", role: "alert", "data-refused": true, hidden: true }),
      h("div", { class: "ql-ctl" },
        other ? button(Say.stay(other.name), true, () => Promise.resolve(other.pass)) : null,
        button(Say.takePlace(name), !other, take),
        other ? null : button(Words.notMine, false, () => Promise.resolve(undefined)))));
    form.querySelector("button")?.focus();
  });
}
