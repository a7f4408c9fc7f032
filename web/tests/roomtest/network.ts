// How the page's clock does with sixty clients of one room: 12 on good Wi-Fi, 30 on that of a full classroom, 18 on 4G. Ways are
// log-normal, frames keep their order, and now and then a connection stalls for 30 to 900 ms. Prints one line of JSON.

import { Clock } from "../../src/clients/room-client/clock";

const second = 1_000_000, length = 300 * second, pace = 10_000;

/** mulberry32: the same draws on every machine. */
function dice(seed: number): () => number {
  return () => {
    seed = (seed + 0x6d2b79f5) | 0;
    let t = Math.imul(seed ^ (seed >>> 15), 1 | seed);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 2 ** 32;
  };
}

interface Net {
  readonly name: string;
  readonly clients: number;
  /** The middle of the ways there, µs, and how they spread. */
  readonly way: number;
  readonly spread: number;
  /** Stalls a second. */
  readonly stalls: number;
}

const nets: readonly Net[] = [
  { name: "good Wi-Fi", clients: 12, way: 8000, spread: 0.39, stalls: 0.002 },
  { name: "full Wi-Fi", clients: 30, way: 16_000, spread: 0.4, stalls: 0.076 },
  { name: "4G", clients: 18, way: 32_000, spread: 0.36, stalls: 0.054 },
];

/** What the server sends while a room plays: an action at once, and a tick when there was nothing for 110 ms. */
function frames(perSecond: number, seed: number): { at: number; act: boolean }[] {
  const draw = dice(seed), all: { at: number; act: boolean }[] = [];
  let next = -Math.log(1 - draw()) * (second / perSecond);
  for (let t = 0; t < length; ) {
    const act = next < t + 110_000;
    t = act ? next : t + 110_000;
    if (act) next += -Math.log(1 - draw()) * (second / perSecond);
    all.push({ at: Math.round(t), act });
  }
  return all;
}

const quantile = (all: readonly number[], q: number): number => [...all].sort((a, b) => a - b)[Math.floor((all.length - 1) * q)] ?? 0;

interface Seen {
  acts: number;
  late: number;
  shown: number;
  frozen: number;
  lags: number[];
  ways: number[];
}

function client(net: Net, sent: readonly { at: number; act: boolean }[], seed: number, seen: Seen): void {
  const draw = dice(seed), clock = new Clock(), offset = Math.round(draw() * 1e12);
  const normal = (): number => Math.sqrt(-2 * Math.log(1 - draw())) * Math.cos(2 * Math.PI * draw());
  let stall = 0, until = 0, last = 0, i = 0;
  const arrive = (at: number): number => {
    while (stall <= at) {
      until = stall + 30_000 * 30 ** draw();
      stall += -Math.log(1 - draw()) * (second / net.stalls);
    }
    last = Math.max(last, until, at + net.way * Math.exp(net.spread * normal()));
    seen.ways.push(last - at);
    return last;
  };
  stall = -Math.log(1 - draw()) * (second / net.stalls);
  let frame = sent[0], comes = frame ? arrive(frame.at) : Infinity, stands = 0;
  // A frame of the animation each ten milliseconds; the first seconds are those in which anybody joins.
  for (let now = 0; now < length; now += pace) {
    for (; frame && comes <= now; frame = sent[++i], comes = frame ? arrive(frame.at) : Infinity) {
      if (frame.act) {
        seen.acts++;
        if (stands >= frame.at) seen.late++;
      }
      clock.heard(comes + offset, frame.at);
    }
    if (i === 0) continue;
    const was = stands;
    stands = clock.at(now + offset);
    if (now < 5 * second) continue;
    seen.shown++;
    if (stands === was) seen.frozen++;
    if (now % second === 0) seen.lags.push(now - stands);
  }
}

const all = nets.map((net, n) => {
  const seen: Seen = { acts: 0, late: 0, shown: 0, frozen: 0, lags: [], ways: [] };
  for (let c = 0; c < net.clients; c++) client(net, frames(2, 1), 1000 * n + c + 1, seen);
  return { name: net.name, ...seen };
});
const sum = (of: (s: Seen) => number): number => all.reduce((n, s) => n + of(s), 0);
const ms = (us: number): number => Math.round(us / 1000);
console.log(JSON.stringify({
  late: sum((s) => s.late) / sum((s) => s.acts),
  frozen: sum((s) => s.frozen) / sum((s) => s.shown),
  acts: sum((s) => s.acts),
  nets: all.map((s) => ({
    name: s.name, frozen: s.frozen / s.shown, late: s.late / s.acts,
    lag: [0.1, 0.5, 0.9].map((q) => ms(quantile(s.lags, q))), way: [0.5, 0.99].map((q) => ms(quantile(s.ways, q))),
  })),
}));
