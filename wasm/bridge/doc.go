// Package bridge is the conversation between a page and the engines: bytes in, bytes out.
//
// A request is UTF-8 text. Its first line is a verb and its arguments, separated by spaces; what follows the first
// newline is the body. The answer is always one JSON object, written by appending. A request that can't be carried out
// is answered with {"error":{"line":N,"text":"…"}}: line is the line of the scenario text at fault, 0 when none is, and
// text says what was expected. A request never panics, never takes much longer than its budget, and never leaves a
// session half changed.
//
// One instance serves every figure of a page. S is the number that the page gave to a figure's session, K the number of
// events that have happened at the moment shown (0: before the first), T a time in microseconds.
//
//	declare PROTOCOL             the declaration of a protocol:              {"decl":Decl}
//	list                         what this module has:                       {"protocols":[{"name":"mutex","title":"…"}]}
//	check                        body: scenario text, only parsed:           {} or an error
//	others [PROTOCOL]            body: scenario text. In which other protocols of this module it means something, with another
//	                             word after cluster and without its expectations: {"protocols":[{"name":"…","title":"…","text":"…"}]}.
//	                             Of one that is named: that one, or an error
//	open S [events=N]            body: scenario text. Starts a session:      Run, with "decl"
//	more S [events=N]            goes on with the script, N events at most:  Run
//	extend S T [events=N]        computes to T at least:                     Run
//	act S K [T]                  body: one action line, done at K, when it is T, no later than what happens next:
//	                                                                         Run; all later actions are void
//	until S K [events=N]         body: a goal. Runs on from K until it is reached, and keeps the run: Run, with "at"
//	branch S K NAME              a branch from K, and goes there:            Run of the new branch, from its first event
//	switch S NAME                goes to another branch:                     Run of that branch, from its first event
//	name S NAME                  gives the branch shown another name:        Run
//	prune S NAME                 ends a branch (and those that fork from it): Run
//	frame S K                    all that is shown at K:                     {"frame":Frame}
//	count S T [PLACE]            how many events have happened when it is T, or by their place at that moment. A page knows that itself
//	                             but where it is told of masses in sums:     {"count":K}
//	past S K [events=N]          what happened after event K, of what the page need not have waited for: {"events":[Event,…]}
//	why S K                      the chain of causes of event K:             {"why":[K, …, root]}
//	lines S K                    the lines of a program that event K executed, in order; none if K is not a step of a program:
//	                             {"lines":[{"line":11,"effect":"total 3 → 4"},…]}
//	costs S K T                  what the run has cost by event K, when it is T: {"costs":Costs}
//	panel S K T NAME             a panel that no node fills, after event K, when it is T: {"panel":Panel}
//	context S M                  the header traceparent that a message bore, for a tracer: {"traceparent":"00-…-01"}; {} for an answer
//	clocks S K L                 the logical clocks of the events after K up to L, 2,000 at most; what is no event of a node has none:
//	                             {"nodes":["n1",…],"clocks":[{"k":12,"lamport":3,"vector":[2,0,1]},…]}, a number for each of nodes
//	way S K L                    by which events event K had a part in event L: {"way":[K,…,L]}, or [] where K did not happen before L
//	follow S K OP…               carries out what clients have asked for by event K one after another, in that order; what has no answer may be left
//	                             out. The first whose answer that does not explain, and what it would have been: {"follow":{"op":5,"would":"12"}},
//	                             would only where the protocol's model says it; {"follow":{}} when all are explained
//	order S K                    such an order that explains all answers:    {"order":{"verdict":"linearizable","ops":[1,3,2]}}; or why there is
//	                             none: {"order":{"verdict":"not linearizable","op":5,"ops":[2,4,5]}}, the first answer that none explains, and as few
//	                             as can't be together, or no ops where that takes too long; or {"order":{"verdict":"unknown","says":"not checked: …"}};
//	                             {"order":{"judging":true}}: ask again
//	consistency S K              the consistency models at event K, for a protocol whose declaration has "keyed": {"models":[{"name":"causal",
//	                             "outcome":"violated","says":"…","implied":false,"strongest":false,"witness":[{"client":"c1","call":"get x",
//	                             "event":9,"answer":"1"}]},…]}; implied: by a weaker model's violation; {"judging":true}: ask again
//	opening S K T                the branch shown up to event K, when it is T, as a room is opened with it: {"scenario":"…","at":[µs]}
//	opening S K T plays          the same for a room in which the scenario plays: the whole branch
//	replay S K                   replays to K from nothing:                  {"events":K,"hash":"…"}
//	text S                       the scenario as it is now:                  {"text":"…"}
//	text S K T                   the branch shown up to event K, when it is T, as a scenario that ends there: {"text":"…"}
//	export S FORMAT [from=T] [to=T]  the branch shown, as far as it is computed, as mermaid, shiviz, otlp, perfetto or csv (package
//	                             protocols/export). It has no budget:        {"text":"…","from":T,"to":T,"events":N,"of":N}
//	                             of counts the events in the range, and events those that text covers. If they are fewer, "limit" names the
//	                             tool's limit in a sentence. "warning" says what else the tool can't show. An empty range is an error.
//	                             start=N is the Unix time in µs at which otlp begins; no-heartbeats leaves those and polling out of mermaid
//	sights S T BRANCH BRANCH [NODE]  whether nodes can tell two branches apart at T: {"nodes":[Sight,…],"more":false}
//	challenge S                  body: a challenge's rules. Begins S anew, where the challenge begins: Run, with "at"
//	judge S K [events=N]         judges what was done up to K, on a fresh world: Judgement
//	judge S K own [events=N]     the same on the start's own seed alone. With the verdict of one that is reached stand "seeds", on how many more
//	                             it is to be, and "tried", what package wasm/trials takes to judge it there
//	judge S tried [events=N]     body: rules, lines `at T ACTION` and a start of the same protocol, with lines of ---- between them. Judges
//	                             these, and leaves the session as it is: Judgement
//	judge S attempt [events=N]   body: lines `at T ACTION` and `cluster ROLE=N…`. Checks them against the session's challenge, on all of
//	                             its seeds: Judgement
//	judge S [events=N]           goes on with that:                          Judgement
//	close S                      forgets a session:                          {}
//
// # Story and sandbox
//
//	story S [sandbox] [events=N] the branch shown, in chapters:              Story
//	story S upto=K [events=N]    the same as if the run ended at event K, without end, outcome or description
//	story S upto=K paused=T      for a room that is paused at time T, in µs. It adds end and outcome if the run is a sandbox's, and has
//	                             ended or settled since its last action
//	sandbox S K                  each declared setting's value, and whether each incident applies after event K:
//	                                                                         {"values":["3","all"],"available":[true,false]}
//	incident S K T I             applies all actions of incident I (from 0), or none, as act does, and records a chapter line: Run
//	vary S                       body: NAME=VALUE settings, also under their real names. The same actions at the same times with those
//	                             settings:                                   {"text":"…","dropped":[{"line":"at 25ms crash n5","why":"…"}]}
//	fix S [events=N]             the first change that improves the same faults' verdict: {"fix":{"settings":"acks=all","label":"acks=all"}},
//	                             no "fix" if there is none or nothing is wrong, or {"more":true}: ask again. If anything was rerun,
//	                             "says" has sentences about what that showed, including what the fix leaves wrong
//	survey S [events=N]          runs all of the sandbox's incidents on the cluster that S starts with, apart from S's own run: Survey
//
// A Survey has all rows so far. It starts over when the session's cluster changes.
//
//	{"more":true,"done":3,"total":9,   incomplete: ask again. The counts are of incidents, with the run that has none
//	 "summary":"Of 9 cases, …",        once it is complete
//	 "rows":[{"title":"Kill the leader, then Restart brokers","incidents":["kill-the-leader","restart-brokers"],   the first row has none
//	   "verdict":"broken",             none if the incident does not apply, or the run reached a limit first
//	   "label":"…","answer":"…","detail":"…","counters":[…],   the label, title and text of the run's outcome, and its last counters
//	   "runs":5,"worst":2,"notes":["In 2 of 5 runs."],         the row is the worst of several moments
//	   "fix":{…},"says":"…",           as from the request fix
//	   "text":"cluster kafka …"}]}     the run, as a scenario; absent if the incident does not apply
//
// A Story is
//
//	{"more":true,                    incomplete: ask again. While the script is running, only the request more advances it
//	 "chapters":[{"event":9,"t":25000,"title":"n1 crashes","icon":"crash","caption":"…","harm":{"text":"1 lost","event":66}}],
//	 "ticks":[{"t":0,"end":25000,"failed":true,"lost":9010000}],   client operations, at most 200; end is 0 while one is open
//	 "pauses":[{"t":15000,"reason":"n1 sent Vote to n2"}],         in a challenge: where playback waits for the reader to act
//	 "end":9010000,                  where playback stops
//	 "outcome":{"kind":"harm","title":"1 acknowledged record was lost.","text":"…","why":8}}   kinds: ok harm violated limit
//
// The end is that of the script, or of the challenge, or a violation or limit before it. After a reader's action it is at least the
// protocol's settling time later. A sandbox run ends that long after its last action, or with its script if that has a chapter and runs
// longer. Otherwise it has no end before the first action, and neither has a room before version 5.
// A run is a sandbox run if it has an incident, if its script is the sandbox's apart from settings and warm-up, or once story has
// been asked with the word sandbox. The requests story and fix compute the run up to its end; extend tells the page of those events.
//
// An outcome also has a "verdict" (good, degraded or broken), a "label", and "steps":[{"event":40,"t":2030000,"text":"…","pins":["n1"]}].
// In a sandbox it may have "recover":{"incident":4,"title":"…"} and "compare":{"title":"Same crash","others":[{"label":"under 3PC",
// "protocol":"threephase","incident":"kill-the-coordinator"}]}, and a chapter may have a "verdict" and a "question". An incident that
// waits for a phase of the protocol applies its actions after T; its response still shows event K. One whose phase is over
// applies them at an earlier time, which the response has as "rewound".
//
// The request vary resolves incidents again on the new cluster, and drops the description, expectations and an author's chapters. It also
// lists under "dropped" a partition that it keeps although new nodes are on neither side. It has no budget: it simulates, without a trace,
// up to the last action. A variation runs longer than a script that ended on a goal or a violation, and without a load it waits up to a
// minute for open operations.
//
// # Programs
//
// The module script runs texts that start with a program (package protocols/script). Line numbers count from the program's first line,
// and every scenario in a response includes the program. Its work counts towards events=N, so a request may compute fewer events. An
// error in a handler or an invariant ends the run, as an event's "bad" with a "line"; the name "engine" then means an error rather than
// a violation. An error in a goal is the response to the request.
//
// # Systems
//
// The module system runs texts that start with the word system (package protocols/compose). Requests and responses name a node as its
// machine, such as log.n1 or api.2, and a message as log.n1.482. The declaration depends on the text, so it comes only with a session.
// The request judge tries all seeds itself, even with own.
//
// # Other modules
//
// Some modules answer more: package wasm/trials has what the module find does, and wasm/composed what the module system does.
//
// # Rooms
//
// A shared room is folded here too (package protocols/roomlog has the entries and what they do). R is the number that the page
// gave to a room. An "at" is a position as entries have it, [µs] or [µs, place]: what an answer says can be sent back as it is. Those
// events have happened there whose "t" is less, or is the same with a "p" of place at most; without place, all of that moment.
//
//	room R                       begins a room without entries:              {}
//	fold R [by=P]                body: the list e of a log frame, in its order: {"room":Room,"outcomes":[Outcome,…]}, the last
//	                             500 of those entries, or of participant P's among them
//	try R                        body: a list of entries with t, by and k; what would become of each if it were the next (nothing
//	                             is changed):                                {"outcomes":[Outcome,…]}
//	shown R T                    what a display shows when the log is complete up to T, µs since 1970 on the log's clock:
//	                                                                         {"b":0,"at":[12345678]}
//	tables R                     the groups in which the room plays a protocol's nodes: Tables
//	leave R                      forgets a room; its sessions stay as they are: {}
//	join S R [B] [events=N]      starts session S, which mirrors the room's run, at the branch that the room shows, or at branch B: Run,
//	                             with "decl"
//	sync S [events=N]            takes in what has been folded since:        Run. What a new act changes is void ("keep")
//	goal S [events=N]            looks for what the room runs for (until):   {"goal":Goal}
//	hash S K                     of the branch shown, after event K; costs nothing at each 4,096th: {"b":0,"ev":K,"a":417,"x":"…"},
//	                             a being the entry of the last act that was done by then. Equal b, ev and a have equal x
//	attempt S R C                starts session S as challenge C of the room (from 1): Run, with "decl", "at" and "challenge". body:
//	                             nothing, or deeds of before, one a line, which are done again
//	deeds S                      what was done in an attempt:                {"from":0,"at":[…],"upto":93,"acts":["at 3s crash n1",…]}:
//	                             the members of a branch entry that shows it to all; acts joined by newlines are a body of attempt
//
// A mirror's branches are those that the room has of one scenario: main for the first, b1, b2 … by their numbers for the others. more, extend, switch, frame, why, costs, replay, text and
// sights work on it as on any session: "more" is true until all acts of the branch shown are done. Its text is only told when
// asked: text S is the branch shown, up to where it stands in the room, and text S all has all branches; both run it anew. The "event"
// of a branch is 0 until it has been looked at. What would change the run (act, incident, until, branch, name, prune, challenge, judge) is
// refused: there the log does that. An attempt is a session like any other, with a challenge: act, judge and all the rest work on it.
//
// In a room of version 5 the scenario plays, and story, fix, sandbox and vary work as in any session. The request incident changes
// nothing there: it answers {"at":[…]}, where an incident entry is to put it, and "rewound" as usual. The answer to vary adds "who", as a
// revise entry takes it. join fails if the branch's protocol is not in the module, but fold works with any. A Run adds
//
//	"authors":[1290,8,1291,8],       in pairs: an action's event, and the participant behind it
//	"incidents":[{"name":"kill-the-leader","event":1290,"actions":2}],   the event of each one's first action, and how many it has
//	"notes":[{"kind":"skipped","line":"crash n1","why":"…","from":T,"to":T}]   see scenario.Note
//
// and a Room adds "auto", "last" (the entry of the last act on the branch shown), "stop" (where the clock will stop by itself) and
// "pace":{"from":T,"to":T,"stops":true}, or null. A branch that begins a scenario has "n" (its open or scenario entry), "text" (the entry
// with its text) and, after a revision, "replaced".
//
// Who joins late need not wait for the past. With since=T an answer tells of no event before the run has come to T, which takes a
// quarter of the time; "now" stands still until then. Of what happened before T it then leaves out all but the last 500 events:
// "since" is the Frame after event "keep", where those begin that the page has, and past tells of the others. This goes for every session.
//
// In a mirror's Run stands also what has become of the acts whose turn came since the last one:
//
//	"acts":[{"n":412,"by":8,"event":1290},           done: event 1290 is the act
//	        {"n":413,"by":9,"event":1290,"refused":"…"}]  it made no sense there (any more), after event 1290, and has done nothing
//
// n is its entry. The acts of one branch are told in their order, each once; after join and switch all are told again.
//
// A Room is where it stands after those entries. The lists participants, owners, branches, questions, challenges and classes are
// absent while they are as last told; so the page lays each Room over the one before.
//
//	{"n":4712,"ended":false,"v":4,"build":"9f3c…","rules":["adopt"],   v: of the log, by which it is read
//	 "usual":{"can":1,"lock":["nodes"]},          what somebody may who joins now
//	 "running":true,"num":1,"den":10,             num µs of virtual time pass in den µs
//	 "b":0,"at":[12345678],                       the branch that it shows, and where its clock stands
//	 "referred":4690,                             the refer entry that is in force; 0 for none
//	 "until":{"n":4700,"cond":"leader","again":false,"from":[…],"limit":[…],"found":false},   null for none
//	 "participants":[{"name":"Ana","can":15,"lock":["network"],"away":true,"left":3}],   participant p is at p−1; lock, away, deleted, and left (of a budget on the network) where it has them
//	 "owners":[{"node":"n2","p":3}],
//	 "branches":[{"of":-1,"title":"Raft (etcd)","at":[0],"stands":[…]}],  of: its parent; −1 and title: it begins a scenario of that protocol; at: where it left it; stands: of one that is not shown
//	 "questions":[{"n":9,"text":"…","options":["…"],"free":false,"closed":12,"counts":[3,5],"who":[2,4]}],   question q is at q−1; closed, answered: by that entry; counts once it is revealed; "named":true, and "review":true with "fixed" (how many options are the teacher's), where they apply
//	 "challenges":[{"n":93,"b":0,"at":[…],"rules":"goal …"}],   challenge c is at c−1
//	 "classes":[{"name":"clients","verbs":["command","load"]}]}     what a grant can lock
//
// Tables has "n", the tables entry, which is 0 while there are none. A Deal is as in web/src/roles/model.ts.
//
//	{"n":40,"protocol":"twophase","size":4,       size: seats per table
//	 "tables":[{"table":1,"of":52,"shift":0,      of: the entry that began its deal
//	   "since":1764000123400000,                  the timestamp of its last deal or choice
//	   "members":[{"p":2,"seat":0,"name":"Bo","away":false}],   seat is −1 for one who waits for the next round; away includes removed
//	   "deal":Deal,"played":[Deal,…]}]}           played: its earlier deals, oldest first
//
// An Outcome is what became of an entry: {"n":412,"by":8,"k":101,"is":"act","b":0,"at":[…]}, at being where an act is done and
// where the room stands else; or, of one that has no effect, {…,"void":"stale","say":"The room shows another branch now."}.
//
// A Goal says how far the run of the room's branch has been looked through, from where the until began:
//
//	null                                             the room waits for nothing, or the session shows another branch
//	{"of":4700,"clear":12345678,"more":true}         not reached before that time, so a display may come there; more: ask again, there
//	                                                 is more computed; else extend first
//	{"of":4700,"upto":4712,"at":[…],"event":1300}    reached: displays stop there, and of, upto and at are the members of a stop entry
//
// With again the goal is reached wherever it holds; without, where it comes to hold anew, as with the request until. So a room
// waits for people with the goal inbox and again: it stands while a message waits at a node that is driven by hand.
//
// # Run
//
// A Run tells the page what has been computed since it was last told. The page keeps the events of the branch shown:
// it drops those from "keep" on, then appends "events". Times are integer microseconds.
//
//	{"decl":Decl,                    only after open, join and attempt
//	 "text":"cluster raft …",        the scenario, when it has changed: parse of it gives this run again
//	 "branch":"main",                the branch shown
//	 "branches":[{"name":"main"},{"name":"no-drop","of":"main","event":123,"t":507200}],
//	 "since":Frame,                  of who comes late: how things stood after event "keep", in the place of what led there
//	 "keep":0,"events":[Event,…],
//	 "count":444,"now":1100000,      computed so far: events, and the time up to which nothing more can happen
//	 "more":true,                    the script has not come to its end: ask again with more
//	 "at":123,                       after act, until and challenge: the K to show
//	 "challenge":Challenge,          in a session that has one: as it stands at the end of what is computed
//	 "ended":{"reason":"events","text":"Run ended: …"},   reasons: events bytes nodes time violated nothing
//	 "expect":[{"line":7,"text":"expect …","ok":true,"got":"…","event":120}],   the last one with "unjudged":true while it is being judged
//	 "hash":"7c1ea4f000112233"}      of the whole branch as computed so far
//
// # Challenge
//
// After the request challenge a session is the start of that challenge (package protocols/challenge) and what the reader
// does: act refuses what the rules forbid, with a sentence that says what is left. Whether it is won is for judge to say;
// the goals here are the session's own view, which shows the reader where he is.
//
//	{"from":95,"until":10118413,     the K at which the reader's part begins; when it is over
//	 "locked":["n3"],
//	 "did":1,"actions":8,            actions done, and left in all; absent: only the budgets bound them
//	 "left":[{"verb":"crash","left":0,"of":1}],
//	 "with":[{"command":"put","name":"key","value":"y"}],   the values that the rules demand
//	 "goals":[{"line":1,"text":"leader n3 term=2","ok":false,"got":"no",     line of the rules
//	   "near":"Still to achieve: …","met":"Goal met: …"}],                  the text to show before and after a winning Verdict
//	 "reached":120}                  the first K at which all of them hold, not before the deadline if that decides; absent: not yet
//
// Once all goals have been true together, those that are not limits stay "ok" (see challenge.Challenge.Achieved).
//
// A Judgement is {"more":true,"passed":12} while there is more to do (of the rules' seeds 12 are passed): ask again. Else it
// is {"more":false,"passed":1,"actions":"at 120ms crash n1","scenario":"…","verdict":Verdict}, with the attempt's actions and the
// scenario of the run that the verdict is about.
//
//	{"reached":false,
//	 "event":190,"t":318465,         the K at which it was reached, or came nearest; 0: no moment was nearer than the first
//	 "line":1,"goal":"leader n3 term=2","got":"no, but leader term=2 was so",  the goal that was missed there
//	 "refused":"crash n3",           the action at which it ended, which the rules forbid or which makes no sense there
//	 "seed":1,                       on which seed; a K of another seed than the start's is of no run that the page has
//	 "text":"expected leader n3 term=2: the nearest is at 318.465ms, …"}
//
// "goal":"holds" is the line that no rules need: an invariant broke, and got says how.
//
// # Event
//
//	{"t":507200,"k":"recv","n":"n2", kinds: start recv timer command return lost action, and many: see below
//	 "c":7,                          the number of the event that caused it (1 is the first), absent for none
//	 "p":1,                          its place at that moment: "at 507.2ms#1" acts right after it
//	 "from":"n1","m":"n1.482",       recv and lost: sender and message
//	 "x":"MsgVote term=4",           what came: message, timer, command or action, as text
//	 "notes":["…"],                  why, one sentence each
//	 "asides":["…"],                 why nothing of note comes of it: for whoever looks at this very event
//	 "sends":[{"m":"n2.17","to":"n1","kind":"MsgVoteResp","arg":"yes","intent":"yes","epoch":4,
//	           "leaves":507200,"lands":519000,
//	           "fate":"held"}],      absent: on its way; else held, lost (chance), cut (no link), crashed (unsynced when its sender fell)
//	 "msgs":[{"m":"n1.482","what":"dropped","lands":0}],  what an event did to messages sent earlier: held released dropped duplicated delayed
//	 "s":{"status":"candidate","epoch":3,"tally":"1 of 5 votes"}, the node's own, when it has changed; "from": when its disk has what that speaks of, where that is later
//	 "spans":[{"name":"lease","on":true,"until":612000}],  spans of the node that have begun or move their end (until: where it knows, in virtual time), or are over (no "on"); a crash ends all
//	 "f":"crashed paused",           the node's flags, when they have changed ("" when all are gone)
//	 "calls":[{"op":5,"says":"put x=9"}],   operations that begin with it, at this node
//	 "answers":[{"op":5,"says":"done"}],    operations, also of other nodes, that it answers; "sort":"no" is a refusal, and "unsure" leaves open what was done
//	 "bad":{"name":"election safety","text":"…"}}         what it broke: always the last event
//
// Where messages come in masses (engine.Kind.Bulk), a Run tells of most events in sums only: after a second with 200 events, for the next
// 100 ms. Then an event that does not follow the one before it in the list has its number, "e". The last event of such a stretch brings
// the sums, and is {"e":4711,"t":5699000,"k":"many","n":"","asides":["Messages sent within 100 ms: 203."]} where there is nothing else to tell of it:
//
//	"flows":[["c1","n1","Request","ask",98,0]],   from, to, kind, intent, how many left, and how many of them were lost
//	"asked":[["c1",55,0,91,4,1]]                  of the operations that c1 called in stretch 55 (from 5.5 s on): how many were called now,
//	                                              answered with yes, with no, and so that nobody knows whether they were done
//
// A stretch may come in parts: then sums add up. What is told of singly otherwise is no part of the masses, has made of its node what
// it was not, or is one of the first three of which there is something to say. The request past tells of each event.
//
// An action on no node has "n":"". A message whose "lands" has come and that no recv or lost event names is on its way
// still (its receiver is paused or driven by hand: "waiting").
//
// # Frame
//
//	{"event":123,"t":507200,"at":"507.2ms#1","hash":"…",
//	 "nodes":[{"id":"n1","role":"server","status":"leader","epoch":4,"tally":"2 of 5 votes","tier":0,"place":0,
//	   "places":[250000],"keys":[["cart",54000]],                           on the ring of keys, in millionths of the way round from the top
//	   "flags":["crashed","paused","skewed","unsynced","locked","manual","ended","slow"],   ended: its process has, by itself; it can be restarted
//	   "fields":[["term","4"],["log","7 entries, 5 committed"]],
//	   "timers":[{"name":"election","set":0,"due":187000,"fire":"tick"}],   fire: what an action `fire` calls it; absent for a timer inside the engine
//	   "cells":[{"text":"x=1","epoch":1,"mark":"committed"}],               the micro log
//	   "inbox":[{"m":"n1.482","kind":"MsgVote","from":"n1","text":"…","until":9}],    what waits at a node that is paused or driven by hand, and when it comes in by itself
//	   "commands":["put"]}],
//	 "links":[{"from":"n1","to":"n2","state":"lossy","says":"50% lost"}],   cut lossy slow, and how much; a link that is open is not listed,
//	                                                                        nor one that is as all between two regions: from and to are then their names
//	 "regions":[{"name":"eu","nodes":["n1","c1"],"trips":[0,80000]}],        of a run that has them, or, empty, of one whose nodes have places on the ring of keys; trips: to each region and back
//	 "wire":[{"m":"n1.482","from":"n1","to":"n2","kind":"MsgVote","arg":"","text":"…","intent":"ask","epoch":4,"leaves":0,"lands":9,"state":""}],
//	                                                                        in flight ("") or held, with what a sheet shows of it
//	 "rules":["hold from=n1 kind=MsgApp"],
//	 "challenge":Challenge,                                                 as it stands at this moment
//	 "panels":[{"name":"logs","kind":"log","legend":"…","columns":["1","2"],"rows":[{"name":"n1","epoch":4,"bar":5,
//	   "cells":[{"text":"x=1","epoch":1,"mark":"committed","at":1}]}]}],
//	 "invariants":[{"name":"election safety","title":"One leader in a term","ok":true,"says":"term 4: n1"},
//	   {"name":"linearizable",…,"ok":false,"event":99,"ops":[3,5]}],        of a protocol with a client model: the answer that no order explains, and what could meet it
//	 "measured":{"name":"linearizable",…},                                the same, where the protocol does not promise it
//	 "harm":[{"name":"lost-writes","title":"lost writes","count":1,"says":"…","event":42,"items":"m1"}],   no count: not measured; says and event are of the first case;
//	                                    failed-but-applied and still-waiting are listed only when they occur
//	 "score":{"sent":20,"acknowledged":17,"failed":2,"p99":41000},        p99 of acknowledged operations, by nearest rank; absent without any
//	 "counters":[{"name":"In doubt","value":"3","note":"of 3","verdict":"degraded"}],   if the protocol declares an answer
//	                               a counter or a widget with "since" shows the time from then to the playhead
//	 "stage":{"cards":[…],"groups":[…],"links":[…],"legend":[…],"consoles":[…],"thumbnail":[…]},   the protocol's engine.Scene; absent if it has no Stage, or the run has regions
//	 "boxes":[…],   the groups of a system whose stage is absent because it has regions
//	 "names":{"c1":"a shopper"},   what sentences call the nodes whose cards are named; absent if there are none
//	 "ops":[{"op":5,"client":"c1","text":"put key=x value=9","since":400000}]}  open operations
//
// An invariant that the settings don't guarantee has "because":"acks=1", and once it is violated the "event" of that.
// One that disagrees with the counter of the same harm has "differs", the reason.
//
// An invariant that can't be judged is "ok" and "unjudged":true, and says why; so is a check of an empty history.
// With "judging":true in the frame a judge is still at
// work: ask for the same frame again.
//
// A node, its fields and its rows are as its disk bears them out; what is on the way to a disk stands in a log as doubt. What was not there
// when a node fell is not shown of it.
//
// A panel that is read off the run is not in a frame: the page asks for it by its name (request panel), whatever the protocol. So are those
// that a protocol declares with curves, and runPanels in panels.go has the others. Their rows are as above; a cell has an epoch and a mark
// only where they say something. A chart over time has
// "every":1000000, the length of a stretch: a cell is of the one that ends at its "at" times that, and a row's "unit" is ms, % or absent.
//
// A cell's mark: "" plain, committed, doubt, undone, locked, copy. A row's bar is drawn after its cell of that "at".
//
// # Sight
//
// What a node has been given since it last started, in two branches at one time (sim.Recording.Sight). With "more" there is
// more to be computed first: ask again.
//
//	{"node":"n2","same":false,"apart":3,   the first input that differs, from 0; −1 for none
//	 "counts":[3,4],"down":[false,false],  how many inputs in each, and whether it is down there
//	 "inputs":[[{"i":0,"event":2,"t":0,"text":"its start"},…],[…]]}   only of NODE: the last 400 in each
//
// # Costs
//
// Those of package protocols/cost; times in microseconds.
//
//	{"messages":18,"bytes":1320,"asked":3,"answered":2,"refused":0,"median":168000,"longest":200000,
//	 "locked":169000,"exposed":177000,"leaderless":18413}     absent where the protocol has no such thing
//
// # Decl
//
//	{"name":"raft","title":"Raft (etcd)","about":"…","layout":"ring","epoch":"term","seconds":true,"masses":true,"model":true,    seconds: engine.Protocol.Seconds; masses: of one with messages in masses, or curves; model: of one that says what clients may see
//	 "roles":[{"name":"server","letter":"n","min":1,"max":9,"default":5,"help":"…"}],
//	 "statuses":[{"name":"leader","shape":"double","means":"…"}],
//	 "kinds":[{"name":"MsgVote","intent":"ask","means":"…"}],
//	 "params":[Field],"mistakes":[Field],
//	 "commands":[{"name":"put","role":"client","letter":"c","does":"…" where its name is no verb,"help":"…","fields":[Field]}],
//	 "decisions":[{"name":"vote","help":"…","options":["yes","no"]}],   if it has any
//	 "goals":[{"name":"leader","help":"…","fields":[Field]}],
//	 "panels":[{"name":"logs","kind":"log","legend":"…","every":1000000}],   every: of one with curves, which is not in a frame
//	 "spans":[{"name":"leads","means":"believes that it leads"}],
//	 "invariants":[{"name":"election safety","title":"One leader in a term"}],
//	 "assumes":"…",
//	 "sandbox":{"question":"…","settings":[{"param":"acks","name":"acks","choices":["0","1","all"]}],   engine.Sandbox, if it has one
//	   "incidents":[{"name":"kill-the-leader","title":"Kill the leader","icon":"crash"}],"warmup":6000000,"settle":14000000}}
//	The sandbox may also have "rewindReason".
//	Field: {"name":"tick","type":"duration","value":"10ms","help":"…","min":"1ms","max":"1s"}
//	"alias":"linger.ms:ms" and "values":"-1=all" are the real system's keys and values, as in the tags of engine.Field.
//	"required":true marks a key=value field that a line must give.
//	types: int bool string duration node, or a named type's name for a string
//
// # Recordings
//
// In the module recorded, the text of open and check is a recording of real code, of up to 16 MiB. Its Decl also has:
//
//	"recording":{"seed":"5","end":805000,"verdict":"broken","title":"stale read","text":"…","detail":"…","event":35,"t":805000}
//
// The verdict is good, broken, or degraded for a run that was aborted or checked nothing. event and t locate the failure, if one event
// shows it, and detail may be a stack. The run is read-only: act, branch, name, incident, vary, fix, challenge, judge and survey fail.
//
// Node IDs are the hosts' names, and all texts are to be shown as they are. Each host has a silent start at time 0. Every later event
// is a step of the recording, and its first note or aside says what began it. Further notes that begin with "HOST logs: " are logs, and
// those of the form "HOST: name = value" are fields. A loss or refusal is an event of the kind lost. A timer is either "retransmit",
// caused by the original send, or "wake cause=unknown". The action "end" is the test ending the run. Events may follow the one that
// "ended" names, and a message that lands after the end never arrives.
package bridge
