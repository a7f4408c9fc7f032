// Uses the scenario editor's draft as the editor does.

import { ScenarioDraft } from "../../src/figure/scenario-draft";
import { Profile } from "../internal/profile";
import { same } from "./same";

const run = "cluster raft\n", edited = "cluster raft nodes=3\n", file = "# A file\nsystem\n";
const profile = new Profile();
const open = (scenario = "raft/idle", text = run): ScenarioDraft => new ScenarioDraft({ scenario, text }, profile.tab());
const earlier = ({ draft }: ScenarioDraft): string[] => draft.earlier.map(({ text }) => text);

const first = open();
first.save(edited, run);
same("what is offered", [first.offered(edited), open().offered(run), open("raft/other").offered(run)], [undefined, edited, undefined]);

const second = open();
second.save(file, run, true);
same("a file", earlier(second), [edited]);
same("only a tab that shows the draft follows it", [first.followed(edited, run), open().followed(run, run)], [file, run]);
second.save(run, run, true);
same("Undo my edits", [second.offered(run), earlier(second), first.followed(file, run)], [undefined, [file, edited], run]);

second.save(edited, run, true);
const size = profile.size, configuration = "cluster.name: shop\ncluster-enabled yes\nsystem_password=secret\n";
for (const text of ["recording 1\ncluster raft\n", run + "#".repeat(300_000), configuration]) {
  second.save(text, run);
  same("not a draft", [profile.size, second.offered(text), second.unsaved(text, run)], [size, edited, text === configuration ? "noScenario" : undefined]);
}

open("", "cluster a\n").save(edited, "cluster a\n");
same("scenarios without a name", [open("", "cluster a\n").offered(run), open("", "cluster b\n").offered(run)], [edited, undefined]);

profile.blocked = true;
const embed = open();
embed.save(edited, run);
embed.save(file, run, true);
same("blocked storage", [embed.unsaved(file, run), earlier(embed)], ["refused", [edited]]);
console.log("checked");
