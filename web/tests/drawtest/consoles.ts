// Uses the consoles of live figures, on the protocol in terminal_test.go. A check throws if it fails.

import type { Refusal } from "../../src/base/bridge/schema";
import { features } from "../../src/assembly/element/features";
import { Refused } from "../../src/model/engine/failures";
import { Figure } from "../../src/figure/figure";
import type { FigureOptions } from "../../src/figure/options";

const cluster = "cluster terminal latency=5ms\n", patienceMs = 20_000;

let lastAnswer: Promise<unknown> = Promise.resolve();

/** Sends one request at a time, since a session relies on the order that a worker keeps. */
async function ask<T>(_: string, request: string): Promise<T> {
  lastAnswer = lastAnswer.then(async () => (await fetch("/ask", { method: "POST", body: request })).json());
  const answer = (await lastAnswer) as T & { error?: Refusal };
  if (answer.error) throw new Refused(answer.error);
  return answer;
}

let figure: Figure | undefined;

function must(what: string, holds: unknown): void {
  if (!holds) throw new Error(`expected that ${what}; the figure says: ${figure?.element.innerText.slice(0, 600)}`);
}

async function until(what: string, holds: () => unknown): Promise<void> {
  for (const end = performance.now() + patienceMs; !holds() && performance.now() < end; ) await new Promise(requestAnimationFrame);
  must(what, holds());
}

async function open(options: Partial<FigureOptions>, gate?: number): Promise<Figure> {
  figure?.close();
  const opened = (figure = new Figure({ ask, restart: () => undefined }, {
    whole: false, name: "", text: cluster, at: "", module: "test", more: undefined, scenario: "", fragment: "", alive: () => undefined, moved: () => undefined, ...options,
  }, features));
  if (gate !== undefined) opened.gate = { t: gate, place: undefined };
  document.body.replaceChildren(opened.element);
  await opened.start();
  must("the scenario opens", opened.player);
  await until("the stage is drawn", () => opened.element.querySelector(".sg-graph"));
  return opened;
}

const part = <T extends HTMLElement>(session: number, selector: string): T => document.querySelector(`.console:nth-child(${session}) ${selector}`) as T;
const field = (session: number): HTMLTextAreaElement => part(session, "textarea");
const lines = (session: number): string[] => [...part(session, ".transcript > div").children].map((e) => e.textContent ?? "");
const visible = (session: number, selector: string): boolean => part(session, selector).checkVisibility();
const ends = (session: number, line: string): Promise<void> => until(`session ${session} ends with ${line}`, () => lines(session).at(-1) === line);
const press = (session: number, key: string): boolean => field(session).dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));

function type(session: number, text: string): void {
  field(session).focus();
  field(session).value = text;
  press(session, "Enter");
}

const checks = {
  async statementsBlockAndReturnWithoutPlay(): Promise<void> {
    await open({ whole: true, sandbox: true });
    const layout = (): string => JSON.stringify([...document.querySelectorAll(".console, .entry, .cluster")].map((e) => e.getBoundingClientRect())), before = layout();
    type(1, "lock");
    type(2, "lock");
    await until("session 2 is blocked", () => lines(1).at(-1) === "LOCKED" && visible(2, ".busy"));
    type(2, "too early");
    await until("it refuses input and keeps the text", () => part(2, ".refusal").textContent?.includes("waiting for the server") && field(2).value === "too early");
    must("it keeps the focus", document.activeElement === field(2));
    type(1, "unlock");
    await ends(2, "LOCKED");
    type(1, "hang");
    await ends(1, "ERROR: timeout");
    must("the error is red", part(1, ".transcript .fault"));
    must("nothing has moved", layout() === before);
  },

  async textArrivesUnchangedAndSurvivesASetting(): Promise<void> {
    const opened = await open({ whole: true, sandbox: true }), text = `a "b" 'c' # \\n “d” ‘é’ 😀 <i>\n\tx=1 | y`;
    type(1, text);
    type(2, "commit");
    await ends(2, "echo commit");
    field(1).value = "draft";
    await opened.vary("strict=true");
    await ends(2, "ERROR: strict");
    must("the text is the same", lines(1).at(-1) === `echo ${text}` && !opened.player?.playing);
    press(1, "ArrowUp");
    must("Up recalls it", field(1).value === text);
    press(1, "ArrowDown");
    must("Down returns to the draft", field(1).value === "draft");
  },

  async aLessonOffersOnlyItsTools(): Promise<void> {
    const text = `${cluster}command c1 queue first\ncommand c1 queue second\nrun 10ms\n`, lesson = { text, at: "10ms", view: ["cluster", "consoles"] };
    await open({ ...lesson, view: ["cluster"] });
    must("a view without the word has no consoles", !document.querySelector(".console"));
    await open({ ...lesson, tools: new Set(["type"]) });
    must("there is a field, and no button", visible(1, "textarea") && !visible(1, ".main"));
    await open({ ...lesson, tools: new Set(["next"]) });
    must("there is a button, and no field", visible(1, ".main") && !visible(1, "textarea") && !visible(2, "select"));
    part(1, ".main").click();
    await ends(1, "echo first");
    must("the other statement is still queued", part(1, ".queued").textContent === "second");
  },

  async nothingShowsPastAGate(): Promise<void> {
    let stops = 0;
    await open({ text: `${cluster}command c1 type hang\nrun 2s\n`, at: "1ms", view: ["cluster", "consoles"], stopped: () => stops++ }, 500_000);
    type(2, "hello");
    await until("the playhead stops at the gate", () => stops === 1 && lines(2).at(-1) === "echo hello");
    must("the later error is hidden", lines(1).at(-1) === "test=# hang");
    type(2, "more");
    await until("a statement at the gate is kept instead of run", () => stops === 2 && field(2).value === "more");
  },
};

Object.assign(window, { checks });
