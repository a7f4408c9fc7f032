// The requests of the module that reads a real system's configuration files, as defined by wasm/internal/configure.

import type { ModuleName } from "./answers";
import type { Asks } from "./session";

/** The bytes of a file, which may be in any encoding, or its text. Pasted text has no name. */
export interface ConfigFile {
  readonly name: string;
  readonly content: Uint8Array | string;
}

/** A line of one of the files. Line 0 stands for the whole file. */
export interface Place {
  readonly file: number;
  readonly line: number;
}

/** A key of a file, or a line that could not be read. */
export interface Entry extends Place {
  readonly status: "applied" | "not-modeled" | "invalid";
  readonly key: string;
  /** Only a key that the engine models has one. */
  readonly value?: string;
  readonly reason?: string;
  /** The run ignores the key, although it would affect the real system's verdicts. */
  readonly important?: boolean;
}

export interface Report {
  readonly system: string;
  readonly entries: readonly Entry[];
  /** The values that the run uses for modeled keys that no file sets. */
  readonly assumed: readonly { readonly key: string; readonly value: string; readonly reason: string }[];
}

/** An edit to the files. If the key is not set, line is 0 and there is no old; if no file suits it, file is -1 too. */
export interface Change extends Place {
  readonly old?: string;
  /** Empty if the key is to be removed. */
  readonly new: string;
  /** The kind of file that the key belongs in. */
  readonly in: string;
  /** The setting is in no configuration file. "in" then says where it is set. */
  readonly external?: boolean;
  readonly note?: string;
}

/** The response to `read`. It has one of report, other and problem. */
export interface Reading {
  /** Each file's decoded text. */
  readonly texts: readonly string[];
  readonly report?: Report;
  /** The report's settings that the scenario doesn't have yet, as the body for `vary`. */
  readonly pending?: string;
  /** The sandbox that the files are for, if it is not the scenario's. */
  readonly other?: { readonly protocol: string; readonly title: string };
  readonly problem?: string;
}

/** The response to `fix`. It is empty if the scenario doesn't have the files' settings, because their lines then don't explain its verdicts. */
export interface Edit {
  readonly changes?: readonly Change[];
  /** The files after the changes. There may be more than before. */
  readonly texts?: readonly string[];
  /** The body for `vary` that applies the fix and the edited files. */
  readonly settings?: string;
}

/** Some files, and the run that they are to configure. */
export interface Subject {
  readonly scenario: string;
  readonly files: readonly ConfigFile[];
  /** The fixes that have been applied so far. They override the files. */
  readonly fixed: readonly string[];
}

const module: ModuleName = "config";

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
  (await engine.ask<{ names: string[] }>(module, `accepts ${protocol}\n`)).names;

export const readFiles = (engine: Asks, subject: Subject): Promise<Reading> => engine.ask(module, `read\n${body(subject)}`);

/** Turns a fix, such as "acks=all", into changes to the files. */
export const editFiles = (engine: Asks, subject: Subject, fix: string): Promise<Edit> => engine.ask(module, `fix\n${body(subject, fix)}`);
