// The link from a debrief to its round in the player.

import { h } from "../dom/dom";
import { icon } from "../draw/icon";
import { Session } from "../engine/session";
import { buildDigits, encode } from "../share/link";
import { Words } from "../words/roles";
import type { RolesPage } from "./page";

/** A link names a moment by its hash, so this runs the scenario up to its first frame. */
async function address({ engine, protocol }: RolesPage, text: string): Promise<string> {
  const session = new Session(engine, "core", () => undefined, () => undefined);
  try {
    await session.open(text);
    const { first: event, branch } = session, { hash } = await session.frame(event);
    const fragment = await encode({ build: (engine.build ?? __BUILD__).slice(0, buildDigits), scenario: "", branch, event, time: 0, hash, text });
    return `/play/${protocol}${fragment}`;
  } finally {
    session.close();
  }
}

/** It opens a new tab, so the player keeps their place at the table. */
export async function replayLink(page: RolesPage, scenario: string): Promise<HTMLElement> {
  return h("a", { class: "ql-b", "data-do": "replay", href: await address(page, scenario), target: "_blank" }, icon("play"), Words.replay);
}
