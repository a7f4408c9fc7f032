// Tests how a page detects a silent server or device sleep. Prints one line of JSON: for each case, how many seconds
// passed before the page reported a lost connection, and how many echo frames it had sent.

import { Connection } from "../../src/clients/room-client/connection";

/** The fake environment: its clocks, timers, event listeners and sockets. */
let awake = 0, slept = 0, hidden = false;
const looks: (() => void)[] = [], heard = new Map<string, (() => void)[]>(), sockets: Socket[] = [];

class Socket extends EventTarget {
  static readonly OPEN = 1;
  readyState = 1;
  said: string[] = [];
  constructor() {
    super();
    sockets.push(this);
  }
  send(text: string): void {
    this.said.push((JSON.parse(text) as { m: string }).m);
  }
  close(): void {
    this.readyState = 3;
  }
  hears(m: string): void {
    this.dispatchEvent(new MessageEvent("message", { data: JSON.stringify({ m }) }));
  }
}

const listen = (what: string, go: () => void): void => void heard.set(what, [...(heard.get(what) ?? []), go]);
Object.assign(globalThis, {
  WebSocket: Socket, location: { protocol: "http:", host: "here" }, addEventListener: listen, removeEventListener: () => undefined,
  document: { get hidden() { return hidden; }, addEventListener: listen, removeEventListener: () => undefined },
  setInterval: (go: () => void) => looks.push(go), clearInterval: () => looks.splice(0), setTimeout: () => 0, clearTimeout: () => undefined,
});
const then = Date.now();
performance.now = () => awake * 1000;
Date.now = () => then + (awake + slept) * 1000;

/** Opens a connection and completes the handshake. */
function connected(): { line: Connection; lost: () => boolean; socket: () => Socket } {
  let lost = false;
  const line = new Connection({ room: "r", code: "c", who: "w", secret: "s" }, { length: 0, hear: () => undefined, turn: (is) => (lost ||= is?.is === "lost") });
  line.open();
  const socket = (): Socket => sockets.at(-1) as Socket;
  socket().hears("welcome");
  lost = false;
  return { line, lost: () => lost, socket };
}

/** Advances up to `most` seconds, calling `each` every second and timers every `tick` seconds, until the connection is lost. */
function pass(most: number, each: (second: number, socket: Socket) => void = () => undefined, tick = 1): { after: number; asked: number } {
  const { line, lost, socket } = connected(), first = socket();
  let second = 0;
  while (second < most && !lost()) {
    awake++;
    second++;
    each(second, first);
    if (second % tick === 0) for (const look of Array.from(looks)) look();
  }
  line.close();
  return { after: lost() ? second : 0, asked: first.said.filter((m) => m === "echo").length };
}

const silent = pass(120);
const answered = pass(600, (_, s) => s.said.at(-1) === "echo" && (s.said.push("-"), s.hears("echo")));
const older = pass(600, (_, s) => s.said.at(-1) === "echo" && (s.said.push("-"), s.hears("no")));
const playing = pass(600, (_, s) => s.hears("tick"));
const asleep = pass(120, (second) => second === 3 && (slept += 1800));
hidden = true; // timers in a hidden page fire once a minute
const unseen = pass(600, (_, s) => s.said.at(-1) === "echo" && (s.said.push("-"), s.hears("echo")), 60);
const unseenDead = pass(600, undefined, 60);
console.log(JSON.stringify({ silent, answered, older, playing, asleep, unseen, unseenDead }));
