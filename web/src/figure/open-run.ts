// Opens a scenario, or joins a shared run, and computes it up to the first frame to show. On failure the session is closed.

import type { Frame } from "../base/bridge/schema";
import type { Asks, ModuleName } from "../base/bridge/ask";
import { Session } from "../model/engine/session";
import { parseMoment } from "../model/engine/time";
import type { FigureOptions } from "./options";
import type { Player } from "../model/playback/player";

/** A run that is ready for its first render. */
export interface OpenedRun {
  readonly player: Player;
  readonly frame: Frame;
}

/** Creates a session that calls changed when its run changes and failed when it can't continue. */
export type SessionFactory = (changed: () => void, failed: (why: Error) => void) => Session;

/** A run that takes longer than this to open shows its progress, in ms. */
const patienceMs = 700;

/** What this module needs from the figure's opener. */
export interface Loader {
  readonly engine: Asks;
  readonly options: FigureOptions;
  readonly element: HTMLElement;
  changed(session: Session): void;
  failed(why: Error): void;
  playerOf(session: Session): Player;
  /** Waits until the frame can be drawn. Returns false if the figure has been closed. */
  drawable(player: Player, frame: Frame): Promise<boolean>;
}

export async function openSession(host: Loader, make: SessionFactory, open: (session: Session) => Promise<Player>): Promise<OpenedRun | undefined> {
  const session: Session = make(() => host.changed(session), (why) => host.failed(why));
  try {
    const player = await open(session), frame = await session.frame(player.k);
    if (await host.drawable(player, frame)) return { player, frame };
  } catch (e) {
    session.close();
    throw e;
  }
  session.close();
  return undefined;
}

export function openScenario(host: Loader, module: ModuleName, text: string, seek: (session: Session) => Promise<Player>): Promise<OpenedRun | undefined> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const opening: Promise<OpenedRun | undefined> = openSession(host, (changed, failed) => new Session(host.engine, module, changed, failed), async (session) => {
    const overrides = text === host.options.text ? host.options.overrides : "";
    await session.open(text, overrides);
    if (overrides) Object.assign(host.options, { text: session.opened, overrides: "" });
    timer = setTimeout(() => void import("./opening-progress").then((m) => m.showProgress(host.element, session, opening), () => undefined), patienceMs);
    return seek(session);
  }).finally(() => clearTimeout(timer));
  return opening;
}

/** A player positioned at a moment such as "381ms". Without one, an embedded sandbox opens after its warm-up, and a recording at its failure. */
export async function playerAt(host: Loader, session: Session, at: string): Promise<Player> {
  const { show, sandbox } = host.options, warmup = show && sandbox && session.decl.sandbox?.warmup;
  const moment = parseMoment(at || (warmup ? `${warmup}us` : "")), player = host.playerOf(session);
  if (moment) {
    await session.reach(moment.t);
    player.goTo(moment);
  } else if (session.decl.recording) {
    await session.reachScriptEnd();
    player.show(session.decl.recording.event ?? 0);
  }
  return player;
}
