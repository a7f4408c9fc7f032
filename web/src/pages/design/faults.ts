// Turns an incident that a box offers into a gesture.

import type { DesignComponent, DesignFault } from "../../base/bridge/schema";
import type { Workspace } from "./workspace";

/** The machine that an incident of a box hits: the selected one, or else the one that leads at the playhead, or else "" for any. */
export function victimOf({ selection, playback }: Workspace, box: DesignComponent): string {
  const selected = selection.value, live = playback.live.value;
  if (selected?.kind === "box" && selected.name === box.name && selected.machine) return selected.machine;
  return box.machines.find((m) => live?.machines.get(m)?.leads) ?? "";
}

/** Adds an incident at the playhead, or as near to it as the load and the other incidents allow. */
export function addIncident(workspace: Workspace, box: DesignComponent, fault: DesignFault): Promise<string | undefined> {
  const target = (!fault.whole && victimOf(workspace, box)) || box.name;
  return workspace.edit(`${fault.gesture} ${target} ${(workspace.playback.t.peek() / 1e6).toFixed(1)}s`);
}
