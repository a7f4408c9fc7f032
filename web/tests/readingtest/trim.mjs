import assert from "node:assert/strict";
import { trimStage } from "../../src/assembly/layouts/trim-stage";

const rows = { kind: "rows", height: 2, lines: [{ name: "vote" }, { name: "log, t2" }] };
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
