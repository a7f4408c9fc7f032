// A participant whose page has a figure. A test reads which run and moment it shows, but nothing is laid out or drawn.

import { parseHTML } from "linkedom";
import type { Core } from "../../../src/assembly/room/core";
import type { Pass } from "../../../src/clients/room-client/model";
import type { Opening } from "../../../src/clients/room-client/passes";
import type { Figure } from "../../../src/figure/figure";
import type { Engine } from "../../../src/model/engine/engine";
import { hasFlag } from "../../../src/model/view/view";
import { Device, until } from "./device";

class Idle {
  observe(): void {}
  disconnect(): void {}
}

function deviceWithDocument(): Device {
  const { document, Element, HTMLElement, HTMLButtonElement, HTMLDivElement, Node } = parseHTML("<html></html>");
  return new Device({
    document, Element, HTMLElement, HTMLButtonElement, HTMLDivElement, Node, Event,
    Document: Idle, ShadowRoot: Idle, IntersectionObserver: Idle, ResizeObserver: Idle,
    matchMedia: () => Object.assign(new EventTarget(), { matches: false }),
    requestAnimationFrame: (callback: FrameRequestCallback) => setTimeout(() => callback(performance.now()), 16),
    cancelAnimationFrame: clearTimeout,
  });
}

export class Viewer {
  private constructor(readonly device: Device, readonly room: Core, readonly figure: Figure, readonly engine: Engine) {}

  /** Opens a room as its teacher. Unless the opening says otherwise, students only watch. */
  static async open(opening: Partial<Opening>): Promise<Viewer> {
    const device = deviceWithDocument();
    return Viewer.#enter(device, await device.page.passes.opened({ name: "Ms Okafor", ...opening } as Opening));
  }

  static async #enter(device: Device, pass: Pass): Promise<Viewer> {
    const { room, figure, engine } = (await device.page.withFigure()).enter(pass);
    await until("the figure shows the room", () => room.line.is === "well" && room.view);
    return new Viewer(device, room, figure, engine);
  }

  /** Lets a student join this viewer's room. */
  async admit(name: string): Promise<Viewer> {
    const device = deviceWithDocument();
    return Viewer.#enter(device, await device.page.passes.join(this.room.code, name));
  }

  /** Loads the page again. */
  reload(): Promise<Viewer> {
    this.device.reload();
    return Viewer.#enter(this.device, this.room.pass as Pass);
  }

  /** Moves this participant to a new device with a transfer code. */
  async switchDevice(): Promise<Viewer> {
    const { room } = this, device = deviceWithDocument();
    room.move();
    await until("there is a transfer code", () => room.moved);
    return Viewer.#enter(device, await device.page.passes.move(room.moved?.code ?? ""));
  }

  /** The IDs of the nodes that are shown with a status, or with the flag "crashed". */
  nodes(state: string): string[] {
    return (this.room.view?.frame.nodes ?? []).filter((n) => n.status === state || (state === "crashed" && hasFlag(n, state))).map((n) => n.id);
  }

  /** The moment shown. It is undefined while the room plays, or while the figure has yet to catch up. */
  get resting(): string | undefined {
    const { view, clock, sent, line } = this.room;
    if (!view || clock.playing || sent.length > 0 || line.is === "catching" || view.frame.event !== view.k) return undefined;
    return `${view.session.branch} ${view.k} ${view.t} ${view.frame.hash}`;
  }
}

/** Waits until all have the same log, and show the same moment at rest. */
export async function agree(...all: Viewer[]): Promise<void> {
  const differ = (of: (viewer: Viewer) => unknown): boolean => new Set(all.map(of)).size > 1;
  await until("all show the same moment", () => all.every((v) => v.room.current && v.resting) && !differ((v) => v.room.length) && !differ((v) => v.resting));
}
