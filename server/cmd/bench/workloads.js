// The workloads that run on a module in a browser tab, with the requests that the site sends.
//
// A phase is a generator. It yields wherever another tab may take a turn, and returns its outcome, which must be the same
// for every build, and the count of operations that its CPU time is divided by.

let input, run, current;

async function load(url, gogc, given) {
  const go = new Go();
  go.env = { GOGC: gogc };
  const { instance } = await WebAssembly.instantiateStreaming(fetch(url), go.importObject);
  go.run(instance);
  input = given;
  return true;
}

function ask(request) {
  const response = JSON.parse(new TextDecoder().decode(quorumlab(new TextEncoder().encode(request))));
  if (response.error) throw new Error(`${request.split("\n")[0]}: ${response.error.text}`);
  return response;
}

function* open(scenario) {
  for (run = ask("open 1\n" + scenario); run.more; run = ask("more 1 events=2000\n")) yield;
  return { outcome: `${run.count} events, hash ${run.hash}`, count: 1 };
}

function* exhaust(body) {
  let progress = ask("find 1\n" + body);
  for (; !progress.all; progress = ask("find 1 ms=50")) {
    if (progress.limit || progress.found) throw new Error("the search ended early: " + JSON.stringify(progress));
    yield;
  }
  ask("stop 1");
  return progress.states;
}

const phases = {
  open: () => open(input.scenario),

  *seek() {
    const count = 24, hashes = [];
    for (let i = 1; i <= count; i++) {
      hashes.push(String(ask(`frame 1 ${(i * 61001) % run.count}\n`).frame.hash));
      yield;
    }
    return { outcome: `frames with the hashes ${hashes}`, count };
  },

  *replay() {
    const count = 30;
    let replayed;
    for (let i = 0; i < count; i++) {
      replayed = ask("replay 1 10000\n");
      yield;
    }
    if (replayed.events !== 10000) throw new Error(`replayed ${replayed.events} events`);
    return { outcome: `${replayed.events} events, hash ${replayed.hash}`, count };
  },

  *seeds() {
    let passed = 0;
    for (let first = 1; first <= 200; first += 5) {
      passed += ask(`seeds ${first} ${first + 4}\n` + input.challenge).passed;
      yield;
    }
    if (passed !== 200) throw new Error(`${passed} of 200 seeds passed`);
    return { outcome: `${passed} seeds passed`, count: 1 };
  },

  *search() {
    const count = 3, { scenario, asks } = ask("offer\ncluster twophase\n").small;
    let states;
    for (let i = 0; i < count; i++) states = yield* exhaust(scenario + "\n----\n" + asks.map((a) => `ask ${a}\n`).join(""));
    return { outcome: `${states} states`, count };
  },

  *events() {
    let count = 0;
    for (let i = 0; i < 5; i++) {
      yield* open(input.scenario);
      count += run.count;
      yield;
    }
    return { outcome: `${run.count} events, hash ${run.hash}`, count };
  },

  *grade(lab) {
    let grades = ask("grade 1 secret=test\n" + input[lab]);
    for (; !grades.done; grades = ask("grade 1 ms=50")) yield;
    ask("stop 1");
    const failed = grades.results.find((check) => check.status !== "passed");
    if (failed) throw new Error(`${lab}: ${failed.name} is ${failed.status}: ${failed.text}`);
    return { outcome: `${grades.points} points`, count: 1 };
  },
};

// turn continues a phase, given as "NAME" or "NAME ARGUMENT", for about ms milliseconds. Its count is 0 until the phase ends.
function turn(phase, ms) {
  const [name, argument] = phase.split(" "), until = performance.now() + ms;
  current ??= phases[name](argument);
  do {
    const { done, value } = current.next();
    if (!done) continue;
    current = undefined;
    if (!(value.count > 0) || value.outcome.includes("undefined")) throw new Error("no result: " + JSON.stringify(value));
    return value;
  } while (performance.now() < until);
  return { count: 0 };
}
