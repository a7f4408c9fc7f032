// Every button that needs a room goes through here, so that a host who has one is offered it before a second one opens.

import { Refused } from "../engine/failures";
import { Words } from "../words/invite";
import * as Say from "../words/room";
import type { InviteDialog } from "./invite-dialog";
import type { Pass, Refusal } from "./model";
import { taught, type Own } from "./own";
import { readyFor } from "./ready";
import { hosting } from "./tab-marks";
import { action } from "./title-row";

/** An empty class is offered for this long, in seconds. */
const idleMax = 3 * 3600;
const offeredMax = 2;

/** The rooms that this browser hosts and may want to go on with. This device's clock doesn't matter while people are there. */
async function recentRooms(): Promise<Own[]> {
  const isRecent = ({ pass, page, here = 0, used = 0 }: Own): boolean => {
    const isClass = !page || readyFor(pass.code).plan !== undefined;
    const lingers = isClass && Date.now() / 1000 - used < idleMax;
    return here > 0 || lingers || pass.code === hosting.get();
  };
  const rooms = await taught().catch(() => []);
  return rooms.filter((room) => !room.ended && isRecent(room)).slice(0, offeredMax);
}

/** Calls open with the pass of the chosen room, or with none for a new one. The dialog shows why that fails, and offers to retry. */
export async function chooseRoom(dialog: InviteDialog, open: (within?: Pass) => Promise<void>): Promise<void> {
  const start = async (within?: Pass): Promise<void> => {
    dialog.wait();
    try {
      await open(within);
    } catch (e) {
      const { code, say = (e as Error).message } = e as Partial<Refusal>;
      if (code === "key") dialog.askKey(say, () => void start());
      else if (e instanceof Refused) dialog.say(say);
      else dialog.say(say, action(Words.tryAgain, () => void start(within), true));
    }
  };
  // Back may restore this page as it is.
  addEventListener("pagehide", () => dialog.close(), { once: true });
  const rooms = await recentRooms();
  if (!rooms.length) return start();
  const offers = rooms.map(({ pass, people = 0 }, i) => action(Say.takeAlong(pass.code, people), () => void start(pass), i === 0));
  dialog.say(Say.Words.roomWaits, ...offers, action(Say.Words.anotherRoom, () => void start()));
}
