// The results page of a room or an assignment, and the sources that it shows.

import { about } from "../pages/assignments/api";
import { assignmentsOfClass, keyInAddress, teacherKey } from "../pages/assignments/teacher/keys";
import { classPath } from "../clients/class-client/keys";
import { classOfCode } from "../pages/results/class-redirect";
import type { Loader, Loaders } from "../pages/results/model";
import { showResults } from "../pages/results/page";
import type { Pass, Refusal } from "../clients/room-client/model";
import { kept } from "../clients/room-client/passes";
import { Words } from "../base/words/room-results";

const roomLoader = (pass: Pass): Loader => async (changed) => (await import("../pages/results/room/source")).roomSource(pass, changed);
const assignmentLoader = (id: string): Loader => async (changed) => (await import("../pages/assignments/teacher/source")).assignmentSource(id, changed);

/** code is a room's join code, or "" on the page of an assignment. A room's page also gets its link for assigning work. */
function loaders(code: string, assignment: string): Loaders {
  if (!code) return { id: assignment, all: [assignmentLoader(assignment)] };
  const pass = kept(code);
  if (!pass) return { id: code, all: [() => Promise.reject({ code: "pass", say: Words.teachersOnly } satisfies Refusal)] };
  document.getElementById("results-assign")?.setAttribute("href", `/assignments?class=${encodeURIComponent(pass.room)}`);
  return { id: pass.room, all: [roomLoader(pass), ...assignmentsOfClass(pass.room).map(assignmentLoader)] };
}

/** A class's homework has no teacher key of its own. */
async function classOfHomework(id: string): Promise<string | undefined> {
  if (keyInAddress(id) || teacherKey(id)) return undefined;
  return (await about(id).catch(() => undefined))?.course;
}

async function show(page: HTMLElement): Promise<void> {
  const { code = "", assignment = "" } = page.dataset;
  const course = await (code ? classOfCode(code) : classOfHomework(assignment));
  if (course) location.replace(classPath("teacher", course));
  else await showResults(page, loaders(code, assignment));
}

const root = document.getElementById("results");
if (root) void show(root);
