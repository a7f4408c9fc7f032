// Applies the repair that an end card offers.

import type { Recovery } from "../../base/bridge/schema";
import type { Hands } from "../../model/view/view";
import { startIncident, type IncidentHost } from "./incident";

/** What applying a repair needs from the figure. */
export interface RepairHost extends IncidentHost, Pick<Hands, "act"> {
  play(): void;
}

/** Applies an end card's repair at the playhead, and plays on. An action takes no time, so its lines share one moment. */
export async function startRepair(host: RepairHost, { incident, lines }: Recovery): Promise<void> {
  if (!lines) return startIncident(host, incident);
  host.notice.hide();
  for (const line of lines) {
    const refused = await host.act(line);
    if (refused) return;
  }
  host.play();
}
