// Writes a module's memory after instantiation to a file, without running any Go code: node memory.mjs MODULE FILE.
import { readFileSync, writeFileSync } from "node:fs";

const [from, to] = process.argv.slice(2);
const module = new WebAssembly.Module(readFileSync(from));
const imports = {};
for (const { module: host, name } of WebAssembly.Module.imports(module)) {
  imports[host] ??= {};
  imports[host][name] = () => {
    throw new Error(`instantiation called ${name}`);
  };
}
writeFileSync(to, new Uint8Array(new WebAssembly.Instance(module, imports).exports.mem.buffer));
