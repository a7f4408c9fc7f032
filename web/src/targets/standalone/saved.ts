// The run and the engine that this file holds.

import type { SavedRun } from "../../features/share/one-file-run";
import { Words } from "../../base/words/one-file";

/** The text of one of the template's elements. */
export const textOf = (id: string): string => document.getElementById(id)?.textContent ?? "";

// The template's last element follows the engine.
if (!document.getElementById("end")) throw new Error(Words.damaged);

export const saved = JSON.parse(textOf("run")) as SavedRun;

/** The page before the player was added to it. */
export const original = document.documentElement.cloneNode(true) as HTMLElement;
