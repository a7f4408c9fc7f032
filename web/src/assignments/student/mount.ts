// Starts the Hand in bar.

import { about } from "../api";
import { rememberAssignment } from "./pages";
import type { Work } from "./work";

export async function mount(id: string, work: Work): Promise<void> {
  if ((await about(id)).work === work.name) rememberAssignment(id);
}
