// The part of WebSocket (RFC 6455) that a room's connection uses. Node has its own only from version 22.

import { get, type Stream } from "node:http";
import type { FromClient, FromServer } from "../../../src/clients/room-client/frames";

const opcodes = { continuation: 0, text: 1, close: 8, ping: 9, pong: 10 } as const;
const states = { connecting: 0, open: 1, closed: 3 } as const;
const finalBit = 0x80, maskBit = 0x80;

/** A device's network, which a test may change at any time. */
export interface Network {
  online: boolean;
  /** Decides whether a frame from the server is lost. */
  drops: (frame: FromServer) => boolean;
  /** Returns the frame that the server gets in place of one that the device sends. */
  alters: (frame: FromClient) => FromClient;
  /** Called when a frame or an HTTP request has left, and when a response is about to arrive. */
  onTraffic: () => void;
  /** How many HTTP requests are in flight, including those of pages that were left. */
  requests: number;
  /** How many sockets have opened. */
  connections: number;
}

function concat(a: Uint8Array, b: Uint8Array): Uint8Array {
  const both = new Uint8Array(a.length + b.length);
  both.set(a);
  both.set(b, a.length);
  return both;
}

export class Socket extends EventTarget {
  static readonly OPEN = states.open;
  readyState: number = states.connecting;
  #stream: Stream | undefined;
  #unread: Uint8Array = new Uint8Array();
  /** The fragments of the current message. */
  #message: Uint8Array = new Uint8Array();

  constructor(url: string, protocol: string, private readonly network: Network) {
    super();
    if (network.online) this.#connect(url.replace(/^ws/, "http"), protocol);
    else this.close();
  }

  send(text: string): void {
    this.#write(opcodes.text, new TextEncoder().encode(JSON.stringify(this.network.alters(JSON.parse(text) as FromClient))));
    queueMicrotask(() => this.network.onTraffic());
  }

  close(code = 1006): void {
    if (this.readyState === states.closed) return;
    this.readyState = states.closed;
    this.#stream?.destroy();
    setTimeout(() => this.dispatchEvent(Object.assign(new Event("close"), { code, reason: "" })));
  }

  #connect(url: string, protocol: string): void {
    const request = get(url, {
      agent: false,
      headers: {
        Connection: "Upgrade", Upgrade: "websocket", Origin: new URL(url).origin,
        "Sec-WebSocket-Version": "13", "Sec-WebSocket-Key": btoa("the sample nonce"), "Sec-WebSocket-Protocol": protocol,
      },
    });
    request.on("error", () => this.close());
    request.on("response", () => this.close());
    request.on("upgrade", (_, stream, head) => {
      if (this.readyState === states.closed) return stream.destroy();
      this.#stream = stream;
      this.#unread = head;
      this.readyState = states.open;
      this.network.connections++;
      stream.on("data", (bytes) => this.#read(bytes));
      stream.on("error", () => this.close());
      stream.on("close", () => this.close());
      this.dispatchEvent(new Event("open"));
    });
  }

  #write(opcode: number, payload: Uint8Array): void {
    const n = payload.length, zeroMask = [0, 0, 0, 0];
    let length = [maskBit | n];
    if (n > 0xffff) length = [maskBit | 127, 0, 0, 0, 0, n >> 24, n >> 16, n >> 8, n];
    else if (n > 125) length = [maskBit | 126, n >> 8, n];
    this.#stream?.write(concat(Uint8Array.of(finalBit | opcode, ...length, ...zeroMask), payload));
  }

  #read(bytes: Uint8Array): void {
    this.#unread = concat(this.#unread, bytes);
    while (this.readyState === states.open) {
      const unread = this.#unread, [first = 0, short = 0] = unread;
      const start = short < 126 ? 2 : short === 126 ? 4 : 10;
      const end = start + (short < 126 ? short : bigEndian(unread.subarray(2, start)));
      if (unread.length < end) return;
      this.#unread = unread.subarray(end);
      this.#receive(first & 0x0f, (first & finalBit) !== 0, unread.subarray(start, end));
    }
  }

  #receive(opcode: number, final: boolean, payload: Uint8Array): void {
    if (opcode === opcodes.ping) return this.#write(opcodes.pong, payload);
    if (opcode === opcodes.close) return this.close(bigEndian(payload.subarray(0, 2)));
    this.#message = opcode === opcodes.continuation ? concat(this.#message, payload) : payload;
    if (!final) return;
    const data = new TextDecoder().decode(this.#message);
    if (this.network.drops(JSON.parse(data) as FromServer)) return;
    this.dispatchEvent(Object.assign(new Event("message"), { data }));
  }
}

const bigEndian = (bytes: Uint8Array): number => bytes.reduce((n, byte) => 256 * n + byte, 0);
