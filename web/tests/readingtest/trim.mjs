import assert from "node:assert/strict";
import { trimStage } from "../../src/assembly/layouts/trim-stage";
import { withPhrases } from "../../src/drawing/stage/phrases";

const rows = { kind: "rows", height: 2, lines: [{ name: "vote", cells: [] }, { name: "log, t2", cells: [] }] };
const stage = {
  cards: [
    { id: "c1", title: "Client", widgets: [rows] },
    { id: "n1", title: "Server", group: "Pool", widgets: [rows, { kind: "meter", name: "busy" }] },
    { id: "@logs", title: "Logs" },
  ],
  groups: [{ name: "Pool" }],
  links: [{ from: "c1", to: "@Pool" }, { from: "n1#vote", to: "@logs" }],
  legend: [{}],
};
const original = JSON.stringify(stage);

function summary(...hidden) {
  const { cards, groups, links, legend } = trimStage(stage, new Set(hidden));
  const shown = cards.map(({ id, widgets = [] }) => `${id}(${widgets.map((w) => w.height ?? w.kind).join()})`);
  return `${shown.join(" ")} groups=${groups.length} links=${links.length} legend=${legend.length}`;
}

assert.equal(summary(), "c1(2) n1(2,meter) @logs() groups=1 links=2 legend=1");
assert.equal(summary("Logs", "legend"), "c1(2) n1(2,meter) groups=1 links=1 legend=0");
assert.equal(summary("logs"), summary("Logs"));
assert.equal(summary("Pool"), "c1(2) @logs() groups=0 links=0 legend=1");
assert.equal(summary("log", "busy"), "c1(1) n1(1) @logs() groups=1 links=2 legend=1");
assert.equal(summary("Client/log", "c1/vote", "n1/meter"), "c1() n1(2) @logs() groups=1 links=2 legend=1");
assert.equal(JSON.stringify(stage), original);

const breaker = { cards: [{ id: "n1", title: "Breaker", status: "only 14 of 20 calls", widgets: [{ kind: "states" }] }] };
assert.equal(trimStage(breaker, new Set(["states"]), true).cards[0].status, "");
assert.equal(trimStage(breaker, new Set(["states"]), false).cards[0].status, "only 14 of 20 calls");

const cells = (...texts) => texts.map((text) => ({ text }));
const log = { kind: "grid", totals: [{ text: "commit" }, { text: "match" }], lines: [{ cells: cells("1", "2"), chips: [{ text: "x=1", note: "term 1", epoch: 1 }] }] };
const table = { kind: "table", columns: [{ name: "key" }, { name: "version" }], lines: [{ cells: cells("x", "7") }] };
const server = { id: "n1", title: "Server", status: "leader", note: "term 1", ink: 1, badge: {}, tally: [], widgets: [log, table] };
const detailed = (...hidden) => trimStage({ cards: [server], timers: ["election"] }, new Set(hidden));
for (const [name, gone] of Object.entries({ status: /leader/, notes: /term 1/, colors: /"(ink|epoch)":1/, badge: /"badge":/, tally: /"tally":/, timers: /election/, commit: /"text":"1"/, version: /"7"/ })) {
  assert.match(JSON.stringify(detailed()), gone);
  assert.doesNotMatch(JSON.stringify(detailed(name)), gone);
}
assert.deepEqual(detailed("commit").cards[0].widgets[0].lines[0].cells, cells("2"));
assert.deepEqual(["ids", "Server/ids", "Client/ids"].map((name) => detailed(name).cards[0].anonymous), [true, true, false]);
assert.deepEqual(withPhrases({ flying: [{ kind: "Beat" }, { kind: "Vote" }] }, detailed("Beat")).flying, [{ kind: "Vote" }]);
const phrased = withPhrases({ flying: [{ kind: "Put", arg: "$&=1" }] }, { phrases: [{ kind: "Put", text: "Set %" }] });
assert.deepEqual(phrased.flying, [{ kind: "Set $&=1", arg: "" }]);
