// One person's browser in a class. It follows the room from page to page, and loads each page's client afresh.

import type { TableRoom } from "../../../src/pages/roles/room/client";
import type { RoomClient } from "../../../src/clients/room-client/room-client";
import type { Solutions } from "../../../src/clients/room-client/solutions";
import type { Submitter } from "../../../src/clients/room-client/submissions";
import { destination, hasTables } from "../../../src/clients/room-client/page-path";
import type { Role } from "../../../src/assembly/room/screens";
import { Device } from "../harness/device";
import { LastingEngine } from "./lasting-engine";

export class Participant {
  room: RoomClient;
  /** The frames that have arrived since the last check, as JSON. */
  readonly heard: string[] = [];
  /** Whether the room's copy of the plan has arrived on this connection. */
  hasReadPlan = false;
  readonly #engine = new LastingEngine();

  /** Unless this is a projector, the device must have a pass for the code. */
  constructor(readonly name: string, readonly role: Role, readonly code: string, public path: string, public device = new Device()) {
    this.room = this.#connect();
  }

  get online(): boolean {
    return this.device.network.online;
  }

  /** The client, if this is a page of "Play a node". */
  get atTables(): TableRoom | undefined {
    return this.room instanceof this.device.page.TableRoom ? this.room : undefined;
  }

  /** The client, on any other page. */
  get atRun(): RoomClient | undefined {
    return this.atTables ? undefined : this.room;
  }

  /** On a real page, attempts reach this through the figure. */
  get submitter(): Submitter {
    return this.room["delivery"].submitter;
  }

  get solutions(): Solutions {
    return this.room["delivery"].solutions;
  }

  /** Loads a page, by default the same one. */
  load(path = this.path): void {
    this.device.reload();
    this.path = path;
    this.room = this.#connect();
  }

  #connect(): RoomClient {
    const { code, device: { page, failures, network } } = this, projects = this.role === "projector";
    const pass = projects ? { code } : page.passes.kept(code);
    if (!pass) throw new Error(`${this.name} has lost the pass`);
    network.drops = (frame) => {
      this.heard.push(JSON.stringify(frame));
      if (frame.m === "welcome" || frame.m === "plan") this.hasReadPlan = frame.m === "plan";
      return false;
    };
    const Client = hasTables(this.path) ? page.TableRoom : page.RoomClient;
    const room = new Client(pass, this.#engine.forNewPage(page), (why, retry) => failures.push({ why, retry }));
    room.watch(() => {
      const address = room.current && destination(this.path, room.part?.page, code, projects);
      if (address) this.load(address.split("?")[0]);
    });
    return room;
  }
}
