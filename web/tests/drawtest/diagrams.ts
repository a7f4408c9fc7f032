// Four diagrams at any cluster size, which between them use all of the vocabulary: votes, logs, steps and ballots.

import type { Card, Chip, Decl, LinkFrame, NodeFrame, Stage, StageLine, StageLink, Widget } from "../../src/base/bridge/schema";
import type { Flying } from "../../src/model/engine/run-items";
import type { Scene } from "../../src/model/view/scene";

const decl: Decl = {
  name: "diagram", title: "", layout: "ring", epoch: "term", roles: [{ name: "server", letter: "n", min: 1, max: 9, default: 5 }],
  statuses: [{ name: "follower", shape: "circle" }], kinds: [],
};

const ids = (n: number, from = 1): string[] => Array.from({ length: n }, (_, i) => `n${i + from}`);
const line = (name: string, chips: Chip[], more: Partial<StageLine> = {}): StageLine => ({ name, chips: chips.map((c, at) => ({ at, ...c })), cells: [], ...more });
const rows = (width: number, chars: number, ...lines: StageLine[]): Widget => ({ kind: "rows", height: lines.length, width, chars, lines });
const message = (from: string, to: string, kind: string, arg: string, progress: number): Flying => ({ id: `${from}.${to}`, from, to, kind, arg, progress, intent: "order", epoch: 2, state: "flying", chosen: false });

/** A scene of a stage. The nodes in apart are partitioned from the other servers. */
function sceneOf(stage: Omit<Stage, "thumbnail">, flying: Flying[], apart: string[] = [], crashed = ""): Omit<Scene, "width"> {
  const nodes = stage.cards.filter((c) => /^\w+$/.test(c.id)).map(({ id }): NodeFrame => ({
    id, role: "server", status: "follower", outside: id.startsWith("c"), flags: id === crashed ? ["crashed"] : [], timers: id.startsWith("c") ? [] : [{ name: "timeout", set: 0, due: 4000 }],
  }));
  const others = nodes.filter((n) => !n.outside && !apart.includes(n.id));
  const links = apart.flatMap((a) => others.flatMap(({ id }): LinkFrame[] => [{ from: a, to: id, state: "cut" }, { from: id, to: a, state: "cut" }]));
  return { decl, t: 1000, flying, changed: new Set(), still: true, frame: { event: 1, t: 1000, at: "1ms", hash: "", nodes, links, stage: { ...stage, rows: true, thumbnail: [] } } };
}

export function votes(n: number): Omit<Scene, "width"> {
  const participants = ids(n, 2), cards: Card[] = [
    { id: "c1", title: "Client", icon: "client", tier: 0, widgets: [rows(2, 16, line("t1", [{ text: "committed", style: "plain" }]), line("t2", [{ text: "outcome unknown", style: "bold", mark: "doubt" }]))] },
    { id: "n1", title: "Coordinator", icon: "controller", tier: 0, widgets: [rows(8, 30,
      line("t2 votes", participants.map((id) => ({ text: `${id} ?`, mark: "missing" })), { note: "none arrived" }),
      line("log, t1", [{ text: "commit", mark: "committed" }, { text: "end", mark: "committed" }]), line("log, t2", [{ text: "no decision record", mark: "missing" }]))] },
    { id: "@caption", title: "Transaction t2", icon: "", tier: 0, style: "bare", widgets: [{ kind: "text", tall: true, chars: 44, text: "alice pays $10 to bob and $10 to carol." }] },
    ...participants.map((id): Card => ({ id, title: "Participant", icon: "database", tier: 1, widgets: [
      rows(8, 26, line("alice", [{ text: "$110", style: "large" }], { note: "$120 if t2 commits" }), line("t2 vote", [{ text: "Yes", style: "bold" }]),
        line("log, t1", [{ text: "prepared", mark: "committed" }, { text: "commit", mark: "committed" }]), line("log, t2", [{ text: "prepared", mark: "caution" }, { text: "?", mark: "missing" }])),
      { kind: "footer", mark: "caution", label: "lock", name: "alice locked by t2", text: "in doubt 2.98 s" },
    ] })),
  ];
  const links: StageLink[] = [
    { from: "c1", to: "n1", kind: "data" }, ...participants.map((to): StageLink => ({ from: "n1", to, kind: "data" })),
    ...participants.slice(1).map((to, i): StageLink => ({ from: `n${i + 2}`, to, kind: "peer", both: true, label: "Decision?", note: "no answer" })),
  ];
  const legend = [{ sample: "committed", text: "log record on disk" }, { sample: "caution", text: "prepared, no decision" }, { sample: "missing", text: "missing" }];
  return sceneOf({ cards, links, legend, timers: ["timeout"] }, [message("n2", "n1", "Inquiry", "t2", 0.3)], [], "n1");
}

