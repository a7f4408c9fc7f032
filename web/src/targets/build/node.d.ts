// What a program that Node runs while the site is built asks of it.

declare module "node:fs" {
  export function readFileSync(path: string, encoding: "utf8"): string;
  export function writeFileSync(path: string, text: string): void;
  export function readSync(file: number, into: Uint8Array): number;
  export function writeSync(file: number, bytes: Uint8Array): number;
}

declare const process: {
  readonly argv: readonly string[];
  exit(code: number): never;
};
