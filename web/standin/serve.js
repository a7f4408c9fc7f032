// The server of the stand-in page.

import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { basename, extname, join } from "node:path";

const prefix = "/_standin/";
const sources = "web/standin";
const contentTypes = new Map([
  [".html", "text/html; charset=utf-8"],
  [".js", "text/javascript; charset=utf-8"],
  [".css", "text/css; charset=utf-8"],
  [".svg", "image/svg+xml"],
  [".wasm", "application/wasm"],
  [".woff2", "font/woff2"],
]);

export class StandIn {
  /** The address as HOST:PORT or :PORT, with the port that was chosen if 0 was asked for. */
  address = "";
  /** Where a browser on this machine finds it. */
  url = "";
  /** The steps of page.html that are complete. @type {string[]} */
  #done = [];
  #server = createServer((request, response) => void this.#respond(request, response));
  #folder;

  /** @param {string} folder has the element and its module */
  constructor(folder) {
    this.#folder = folder;
  }

  /** @param {string} address */
  async listen(address) {
    const [, host = "", port] = /^(.*):(\d+)$/.exec(address) ?? [];
    if (port === undefined) throw new Error(`ADDR=${address}: expected HOST:PORT or :PORT, such as ADDR=:8090.`);
    try {
      this.#server.listen(host ? { host: host.replace(/^\[|\]$/g, ""), port: Number(port) } : { port: Number(port) });
      await once(this.#server, "listening");
    } catch (error) {
      const { code, message } = /** @type {NodeJS.ErrnoException} */ (error);
      const why = code === "EADDRINUSE" ? "another program is using it" : message;
      throw new Error(`Cannot listen on ${address}: ${why}. To use other ports: make run ADDR=:8090 ADMIN=127.0.0.1:8091`, { cause: error });
    }
    const chosen = /** @type {import("node:net").AddressInfo} */ (this.#server.address()).port;
    const isAny = ["", "0.0.0.0", "[::]"].includes(host);
    this.address = `${host}:${chosen}`;
    this.url = `http://${isAny ? "localhost" : host}:${chosen}`;
  }

  /** @param {"raft" | "builder"} step */
  done(step) {
    this.#done.push(step);
  }

  /** Gives up the address. Downloads that have begun are completed. */
  close() {
    this.#server.close();
  }

  /**
   * @param {import("node:http").IncomingMessage} request
   * @param {import("node:http").ServerResponse} response
   */
  async #respond({ url = "" }, response) {
    // No connection may outlast the listener, or a browser would keep asking this server.
    response.setHeader("Connection", "close").setHeader("Cache-Control", "no-store");
    const [path = ""] = url.split("?");
    if (path === `${prefix}progress`) {
      response.writeHead(200, { "Content-Type": "application/json" }).end(JSON.stringify(this.#done));
      return;
    }
    // Every other page of the site gets the stand-in too, which then becomes that page. Programs learn from the status
    // that they must wait.
    const isFile = path.startsWith(prefix), name = isFile ? basename(path) : "page.html";
    const status = isFile || path === "/" ? 200 : 503;
    try {
      const body = await readFile(this.#fileOf(name));
      const type = contentTypes.get(extname(name)) ?? "application/octet-stream";
      response.writeHead(status, { "Content-Type": type, "Content-Length": body.length }).end(body);
    } catch {
      response.writeHead(404).end();
    }
  }

  /** @param {string} name */
  #fileOf(name) {
    if (name === "favicon.svg") return "server/assets/favicon.svg";
    if (name === "tokens.css") return "web/styles/tokens.css";
    return join(name.startsWith("page.") ? sources : this.#folder, name);
  }
}
