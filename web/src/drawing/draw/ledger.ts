// A ledger: who keeps which account, what is on it, what is still open, and what all of it comes to. A cell reads
// "alice 100", or "alice 100 (−40 if t1)" where something is undecided.

import type { Cell, Panel } from "../../base/bridge/schema";
import { isDrawn, put, scroller, tag } from "./cells";
import { Words } from "../../base/words/drawing";
import { number } from "../../base/words/numbers";

interface Account {
  holder: string;
  name: string;
  /** Undefined where a cell has no number. */
  amount: number | undefined;
  open: string;
  mark: Cell["mark"];
}

const LINE = /^(.*\S)\s+([−-]?\d[\d,]*)(?:\s+\((.*)\))?$/;

function accounts(p: Panel | undefined): Account[] {
  return (p?.rows ?? []).flatMap((row) => row.cells.map((c): Account => {
    const [, name, amount, open = ""] = LINE.exec(c.text) ?? [];
    return { holder: row.name, name: name ?? c.text, amount: amount === undefined ? undefined : Number(amount.replaceAll(",", "").replace("−", "-")), open, mark: c.mark };
  }));
}

const figure = (n: number | undefined): string => (n === undefined ? "" : number(n).replace("-", "−"));
const sum = (all: readonly Account[]): number => all.reduce((s, a) => s + (a.amount ?? 0), 0);

export function renderLedger(host: HTMLElement, p: Panel, before?: Panel): void {
  if (isDrawn(host, p, before)) return;
  const now = accounts(p), was = accounts(before), table = tag("table", "ql-t"), open = [...now, ...was].some((a) => a.open);
  table.append(tag("caption", "ql-vh", p.name), head(["", Words.account, Words.amount, ...(open ? [Words.undecided] : [])]));
  const body = tag("tbody");
  now.forEach((a, i) => {
    const tr = tag("tr"), old = before && was.find((o) => o.holder === a.holder && o.name === a.name);
    if (now[i - 1]?.holder !== a.holder) tr.append(holder(a.holder, now.filter((o) => o.holder === a.holder).length));
    const amount = tag("td", "r"), undecided = tag("td", a.mark === "locked" || a.mark === "doubt" ? "doubt" : "");
    put(amount, figure(a.amount), before && figure(old?.amount));
    put(undecided, a.open, before && (old?.open ?? ""));
    tr.append(tag("td", "", a.name), amount, ...(open ? [undecided] : []));
    body.append(tr);
  });
  table.append(body);
  if (!p.mixedUnits && now.filter((a) => a.amount !== undefined).length > 1) table.append(foot(sum(now), before && sum(was), open));
  const box = scroller(p.name);
  box.append(table);
  host.replaceChildren(box);
}

/** Who keeps accounts stands beside all of them. */
function holder(name: string, accounts: number): HTMLElement {
  const th = tag("th", "", name);
  th.scope = "row";
  th.setAttribute("rowspan", String(accounts));
  return th;
}

function head(columns: readonly string[]): HTMLTableSectionElement {
  const thead = tag("thead"), tr = tag("tr");
  for (const c of columns) {
    const th = tag(c ? "th" : "td", c === "amount" ? "r" : "", c);
    if (c) (th as HTMLTableCellElement).scope = "col";
    tr.append(th);
  }
  thead.append(tr);
  return thead;
}

/** What is kept has to stay the same: a total that a step has changed shows at once. */
function foot(total: number, was: number | undefined, open: boolean): HTMLTableSectionElement {
  const tfoot = tag("tfoot"), tr = tag("tr"), th = tag("th", "", Words.total), td = tag("td", "r");
  th.scope = "row";
  put(td, figure(total), was === undefined ? undefined : figure(was));
  tr.append(th, tag("td"), td, ...(open ? [tag("td")] : []));
  tfoot.append(tr);
  return tfoot;
}
