// Every button that needs a room goes through here, so that a host who has one is offered it before a second one opens.

import { memberships, type Membership } from "../../clients/class-client/keys";
import type { Topic } from "../../clients/class-client/model";
import { h } from "../../base/dom/dom";
import { Refused } from "../../model/engine/failures";
import { Words } from "../../base/words/invite";
import * as Meeting from "../../base/words/meeting";
import * as Say from "../../base/words/room";
import type { InviteDialog } from "./invite-dialog";
import type { Refusal } from "../../clients/room-client/model";
import { taught, type Own } from "./own";
import { all, type Venue } from "../../clients/room-client/passes";
import { readyFor } from "../../clients/room-client/ready";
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
  // A lectern has a meeting's pass, but not its class.
  const rooms = await taught(all()).catch(() => []);
  return rooms.filter((room) => !room.ended && isRecent(room)).slice(0, offeredMax);
}

type Open = (within?: Venue) => Promise<void>;

/** The dialog shows why opening fails, and offers to retry. */
async function start(dialog: InviteDialog, open: Open, within?: Venue): Promise<void> {
  dialog.wait();
  try {
    await open(within);
  } catch (e) {
    const { code, say = (e as Error).message } = e as Partial<Refusal>;
    if (code === "key") dialog.askKey(say, () => void start(dialog, open));
    else if (e instanceof Refused) dialog.say(say);
    else dialog.say(say, action(Words.tryAgain, () => void start(dialog, open, within), true));
  }
}

const meetingOf = ({ id, key }: Membership, topic: Topic): Venue => ({ id, key, ...topic });

function classOffers(dialog: InviteDialog, open: Open, topic: Topic, classes: readonly Membership[]): HTMLElement[] {
  return [...classes].sort((a, b) => a.name.localeCompare(b.name)).map((teacher) =>
    action(Meeting.teach(teacher.name), () => void start(dialog, open, meetingOf(teacher, topic)), classes.length === 1));
}

/** Calls open with a meeting of one of the classes, and asks which only if there are several. */
export async function chooseClass(dialog: InviteDialog, open: Open, topic: Topic, classes: readonly Membership[]): Promise<void> {
  const [first, second] = classes;
  if (!first) dialog.say(Meeting.Words.noKey, h("a", { class: "ql-b", href: "/teach" }, Meeting.Words.yourClasses));
  else if (second) dialog.say(Meeting.Words.whichClass, ...classOffers(dialog, open, topic, classes));
  else await start(dialog, open, meetingOf(first, topic));
}

/** Calls open with the pass of the chosen room, or with none for a new one. With a topic, a teacher is offered her classes too. */
export async function chooseRoom(dialog: InviteDialog, open: Open, topic?: Topic): Promise<void> {
  const classes = topic ? classOffers(dialog, open, topic, memberships("teacher")) : [];
  const rooms = (await recentRooms()).map(({ pass, people = 0 }, i) =>
    action(Say.takeAlong(pass.code, people), () => void start(dialog, open, pass), i === 0 && !classes.length));
  const openNew = (): void => void start(dialog, open);
  if (classes.length) dialog.say(Meeting.Words.classOrRoom, ...classes, ...rooms, action(Meeting.Words.separateRoom, openNew));
  else if (rooms.length) dialog.say(Say.Words.roomWaits, ...rooms, action(Say.Words.anotherRoom, openNew));
  else await start(dialog, open);
}
