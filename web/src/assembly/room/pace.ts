// A room's speed is a fraction of whole numbers, which everybody computes alike.

export interface Pace {
  readonly num: number;
  readonly den: number;
}

const whole = (n: number): number => Math.min(100, Math.max(1, Math.round(n)));

/** The nearest speed that a room can have. */
export const fraction = (factor: number): Pace => (factor >= 1 ? { num: whole(factor), den: 1 } : { num: 1, den: whole(1 / factor) });
