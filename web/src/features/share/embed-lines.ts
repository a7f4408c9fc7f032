// The player's Embed dialog, with the code for embedding the scenario or the current moment. For a sandbox, the code also has the parts
// that the author has checked, and the current settings.

import { changedSettings } from "../../model/engine/rerun";
import type { Shared } from "./menu";

interface Lab extends HTMLElement {
  readonly figure?: Shared;
  runAddress(): Promise<string> | undefined;
}

/** Updates the snippets for the current run. */
export async function embedding(box: HTMLElement, lab: Lab): Promise<void> {
  const which = box.querySelector<HTMLElement>("[data-which-run]"), tooLong = box.querySelector<HTMLElement>("[data-too-long]");
  const { options, player, origin } = lab.figure ?? {}, settings = options?.sandbox && player && origin ? changedSettings(options.text, player.session.opened) : "";
  let run: string | undefined;
  box.onchange = () => write(box, run, settings);
  write(box, run, settings);
  try {
    run = (await lab.runAddress()) ?? "";
  } catch {
    // The run is too long for a link.
  }
  if (which) which.hidden = !run;
  if (tooLong) tooLong.hidden = run !== undefined;
  write(box, run, settings);
}

const escaped = (value: string): string => value.replaceAll("&", "&amp;").replaceAll('"', "&quot;");

function write(box: HTMLElement, run: string | undefined, settings: string): void {
  const wanted = run && box.querySelector<HTMLInputElement>("[data-which-run] :checked")?.value ? run : "";
  const parts = [...box.querySelectorAll<HTMLInputElement>("[data-parts] :checked")];
  // A figure needs at least one part.
  for (const part of parts) part.disabled = parts.length === 1;
  // A moment is a query with "at", and a modified run is a fragment, which has its settings in it.
  const fragment = wanted.startsWith("#") ? wanted : "", query = new URLSearchParams();
  if (parts.length) query.set("show", parts.map((part) => part.value).join(" "));
  if (settings && !wanted) query.set("settings", settings);
  if (wanted && !fragment) query.set("at", new URLSearchParams(wanted).get("at") ?? "");
  const attributes = [...query, ...(fragment ? [["run", fragment] as const] : [])].map(([name, value]) => ` ${name}="${escaped(value)}"`).join("");
  const suffix = escaped(String(query).replace(/^./, "?$&") + fragment);
  for (const pre of box.querySelectorAll<HTMLElement>("pre[data-run]")) {
    pre.textContent = (pre.dataset["run"] ?? "").replace(/ run="\{run\}"|\{run\}/, (marker) => (marker.startsWith(" ") ? attributes : suffix));
  }
}
