// Builds the real <quorum-lab> element and the module of Raft, without any native Go.

import { copyFileSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { run } from "./run.js";

const module = "raft-starter";

/** @param {string} file */
const read = (file) => readFileSync(file, "utf8");

/**
 * Compiles the module as package wasm/modules compiles a draft, so that the builder reuses every package. Returns its size.
 * @param {string} folder
 */
export async function compileRaft(folder) {
  const modfile = join(folder, "browser.mod"), file = join(folder, `${module}.wasm`);
  writeFileSync(modfile, read("go.mod") + read("wasm/modules/protobuf.replace"));
  copyFileSync("go.sum", join(folder, "browser.sum"));
  const flags = read("wasm/modules/draft.flags").split(/\r?\n/).filter(Boolean);
  const env = { GOOS: "js", GOARCH: "wasm", CGO_ENABLED: "0", GOFLAGS: "", GOWASM: "", GOEXPERIMENT: "", GOGC: "off", GOMEMLIMIT: "1GiB" };
  await run("go", ["build", ...flags, `-modfile=${modfile}`, "-o", file, `./wasm/cmd/${module}`], { env });
  return statSync(file).size;
}

/**
 * The values of web/src/globals.d.ts that a figure needs to run. The others belong to features that the page doesn't offer.
 * @param {number} size
 */
function globals(size) {
  const values = {
    __WASM_URLS__: { [module]: `${module}.wasm` },
    __WASM_SIZES__: { [module]: size },
    __PART_SIZE__: Number.MAX_SAFE_INTEGER, // this server has no parts, so an interrupted download starts again
    __MODULE_OF__: JSON.stringify({ raft: module }),
    __BUILD__: "0".repeat(64),
    __CONFIGURABLE__: "",
    __WORKER_URL__: "/_standin/worker.js",
    __STYLES_URL__: "/_standin/quorumlab.css",
  };
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, JSON.stringify(value)]));
}

/**
 * Bundles the element, its styles and its worker. size: the module's.
 * @param {string} folder
 * @param {number} size
 */
export async function bundleElement(folder, size) {
  const { build } = await import("esbuild"); // npm has only just installed it
  const goroot = (await run("go", ["env", "GOROOT"])).trim();
  const shared = { absWorkingDir: resolve("web"), outdir: resolve(folder), bundle: true, define: globals(size), publicPath: "/_standin/" };
  await Promise.all([
    build({ ...shared, entryPoints: ["styles/quorumlab.css"], loader: { ".woff2": "file", ".svg": "file" } }),
    build({ ...shared, entryPoints: ["src/entry/worker.ts"], alias: { wasm_exec: join(goroot, "lib/wasm/wasm_exec.js") } }),
    build({ ...shared, entryPoints: ["src/entry/quorum-lab.ts"], format: "esm", loader: { ".css": "text" } }),
  ]);
  // The site preloads its fonts, and skips one that is late. Here all of them are late.
  const styles = join(folder, "quorumlab.css");
  writeFileSync(styles, read(styles).replaceAll("font-display: optional", "font-display: swap"));
}
