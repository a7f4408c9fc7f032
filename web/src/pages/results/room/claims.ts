// Checks the solutions that students' browsers report, one at a time.

import type { AttemptResult } from "../../../assembly/room/records";
import { attemptsOf, worthChecking } from "../../../clients/room-client/reported-attempts";

/** How long to wait before retrying the checks that gave no result, in ms. */
const retryAfter = 15_000;

/** One of participant p's attempts at challenge c. */
export interface Claim {
  readonly c: number;
  readonly p: number;
  readonly digest: string;
}

const keyOf = ({ c, p, digest }: Claim): string => [c, p, digest].join(" ");

export class Claims {
  /** undefined while a check is running, or waiting for its retry. */
  readonly #results = new Map<string, boolean | undefined>();
  #busy = false;

  /** check resolves to whether an attempt reaches its goal. It may reject, or resolve to undefined, if it can't tell. */
  constructor(private readonly check: (attempt: Claim) => Promise<boolean | undefined>, private readonly changed: () => void) {}

  /** Whether a claim is true, or undefined if it isn't checked yet. */
  holds(attempt: Claim): boolean | undefined {
    return this.#results.get(keyOf(attempt));
  }

  /** Starts the next check, unless one is running. Its end calls changed, whose handler should call this again. */
  next(attempts: readonly AttemptResult[]): void {
    if (this.#busy) return;
    const claims = attempts.flatMap((reported) => {
      const { c, p } = reported;
      return worthChecking(attemptsOf(reported, (digest) => this.holds({ c, p, digest }))).map(({ digest }) => ({ c, p, digest }));
    });
    const attempt = claims.find((claim) => !this.#results.has(keyOf(claim)));
    if (attempt) void this.#run(attempt);
  }

  async #run(attempt: Claim): Promise<void> {
    const key = keyOf(attempt);
    this.#busy = true;
    const result = await this.check(attempt).catch(() => undefined);
    this.#results.set(key, result);
    this.#busy = false;
    if (result === undefined) {
      setTimeout(() => {
        this.#results.delete(key);
        this.changed();
      }, retryAfter);
    }
    this.changed();
  }
}
