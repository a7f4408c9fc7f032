// The start of `make run`. It serves a live Raft cluster at the site's address until the site's builder, which takes
// minutes to compile with empty caches, is ready to take the address over. It is JavaScript, typed in comments, because it
// starts before npm has installed anything.
//
//     node web/standin/main.js ADDRESS INSTALL-COMMAND COMPILE-COMMAND BUILDER [ARGUMENT...]

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { bundleElement, compileRaft } from "./raft.js";
import { run, stopAll, track } from "./run.js";
import { StandIn } from "./serve.js";

const folder = "build/standin";
/** The niceness of what Raft does not need. */
const inBackground = 15;
/** The builder writes a line to this descriptor when it wants the address. */
const handover = 3;

/**
 * Starts the builder, and returns its exit code.
 * @param {StandIn} standIn
 * @param {string[]} command
 */
async function runBuilder(standIn, [builder = "", ...args]) {
  const child = track(spawn(builder, ["-stand-in", "-addr", standIn.address, ...args], { stdio: ["ignore", "inherit", "inherit", "pipe"] }));
  child.stdio[handover]?.once("data", () => standIn.close());
  await once(child, "exit");
  return child.exitCode ?? 1;
}

/** @param {string[]} args */
async function main([address = "", install = "", compile = "", ...builder]) {
  mkdirSync(folder, { recursive: true });
  const standIn = new StandIn(folder);
  await standIn.listen(address);
  console.log(`Building. ${standIn.url} shows the progress.`);

  /** @param {string} line @param {number} [niceness] */
  const shell = (line, niceness) => run("sh", ["-c", `exec ${line}`], { niceness });
  const raft = Promise.all([compileRaft(folder), shell(install)]).then(async ([size]) => {
    await bundleElement(folder, size);
    standIn.done("raft");
    console.log(`Raft is ready at ${standIn.url}. The rest of the site is still building.`);
  });
  // Listing the server's packages downloads their modules, which would otherwise leave the cores idle later.
  const downloads = run("go", ["list", "-e", "-deps", "./server/cmd/quorumlab"], { niceness: inBackground });
  const tools = shell(compile, inBackground).then(() => standIn.done("builder"));
  await Promise.all([raft, downloads, tools]);
  return runBuilder(standIn, builder);
}

let interrupted = false;
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) {
  process.on(signal, () => {
    interrupted = true;
    void stopAll();
  });
}

try {
  process.exit(await main(process.argv.slice(2)));
} catch (error) {
  if (!interrupted) console.error(error instanceof Error ? error.message : error);
  await stopAll();
  process.exit(interrupted ? 0 : 1);
}
