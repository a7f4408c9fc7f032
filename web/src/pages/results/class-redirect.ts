// Finds the class that a results page belongs to. Its results are in the gradebook.

import { roster } from "../../clients/class-client/api";
import { memberships } from "../../clients/class-client/keys";
import { kept } from "../../clients/room-client/passes";

/** Returns the ID of the class with that code, if this browser teaches it. Another computer may have changed the code. */
export async function classOfCode(code: string): Promise<string | undefined> {
  const pass = kept(code), taught = memberships("teacher");
  if (pass && !pass.class) return undefined;
  const known = taught.find((teacher) => teacher.code === code);
  if (known) return known.id;
  const current = await Promise.all(taught.map((teacher) => roster(teacher).catch(() => undefined)));
  return current.find((found) => found?.code === code)?.id;
}
