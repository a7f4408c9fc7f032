// The hidden iframe from this site that runs the engine on other sites' pages. It opens on first use, and all figures share it.

import { Unreachable } from "./failures";
import type { Asked, Brought } from "./messages";
import { site } from "../../base/dom/site";
import { Words } from "../../base/words/guest";
import * as Say from "../../base/words/guest";

/** How long to wait after the frame loads. Our script has reported in by then, so a silent frame contains something else. */
const graceMs = 3000;

let frame: HTMLIFrameElement | undefined;
let control: Promise<MessagePort> | undefined;

function open(): Promise<MessagePort> {
  if (!frame?.isConnected) control = undefined; // the page may have removed it
  return (control ??= createFrame());
}

function createFrame(): Promise<MessagePort> {
  const f = document.createElement("iframe");
  frame = f;
  f.title = Words.frameTitle;
  f.style.display = "none";
  f.setAttribute("sandbox", "allow-scripts allow-same-origin");
  f.referrerPolicy = "no-referrer"; // don't reveal which page embeds the figure
  f.src = new URL(__FRAME_URL__, site).href;
  return new Promise((resolve, reject) => {
    const listeners = new AbortController(), { signal } = listeners;
    const fail = (why: string): void => {
      if (signal.aborted) return;
      listeners.abort();
      close();
      reject(new Unreachable(why));
    };
    addEventListener("message", (e) => {
      const frameWindow = f.contentWindow;
      if (!frameWindow || e.source !== frameWindow) return;
      // The frame inherits the page's sandbox, and can't start a worker from an opaque origin.
      if (e.origin === "null") return fail(Words.sandboxed);
      if (e.origin !== site) return;
      const { port1, port2 } = new MessageChannel();
      frameWindow.postMessage("", site, [port2]);
      listeners.abort();
      resolve(port1);
    }, { signal });
    document.addEventListener("securitypolicyviolation", (e) => {
      if (e.effectiveDirective === "frame-src" && e.blockedURI.startsWith(site)) fail(Say.policyForgets(site));
    }, { signal });
    f.addEventListener("load", () => setTimeout(() => fail(Say.silent(site)), graceMs), { signal });
    document.documentElement.append(f);
  });
}

/** Removes the frame, which ends its workers. The next request reopens it. */
export function close(): void {
  frame?.remove();
  frame = control = undefined;
}

/** Starts a worker that serves the requests arriving on a port. */
export async function employ(port: MessagePort): Promise<void> {
  (await open()).postMessage("work" satisfies Asked, [port]);
}

/** Fetches a scenario from the site; undefined if there is none with that name. */
export async function read(scenario: string): Promise<string | undefined> {
  const to = await open(), { port1, port2 } = new MessageChannel();
  const { text, status } = await new Promise<Brought>((resolve) => {
    port1.onmessage = (e: MessageEvent<Brought>) => resolve(e.data);
    to.postMessage({ scenario } satisfies Asked, [port2]);
  });
  if (status === 404) return undefined;
  if (!text) throw new Unreachable(status ? Say.answered(site, status) : Say.silent(site));
  return text;
}
