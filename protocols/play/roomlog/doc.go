// Package roomlog says what the log of a shared room means.
//
// Several people drive one run. A server puts what they do into an order and stamps it, and computes nothing; each browser
// computes the run by itself. What the log means is one fold: a Room takes the entries in, one after the other, and says of
// each whether it counts, and where in virtual time. The server folds to refuse early, the browsers fold to know what to run,
// and all are the same code, so the log is the judge: an entry that has lost a race is void for every reader alike. The fold
// has no clock, no randomness and no I/O, and computes with integers.
//
// # Time
//
// Room time counts microseconds of the log's own clock, whatever that clock does: between two entries it goes on by what
// their stamps say, by LeaseMax at most, and never back. So a server whose clock jumps, a server that was down and a room that
// was left playing over night cost five seconds. While a room plays, the server writes a beat every two seconds.
//
// Virtual time is a line over room time, a new one whenever somebody plays, pauses, changes the speed or turns to another
// moment:
//
//	position(e) = base + (e − from) · num / den, rounded down, and no further than stop
//
// A position is a sim.Position; its Place is All when everything of its moment has happened, which is so unless the room
// stands between two events of one moment. Acts at one position are done in the order of the log.
//
// Whoever turns the room to another moment, branch or scenario leaves it paused there. It runs as fast as its scenario's entry says,
// or at its own time, until somebody changes the speed.
//
// Who pauses, or acts and lets the room stop there (hold), may say at which position: he has seen the room there. That counts
// as far as it is possible: not before the last act, not more than LookBackMax ago, and not in the future. With the rule freeze
// every act stops a room that runs at more than FreezeSpeed, where nobody could hit a moment otherwise.
//
// An until lets the room play up to a goal, which only a run can see: whoever has computed it says with stop where that is. The first
// counts who knew the last act of the branch. If the clock has not come there it will stop exactly there; else it goes back, but not
// behind an act. An act that is done before the room has stopped takes the stop away, and the room looks on. Whatever else stops or
// turns the room ends the search.
//
// A display shows Shown(Moment(t)), where t is a moment on the log's clock up to which it knows the log to be complete: what the
// clock said at that time, by the line that it had then, but no further than where a later line of the same branch begins.
//
// # Entries
//
// An entry is a JSON object. All have t (its stamp), by (its author: a participant, or 0 for the server), k (the author's own
// counter, strictly rising) and is, the kind. Participants, branches, questions and entries are known by their numbers: the
// count of their likes in the log, from 1, but for branches, of which the first is 0.
//
//	is         members                              needs    what it does
//	open       build scenario at num den rules can  server   begins the room; can is what everyone may do who joins
//	           v lesson view page auto name                  the version by which the log is read, see below
//	beat                                            server   lets room time go on
//	scenario   scenario at num den build lesson     teach    goes on with another scenario, in a new branch
//	           view page auto name
//	end                                             teach    ends the room
//
//	play                                            drive    lets time go on
//	pause      at                                   drive    stops it
//	speed      num den auto                         drive    num µs of virtual time pass in den µs of room time
//	seek       at                                   drive    moves to a position; before version 5, not behind the last act
//	until      cond limit again                     drive    plays up to a goal, for at most limit µs
//	stop       of upto at                           drive    the goal of entry of is reached there; the author knew upto
//	branch     from at upto acts                    drive    begins a branch, with the parent's acts up to there
//	show       b                                    drive    turns to another branch, where it stood
//	act        b do at hold node upto               below    does a scenario's action
//
//	incident   b do at upto                         drive    causes the sandbox's incident do, and plays on
//	revise     b upto scenario at hold who name     drive    replaces the scenario shown, and plays unless it says hold
//	           do again view                                 for pages only: the settings that changed, whether the run starts afresh
//	annotate   b of scenario view                   drive    changes only its comments; of is the entry with the text that was edited
//	script     b do at upto                         drive    skips the goal that the scenario waits for, or stops it
//	pace       b upto at spans hold                 drive    says how fast the run plays from at on; with hold it stops at the end
//
//	join       u name like                          server   takes somebody in; the first is the teacher
//	name       p name like                          below    gives them another name; like are its forms, from the server
//	away back  p                                    server   he has gone; he is there again
//	grant      to can net lock                      teach    what they may do from here on, instead of what they could do
//	own        node p                               below    gives somebody a node to play; 0 takes it away
//	forget     p name like                          server   records that a student's data is deleted
//
//	ask        text options free named review       teach    asks the room
//	close      q right text options at              teach    later answers don't count; with right, it is also an answer
//	answer     q right text options at              teach    names the correct option of a closed question
//	refer      text lesson anchor                   teach    points the class to a part of its plan outside the run
//	reveal     q options counts who                 server   how the room has answered
//	publish    q options counts                     teach    adds written answers to a poll's results
//	challenge  from at upto goal allow limit        teach    everyone tries; the rules are those of package challenge
//	           scenario rules text options view              from version 5: see below
//
//	tables     do limit free of round               drive    splits the room into tables of limit seats, to play protocol do
//	deal       table of round shift keep seed       below    starts a round at a table, or rewinds it
//	choice     table of q seat do text              below    answers a table's question q with option do
//
// at is [µs], or [µs, place]. to is a participant, a list of them, or "*": all but who teaches or has been sent out, and
// whoever joins later. acts and scenario are lines of a scenario, each action of which says at which moment it is done, as a recording
// prints them; the other texts are single lines. lesson is the id of the lesson that a scenario belongs to, if it is of one: to whoever
// reads the log, it changes nothing. Nor does view, which names what the lesson shows of the run besides: panels that are read off it, as
// trace; and curtain, where nobody is to see what was done to the cluster before a question is closed with right. That is the option which the
// run then shows to be right.
//
// With right, text explains the correct option, options explain the others in the question's order, and at is the moment that shows
// it. An answer also lifts the curtain. A refer has the part's heading in text; with lesson and anchor, students get a link to it. It
// lasts until the next ask or scenario. Engines from before answer and refer find both void, which changes no run.
//
// A lesson has several scenarios, and a room goes on from one to the next: those who are in it stay in it, with their names and
// rights, and can turn back to a branch of an earlier one. Nobody has a node of a cluster that the room turns to, and questions
// that are open when it goes on are closed. build is the room's own: its engines run all that it has.
//
// # Named polls and written answers
//
// Answers to polls are stored beside the log. From version 5, an ask with named lets teachers read who gave which answer. No later entry
// changes that, and both the server and the student's notice read it from the fold. Before version 5, named and review are ignored.
//
// A poll with free takes written answers. Without review, its reveal lists the most frequent ones. With review, the reveal counts only
// the poll's own options, and the rest of who wrote an answer. A publish then adds the written answers that a teacher chose to show.
//
// # Deleted students
//
// A forget removes a student for good and replaces their name. It counts in every version, and also when the room has ended or its log is
// full. In a live room the server writes a grant of 0 and a name first, so engines from before forget reach the same state. Earlier
// entries don't change: they still have the student's nicknames, actions and choices at tables.
//
// # Scenarios that play
//
// From version 5 a scenario's lines play as the room runs, and people act between them (see [scenario.Live]). An untouched room has the
// hash of the scenario run alone. A room may open at any moment; page is the path of the site's page that shows it. The entries incident,
// revise, annotate, script and pace are new, and all but pace need permission for every action as well as the right to drive.
//
// A challenge without a goal is self-contained: it brings a scenario and the lines of its rules, as a lesson has them. Any challenge may
// describe itself to pages: text is the task, options are its limits in words, and view lists its controls, which are
// "budget VERB LABEL", a button "act LABEL ;; ACTION…", a slider "set|cluster NAME INITIAL VALUE…", or the list "outcomes".
//
// The fold reads no scenario, action or challenge, so it gives the same result whichever protocols a reader has, and one room can go from
// any protocol to any other. It judges an act by its first word and its node. The log's writer passes each entry through
// [Room.Check], which refuses what is malformed and adds name, the protocol's title.
//
// A revise begins a branch, and the scenario that it replaces can't be shown again. It is stale if its author did not know the last act
// (upto) or revision (b), so of two simultaneous edits one wins. who names the author of each action line. Owners keep their nodes, and
// polls stay open. The limit of 64 branches is per scenario.
//
// The clock may be turned back before an act, which then happens again. Someone who may drive and acts there, knowing the last act
// (upto), begins a branch without the later acts. Anyone else's act is done after the last one.
//
// With auto, the speed comes from a pace: spans alternates µs of virtual time with the ms that they take. An act ends a pace. The clock
// then waits up to paceWait for the next, and runs at num and den wherever it has none.
//
// # Tables
//
// From version 5 a room can split into tables, at which people play a protocol's nodes. Each table has a [Deal]: a round, a seed, the
// seats that people play, and their answers so far. Package roleplay computes the round from that; the room's own run and clock have no
// part in it. The fold knows neither rounds nor questions, so the log's writer checks those. A scenario entry ends the tables.
//
// A tables entry divides those present evenly among as few tables as hold them: 30 people make six tables of 4 and two of 3. Teachers
// sit out, unless the entry says free. Each table starts the entry's round, with a seed derived from its timestamp. Someone who joins
// or comes back later takes a free seat at the smallest table, and is asked only after its next answer. If there is none, they wait at a
// table where someone is away or was removed, and get that seat with its next round. Failing that, they start a new table.
//
// Any member of a table, or a teacher, may write a deal. It starts a round in which member i has seat (i + shift) mod limit, and those
// who were removed have none. With keep it rewinds instead: round, seed and seats stay, and so do the first keep answers. A table
// remembers its last 32 deals. Once a teacher starts a round at a table of which they are no member, new tables start that round too.
//
// Only a seat's player may choose an option. A choice without do lets the protocol decide. The player may always write that; other
// members and teachers may once the player is away or removed, or 15 seconds after the table's last deal or choice. Its text may say
// why, for the player's screen; the fold ignores it.
//
// Two simultaneous presses count once. In tables, of is the tables entry in force, or 0; in deal and choice, it is the entry that began
// the table's current deal. An entry with any other is stale, and so is a choice whose q is not above that of the last answer.
//
// # Rights
//
// can is a sum: 1 is to be here, 2 to do actions, 4 to drive, 8 to teach, which includes the others, and 32 to play the nodes that one
// has; 0 sends somebody out. So a grant of 1 to "*" leaves the run to who teaches.
// lock names classes of actions (clients, network, nodes, cluster) that stay closed all the same. With net, those to whom the
// grant is given share so many actions on the network, whether they may do others or not; one that the run refuses is spent.
// To stop the room at an act takes the right to drive, unless the room looks for a goal, or stops anyway.
//
// Who plays a node may deliver, drop and delay what is sent to it, fire its timers, decide for it, and take it into their hands or
// give it back (manual), whatever is locked. To be given a node is to be given that right, and who may do actions has it, too. While its
// owner is away, or may not play it, a node is automatic. The entry of an act on a message says for which node it is; the run refuses it
// when that is not so. The teacher says who owns what; with the rule adopt, whoever may do actions may take a free node.
//
// An until with again lets a room wait for people: once the clock stands at its goal, an owner's act starts it anew.
//
// # Names
//
// The teacher may rename anyone. From version 5 people may rename themselves, but only those who may drive can undo a teacher's choice.
//
// No two have names that differ in case and spaces alone, or look alike. Which letters do in all the scripts of the world is a table
// that grows, so the server draws the forms of a name that count (like), and the log has them: names that share a form are one.
//
// # Versions
//
// A log means what it meant when it was begun, whatever reads it. Version 1, which has no v, differs: whoever is here may play the nodes
// that they own, and with the rule adopt take a free one; nobody is given the right 32; a node that is taken away stays in hand; and can
// is not checked at the opening. Before version 3 a branch ended after ten minutes of virtual time; now it ends after a day.
// Before version 4, names and polls can contain no joiners (see [Printable]) and at most three combining marks in a row.
// Before version 5, an entry with the action decide is malformed: as an act, in a scenario, among a branch's acts or in a budget.
//
// # Voids
//
// An entry that has no effect says why: duplicate, no right, stale (the room had moved on), limit, malformed (so is a kind of a
// later version), taken (the name is somebody else's). Its author's counter counts all the same: what he had sent before, and
// what is not in the log by then, has no effect any more.
package roomlog
