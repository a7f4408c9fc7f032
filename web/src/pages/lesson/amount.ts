// Reads the values that sliders set.

import { parseMoment } from "../../model/engine/time";

/** A number, percentage or duration, for comparison with others of its kind. */
export const amountOf = (value: string): number => parseMoment(value)?.t ?? parseFloat(value);
