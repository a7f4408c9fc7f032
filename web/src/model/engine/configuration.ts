// The requests of the module that reads a real system's configuration files, as defined by wasm/internal/configure.

import type { ConfigRequests, Edit, Reading } from "../../base/bridge/schema";
import { askIn, type Ask, type Asks } from "../../base/bridge/ask";

/** The bytes of a file, which may be in any encoding, or its text. Pasted text has no name. */
export interface ConfigFile {
  readonly name: string;
  readonly content: Uint8Array | string;
}

/** Some files, and the run that they are to configure. */
export interface Subject {
  readonly scenario: string;
  readonly files: readonly ConfigFile[];
  /** The fixes that have been applied so far. They override the files. */
  readonly fixed: readonly string[];
}

const ask = (engine: Asks): Ask<ConfigRequests> => askIn(engine, "config");

function base64(bytes: Uint8Array): string {
  let binary = "";
  for (let i = 0; i < bytes.length; i += 8192) binary += String.fromCharCode(...bytes.subarray(i, i + 8192));
  return btoa(binary);
}

const body = ({ scenario, files, fixed }: Subject, fix = ""): string => JSON.stringify({
  scenario, fixed, fix, files: files.map(({ name, content }) => ({ name, data: base64(typeof content === "string" ? new TextEncoder().encode(content) : content) })),
});

/** The names of the files that a protocol's sandbox accepts. */
export const acceptedFiles = async (engine: Asks, protocol: string): Promise<readonly string[]> =>
  (await ask(engine)(`accepts ${protocol}\n`)).names;

export const readFiles = (engine: Asks, subject: Subject): Promise<Reading> => ask(engine)(`read\n${body(subject)}`);

/** Turns a fix, such as "acks=all", into changes to the files. */
export const editFiles = (engine: Asks, subject: Subject, fix: string): Promise<Edit> => ask(engine)(`fix\n${body(subject, fix)}`);
