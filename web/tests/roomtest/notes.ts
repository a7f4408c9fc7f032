// Prints, as one line of JSON, the notices that a page shows when it learns of a missed goal before it has the changed run's story.

import type { Notice } from "../../src/figure/notice";
import type { View } from "../../src/model/view/view";
import type { Mirror } from "../../src/clients/room-client/mirror";
import { ScenarioNotes } from "../../src/assembly/room/scenario-notes";

const shown: string[] = [], show = (text: string): void => void shown.push(text.split(" ").slice(0, 3).join(" "));
const notice = { show, brief: show, hide: (): void => undefined } as unknown as Notice;
const mirror = { described: true, acts: [{ n: 3, by: 1, event: 5 }], notes: [{ kind: "waiting", line: "decided", from: 0, to: 9 }] };
const notes = new ScenarioNotes({ notice, may: true, script: () => undefined, release: () => undefined }, mirror as unknown as Mirror);
const view = { t: 0, k: 5, frame: {}, story: {} } as View;

notes.update(view);
mirror.notes = [{ kind: "skipped", line: "crash n1", from: 0, to: 0 }];
notes.update(view);
notes.update(view);
console.log(JSON.stringify(shown));
