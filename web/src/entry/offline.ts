// The script of an exported page that registers the service worker and tells it which export the page belongs to. Once the worker has tried
// to save the page, <html> has data-offline="saved" or "unsaved".

import type { Gone, Hello, Outcome } from "../targets/offline/messages";
import { showEditedNotice, showUpdateNotice } from "../targets/offline/notices";

const { export: id = "", root = "/" } = document.currentScript?.dataset ?? {};
/** An embedded figure stores nothing. */
const embedded = top !== self;

let saved = false;

function report(outcome: Outcome): void {
  if (saved) return;
  saved = outcome === "saved";
  document.documentElement.dataset["offline"] = saved ? "saved" : "unsaved";
  if (outcome === "edited") showEditedNotice(root);
}

/** Registers the worker, and waits until it is active. serviceWorker.ready could resolve to that of a site higher up on this origin. */
async function register(): Promise<ServiceWorker | null> {
  const registration = await navigator.serviceWorker.register(`${root}service-worker.js`), worker = registration.active ?? registration.waiting ?? registration.installing;
  while (worker && worker.state !== "activated" && worker.state !== "redundant") await new Promise((changed) => worker.addEventListener("statechange", changed, { once: true }));
  return registration.active;
}

async function announce(): Promise<void> {
  const { controller } = navigator.serviceWorker, own = controller?.scriptURL === new URL(`${root}service-worker.js`, location.href).href;
  const worker = own ? controller : embedded ? null : await register(), { port1, port2 } = new MessageChannel();
  if (!worker) return report("unsaved");
  port1.onmessage = ({ data }: MessageEvent<Outcome>) => report(data);
  // A page is saved only once, so that an old tab can't replace a newer copy.
  worker.postMessage({ export: id, url: location.href, title: document.title, save: !embedded && !saved } satisfies Hello, [port2]);
}

const start = (): void => void announce().catch(() => report("unsaved"));

try {
  navigator.serviceWorker.onmessage = ({ data }: MessageEvent<Partial<Gone> | null>) => data?.gone === id && showUpdateNotice();
  start();
  addEventListener("online", start); // resumes an interrupted save
  addEventListener("pageshow", (e) => e.persisted && start()); // the worker forgets pages in the back/forward cache
} catch {
  report("unsaved"); // there are no service workers over plain HTTP, or in a sandboxed frame
}
