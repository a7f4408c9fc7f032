// The service worker of an exported site. It is the same for every export: each page names its export, whose manifest has the hash of every
// file. So an update doesn't depend on when the browser replaces the worker, and tabs of different exports can be open together.

import { respondWithFile } from "../targets/offline/files";
import { manifestOf } from "../targets/offline/manifest";
import type { Hello, Outcome } from "../targets/offline/messages";
import { respondWithPage } from "../targets/offline/navigation";
import { deleteUnused, isEditedByHost, save, updateAll } from "../targets/offline/saved-pages";
import { mainPage, pageFile, pathOf, scope } from "../targets/offline/scope";
import { pin } from "../targets/offline/tabs";

/** Updating and deleting run one at a time. */
let maintenance = Promise.resolve();

async function welcome(client: string, hello: Hello): Promise<Outcome> {
  await pin(client, { export: hello.export, page: client });
  // Control is taken only now, so that the first page's requests are already checked against its export.
  await scope.clients.claim().catch(() => undefined);
  const path = pathOf(hello.url);
  if (!hello.save || path === undefined) return "unsaved";
  const page = mainPage(pageFile(path)), manifest = await manifestOf(hello.export), saved = await save(manifest, page, hello.title);
  maintenance = maintenance.then(() => updateAll(manifest, page)).then(deleteUnused).catch(() => undefined);
  if (saved) return "saved";
  return (await isEditedByHost(manifest, page)) ? "edited" : "unsaved";
}

scope.addEventListener("install", (e) => e.waitUntil(scope.skipWaiting()));

scope.addEventListener("message", (e) => {
  if (!e.source) return;
  e.waitUntil(welcome(e.source.id, e.data as Hello).catch((): Outcome => "unsaved").then((outcome) => {
    e.ports[0]?.postMessage(outcome);
    return maintenance;
  }));
});

scope.addEventListener("fetch", (e) => {
  const path = pathOf(e.request.url);
  if (path === undefined || e.request.method !== "GET") return;
  e.respondWith(e.request.mode === "navigate" ? respondWithPage(e, path) : respondWithFile(e, path));
});
