// Tests the history view: how a call is drawn for each outcome, hit testing, and label placement.

import { CallsView, type CallBar, type CallsData } from "../../src/drawing/draw/calls";
import { random } from "./scenes";

function call(op: number, client: string, from: number, to: number, more: Partial<CallBar> = {}): CallBar {
  return { op, client, from, to, call: "get x", at: to, rank: to === Infinity ? 0 : op, bad: false, held: false, ...(to < Infinity && { answer: "9" }), ...more };
}

function drawn(root: HTMLElement, d: Omit<CallsData, "from" | "to" | "now">, look: (svg: SVGSVGElement, view: CallsView) => void): void {
  const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg"), view = new CallsView(svg);
  root.append(svg);
  view.draw({ ...d, from: 0, to: 100_000, now: 90_000 });
  look(svg, view);
  svg.remove();
}

/** A pending call is open on the right, a rejected one is hollow, and one that the order doesn't explain is red. */
export function aCallLooksAsItEnded(root: HTMLElement): string[] {
  const faults: string[] = [], must = (what: string, holds: boolean): void => {
    if (!holds) faults.push(what);
  };
  const calls = [
    call(1, "c1", 10_000, 40_000), call(2, "c2", 10_000, 40_000, { sort: "no", answer: "busy" }), call(3, "c3", 10_000, 40_000, { sort: "unsure", answer: "timed out", at: Infinity, rank: 0 }),
    call(4, "c4", 10_000, Infinity), call(5, "c5", 10_000, 40_000, { bad: true, held: true }), call(6, "c1", 20_000, 60_000),
  ];
  drawn(root, { width: 628, calls }, (svg, view) => {
    const bars = [...svg.querySelectorAll(".bars path")], [yes, no, unsure, open, bad] = bars.map((b) => getComputedStyle(b));
    const closed = bars.map((b) => (b.getAttribute("d") ?? "").endsWith("Z")).join();
    must(`what has an end is closed: ${closed}`, closed === "true,true,false,false,true,true");
    must("a refused call is empty, and no other", no?.fill !== yes?.fill && yes?.fill === bad?.fill && open?.fill === "none");
    must("one that may be done has a colour of its own", unsure?.stroke !== open?.stroke && unsure?.stroke !== yes?.stroke);
    must("what is not explained is red", bad?.stroke !== yes?.stroke && bad?.stroke !== unsure?.stroke);
    const numbers = [...svg.querySelectorAll(".pins text")].map((t) => t.textContent).join();
    must(`a pin bears its place: ${numbers}`, numbers === "1,2,–,–,5,6");
    const names = [...svg.querySelectorAll("text[x='0']")].map((t) => t.textContent).join();
    must(`who asks twice at once has two rows and one name: ${names}`, names === "c1,,c2,c3,c4,c5");
    const scale = (628 - 42) / 100_000, x = (t: number): number => 30 + t * scale, row = (i: number): number => 20 + i * 44 + 27;
    for (const [what, px, py, want] of [["its pin", x(40_000), row(2), 2], ["a finger beside it", x(40_000) + 20, row(2) + 12, 2], ["its bar", x(20_000), row(0), 1], ["the row below", x(50_000), row(1), 6], ["nothing", x(90_000), row(0), undefined]] as const) {
      must(`${what} is met: ${view.hit(px, py)}`, view.hit(px, py) === want);
    }
    must("a place is a moment", Math.abs(view.timeAt(x(50_000)) - 50_000) < 1);
    must("after all that has happened is no moment", view.timeAt(x(95_000)) === Infinity);
  });
  return faults;
}

/** However busy the clients are, no label overlaps another or leaves the diagram. */
export function wordsOfCallsCoverNothing(root: HTMLElement): string[] {
  const faults: string[] = [];
  let seen = 0;
  for (let seed = 1; seed <= 30; seed++) {
    const pick = random(seed), calls: CallBar[] = [];
    for (const client of ["c1", "c2", "c3"]) {
      for (let t = pick(20_000); t < 90_000 && calls.length < 24; ) {
        const takes = 200 + pick(pick(2) ? 6000 : 40_000), open = pick(9) === 0 || t + takes > 90_000;
        calls.push(call(calls.length + 1, client, t, open ? Infinity : t + takes, { call: ["get x", "put x=9", "compare-and-swap key 8 9"][pick(3)] as string, bad: pick(5) === 0 }));
        if (open) break;
        t += takes + (pick(3) ? pick(9000) : 0);
      }
    }
    calls.sort((a, b) => a.from - b.from);
    for (const width of [328, 928]) {
      drawn(root, { width, calls }, (svg) => {
        const left = svg.getBoundingClientRect().left, words = [...svg.querySelectorAll<SVGTextElement>("text.halo:not([display=none])")].map((t) => ({ text: t.textContent, box: t.getBoundingClientRect() }));
        seen += words.length;
        words.forEach(({ text, box }, i) => {
          const where = `seed ${seed}, ${width} px: “${text}”`;
          if (box.left < left - 1 || box.right > left + width + 2) faults.push(`${where} leaves the picture`);
          for (const other of words.slice(i + 1)) {
            const wide = Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left), high = Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top);
            if (wide > 1 && high > 3) faults.push(`${where} covers “${other.text}”`);
          }
        });
      });
    }
  }
  if (seen < 200) faults.push(`only ${seen} words were seen`);
  return faults;
}
