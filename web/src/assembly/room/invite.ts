// The Invite button. It opens a room on the figure's run, in which guests act and drive as equals, and shows how to join it.

import { abroad } from "../../base/dom/site";
import type { Figure } from "../../figure/figure";
import { Words } from "../../base/words/invite";
import * as Say from "../../base/words/room";
import { attach } from "./attach";
import type { Lab } from "./door";
import { inviteDialogFor } from "./figure-invitation";
import type { Room } from "../../clients/room-client/model";
import { nickname, openKey } from "../../clients/room-client/nickname";
import { lessonOf } from "./opening";
import { addressOf, isPage } from "../../clients/room-client/page-path";
import { opened, type Venue } from "../../clients/room-client/passes";
import { prepared } from "../../clients/room-client/ready";
import { chooseRoom } from "./room-choice";
import { openingFor } from "./run-opening";
import { startClass } from "./start-class";
import { ownScenario, rights } from "../../clients/room-client/state";
import { inviting } from "./tab-marks";
import { pageActions, pageTitle } from "./title-row";

const labOf = (figure: Figure): Lab => (figure.element.getRootNode() as ShadowRoot).host as Lab;

/** The page that shows a figure's run in a room: this one for its main figure, else the figure's page in the playground. */
export function pageFor(figure: Figure): string | undefined {
  const { whole, more } = figure.options;
  // The site's pages can't be shown in a frame.
  if (abroad || self !== top) return undefined;
  const page = whole || labOf(figure).hasAttribute("data-main") ? location.pathname : more && new URL(more, location.href).pathname;
  return isPage(page) ? page : undefined;
}

/** Whether a class plan's link led here. The page of a scenario that some plan uses has that plan in any case. */
const fromPlan = (): boolean => new URLSearchParams(location.search).has("plan") && prepared().plan !== undefined;

/** Figures whose room is being opened. A second press must not open another. */
const opening = new WeakSet<Figure>();

export async function invite(figure: Figure): Promise<void> {
  const { player } = figure, { room } = labOf(figure), page = pageFor(figure);
  if (!player || opening.has(figure) || document.querySelector(".ql-invite")) return;
  if (room && page) return inviteDialogFor(figure).showRoom(room);
  if (document.documentElement.hasAttribute("data-static")) return inviteDialogFor(figure).say(Say.Words.needsServer);
  if (fromPlan()) return startClass();
  const dialog = inviteDialogFor(figure);
  await chooseRoom(dialog, async (within) => {
    const shared = await share(figure, page, within);
    // A meeting's drawer has the code.
    if (shared?.classId) dialog.close();
    else if (shared) dialog.showRoom(shared);
  }, page ? { plan: "", title: pageTitle() } : undefined);
}

function stop({ player }: Figure): void {
  player?.pause();
  player?.settle();
}

/**
 * Opens a room at the figure's moment or, given a host's pass, moves that room here. Returns the room if this page shows it; otherwise
 * the browser is going to the page that does. A run without a page uses the room's own, where guests only watch. Rejects with a Refusal.
 */
export async function share(figure: Figure, page: string | undefined, within?: Venue): Promise<Room | undefined> {
  const { player } = figure, actions = pageActions();
  if (!player || opening.has(figure)) return undefined;
  const { playing } = player;
  opening.add(figure);
  stop(figure);
  try {
    const { opening: run } = await openingFor(player.session, player.k, player.t, player.speed);
    const can = rights.watch + (page ? rights.act + rights.drive : 0), view = figure.shown()?.own ? [ownScenario] : [];
    const pass = await opened({ ...run, name: nickname.kept || Words.host, rules: ["adopt", "freeze"], can, page: page ?? "", view, lesson: lessonOf(), key: openKey.kept }, within);
    if (page !== location.pathname || !actions) {
      if (page && !pass.class) inviting.set(pass.code);
      location.assign(page ? addressOf(page, pass.code) : `/room/${pass.code}`);
      return undefined;
    }
    const room = attach(pass, labOf(figure), actions);
    if (playing) playOnceShown(room);
    return room;
  } catch (e) {
    if (playing && !player.playing) figure.toggle();
    throw e;
  } finally {
    opening.delete(figure);
  }
}

/** Resumes playback once the figure shows the room's run, so that the host misses nothing. */
function playOnceShown(room: Room): void {
  const done = room.watch(() => {
    if (room.line.is !== "well") return;
    done();
    if (!room.clock.playing) void room.play();
  });
}
