// Draws what moves on the stage: single messages, and the dots that stand for bulk traffic.

import { MessageMark } from "../draw/message";
import type { Flying, Stream } from "../../model/engine/run-items";
import type { Scene } from "../../model/view/scene";
import { Keyed, make, set } from "../draw/svg";
import * as Say from "../../base/words/stage";
import type { Layout } from "./box";
import { along, around, clamp, onLeg, roundedPath, sum, xy, type Leg, type Point, type Rect } from "./geometry";
import { diagram } from "./graph-loader";
import type { Labels } from "./labels";
import { Pen } from "./pen";
import type { Wire } from "./wire";
import type { Wiring } from "./wiring";

const maxNamed = 4, maxWaiting = 3, queueStep = 15, dotSpacing = 34, dotSpeed = 0.09;

/** Adds up the bulk traffic on each wire. */
export function streamsByWire(streams: readonly Stream[], wiring: Wiring): Map<Wire, Stream> {
  const all = new Map<Wire, Stream>();
  for (const s of streams) {
    const wire = wiring.wireOf(s.from, s.to), was = wire && all.get(wire);
    if (wire) all.set(wire, was ? { ...was, requests: was.requests + s.requests, failures: was.failures + s.failures } : s);
  }
  return all;
}

export class Traffic {
  readonly root = make("g", "traffic");
  readonly #ways = make("path", "sg-link is-way");
  readonly #dots = make("path", "sg-stream");
  readonly #failedDots = make("path", "sg-stream is-failing");
  readonly #specks = make("path", "sg-specks");
  readonly #layer = make("g");
  readonly #failedLayer = make("g", "sg-refusals");
  readonly #names = new Pen();
  readonly #marks = new Keyed(this.#layer, () => new MessageMark());
  readonly #refusals = new Keyed(this.#failedLayer, () => new MessageMark());
  /** Where each message was last drawn. */
  spots = new Map<string, Point>();
  /** Where the messages that are drawn as pills are. */
  pills: ReadonlyMap<string, Rect> = new Map();

