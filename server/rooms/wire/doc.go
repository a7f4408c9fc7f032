// Package wire is what a browser, or any other client, and the server of shared rooms say to each other: version 1.
//
// A room is a log (package protocols/play/roomlog says what its entries mean). Whoever is in it gets all entries in one order and
// computes the run from them; the server orders, stamps, keeps and passes on, and does not compute the room's run.
//
// # Coming in
//
// Requests and answers are JSON. A refusal has a status from 400 on and is {"error":{"code":"rate","say":"…"}}, where say is a
// sentence for a person. Secrets stand in bodies only, never in an address.
//
//	POST /rooms        {"name":"Ms Okafor","scenario":"cluster raft …","at":[519000],"num":1,"den":20,"rules":["adopt"],"can":1,"key":"…"}
//	POST /rooms/join   {"code":"khd 472m","name":"Chidi"}
//	POST /rooms/move   {"code":"…"}                         a code that the frame move has given
//
// Each answers with a Pass: {"room":"0d6c…","code":"KHD472M","who":"7f1e…","secret":"…"}. Who opens a room is its teacher; can is
// what everybody else may do. A Pass is kept by the client and opens the room again, also after a restart of the server. It goes on
// to do so when the room's code changes. Who was sent out gets nothing by it, nor by a code for another device, before they are let
// in again.
//
// Nobody is called as somebody else is, nor by a name that looks like theirs. Who was there and comes without their Pass is told what
// to do: who teaches can give them a code for move.
//
// A join with "guest":true needs no name. If its name is empty or taken, the server picks the next of "Guest 2", "Guest 3" and so on.
//
// An opening may have "page", the path of the page that shows its scenario: /play/…, /labs/…, /roles/… or /design, without a query.
// Any other value is refused. Browsers show the room at PAGE?room=CODE, and follow it when it goes on with another page's scenario. Until
// the room ends, the answers of /rooms/code and /rooms/kept have its current "page". If its guests can't control playback, it is a class:
// /rooms/code then adds "named":true, and browsers ask for a name before they join. The server doesn't require one.
//
// Where a code leads can be asked before; it counts as a try to join:
//
//	POST /rooms/code   {"code":"khd 472m"}     {} into a room; {"code":"no room","say":"…"} nowhere;
//	                                           {"moves":true,"room":"0d6c…","in":"KHD472M","name":"Ben"} to the place of Ben there:
//	                                           move takes it
//
// A class goes on to another scenario under the same code: POST /rooms with "in", the Pass of who teaches in a room, opens none, but
// has that one go on (the entry scenario), and answers with the same Pass. name, rules and can are the room's own, and are ignored.
// With "lesson", the id of the lesson that the scenario belongs to, those who were there are led to it once the room has ended. "view" is
// what that lesson shows of the run besides, as the entry has it.
//
// A room's log has version 4 unless the request says "v":5. In version 5 the scenario plays as the room runs, "at" can be any moment
// (by default the start), "auto" lets the story on its "page" set the speed, and the room can go on to any protocol. Any other "v" than 4
// or 5 is refused. A room keeps its version, so "v" is ignored with "in". Clients from before version 5 can't read such a room: to them
// it is "not open yet".
//
// The fold of version 5 reads no scenario, action, incident or challenge. The server checks each, and refuses a malformed one with its
// cause instead of logging it. To do so, it handles nothing more from an author until their scenario, revise, branch or show is logged.
//
// The same goes for the entries tables, deal and choice, with which a room plays a protocol's nodes (package protocols/play/roleplay). The
// server refuses a protocol that has no nodes to play, a limit other than its number of seats, and a round that it doesn't have. It
// replays the table's round, and refuses a choice for any but the open question, or with an option that is not offered; the refusal lists
// those that are. It skips the replay in a room of another build, whose questions may differ. A choice that comes too late is stale.
//
// A room is kept until nobody has come for a time (keep, in welcome), and then it is gone. Who has Passes is told of their rooms
// without coming in:
//
//	POST /rooms/kept   {"passes":[Pass,…]}     {"rooms":[{"room":"0d6c…","code":"KHD472M","name":"Ms Okafor","protocol":"Raft (etcd)",
//	                                           "about":"The leader crashes","people":23,"here":20,"ended":true,"teaches":true,
//	                                           "used":1765400000,"until":1766000000},{"room":"…","gone":true},{"room":"…","out":true}]}
//	POST /rooms/log    Pass                    all of its log, as the frame log has it
//	POST /rooms/end    Pass                    ends the room, for who teaches there
//
// name is that of who asks; people have joined and here are there, besides them; used and until are seconds since 1970: when somebody
// was last there, and when the room is gone if nobody comes any more. out: who asks was sent out. With gone, "withheld" is a sentence that
// says that the room has expired or is damaged. The administrator may bring such a room back, so keep its pass.
//
// # Results
//
// Poll answers and attempts are stored beside the log. These requests need a teacher's Pass, and also work after the room has ended:
//
//	POST /rooms/results  Pass                  {"n":93,"ended":true,"people":[{"p":2,"name":"Ben","removed":true}],
//	                                           "polls":[{"q":1,"named":true,"answers":[{"p":2,"x":"n3"}]},
//	                                           {"q":2,"written":[{"text":"It waits","count":2}]}],
//	                                           "attempts":[{"c":1,"p":2,"acts":3,"goal":true,"tries":2,"digest":"…",
//	                                           "solutions":[{"acts":4,"try":1,"digest":"…"}]}]}
//	POST /rooms/attempt  Pass with c and p     the latest attempt's text or, with digest, that attempt's, as the frame tried has it
//	POST /rooms/forget   Pass with p           {}, once student p's data is deleted
//
// Only a named poll has answers: those that were counted or, while it is open, the latest of each student who is not removed. A poll is
// named if its ask says so and the log has version 5. A client must tell the student before they answer, and confirm that in its vote.
// So a client from before named polls, which calls every poll anonymous, can't answer one.
//
// A poll with review has written once it is counted: the answers that are none of its options, in alphabetical order. They reach the log
// only when a teacher publishes them. Nothing about an anonymous poll is returned while it is open, and nothing changes afterwards. Its
// reveal lists who answered, so a poll with one respondent, or a unanimous one, still shows what each chose. Anonymity doesn't withstand
// a teacher who removes the other respondents before closing, or who takes a student's place with a transfer code and guesses their vote.
//
// acts and goal are the student's own claims. tries starts at 1, and rises when the student takes actions back and then acts again.
// They describe the latest attempt. When one with goal is replaced, it joins solutions, and stays there: a student's first four, and up to
// four more if each is the shortest so far. The attempt that counts is the first shortest of all these that reaches the goal in a replay.
//
// /rooms/forget removes the student for good, replaces their name with "Deleted student 7", and purges their votes and attempts. It is safe
// to repeat, and refuses a teacher. They can join again as a new participant. The log is never rewritten, so until the room expires every
// participant can still download:
//
//   - the student's nicknames, in join and name entries, and when they were present;
//   - their actions in the shared run, their choices at tables, and any attempt that was shown to the class;
//   - which polls they answered, the counts that include their answers, and any written answer that is in a reveal or publish entry.
//
// Their written answers to counted anonymous polls also stay readable by teachers, stored without an author. Removing one would show
// who wrote it.
//
// The requests under /rooms/assignments are described in package server/internal/coursework/assignments.
//
// # Meetings of a class
//
// Package server/internal/coursework/classes describes classes, and the requests under /rooms/classes. An opening with "meeting" starts a class's
// meeting, or moves the one in progress on, and needs no access key:
//
//	POST /rooms        {"name":"Teacher","scenario":"…","v":5,"meeting":{"id":"5b2e…","key":"…","plan":"paxos","title":"Paxos"}}
//	POST /rooms/code   {"code":"k7m 4qxd"}     {"class":"Distributed systems"} for a class's code
//
// A meeting has no code of its own, so /rooms/join and a hello without a Pass don't reach it. Members get their Pass from
// /rooms/classes/enter. It has "class", the class's code, and their own key as its secret. When a key stops working, its connections are
// closed with 4001, within 30 seconds if a notice between servers is lost. The frame door is refused. Only the teacher can use move, for
// a second Pass of her own that works until the meeting ends. A meeting also ends three hours after its teacher has left.
//
// # Engines
//
// A room's first entry has the build of the engines with which it was opened: only these compute exactly what others see.
//
//	GET /builds/BUILD            {"bridge":1}: the version of package wasm/bridge that they speak; 404 when they are not kept
//	GET /builds/BUILD/worker.js  the worker that runs them; it loads the modules from beside it
//
// They fold a room's log, too (room, fold and shown of package wasm/bridge). Without them a client can't tell an action that makes
// sense from one that doesn't; for all else that a log means package roomlog's page is enough.
//
// # Talking
//
// /ws is a WebSocket of the subprotocol quorumlab.1. A frame is one JSON object in a text message; m names it. Members that are
// not known are ignored; a frame that is not known is answered with no and the code "unknown". A client says hello first, within
// HelloTime. If the hello is late, the server closes with 4008 and the client can retry.
//
//	from a client
//	hello    v room who secret n         n: entries that it has
//	hello    v code n                    a screen: it may only watch, and counts as nobody. With room, who and secret it is a
//	                                     screen of theirs, which outlives the code, and ends when they are sent out
//	do       k is …                      an entry for the log, without t and by; k is the author's own counter, strictly rising
//	vote     q x named                   an answer to question q: an option's text, or another where those count; the last one
//	                                     before the question is closed counts. Repeating that one afterwards gets ok. named: the
//	                                     voter was told that the poll is named; a named poll refuses a vote without it
//	try      c text acts goal            an attempt at challenge c so far: the scenario, how many actions, whether the goal is reached.
//	         earlier                     earlier: it only joins the solutions, and doesn't replace the latest attempt
//	open     c p digest                  participant p's latest attempt, or the one with that digest, for who teaches
//	plan     text                        stores the class plan, for teachers only. The server doesn't interpret the text. Without
//	                                     text, it asks for the stored plan
//	here     hand roam b at on apart     a hand that is up, and where one looks when not with the others; apart: most others have
//	         finds                       another hash (differ), also after all was computed anew;
//	                                     finds: one looks for a bad run
//	hash     b ev a x                    the hash x of branch b at event ev, with the acts up to entry a
//	move     p                           asks for a code by which another device takes this one's place; or, for who teaches, that
//	                                     of participant p, who has lost theirs
//	echo                                 is answered with the same: a way that has died tells nobody else
//	door     open                        gives the room a new code, or none, so that nobody else comes in; for who teaches.
//	                                     Screens that came by the old code alone end
//
//	from the server
//	welcome  v room code p k n h build   p: the participant (0: a screen); k: his last counter in the log; n: entries in the log;
//	         keep                        keep: for how many seconds the room outlives its last visitor
//	log      n h e                       entries e, of which the first has the number n; each has its t
//	tick     h                           nothing new, and the log is complete up to h
//	echo                                 the answer to echo
//	no       k q c plan code say         entry k is not in the log, or has no effect; q: an answer, c: an attempt is not kept;
//	                                     plan: the plan was not stored or read; with none of them it is about another frame
//	ok       q c                         the answer to q, or the attempt at c, is kept
//	votes    q who                       the participants who have answered, to those who teach
//	tries    c t                         attempts that are new: a list of {p acts goal digest solutions}, to those who teach
//	tried    c p digest text             what open has asked for
//	solved   c text                      after welcome: the participant's own shortest attempt with goal, for each challenge that has one
//	plan     text                        the stored class plan, to the teacher who asked for it; no text if there is none
//	planned                              a class plan was stored, to all teachers
//	who      here                        who is here: a list of {p hand roam b at on apart finds}, all at first and then those of whom
//	                                     something has changed; {p gone} has left
//	moved    p code                      what move has asked for; it is good once, for MoveTime, and until the next for the same place
//	door     code                        the room's code from now on, to those who teach and their screens; "" when nobody can join
//	differ   b ev yours others           another hash than most have
//	state    is say                      how the server is: "" well, saving, down, full; crowded: the room's log soon takes nothing more,
//	                                     to those who teach. After welcome it is said only if it is not well
//	bye      code say after              before the server closes; after: ms to wait before coming back, −1 for never
//
// What is false, 0 or empty may be left out. The entries that a client lacks come right after welcome, in one frame or several; a log
// frame that begins with 1 begins the log anew. An entry that has no effect is in the log all the same, and its author is told so
// with no; when an entry that has its effect has come twice, that no is about the second and says duplicate. An entry that package
// roomlog can't read counts as one without effect, of which only t is known.
//
// h is a moment of the log's clock, µs since 1970: whatever comes later is stamped later. A display stays behind it, and so shows
// nothing that an entry on its way could still change. While a room plays, an h comes every 110 ms at least; those who come late get
// old entries without one. So that the picture does not stand still when a frame takes longer than others, a display reads the clock
// late. With late = its own time − h, of each of the last 256 frames with an h, it has come to the moment
//
//	min(last h, own time − least late − lag),  lag = 110 ms + the late that 98 of 100 don't exceed − least late
//
// where lag is from 120 to 400 ms, and changes by little at once; and it shows what the room's clock said then (roomlog's Shown(Moment(moment))). When an entry is
// stamped earlier than the one before, the log's clock was set back: what was late is forgotten.
//
// What a client has sent and finds neither in the log nor refused it sends again, with the same k and in the same order, once it
// is connected again and has the log up to the n of welcome: the log counts an entry once. The log overrules a no: what was sent
// again and refused may still arrive from the first time, through another server. Once a later k of its author is in the log, an
// entry that is not there will never have an effect.
//
// # Comparing
//
// Whoever computes the run says now and then, every 2 s at most, which hash it has: where the room stands, or while it plays at a
// multiple of 4,096 events. Of several since he last said so he takes the one that most powers of two divide: so all come to the same.
// Who is told that he differs computes the run anew, and says with here whether it is still another.
//
// # Refusals and limits
//
// say is for a person, and code for a program. Those of package roomlog say what the log would make of an entry, or has made of it:
// duplicate, no right, stale, limit, malformed, taken. The others:
//
//	rate     too much at once            unknown  a frame that is not known    no room  the code leads nowhere
//	full     there is no space for more  key      opening takes the site's key gone     the room has ended, and is not kept
//	engines  no page can run that in this room
//	down     nothing is saved just now   origin   a page of another site asks  pass     the pass opens nothing
//
// What a client has to keep to:
//
//	a frame                  16 KiB; 64 KiB where an entry brings acts along, and for a plan
//	a class plan             48 KiB of text
//	a scenario               64 KiB with its program, before JSON escaping, and 72 KiB as an entry. A larger one is refused with
//	                         limit; only a frame of more than 512 KiB closes the connection
//	frames                   50 a second, 200 at once; a frame counts once more for each 64 KiB
//	entries                  10 a second, 20 at once; of all in a room 200 and 400. Who has 32 on their way is not listened to
//	                         before one has landed
//	hashes                   one in 2 s, 5 at once
//	answers, attempts, move  2 a second, 30 at once; a question takes 20 answers of each. Storing a plan counts as one of these
//	from one address         10 who join a second, 200 at once; 20 wrong codes a minute; 50 connections a second, 1000 at once;
//	                         30 rooms opened an hour, 60 at once. One wrong code counts once, however often it is tried, and a
//	                         pass that is right is let in always
//	of one class             30 meetings an hour, 60 at once; they don't count as rooms of an address
//
// # Closing
//
// The server pings every 15 s. Who says nothing for 40 s, not even a pong, has left. A page is not told of pings: when it has heard
// nothing for 12 s it says echo, and when nothing comes for 10 s more it connects anew. A server that does not know echo answers no,
// which tells as much. Whose connection ends without bye comes back after a moment of chance, up to some seconds; where a site has
// several servers, to any of them.
//
// The close code repeats why. When a room has ended, whoever comes still gets its log before bye.
//
//	4000 a frame is not as this page says   4008 too slow to follow            4012 the server leaves; there may be another
//	4001 the pass is not right              4009 opened elsewhere              4013 the server is cut off from the log
//	4003 sent out of the room               4010 the room has ended            4029 too much at once
//	4011 no room for one more
package wire
