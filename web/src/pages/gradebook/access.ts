// Finds the teacher's key: in the private link that opened the page, or else in this browser.

import { overview } from "../../clients/class-client/api";
import { membership, remember, type Membership } from "../../clients/class-client/keys";
import type { Overview } from "../../clients/class-client/model";
import type { Refusal } from "../../clients/room-client/model";
import { Words } from "../../base/words/gradebook";

export interface Access {
  readonly teacher: Membership;
  readonly overview: Overview;
  /** Whether the browser has stored the key. */
  readonly stored: boolean;
}

export const fromFragment = (name: "teacher" | "meeting"): string => new URLSearchParams(location.hash.slice(1)).get(name) ?? "";

async function verify(id: string, key: string | undefined): Promise<Access | undefined> {
  if (!key) return undefined;
  try {
    const found = await overview({ id, key });
    const teacher: Membership = { id, key, role: "teacher", name: found.name, code: found.code };
    return { teacher, overview: found, stored: remember(teacher) };
  } catch (e) {
    if ((e as Refusal).code === "pass") return undefined;
    throw e;
  }
}

/**
 * Rejects with a Refusal. A link may have been cut short, so its key replaces the stored one only if the server accepts it. While the
 * server is down the key stays in the address, so that a reload works.
 */
export async function openClass(id: string): Promise<Access> {
  const linked = fromFragment("teacher");
  const access = (await verify(id, linked)) ?? (await verify(id, membership("teacher", id)?.key));
  if (linked) history.replaceState(history.state, "", location.pathname + location.search);
  if (!access) throw { code: "pass", say: Words.noKey } satisfies Refusal;
  return access;
}
