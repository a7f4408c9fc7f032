// The link from a debrief to its round in the player.

import { h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icon";
import { scenarioFragment } from "../../features/share/scenario-link";
import { Words } from "../../base/words/roles";
import type { RolesPage } from "./page";

/** It opens a new tab, so the player keeps their place at the table. */
export async function replayLink({ engine, protocol }: RolesPage, scenario: string): Promise<HTMLElement> {
  const href = `/play/${protocol}${await scenarioFragment(engine, "core", scenario)}`;
  return h("a", { class: "ql-b", "data-do": "replay", href, target: "_blank" }, icon("play"), Words.replay);
}
