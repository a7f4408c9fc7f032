// How long a table waits for the player who is choosing. Every phone applies these rules, and the log takes the first timeout.

/** All times are in ms. After this long the others may let the protocol decide. The log refuses it any sooner. */
const offerAfter = 15_000;
const decideAfter = 60_000;
/** The countdown, and all the time that a player gets after being timed out. */
const shortWait = 20_000;
/** How long a player may be disconnected before the protocol decides for them. */
const absenceMax = 15_000;

/** What a phone knows about its table's open question. */
export interface Wait {
  /** The time since the table last moved. */
  readonly waited: number;
  /** How long this phone has been connected without a break. */
  readonly connected: number;
  /** How long this phone has seen the chooser disconnected; 0 if they are connected. */
  readonly absent: number;
  /** Whether the log has recorded the chooser's absence. */
  readonly away: boolean;
  /** Whether the protocol decided the chooser's last question. */
  readonly timedOut: boolean;
}

const limitOf = ({ timedOut }: Pick<Wait, "timedOut">): number => (timedOut ? shortWait : decideAfter);

/** What a table-mate's phone does: wait, offer to let the protocol decide, or let it decide at once. */
export function mateAction(wait: Wait): "wait" | "offer" | "decide" {
  if (wait.waited < offerAfter && !wait.away) return "wait";
  // An outage uses up the chooser's time, so a phone that has just reconnected leaves them a countdown's worth.
  if (wait.absent >= absenceMax || (wait.waited >= limitOf(wait) && wait.connected >= shortWait)) return "decide";
  return wait.waited < offerAfter ? "wait" : "offer";
}

/** The seconds that the chooser has left, once these are few. Only table-mates time a player out, so a lone one has no limit. */
export function countdown(wait: Pick<Wait, "waited" | "timedOut">, matesHere: number): number | undefined {
  const left = limitOf(wait) - wait.waited;
  return matesHere > 0 && left <= shortWait ? Math.max(0, Math.ceil(left / 1000)) : undefined;
}

/** Whether a table has waited for longer than its phones would allow. */
export const isStalled = (waited: number): boolean => waited > decideAfter + 5000;

/** Measures how long participants have been disconnected. Everyone looks absent after a server restart, so it counts from the reconnection. */
export class Absences {
  #connectedAt: number | undefined;
  readonly #here = new Set<number>();
  readonly #leftAt = new Map<number, number>();

  constructor(private readonly now: () => number) {}

  /** Call when this phone connects or loses its connection. */
  reset(connected: boolean): void {
    this.#connectedAt = connected ? this.now() : undefined;
    this.#here.clear();
    this.#leftAt.clear();
  }

  note(p: number, here: boolean): void {
    if (here) this.#here.add(p);
    else if (this.#here.delete(p)) this.#leftAt.set(p, this.now());
  }

  get connected(): number {
    return this.now() - (this.#connectedAt ?? this.now());
  }

  of(p: number): number {
    return this.#here.has(p) ? 0 : Math.min(this.connected, this.now() - (this.#leftAt.get(p) ?? -Infinity));
  }
}
