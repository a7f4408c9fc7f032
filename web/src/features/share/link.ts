// Encodes a moment of a run as a URL fragment: "#1." followed by a header and the scenario, deflated and in base64url. Package
// protocols/play/link defines the format, and its testdata/links.json keeps the two implementations in sync.

import { Words } from "../../base/words/texts";
export interface Link {
  /** The first digits of the build's hash. */
  build: string;
  /** The built-in scenario that the run started from; "" for a custom one. */
  scenario: string;
  branch: string;
  event: number;
  /** The playhead's time, in µs. */
  time: number;
  hash: string;
  /** The scenario, including the user's actions. */
  text: string;
}

/**
 * foreign: another format version. damaged: truncated or corrupt. large: over the size limit. unable: the browser lacks compression
 * streams.
 */
export type Fault = "foreign" | "damaged" | "large" | "unable";

export class BadLink extends Error {
  constructor(
    readonly fault: Fault,
    message: string,
  ) {
    super(message);
  }
}

export const fragmentMax = 64 << 10;
export const payloadMax = (256 << 10) + 512;
export const buildDigits = 16;
const eventMax = 2 ** 31 - 1;
const version = "1";
/** Trailing characters that surrounding text or a messaging app may have added to a link. */
const trailingJunk = /(?:%[0-9a-f]{2}|[^\w%=+/-]){1,32}$/i;

const name = "[a-z0-9][a-z0-9-]{0,39}";
const lessonFigure = new RegExp(`^lesson/${name}/${name}$`);
const headerPattern = new RegExp(
  `^build ([0-9a-f]{${buildDigits}})\n(?:scenario (${name}(?:/${name}){1,2})\n)?branch (${name})\n` +
    "event (0|[1-9][0-9]{0,9})\ntime (0|[1-9][0-9]{0,15})\nhash ([0-9a-f]{16})\n\n",
);

/** Encodes a link as a fragment, including the "#". */
export async function encode(link: Link): Promise<string> {
  if (!("CompressionStream" in globalThis)) throw new BadLink("unable", Words.cantCompress);
  // The link carries the whole text, so it can omit a name that the header does not allow, such as a teacher's non-ASCII folder.
  const scenario = link.scenario && (!link.scenario.startsWith("lesson/") || lessonFigure.test(link.scenario)) ? `scenario ${link.scenario}\n` : "";
  const payload = `build ${link.build}\n${scenario}branch ${link.branch}\nevent ${link.event}\ntime ${link.time}\nhash ${link.hash}\n\n${link.text}`;
  parsePayload(payload);
  const bytes = new TextEncoder().encode(payload);
  const compressed = bytes.length > payloadMax ? undefined : await pipe(bytes, new CompressionStream("deflate-raw"), fragmentMax);
  const fragment = compressed && `#${version}.${base64url(compressed)}`;
  if (!fragment || fragment.length > fragmentMax) throw new BadLink("large", Words.runTooLong);
  return fragment;
}

/** Decodes a fragment. Throws BadLink if it is invalid. */
export async function decode(fragment: string): Promise<Link> {
  const head = /^#([0-9]{1,4})\./.exec(fragment);
  if (head?.[1] !== version) throw new BadLink("foreign", Words.otherVersion);
  if (fragment.length > fragmentMax) throw new BadLink("large", Words.linkTooLong);
  if (!("DecompressionStream" in globalThis)) throw new BadLink("unable", Words.cantDecompress);
  const compressed = fromBase64url(fragment.slice(head[0].length).replace(trailingJunk, ""));
  return parsePayload(decodeUtf8(await pipe(compressed, new DecompressionStream("deflate-raw"), payloadMax)));
}

const damaged = (): BadLink => new BadLink("damaged", Words.notWhole);

function parsePayload(payload: string): Link {
  const m = headerPattern.exec(payload);
  if (!m) throw damaged();
  const [head, build = "", scenario = "", branch = "", event, time, hash = ""] = m;
  const link = { build, scenario, branch, event: Number(event), time: Number(time), hash, text: payload.slice(head.length) };
  if (link.event > eventMax || link.time > Number.MAX_SAFE_INTEGER) throw damaged();
  return link;
}

/** Pipes bytes through a stream. Throws BadLink as soon as the output exceeds limit bytes. */
async function pipe(bytes: Uint8Array<ArrayBuffer>, stream: CompressionStream | DecompressionStream, limit: number): Promise<Uint8Array> {
  const reader = new Blob([bytes]).stream().pipeThrough(stream).getReader();
  const parts: Uint8Array[] = [];
  let size = 0;
  for (;;) {
    const { done, value } = await reader.read().catch(() => {
      throw damaged();
    });
    if (done) break;
    size += value.length;
    if (size > limit) {
      void reader.cancel();
      throw new BadLink("large", Words.runOfLinkTooLong);
    }
    parts.push(value);
  }
  const all = new Uint8Array(size);
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

function decodeUtf8(bytes: Uint8Array): string {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    throw damaged();
  }
}

function base64url(bytes: Uint8Array): string {
  let s = "";
  for (let i = 0; i < bytes.length; i += 0x8000) s += String.fromCharCode(...bytes.subarray(i, i + 0x8000));
  return btoa(s).replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "");
}

function fromBase64url(s: string): Uint8Array<ArrayBuffer> {
  if (!/^[\w-]*$/.test(s) || s.length % 4 === 1) throw damaged();
  const bytes = Uint8Array.from(atob(s.replaceAll("-", "+").replaceAll("_", "/")), (c) => c.charCodeAt(0));
  // Reject non-canonical encodings, whose unused bits atob ignores.
  if (base64url(bytes) !== s) throw damaged();
  return bytes;
}
