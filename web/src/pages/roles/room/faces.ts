// Shows a room on the page: the lobby, a seat or the projector, whichever applies at the moment.

import { Controls } from "../../../assembly/room/controls";
import { holdSeat } from "../../../assembly/room/other-tabs";
import type { Pass, Screen } from "../../../clients/room-client/model";
import { addressOf, followPage } from "../../../clients/room-client/page-path";
import type { Step } from "../../../assembly/room/places";
import { screens, type PageKind } from "../../../assembly/room/screens";
import { showUnsent } from "../../../assembly/room/unsent-notice";
import { Words } from "../../../base/words/tables";
import type { RolesPage } from "../page";
import { roleplayOf } from "../requests";
import { TableRoom } from "./client";
import { formTables, hasBegun, type Face, type Game } from "./game";
import { Lobby } from "./lobby";
import { messageScreen, outsideScreen } from "./message";
import { Player } from "./player";
import { ProjectedPoll } from "./projected-poll";
import { Projector } from "./projector";
import { Toolbar } from "./toolbar";
import { Views } from "./views";

/** How often timers are checked, in ms. */
const tickEach = 250;

export function showRoom(page: RolesPage, pass: Pass | Screen): void {
  const fail = (why: unknown, retry: () => void): void => page.fail(why, retry), room = new TableRoom(pass, page.engine, fail), projects = !("secret" in pass);
  const views = new Views(page.engine, () => room.changed(), fail);
  let game: Game | undefined, asked = false, face: Face | undefined, kind = "", shown: HTMLElement | undefined, address = "";
  const pageKind = (): PageKind => (room.isClass ? "classTables" : "friendsTables");
  const start = (): Step | undefined => {
    const ready = game, waits = room.isClass && room.tables.n === 0;
    return waits ? { label: Words.start, run: () => void (ready && formTables(ready)) } : undefined;
  };
  const toolbar = new Toolbar(room), main = document.querySelector("main") ?? document.body;
  const controls = new Controls(room, {
    main, hands: toolbar.element, projects, tables: { start }, own: { projected: (places) => new ProjectedPoll(room, places) },
  }, "secret" in pass ? pass : undefined);

  /** The room may run another build's engine, so this waits for its log. */
  const load = (): void => {
    asked = true;
    roleplayOf(page.engine, page.protocol).then((roleplay) => {
      game = { page, room, roleplay, views };
      room.changed();
    }, (why: unknown) => fail(why, load));
  };
  /** Keeps the face while its name stays the same. */
  const use = (name: string, make: () => Face | undefined): void => {
    if (name !== kind) [kind, face] = [name, make()];
  };
  const choose = (): void => {
    const { line, isClass, may } = room, still = (element: HTMLElement): Face => ({ update: () => element });
    if (line.is === kind) return;
    const outside = outsideScreen(page, line, () => room.resume()), ready = game;
    if (outside) use(line.is, () => still(outside));
    else if (!ready) use(`joining-${line.is === "lost"}`, () => still(messageScreen(page, Words.joining, line.is === "lost" ? Words.offline : "")));
    // While the room moves to another page, this one stays as it is.
    else if (room.part?.page !== location.pathname) use("moving", () => undefined);
    else if (!("secret" in pass) || screens[pageKind()][controls.role ?? "student"].main === "board") use(`projector-${may.teach}`, () => new Projector(ready));
    else if (hasBegun(ready)) use("player", () => new Player(ready, pass.who));
    else use(`lobby-${isClass}`, () => new Lobby(ready));
  };
  const update = (): void => {
    if (!asked && room.current && room.line.is !== "older") load();
    if (game) controls.update(pageKind());
    choose();
    const element = face?.update();
    views.sweep();
    if (element && element !== shown) page.show((shown = element));
    toolbar.update(shown);
    // The code can change, and a reload must rejoin.
    const now = addressOf(location.pathname, room.code) + (projects ? "&screen" : "");
    if (now !== address) history.replaceState(history.state, "", (address = now));
  };
  update();
  room.watch(update);
  setInterval(update, tickEach);
  followPage(room, projects);
  showUnsent(room);
  if ("secret" in pass) holdSeat(room, pass);
}