export function logs(n: number): Omit<Scene, "width"> {
  const servers = ids(n), apart = servers.slice(0, n >> 1), leaders = ["n1", servers[apart.length] ?? ""], term = (id: string): number => (apart.includes(id) ? 1 : 2);
  const lines = servers.map((id) => {
    const length = term(id) === 1 ? 5 : 2 * n - 3, bar = length - 1;
    const chips = Array.from({ length: length - 1 }, (_, i): Chip => ({ at: i + 1, text: `x=${i}`, note: `term ${i < 3 ? 1 : term(id)}`, epoch: i < 3 ? 1 : term(id), mark: i + 1 < bar ? "committed" : "" }));
    return line(id, chips, { role: leaders.includes(id) ? "leader" : "follower", epoch: leaders.includes(id) ? term(id) : 0, length, bar, cells: [{ text: String(bar - 1) }, { text: "4", epoch: 1 }, { text: "0", epoch: 2 }] });
  });
  const cards: Card[] = [
    ...servers.map((id): Card => ({ id, title: "Server", icon: "server", tier: 0, group: "Cluster", ink: term(id), note: `term ${term(id)}`, ...(leaders.includes(id) ? { status: "leader", shape: "double" } : { status: "follower", shape: "circle" }) })),
    ...["c1", "c2"].map((id): Card => ({ id, title: "Client", icon: "client", tier: 0, group: "Cluster", status: "x=3 waiting" })),
    { id: "@logs", title: "Logs", icon: "", tier: 0, style: "shaded", widgets: [
      { kind: "grid", name: "index", width: 5, height: n, tall: true, keep: 4, lines, totals: [{ text: "commit", note: "index" }, { text: "match", note: "at n1", epoch: 1 }, { text: "match", note: "at n3", epoch: 2 }] },
      { kind: "text", chars: 70, name: "x=3 is on 2 of 5.", text: "n1 needs 3 to commit it." },
    ] },
  ];
  const links = [...servers.map((to): StageLink => ({ from: leaders[term(to) - 1] ?? "", to, kind: "peer" })), ...leaders.map((to, i): StageLink => ({ from: `c${i + 1}`, to, kind: "data" }))];
  const legend = [{ sample: "committed", text: "committed" }, { sample: "bar", text: "commit index" }, { sample: "timer", text: "election timer" }, { sample: "struck", text: "replaced" }];
  return sceneOf({ cards, links, legend, timers: ["timeout"], groups: [{ name: "Cluster", ring: true, large: true }] }, [message(leaders[1] ?? "", `n${n}`, "MsgApp", "", 0.5)], apart);
}

