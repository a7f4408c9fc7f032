// Walks a class through random moves, and prints each step. The arguments are a plan's path, a seed and the number of moves.

import { args, expect, run } from "./harness/device";
import { Classroom, planAt, siteEngine } from "./walk/classroom";
import { Ledger } from "./walk/ledger";
import { initial } from "./walk/model";
import { join, pressMain, randomMove, reconnect, studentNames, studentsWork } from "./walk/moves";
import { Walk } from "./walk/walk";

const [path = "", seed, moves] = args;

await run(async () => {
  const parts = await planAt(path), engine = await siteEngine();
  const classroom = await Classroom.start(engine, parts), ledger = new Ledger(classroom, engine);
  const walk = new Walk(classroom, ledger, initial(parts), Number(seed));
  await join(walk);
  for (let i = 0; i < Number(moves); i++) {
    await randomMove(walk);
    if (walk.random() < 0.6) await studentsWork(walk);
  }

  walk.faultRate = 0;
  await reconnect(walk);
  while (classroom.students.length < studentNames.length) await join(walk);
  // Each press must advance the model, so this ends.
  while (classroom.plan.next) {
    await pressMain(walk);
    await studentsWork(walk);
  }
  expect("the part at the end", classroom.plan.index, parts.length - 1);
  console.log(`The results have ${ledger.answers.size} answers, ${ledger.attempts.size} attempts and ${ledger.choices.length} choices.`);
}, 900_000);
