// The connection to the server of a room. It comes back by itself, and says honestly how it is.

import { plainEnd } from "../../base/words/room-end";
import { elapsed } from "./elapsed";
import type { Bye, FromClient, FromServer } from "./frames";
import type { Line, LineKind, Pass, Screen } from "./model";

/** Between two tries, in ms: the first comes soon, and a class does not come back all at once. */
const waitMin = 300;
const waitMax = 5000;
/** A server that has not said welcome by then won't. */
const welcomeMax = 10_000;
/** Who comes back to a page that has heard nothing for so long does not trust the connection. */
const silenceMax = 10_000;
/** A room that stands says nothing: after so long the server is asked whether it is there. */
const quietMax = 12_000;
/** What it has not answered by then won't come. It gives a slow line as long for a frame. */
const echoMax = 10_000;
/** How often a removed participant's page asks whether they have been readmitted, in ms. */
const readmitEach = 5000;
/** So often it is looked for silence, in ms. */
const lookEach = 1000;

const badPass = 4001;
/** What the codes with which the server closes mean for the line. All others: it is tried again. */
const closing: Readonly<Record<number, LineKind>> = { 4000: "closed", [badPass]: "closed", 4003: "out", 4009: "elsewhere", 4010: "ended", 4011: "closed" };

export interface Hears {
  /** How many entries of the log are here. */
  readonly length: number;
  hear(frame: FromServer): void;
  /** undefined: the connection stands. */
  turn(line: Line | undefined): void;
}

export class Connection {
  #socket: WebSocket | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #tries = 0;
  /** When the server spoke last, and when it was asked to since; undefined: it has not. */
  #heard: number | undefined;
  #asked: number | undefined;
  readonly #looks = setInterval(() => this.#look(), lookEach);
  #bye: Bye | undefined;
  #over = false;

  constructor(private pass: Pass | Screen, private readonly room: Hears) {
    addEventListener("online", this.#doubt);
    addEventListener("offline", this.#cut);
    addEventListener("pagehide", this.#suspend);
    addEventListener("pageshow", this.#resume);
    document.addEventListener("visibilitychange", this.#doubt);
  }

  /** Connects now. */
  open(): void {
    clearTimeout(this.#timer);
    // One that was given up takes with it what nobody has answered: that is to be sent again.
    if (this.#socket) this.room.turn({ is: "lost", next: performance.now() });
    this.#drop();
    this.#over = false;
    this.#bye = this.#heard = this.#asked = undefined;
    const socket = new WebSocket(`${location.protocol === "https:" ? "wss" : "ws"}://${location.host}/ws`, "quorumlab.1");
    this.#socket = socket;
    this.#timer = setTimeout(() => this.#lost(), welcomeMax);
    socket.addEventListener("open", () => {
      const { pass } = this, who = "secret" in pass ? { room: pass.room, who: pass.who, secret: pass.secret } : { ...pass.of, code: pass.code };
      this.send({ m: "hello", v: 1, ...who, n: this.room.length });
    });
    socket.addEventListener("message", (e: MessageEvent<string>) => socket === this.#socket && this.#hear(JSON.parse(e.data) as FromServer));
    socket.addEventListener("close", (e) => {
      if (socket !== this.#socket) return;
      this.#bye ??= closing[e.code] ? { m: "bye", code: e.code, say: e.reason, after: -1 } : undefined;
      this.#lost();
    });
  }

  /** Connects anew, with another pass. */
  openWith(pass: Pass): void {
    this.pass = pass;
    this.open();
  }

  #hear(frame: FromServer): void {
    this.#heard = elapsed();
    this.#asked = undefined;
    if (frame.m === "echo") return;
    if (frame.m === "bye") {
      this.#bye = frame;
      return;
    }
    if (frame.m === "welcome") {
      clearTimeout(this.#timer);
      this.#tries = 0;
      this.room.turn(undefined);
    }
    this.room.hear(frame);
  }

  /** Tells whether it could be sent at all. */
  send(frame: FromClient): boolean {
    if (this.#socket?.readyState !== WebSocket.OPEN) return false;
    this.#socket.send(JSON.stringify(frame));
    return true;
  }

  /** Ends the connection, and begins another in a moment. */
  #lost(): void {
    clearTimeout(this.#timer);
    this.#drop();
    const bye = this.#bye;
    if (bye && ((bye.after ?? 0) < 0 || closing[bye.code])) {
      this.#over = closing[bye.code] !== "out";
      if (!this.#over) this.#timer = setTimeout(() => this.open(), readmitEach);
      this.room.turn({ is: closing[bye.code] ?? "closed", ...(bye.say && bye.say !== plainEnd ? { say: bye.say } : {}), ...(bye.code === badPass ? { badPass: true } : {}) });
      return;
    }
    const most = Math.min(waitMax, waitMin * 2 ** ++this.#tries), wait = Math.max(bye?.after ?? 0, waitMin) + Math.random() * (most - waitMin);
    this.#timer = setTimeout(() => this.open(), wait);
    this.room.turn({ is: "lost", next: performance.now() + wait, ...(bye?.say ? { say: bye.say } : {}) });
  }

  #drop(): void {
    const socket = this.#socket;
    this.#socket = undefined;
    socket?.close();
  }

  readonly #cut = (): void => {
    if (!this.#over) this.#lost();
  };

  // Chrome keeps a page that the user has left in its back/forward cache, with the socket open. The room would count that person
  // as present, so the page disconnects by itself, and reconnects if the user comes back.
  readonly #suspend = (): void => {
    this.#cut();
    clearTimeout(this.#timer);
  };

  readonly #resume = (): void => {
    if (!this.#over && !this.#socket) this.open();
  };

  // A device that has slept, or has found another network, may hold a connection that nobody is at the other end of.
  readonly #doubt = (): void => {
    if (!this.#over && !document.hidden && (!this.#socket || this.#silence > silenceMax)) this.open();
  };

  get #silence(): number {
    return elapsed() - (this.#heard ?? 0);
  }

  // A path that has died tells nobody. The timer of a page that is not seen comes seldom: only in one that is seen does a silence
  // in which nothing was asked mean that the device has slept.
  #look(): void {
    if (!this.#socket || this.#heard === undefined) return;
    const silence = this.#silence, waited = this.#asked === undefined ? (document.hidden ? 0 : silence - quietMax) : elapsed() - this.#asked;
    if (waited > echoMax) this.open();
    else if (this.#asked === undefined && silence > quietMax && this.send({ m: "echo" })) this.#asked = elapsed();
  }

  close(): void {
    this.#over = true;
    clearTimeout(this.#timer);
    clearInterval(this.#looks);
    this.#drop();
    removeEventListener("online", this.#doubt);
    removeEventListener("offline", this.#cut);
    removeEventListener("pagehide", this.#suspend);
    removeEventListener("pageshow", this.#resume);
    document.removeEventListener("visibilitychange", this.#doubt);
  }
}
