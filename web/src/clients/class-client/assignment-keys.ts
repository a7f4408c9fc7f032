// Earlier releases stored a teacher's key under her assignment's ID. It is the key of that assignment's class.

import type { About } from "../../base/bridge/assignments";
import type { Refusal } from "../room-client/model";
import { ask } from "../room-client/passes";
import { roster } from "./api";
import { remember } from "./keys";

interface AssignmentKey {
  readonly key?: string;
  readonly known?: { readonly deletes: number };
}

const prefix = "ql-teacher-";
/** How long a refused key is kept after its assignment's deletion date, in ms. The administrator may restore a backup. */
const grace = 90 * 86_400_000;

/** Returns the ID of an assignment's class. Rejects with a Refusal. */
export const classOfAssignment = async (id: string): Promise<string> => (await ask<About>("/rooms/assignments/about", { id })).course ?? "";

async function adopt(item: string): Promise<boolean> {
  const { key = "", known } = JSON.parse(localStorage.getItem(item) ?? "{}") as AssignmentKey;
  try {
    const id = await classOfAssignment(item.slice(prefix.length)), { name, code } = await roster({ id, key });
    const stored = remember({ role: "teacher", id, key, name, code });
    if (stored) localStorage.removeItem(item);
    return stored;
  } catch (e) {
    const refused = ["gone", "pass"].includes((e as Refusal).code);
    if (refused && (known?.deletes ?? 0) + grace < Date.now()) localStorage.removeItem(item);
    return false;
  }
}

/** Adds the classes of those keys to this browser's, and returns whether there were any. A key that fails is tried again next time. */
export async function adoptAssignmentKeys(): Promise<boolean> {
  let items: string[];
  try {
    items = Object.keys(localStorage).filter((name) => name.startsWith(prefix));
  } catch {
    return false;
  }
  const outcomes = await Promise.allSettled(items.map(adopt));
  return outcomes.some((outcome) => outcome.status === "fulfilled" && outcome.value);
}
