// Takes classes through random terms, side by side. After every move, each text that a student saved can be reached, the gradebook, the
// CSV file and the students' pages agree with an independent count, and no student can read anything of another's.

import { setup } from "./term/setup";
import { run } from "./harness/device";

await run(async () => {
  // The pages' code needs the globals of setup.
  const { Walk } = await import("./term/walk");
  await Promise.all(setup.seeds.map(async (seed) => {
    const walk = await Walk.start(seed);
    try {
      for (let i = 0; i < setup.moves; i++) await walk.step(i / setup.moves);
    } catch (cause) {
      throw new Error(`Repeat with -args -terms 1 -first-term ${seed} -term-moves ${setup.moves}. The moves:\n${walk.log.join("\n")}`, { cause });
    }
    const count = (move: string): number => walk.log.filter((line) => line.includes(`: ${move}`)).length;
    console.log(`seed ${seed}: ${["hand in", "comment", "release", "merge", "unmerge", "close", "reload"].map((move) => `${count(move)} ${move}`).join(", ")}`);
  }));
}, 1_800_000);
