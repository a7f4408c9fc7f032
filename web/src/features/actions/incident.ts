// Starts one of a sandbox's incidents.

import { icon, type IconName } from "../../drawing/draw/index";
import { Refused } from "../../model/engine/failures";
import { span } from "../../model/engine/time";
import type { Notice } from "../../figure/notice";
import type { Player } from "../../model/playback/player";
import { shows } from "../../model/playback/cruise";
import { rewoundTo, unknownIncident } from "../../base/words/incident-notices";

/** What starting an incident needs from the figure. */
export interface IncidentHost {
  readonly player: Player | undefined;
  readonly notice: Notice;
  incident(index: number): Promise<number | undefined>;
  failed(why: Error): void;
}

const incidentIcons: Readonly<Record<string, IconName>> = {
  crash: "crash", restart: "restart", pause: "freeze", cut: "cut", heal: "heal", slow: "slow", load: "load", add: "add", remove: "remove", skew: "skew", disk: "disk",
};

/** The icon for an incident's declared icon name. */
export const incidentIcon = (name: string): Element => icon(incidentIcons[name] ?? "send");

/** Starts an incident at the playhead, and plays on. */
export async function startIncident(host: IncidentHost, incident: number): Promise<void> {
  host.notice.hide();
  try {
    const rewound = await host.incident(incident);
    if (rewound !== undefined) host.notice.brief(rewoundTo(span(rewound), host.player?.session.decl.sandbox?.rewindReason), false);
  } catch (e) {
    if (e instanceof Refused) host.notice.brief(e.message, false);
    else host.failed(e as Error);
  }
}

/** The longest name that a notice repeats. */
const maxNameLength = 60;

/** Starts the incident that a URL names. Returns false, and lists the valid names, if there is no such incident. */
export function startNamedIncident(host: IncidentHost, name: string): boolean {
  const names = host.player?.session.decl.sandbox?.incidents.map((incident) => incident.name) ?? [], known = names.includes(name);
  if (known) void startIncident(host, names.indexOf(name));
  else host.notice.show(unknownIncident(name.slice(0, maxNameLength), names), false);
  return known;
}

/**
 * Some protocols do nothing until a command starts them. If that command is a playing sandbox's first incident, this starts it. A sandbox
 * with consoles waits for the reader to type.
 */
export async function startIfDormant(host: IncidentHost): Promise<void> {
  const { player } = host, sandbox = player?.session.decl.sandbox;
  if (!player || sandbox?.incidents[0]?.icon !== "command") return;
  const { session, k, t } = player, { run, edits } = session, dormant = (): boolean => !run.events.some((_, i) => i >= k && shows(run, i + 1));
  if (dormant()) await session.reach(t + sandbox.settle);
  if (!dormant() || (await session.frame(k)).stage?.consoles) return;
  if (host.player === player && player.playing && session.edits === edits) await startIncident(host, 0);
}
