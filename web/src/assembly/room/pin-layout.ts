// Lays out the pins of people's actions along the timeline. Pins that would overlap merge, and a label shows only where it fits.

/** In px: an avatar's width, how much each further avatar adds to a pin, and the space around a label. They match room-presence.css. */
const avatarWidth = 24, avatarStep = 23, labelGap = 6;
/** A pin shows at most this many avatars. With more people, the first is a count. */
export const maxAvatars = 3;

export interface PlacedAction<Person> {
  /** In px from the timeline's left edge. */
  readonly x: number;
  readonly author: Person;
}

export interface Pin<A extends PlacedAction<unknown>> {
  readonly actions: A[];
  /** The action that the label describes. */
  latest: A;
  /** Each author once, ordered by their latest action. */
  readonly authors: Set<A["author"]>;
  /** The edges of its avatars. */
  left: number;
  right: number;
  /** The label's side, and the most width that it may take. Undefined if it doesn't fit. */
  label?: { readonly leftward: boolean; readonly room: number };
}

/** actions are in the order of time. Later labels get their space first. */
export function layOutPins<A extends PlacedAction<unknown>>(actions: readonly A[], width: number, labelWidth: (action: A) => number): Pin<A>[] {
  const pins: Pin<A>[] = [];
  const add = (pin: Pin<A>, action: A): void => {
    pin.actions.push((pin.latest = action));
    pin.authors.delete(action.author);
    pin.authors.add(action.author);
    const span = avatarWidth + avatarStep * (Math.min(pin.authors.size, maxAvatars) - 1);
    pin.left = Math.max(0, Math.min(pin.left, width - span));
    pin.right = pin.left + span;
  };
  for (const action of actions) {
    const pin: Pin<A> = { actions: [], latest: action, authors: new Set(), left: action.x - avatarWidth / 2, right: 0 };
    add(pin, action);
    pins.push(pin);
    // A pin that grows at the right edge moves left, so one merge can cause another.
    for (let before, last; (before = pins.at(-2)) && (last = pins.at(-1)) && last.left < before.right; pins.pop()) for (const a of last.actions) add(before, a);
  }
  let limit = width;
  for (let i = pins.length - 1, pin; (pin = pins[i]); i--) {
    const needed = labelWidth(pin.latest), right = limit - pin.right - 2 * labelGap, left = pin.left - (pins[i - 1]?.right ?? 0) - 2 * labelGap;
    limit = pin.left;
    if (needed <= right) pin.label = { leftward: false, room: right };
    // A label on the left must keep clear of the previous pin, or it would seem to belong there.
    else if (needed + (i ? avatarWidth : 0) <= left) {
      pin.label = { leftward: true, room: left };
      limit -= needed + 2 * labelGap;
    }
  }
  return pins;
}
