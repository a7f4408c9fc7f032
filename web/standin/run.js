// Child processes, which all end with this one.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { setPriority } from "node:os";

/** @type {Set<import("node:child_process").ChildProcess>} */
const running = new Set();
let stopping = false;

/**
 * Makes stopAll stop a child.
 * @template {import("node:child_process").ChildProcess} Child
 * @param {Child} child
 */
export function track(child) {
  running.add(child);
  child.once("exit", () => running.delete(child));
  child.once("error", () => running.delete(child));
  if (stopping) child.kill();
  return child;
}

/** Asks all children to stop, also those that start later, and waits for those that are running. */
export async function stopAll() {
  stopping = true;
  const exits = [...running].map((child) => once(child, "exit"));
  for (const child of running) child.kill();
  await Promise.allSettled(exits);
}

/**
 * Runs a command, and returns its standard output. If it fails, the error has its messages.
 * @param {string} command
 * @param {string[]} args
 * @param {{ env?: Record<string, string>, niceness?: number | undefined }} [options]
 */
export async function run(command, args, { env, niceness } = {}) {
  const child = track(spawn(command, args, { env: { ...process.env, ...env }, stdio: ["ignore", "pipe", "pipe"] }));
  if (niceness && child.pid) lowerPriority(child.pid, niceness);
  let output = "", errors = "";
  child.stdout.on("data", (chunk) => (output += String(chunk)));
  child.stderr.on("data", (chunk) => (errors += String(chunk)));
  await once(child, "close");
  if (child.exitCode !== 0) throw new Error(`${[command, ...args].join(" ")} failed:\n${errors || output}`);
  return output;
}

/** @param {number} pid @param {number} niceness */
function lowerPriority(pid, niceness) {
  try {
    setPriority(pid, niceness);
  } catch {
    // It has already exited, or its priority is lower still.
  }
}