  constructor() {
    this.root.append(this.#ways, this.#dots, this.#failedDots, this.#specks, this.#layer, this.#failedLayer, this.#names.root);
  }

  draw(scene: Scene, wiring: Wiring, streams: ReadonlyMap<Wire, Stream>, labels: Labels | undefined, { rows, boxes }: Layout): void {
    const waiting = new Map<string, number>(), ways = new Set<Leg[]>(), named: [Flying, Leg, Point][] = [];
    let specks = "M0 0";
    const tinted = rows && !!scene.decl.epoch, pills = rows && labels && diagram ? new diagram.Pills(this.#names, labels.bounds, labels.taken, tinted) : undefined;
    [this.spots, this.pills] = [new Map(), pills?.rects ?? new Map()];
    for (const flying of scene.flying) {
      const legs = wiring.path(flying.from, flying.to, flying.kind), key = `${flying.from} ${flying.to}`, nth = flying.state === "waiting" ? (waiting.get(key) ?? 0) : 0;
      if (!legs) continue;
      if (flying.state === "waiting") waiting.set(key, nth + 1);
      if (nth >= maxWaiting && !flying.chosen) continue;
      const length = sum(legs.map((l) => l.length)), inset = Math.min(8, length / 3);
      const [onPath, d] = along(legs, Math.max(inset, inset + (length - 2 * inset) * clamp(flying.progress, 0, 1) - nth * queueStep));
      const chosen = flying.chosen, focused = scene.focus?.kind === "message" && scene.focus.id === flying.id, inCircle = boxes.get(flying.from)?.large;
      // A link's label may already say what travels on it, or what becomes of that.
      const label = rows && !chosen && !focused && wiring.wireOf(flying.from, flying.to)?.label, said = label && (label === flying.kind || flying.state === "lost");
      const pill = !said && flying.state === "flying" && flying.intent !== "beat" && !inCircle ? pills?.draw(flying, legs, chosen || focused) : undefined;
      // In a circle, each direction has its own side of the link.
      const aside = inCircle ? 6 : 0, p = onLeg(onPath, d), [leg, at] = pill ?? [onPath, { x: p.x - onPath.uy * aside, y: p.y + onPath.ux * aside }];
      if (flying.state === "flying" && !flying.chosen && wiring.isDot(flying.from) && wiring.isDot(flying.to)) {
        specks += `M${xy(onLeg(leg, Math.max(0, d - 9)))}L${xy(at)}`;
        continue;
      }
      (flying.intent === "no" ? this.#refusals : this.#marks).take(flying.id).draw({ flying, spot: { ...at, ux: leg.ux, uy: leg.uy, behind: inCircle ? d : 0, ahead: 0 }, tinted, chosen: chosen && !pill, focused: focused && !pill });
      this.spots.set(flying.id, at);
      ways.add(legs);
      if (pill || said) continue;
      if (chosen || focused || (flying.state !== "flying" && !nth)) named.unshift([flying, leg, at]);
      else if (flying.intent !== "beat" && !nth && !(inCircle && named.some(([other]) => other.kind === flying.kind && other.arg === flying.arg))) named.push([flying, leg, at]);
    }
    set(this.#specks, "d", specks);
    this.#marks.sweep();
    this.#refusals.sweep();
    set(this.#ways, "d", [...ways].map((legs) => roundedPath(legs)).join("") || "M0 0");
    this.#drawStreams(streams, scene.still ? 0 : performance.now() * dotSpeed);
    if (labels) this.#drawNames(named.slice(0, rows ? 2 * maxNamed : maxNamed), waiting, labels, rows);
    this.#names.sweep();
  }

  /** waiting: how many messages wait between each pair of nodes. */
  #drawNames(named: readonly [Flying, Leg, Point][], waiting: ReadonlyMap<string, number>, labels: Labels, rows: Layout["rows"]): void {
    for (const at of this.spots.values()) labels.taken.push(around(at, at, 7));
    for (const [flying, leg, at] of named) {
      const queued = flying.state === "waiting" ? (waiting.get(`${flying.from} ${flying.to}`) ?? 0) : 0;
      const whole = Say.message(flying.kind, flying.arg, flying.state === "flying" ? "" : queued > 1 ? Say.waiting(queued) : (flying.note ?? flying.state));
      // What waits at a card may be too close to it, so its name can also stand a little further back.
      const places: [Leg, Point][] = [[leg, at], [{ ...leg, ux: leg.uy }, at]], back = { x: at.x - leg.ux * queueStep, y: at.y - leg.uy * queueStep };
      const short = queued > 1 ? Say.waiting(queued) : rows && flying.arg.length < 3 ? "" : flying.arg;
      [whole, short, flying.kind].some((text) => text && labels.write(this.#names, "t-xs t-b t-halo", text, queued ? [...places, [leg, back]] : places, 9));
    }
  }

  /** Requests travel along a wire, and failures come back in red. */
  #drawStreams(streams: ReadonlyMap<Wire, Stream>, phase: number): void {
    const d = ["", ""];
    for (const [{ legs, state }, { requests, failures }] of streams) {
      const length = sum(legs.map((l) => l.length));
      [requests, failures].forEach((rate, failed) => {
        const spacing = dotSpacing * (rate < 20 ? 2 : 1);
        for (let at = (phase + spacing * (failed ? 0.25 : 0.5)) % spacing; rate > 0 && state !== "cut" && at < length - 8; at += spacing) {
          d[failed] += `M${xy(onLeg(...along(legs, failed ? length - 8 - at : at)))}h.01`;
        }
      });
    }
    set(this.#dots, "d", d[0] || "M0 0");
    set(this.#failedDots, "d", d[1] || "M0 0");
  }
}
