// The service worker's global scope, which TypeScript's DOM library doesn't declare, and the site's paths.

export interface Client {
  readonly id: string;
  postMessage(message: unknown): void;
}

export interface Extendable {
  waitUntil(work: Promise<unknown>): void;
}

export interface FetchEvent extends Extendable {
  readonly request: Request;
  readonly clientId: string;
  /** The page or worker that the response will start, if any. */
  readonly resultingClientId?: string;
  respondWith(response: Promise<Response>): void;
}

interface Events {
  install: Extendable;
  fetch: FetchEvent;
  message: Extendable & { readonly data: unknown; readonly source: Client | null; readonly ports: readonly MessagePort[] };
}

interface Scope {
  readonly registration: { readonly scope: string };
  readonly clients: { claim(): Promise<void>; matchAll(options: { includeUncontrolled: boolean }): Promise<readonly Client[]> };
  skipWaiting(): Promise<void>;
  addEventListener<K extends keyof Events>(type: K, listener: (e: Events[K]) => void): void;
}

export const scope = globalThis as unknown as Scope;

/** The site's URL, with a trailing slash. */
export const root = scope.registration.scope;

/** A URL's path within the site, decoded and without its query; undefined if it is outside the site. */
export function pathOf(url: string): string | undefined {
  const { origin, pathname } = new URL(url), plain = origin + pathname;
  try {
    return plain.startsWith(root) ? decodeURIComponent(plain.slice(root.length)) : undefined;
  } catch {
    return undefined; // malformed percent-encoding
  }
}

export const urlOf = (path: string): string => root + path.split("/").map(encodeURIComponent).join("/");

/** The file of the page at path, which may end in a slash, in index.html or in neither. */
export const pageFile = (path: string): string => (path.endsWith(".html") ? path : path.replace(/([^/])$/, "$1/") + "index.html");

/** The page that a variant such as lessons/way=new/ belongs to, or else the page itself. A page is saved together with its variants. */
export const mainPage = (file: string): string => file.replace(/[^/]+=[^/]+\/index\.html$/, "index.html");

export const openPages = (): Promise<readonly Client[]> => scope.clients.matchAll({ includeUncontrolled: true });
