// Number formatting.

/**
 * Formats a number like "12,345.6", rounded to the given decimal places. Trailing zeros are dropped unless always is set. It avoids Intl,
 * because creating the first formatter takes a phone longer than drawing a figure.
 */
export function number(x: number, places = 0, always = false): string {
  const unit = 10 ** places, size = Math.round(Math.abs(x) * unit) / unit;
  return (x < 0 ? "-" : "") + (always ? size.toFixed(places) : String(size)).replace(/\B(?=(\d{3})+(\.|$))/g, ",");
}

/** One minute, in µs. */
export const minute = 60_000_000;

/**
 * hms formats a time of at least 0 µs as "12.4 s", "2 min 5 s" or "3 h", with the seconds rounded to the given decimal places.
 * With always it keeps trailing zeros, so that a running clock holds its width.
 */
export function hms(us: number, places = 0, always = false): string {
  const unit = 10 ** (6 - places), t = Math.round(us / unit) * unit;
  const h = Math.floor(t / minute / 60), m = Math.floor(t / minute) % 60, s = (t % minute) / 1e6, seconds = always || s || !t;
  return [h && `${h} h`, (m || (h && seconds)) && `${m} min`, seconds && `${always ? s.toFixed(places) : s} s`].filter(Boolean).join(" ");
}

/**
 * time formats a time or a duration as every page does: "0.4 ms", "380 ms", "2.98 s", "2 min 5 s". It rounds toward zero, as the engine's
 * sentences do. With always it keeps the hundredths of a second and their trailing zeros, for a running clock.
 */
export function time(us: number, always = false): string {
  if (us < 0) return `-${time(-us, always)}`;
  const unit = us < 10_000 ? 100 : us < 1e6 ? 1000 : us < minute || always ? 10_000 : 1e6, t = us - (us % unit);
  return us < 1e6 ? `${t / 1000} ms` : hms(t, 2, always);
}

const unitSizes: Readonly<Record<string, number>> = { ms: 1e3, s: 1e6, m: minute, h: 60 * minute };

/** timed rewrites a scenario's durations for prose: "60ms" as "60 ms", "90s" as "1 min 30 s". */
export const timed = (text = ""): string =>
  text.replace("..", " to ").replace(/\b(\d+(?:\.\d+)?)(ms|s|m|h)\b/g, (_, n: string, unit: string) => time(Math.round(Number(n) * (unitSizes[unit] ?? 0))));

/** "1st", "2nd", "11th". */
export const ordinal = (n: number): string => `${n}${(Math.floor((n % 100) / 10) !== 1 && ["", "st", "nd", "rd"][n % 10]) || "th"}`;
