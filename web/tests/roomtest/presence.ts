// Checks the wording and the layout of what a room shows about other people. Prints a line for each mismatch.

import type { Box } from "../../src/drawing/draw/room";
import type { RunModel } from "../../src/model/engine/run";
import { placeBadge } from "../../src/assembly/room/badge-place";
import { lastPlayOrPause } from "../../src/assembly/room/clock-author";
import type { Entry } from "../../src/clients/room-client/frames";
import { layOutPins } from "../../src/assembly/room/pin-layout";
import { tagsOf } from "../../src/clients/room-client/state";
import { actionPhrase, incidentPhrase } from "../../src/base/words/presence";

function expect(what: string, got: unknown, want: unknown): void {
  if (JSON.stringify(got) !== JSON.stringify(want)) console.log(`${what}: got ${JSON.stringify(got)}, want ${JSON.stringify(want)}`);
}

expect("initials", tagsOf(["Guest 2", "Guest 12", "Ann Lee", "Ann", "Ann", "Guest 2", "Y", "🙂"]), ["G2", "G12", "AL", "AN", "A2", "GU", "Y2", "?2"]);

const run = { message: () => ({ from: "n1", send: { kind: "Vote", to: "n2" } }) } as unknown as RunModel;
for (const [line, want] of Object.entries({
  "crash n1 disk=torn": "crashed n1", "restart n1": "restarted n1", "pause n1 for=2s": "paused n1 for 2 s", "resume n1": "resumed n1", "isolate n1": "isolated n1",
  "lose n1": "wiped n1’s disk", "skew n2 offset=60ms": "set n2’s clock 60 ms forward", "slow n1 speed=100%": "restored n1 to normal speed",
  "manual n1 on": "took manual control of n1", "manual n1 off": "let n1 run automatically", "fire n1 election": "fired n1’s “election” timer",
  "cut n1 n2": "cut the link from n1 to n2", "partition n1 | n2 n3": "partitioned the network", "heal": "healed the network",
  "link n1 n2 loss=5%": "changed the link from n1 to n2: loss 5%", "hold to=n2": "held every message to n2", "release": "released the held messages",
  "deliver n1.4": "delivered Vote from n1 to n2", "drop n1.4": "dropped Vote from n1 to n2", "duplicate n1.4": "duplicated Vote from n1 to n2",
  "delay n1.4 by=20ms": "delayed Vote from n1 to n2 by 20 ms", "command c1 put key=x value=3": "wrote x=3", "command c1 get key=x": "read x",
  "command n1 campaign": "sent n1 the command “campaign”", "set loss=5%": "set loss to 5%", "reseed 7": "changed the seed", "load c1 get key=x every=1ms": "started a workload",
  "fail n1 every=1s": "scheduled crashes for n1", "add server": "added another server", "region eu n3": "placed n3 in eu", "remove n3": "removed n3",
  "decide n2 doubt abort about=t1": "set n2’s next “doubt” decision about t1 to “abort”", "decide n2 vote no": "set n2’s next “vote” decision to “no”",
})) expect(line, actionPhrase(line, run).replace(/\s/g, " "), want);

for (const [title, want] of Object.entries({
  "Kill the leader": "killed the leader", "Partition 2–3": "partitioned 2–3", "Make Shipping fail": "made Shipping fail", "Empty the truck": "emptied the truck",
  "Power outage": "triggered “Power outage”", "Crash and partition": "triggered “Crash and partition”", "Crash mid-broadcast": "triggered “Crash mid-broadcast”",
  "Deliver, then crash": "triggered “Deliver, then crash”", "Kill after deciding": "triggered “Kill after deciding”",
})) expect(title, incidentPhrase(title), want);

/** Lays out actions, given as author and position, on 600 px with labels of 100 px. */
const pins = (...actions: [string, number][]): string[] =>
  layOutPins(actions.map(([author, x]) => ({ author, x })), 600, () => 100).map((p) => `${[...p.authors].join("")} ${p.left}-${p.right} ${!p.label ? "bare" : p.label.leftward ? "left" : "right"}`);
expect("pins with room", pins(["a", 100], ["b", 300]), ["a 88-112 right", "b 288-312 right"]);
expect("crowded pins", pins(["a", 0], ["b", 60], ["a", 120]), ["a 0-24 bare", "b 48-72 bare", "a 108-132 right"]);
expect("a pin at the right edge", pins(["a", 600]), ["a 576-600 left"]);
expect("two labels that want one gap", pins(["a", 20], ["b", 400], ["c", 600]), ["a 8-32 right", "b 388-412 left", "c 576-600 left"]);
expect("actions at one moment", pins(["a", 100], ["b", 100], ["a", 105]), ["ba 88-135 right"]);
expect("a pin that grows into its neighbor", pins(["a", 550], ["b", 600], ["c", 600], ["d", 600]), ["abcd 530-600 left"]);

/** Returns who is named under the clock after entries such as "pause 2". */
const named = (running: boolean, ...entries: string[]): number | undefined =>
  lastPlayOrPause(entries.map((e) => e.split(" ")).map(([is = "", by]) => ({ is, by: Number(by ?? 0) }) as Entry), { n: entries.length, running })?.by;
expect("a pause, then an action", named(false, "play 1", "pause 2", "act 3", "beat"), 2);
expect("a resume", named(true, "pause 2", "play 3", "beat"), 3);
expect("a seek", named(false, "play 2", "seek 3"), 3);
expect("a room that stopped at the end of its story", named(false, "pause 2", "play 3", "pace 1"), undefined);
expect("a room that stopped after an incident", named(false, "pause 2", "incident 3"), undefined);
expect("a room that reached a goal", named(false, "pause 2", "until 1", "stop 2"), undefined);

const box = (x0: number, y0: number, x1: number, y1: number): Box => ({ x0, y0, x1, y1 });
const badge = (...labels: Box[]): unknown =>
  placeBadge(box(100, 100, 140, 140), true, [{ w: 70, h: 20 }, { w: 20, h: 20 }], { width: 240, height: 240, labels, nodes: [], links: [] });
expect("a badge with room", badge(), { box: box(145, 110, 215, 130), size: 0 });
expect("a badge beside a label", badge(box(145, 110, 200, 130)), { box: box(25, 110, 95, 130), size: 0 });
expect("a badge among labels", badge(box(0, 0, 100, 240), box(170, 0, 240, 240)), { box: box(145, 110, 165, 130), size: 1 });
expect("a badge without room", badge(box(0, 0, 240, 240)), undefined);