export function steps(): Omit<Scene, "width"> {
  const services = ["Payment", "Inventory", "Shipping"].map((title, i): Card => ({ id: `n${i + 2}`, title, icon: "database", tier: 1, widgets: [
    rows(2, 21, ...["o1", "o2", "o3"].map((name) => line(name, [{ text: "reserved", mark: "committed" }, { text: "released", mark: "caution" }], { strong: name === "o3" }))),
    { kind: "footer", name: "chairs in stock", text: "8" },
  ] }));
  const cards: Card[] = [
    { id: "c1", title: "Customer", icon: "client", tier: 0, side: true, widgets: [
      { ...rows(0, 12, line("", [{ text: "$80", style: "large" }])), name: "Money left on the card" },
      { kind: "steps", max: 200, steps: [{ value: 200, text: "$200" }, { value: 160, label: "o1" }, { value: 120, label: "o2" }, { value: 80, label: "o3" }, { value: 120, text: "$120", label: "now", expected: true }] },
      rows(2, 20, line("o1", [{ text: "shipped", style: "plain" }], { note: "−$40" }), line("o3", [{ text: "refund due", style: "plain", mark: "doubt" }], { note: "+$40", mark: "doubt" })),
      { kind: "footer", mark: "caution", label: "clock", name: "Owed $40" },
    ] },
    { id: "n1", title: "Order service", icon: "controller", tier: 0, note: "orchestrator · saga log of o3", status: "compensating", shape: "diamond", widgets: [{
      kind: "grid", height: 2, tall: true, columns: services.map(() => ({ name: "", chars: 18 })), over: services.map((c) => c.id),
      arrows: [{ fromLine: 0, fromColumn: 0, toLine: 0, toColumn: 1 }, { fromLine: 0, fromColumn: 1, toLine: 0, toColumn: 2 }, { fromLine: 0, fromColumn: 2, toLine: 1, toColumn: 1, mark: "caution" }, { fromLine: 1, fromColumn: 1, toLine: 1, toColumn: 0, mark: "caution" }],
      lines: [
        line("Steps", [{ text: "Charge $40", note: "done at 2.15 s", icon: "check", mark: "committed" }, { text: "Reserve a chair", note: "done at 2.25 s", icon: "check", mark: "committed" }, { text: "Ship", note: "rejected: truck is full", icon: "refused", mark: "outlined" }], { role: "run forward" }),
        line("Compensations", [{ text: "Refund $40", note: "sent, no reply yet", icon: "clock", mark: "doubt" }, { text: "Release the chair", note: "done at 2.45 s", icon: "check", mark: "caution" }, { text: "Ship left nothing to undo", style: "plain" }], { role: "run in reverse" }),
      ],
    }] },
    { id: "@Services", title: "Services", note: "each commits on its own", icon: "", tier: 1, style: "heading" }, ...services,
  ];
  return sceneOf({ cards, links: [{ from: "c1", to: "n1", kind: "data" }, ...services.map(({ id }): StageLink => ({ from: "n1", to: id, kind: "data" }))] }, [message("n1", "n2", "Refund", "o3", 0.5)]);
}

export function ballots(n: number): Omit<Scene, "width"> {
  const acceptors = ids(n), apart = acceptors.slice(0, n >> 1), last = `n${n}`;
  const proposer = (id: string, span: number, epoch: number): Card => ({
    id: `${id}/proposer`, title: "Proposer", icon: "controller", tier: 0, span, sends: ["Accept"], receives: ["Accepted"], badge: { text: `ballot ${epoch}`, epoch, mark: "committed" },
    widgets: [rows(8, 22, line("wanted", [{ text: "bar", style: "plain", mark: "struck" }]), line("proposes", [{ text: "foo", style: "bold" }], { note: "no promise had a value" })), { kind: "footer", name: "Learned that foo is chosen" }],
  });
  const cards: Card[] = [
    { id: "@Proposers", title: "Proposers", icon: "", tier: 0, style: "heading" }, proposer("n1", apart.length, 1), proposer(last, n - apart.length, 2),
    { id: "@Acceptors", title: "Acceptors", icon: "", tier: 1, style: "heading" },
    ...acceptors.map((id): Card => ({ id, title: "Acceptor", icon: "database", tier: 1, widgets: [
      { kind: "grid", height: 1, columns: [{ name: "", chars: 14 }], lines: [line("", [{ text: "ballot 1", mark: "outlined", epoch: 1 }])] },
      { kind: "grid", height: 1, tall: true, columns: [{ name: "", chars: 12 }], lines: [line("", [{ text: "foo", note: "in ballot 1", style: "large", mark: "committed", epoch: 1 }])] },
    ] })),
    { id: "@chosen", title: "", icon: "", tier: 2, style: "shaded", widgets: [
      { kind: "text", chars: 90, name: "A value is chosen", text: "when 3 of 5 accept it in the same ballot. No single node sees this table." },
      { kind: "grid", height: 2, chars: 14, over: acceptors, columns: acceptors.map((name) => ({ name, chars: 8 })), lines: [1, 2].map((epoch) => line(`ballot ${epoch}`, acceptors.map((_, i) => (i % 2 ? { text: "", mark: "missing" } : { text: "foo", mark: "committed", epoch })), { epoch, tag: "foo is chosen", note: "3 of 5" })) },
    ] },
  ];
  const links = acceptors.map((to): StageLink => ({ from: `${apart.includes(to) ? "n1" : last}/proposer`, to, kind: "data" }));
  return sceneOf({ cards, links }, [message(last, last, "Accept", "(2, foo)", 0.5)], apart);
}
