// The results page of a room.

import { classPath } from "../clients/class-client/keys";
import { classOfCode } from "../pages/results/class-redirect";
import { showRefusal, showResults } from "../pages/results/page";
import type { Refusal } from "../clients/room-client/model";
import { kept } from "../clients/room-client/passes";
import { Words } from "../base/words/room-results";

async function show(page: HTMLElement, code: string): Promise<void> {
  const course = await classOfCode(code);
  if (course) return location.replace(classPath("teacher", course));
  const pass = kept(code);
  if (!pass) throw { code: "pass", say: Words.teachersOnly } satisfies Refusal;
  const { roomSource } = await import("../pages/results/room/source");
  await showResults(page, pass.room, (changed) => roomSource(pass, changed));
}

const root = document.getElementById("results");
if (root) show(root, root.dataset["code"] ?? "").catch((why: unknown) => showRefusal(root, why));
