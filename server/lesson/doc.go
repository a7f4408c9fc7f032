// Package lesson parses lessons. This page is the reference for the lesson format.
//
// A lesson is a directory that holds lesson.md and one scenario file per figure. The directory's name is the lesson's ID. A
// translation goes in lesson.<language>.md. `quorumlab lesson new NAME` creates an example, and `quorumlab lesson check DIR` runs
// the checks mentioned below.
//
// # Front matter
//
// lesson.md starts with YAML between two --- lines:
//
//	title:    "Raft: a term has one leader"     the topic, then the main point
//	name:     Elections                         short name for lists; default: derived from the ID
//	part:     Consensus                         the part of the course that it belongs to
//	order:    2                                 position in the course
//	minutes:  12                                1 to 25; allow 220 words per minute, 3 s per action, and the figures' playing time
//	needs:    [what-breaks]                     IDs of prerequisite lessons, which must come earlier; optional
//	kills:    There is never more than one …    the misconception that the lesson corrects
//	found:    …                                 where you came across that misconception
//	know:     [A term has one leader., …]       takeaways, as full sentences; default: the figure titles
//	protocol: raft
//	asked:    [who takes over, …]               at least three questions that it answers, in a beginner's words; used by site search
//	sources:  [Raft paper §5.2, …]              further reading; each may have Markdown links
//	interview: {ask: …, answer: …}              an interview question on the topic, and its 30-second answer; optional
//
// # Text
//
// The rest of the file is CommonMark with tables. HTML other than comments is not allowed, and built-in lessons have no images.
//
//   - The paragraphs at the very top are the introduction, and are set in larger type.
//   - Headings are level 2 or 3, and make up the table of contents. The page adds its own heading above the first challenge, the first
//     question and the model block.
//   - A block quote becomes a margin note for the text before it.
//   - Node IDs such as n1 and c2 are styled automatically.
//   - A code block with no language is highlighted as a scenario.
//   - Use *italics* for button labels.
//   - Use **bold** where you introduce a technical term. If the site's glossary has it, it becomes a link that shows the definition
//     in place, and one of the key terms in the summary.
//   - [quorums](term:) links any other mention in the same way, and [split](term:network-partition) names the entry.
//   - A code block whose language is pseudocode is for the protocol's rule. 44 columns fit on a phone.
//   - A heading that ends in {#s-old-wording} keeps that anchor, so links and saved reading positions survive a rewording.
//
// # Custom lessons
//
// A lesson in a teacher's folder (serve --lessons) needs only a title: title in the front matter, or else its first heading. It may
// also use images, links to files in its folder, any heading level, rules and footnotes, and has no limit on minutes.
// web/docs/users/writing-lessons.md lists the defaults and limits, and web/docs/users/teaching.md says how an assigned lesson is scored.
//
// # Blocks
//
// A fenced block whose language is figure, predict, challenge, question, draws, experiment, find, cases, incidents, exercise or model contains
// YAML, and becomes a component of the lesson. Each text value is one paragraph of Markdown; quote it if it contains ": " or " #". An
// unknown key is an error.
//
// A moment is a point in the branch that a figure shows. T means after all events at time T. T#k means after the first k events at
// time T, counting actions.
//
// # Figures
//
// A figure block embeds a live simulation.
//
//	name:    two-leaders                 runs two-leaders.txt; also the figure's ID on the page
//	title:   Two leaders, one majority   one idea, as a sentence
//	alt:     …                           the nodes' states, what is in flight and what the reader can do; at most 250 characters
//	from:    118.413ms                   the moment shown first, which may be the last event; default: the first event
//	stop:    2186.745ms                  where playback stops
//	speed:   1/20                        initial playback speed
//	window:  800ms                       initial width of the space-time diagram on a desktop; default: a few message delays
//	branch:  crash                       the branch shown first
//	compare: [left, right]               shows two branches side by side on one clock
//	against: waits                       instead of compare: shows waits.txt, for any protocol, beside this scenario
//	view:    [cluster, spacetime, log]   what to show; see below
//	counters: [Failover time]            the counters to show, by label; [] for none; default: all. See "Text beside its figure"
//	hide:    [Logs, legend]              what to leave out of the stage; see below
//	tools:   [crash, cut, heal]          actions and protocol commands that the reader can use; default: none. cut also enables
//	                                     partition, isolate and drawing a line; every other word enables only itself
//	acts:                                buttons, with or without tools
//	  - label: Crash n1
//	    do: crash n1                     an action line, or a list of them
//	curtain: {client: c1, among: [paused, crashed, cut]}   shows only this client's view until revealed; the seed picks the branch
//	slider:  {label: Partition after, bind: "at {300ms} partition", min: 0ms, max: 800ms, step: 20ms}   one, or a list
//	switch:  {label: Count old terms, bind: "count-old-terms={false}", on: "true"}                      one, or a list
//	spans:   [leads, lease]              spans that the engine declares, drawn above each node's line; default: those that add information
//	clocks:  vector                      logical clocks in the space-time diagram, lamport or vector; the reader can change them
//
// Only name, title and alt are required.
//
// view accepts cluster, spacetime, checks, narration, timeline and the names of the protocol's panels. Every protocol also has trace,
// trace-timers, trace-subject, joined-logs and answers. A protocol with a model of client operations has history, in which the reader
// puts those operations in order. A key-value store also has consistency, which shows the consistency models that the run meets so far. A
// protocol whose stage has consoles, such as transactions, has consoles. The reader can type in them only if tools has the command for
// typed input (sql), and run their queued statements only if it has the command for that (next). A challenge's figure has the view of the
// figure that it names, and its own tools.
//
// paxos also has outcomes, which lists the pending messages and timers with the values that each leaves open. The reader can take those
// steps if tools has deliver and fire.
//
// bind is a piece of text that appears exactly once in the scenario, with braces around the value to change.
//
// hide accepts legend, a card's ID or title, a group's name, a widget's name or kind (such as table or footer), and the name of a fact or a
// row up to any comma. Client/table hides that only on the cards with this ID or title. The check lists the valid names. A comparison
// trims both of its runs. A challenge has its own counters and hide, and inherits neither.
//
// # Text beside its figure
//
// If any figure of a lesson has counters, each figure stays in view beside its text, or above it on a phone. That text runs from the
// figure's heading to the next heading, or to the next block other than a prediction. The contents move into the header, and notes into
// the text. An open comparison, consoles and figures that don't fit the window scroll with the text.
//
//   - A step is a paragraph or list item after the figure whose first link to an event is to that figure. Scrolling to it shows that
//     moment. The link's text is the step's label, so keep it short.
//   - Steps show the lesson's own run. Those on a branch that has a button's action wait until the reader presses it, or clicks one.
//   - A button, slider or switch follows the first paragraph that has its label in italics, but never comes before the figure.
//   - Views that don't fit together become tabs, with the first of view in front. A link's title names another:
//     [the gap](two-leaders@278.465ms "spacetime").
//   - The narration is one sentence, and is left out if view doesn't list it. Steps show no end card, so state the result in the text.
//
// # Predictions
//
// A predict block asks the reader what will happen before the figure plays. The prose that follows it, up to the next block or heading,
// is the explanation, which stays hidden until the reader has answered the follow-up question. A lesson can have several predictions,
// anywhere in the text.
//
//	figure:  two-leaders
//	ask:     Two seconds later, how many servers believe they are the leader?
//	from:    118.413ms                   the figure does not play past this moment until the reader has chosen
//	until:   2186.745ms                  the deciding event, where playback stops
//	branch:  crash                       the branch to evaluate the options in; optional
//	hide-past: true                      the figure also does not go back before from until the reader has answered, in case an
//	                                     earlier event would give the answer away; optional
//	options:                             three to five; "I don't know" is added automatically
//	  - text:   Two, in different terms
//	    expect: leaders = 2              a condition as in an expect line, evaluated at until; same-view uses the branches that it names
//	    right:  true                     on exactly one option; the check verifies every option against the run
//	    why:    …                        feedback for a reader who chose this option
//	    see:    278.465ms                the event to look at; optional
//	    branch: no-crash                 the branch to play and evaluate for this option; optional
//	saw:                                 the follow-up question: three options, one correct; optional if options have branches
//	  ask: What did you see?
//	  options: [{text: …, right: true, why: …}, …]
//
// Options with branches let a lesson work backward from a failure: "Without which of these events would the order have succeeded?" Open
// the figure on its last event, set from to a moment before the branches fork, and make each option the run without one event. Until
// the reader answers, Play replays the run from that moment.
//
// # Challenges
//
// A challenge block asks the reader to make something happen. Package protocols/play/challenge documents the rules. A challenge in the
// middle of a lesson belongs to the section that contains it.
//
//	name:   n3-wins
//	figure: two-leaders                  the scenario to start from
//	ask:    Make n3 win the very next term without touching n3.
//	rules: |
//	  goal leader n3 term=2
//	  budget crash=1 hold=2 drop=2
//	  lock n3
//	tools:  [crash, hold, drop]          default: the actions in the budget
//	acts:   [{label: …, do: …}]          buttons as in a figure, for actions that would need a form; optional
//	counters: [Leaders]                  as in a figure, and so is hide; default: everything is shown
//	impossible: true                     no run reaches the goal; see below
//	solve: |                             the shortest known solution, unless impossible, as `at T[#k] ACTION` lines;
//	  at 120ms crash n1                  add `cluster ROLE=N…` if the rules let the reader choose the cluster size
//	tricks:                              plausible attempts that must fail; optional
//	  - why: Crashing n3 counts as touching it.
//	    do: at 120ms crash n3
//	hints:  [where to look, a stronger hint, the first action]
//	won:    …                            shown on success: what the result demonstrates
//
// The check tries the solution, doing nothing, each trick, and many random scripts within the budget.
//
// An impossible challenge needs a file <name>.proof that describes an exhaustive search (package protocols/play/challenge/proof).
// `quorumlab lesson check --write` records the result there; for built-in lessons, use `go test ./lessons -rewrite`. A reader who
// answers that it is impossible can repeat the search in the browser.
//
// # Questions
//
// A lesson ends with three question blocks.
//
//	ask:     Why does a new leader immediately append a no-op entry?
//	from:    elections                   for a review question, the ID of the earlier lesson
//	options: [{text: …, right: true, why: …}, …]
//
// Browsers save an answer as the question's position and the option's letter. If you change what an option of a question or a
// prediction means, add revision: 2 to it (then 3, and so on). A reader who had chosen it is asked again; other answers stay.
//
// # Exercises
//
// An exercise block asks for a written answer, which the browser saves. Both values are a paragraph or a list of paragraphs.
//
//	ask:      Why must a server persist its vote before it replies?
//	solution: …                          the model solution, closed until the reader opens it
//
// # Probability simulations
//
// A draws block runs a Monte Carlo simulation in the browser and shows it next to the exact binomial result. It estimates the probability
// that at least k of n independent events occur: machines being up, servers being slow, attempts failing, or requests reaching one server.
//
//	ask:      How many of 10,000 pages are slow if each one calls 100 servers?
//	of:       100                        n, the events per trial
//	least:    1                          k, how many must occur
//	chance:   0.01                       the probability of each event
//	times:    10000                      the number of trials
//	fewer:    Fast pages                 label for trials with fewer than k; default: "fewer than 1"
//	enough:   Slow pages                 label for trials with at least k; default: "1 or more"
//	options:                             a prediction to make first; optional
//	  - text:  More than half
//	    share: [0.5, 1]                  a range for the probability; only the correct option's range may contain the exact value
//	    right: true
//	    why:   …
//	slider:   {label: Servers, bind: "of={100}", min: 1, max: 200, step: 1}   changes of, least or chance in both results; optional
//	together: Servers slow down together   label for a switch that fully correlates the events, which breaks the formula; optional
//
// # Experiments
//
// An experiment block runs one scenario thousands of times in the browser, and plots the results next to published ones.
//
//	name:  raft-small/split-vote         a built-in experiment (package protocols/analysis/experiment) with one measure
//	title: Slower networks cause …       one idea, as a sentence
//	runs:  elections                     what to call the trials; default: runs
//	ask:   In how many elections …?      a prediction to make before the first trial; optional, and requires from
//	from:  30ms                          the value that ask is about. The reader drags a marker to the expected result, where it
//	                                     stays; the published results are hidden until then
//
// # Model checking
//
// A find block runs the model checker in the browser. The block states the expected result, and the check verifies it.
//
//	title:   A participant aborts after voting yes
//	figure:  one-transfer                the scenario to start from, in its first branch
//	from:    0ms                         start after all events up to this time
//	cluster: quorum repair=none          instead of figure and from: the default cluster of `quorumlab check`, with these settings
//	mistake: gives-up                    a bug to inject; default: none
//	faults:  crash=1 timeout=3           the fault budget per run, or none (package protocols/search/bounds); default: the protocol's
//	ask:     n1 begin tx=t1 …            a command to issue once, or a list of them; default: the protocol's workload
//	comes:   violated money              the expected result: violated NAME, or nothing
//	steps:   7                           for a violation, the length of the shortest counterexample
//	states:  20684                       for nothing, the number of states in the exhaustive search
//
// # Cases
//
// A cases block asks the reader to select the cases in which something happens. The simulator then tests each case, in one run or in
// many. Only interview questions support this block.
//
//	name:      crashes
//	figure:    transfer                  the scenario to start from
//	ask:       One server crashes. When is n2 still blocked a second later?
//	one:       true                      exactly one case is correct; default: any number
//	runs:      any                       any: a case holds if one of its runs reaches the goal; all: only if every run does;
//	                                     default: all runs of a case must agree
//	rules: |                             as in a challenge: the goal of each run, and what is allowed
//	  goal blocked n2 >= 1s
//	  budget crash=1
//	so:        n2 is blocked             label for a case whose runs reach the goal
//	otherwise: n2 is free                label for the other cases
//	cases:
//	  - text:  n1, while it collects votes
//	    do:    crash n1                  `at T[#k] ACTION` lines. With from and to, actions without a time: they are tried in
//	    from:  10ms                      separate runs, at from and after each event up to to
//	    to:    25ms
//	    rules: when nodes=4              extra rules for this case; optional
//	    each:  2 of n1..n4               instead of from and to: one run per combination of nodes; NODE in do stands for each of them
//	    figure: other                    a different scenario to start from; optional
//	    right: true                      the check verifies this against all of the runs
//	    why:   …
//
// # Incidents
//
// An incidents block is a troubleshooting exercise. Each run has finished and had one fault. The reader sees only what an operator would
// see and names the culprit, and then the fault is revealed. In a class, each run gets its own vote.
//
//	ask:      Which service caused it?
//	view:     [trace, joined-logs]       what to show besides the cluster and narration, as in a figure
//	enough:   4                          the number of correct answers needed
//	suspects:                            the same for every run
//	  - text:   Payment n2
//	    expect: slowest Charge n2        a condition that holds if this is the culprit, or a list of which one must hold
//	runs:
//	  - run:    incident-1               runs incident-1.txt; keep the answer out of its name and its opening comment
//	    at:     220ms                    the moment when the run ends
//	    guilty: 2                        the culprit's position in suspects, from 1; the check verifies every suspect against the run
//	    why:    …
//	    see:    160ms                    the event that gives it away
//
// # The model block
//
// Each lesson has one model block, which says how the simulation differs from the real system.
//
//	real:   which code makes the decisions
//	out:    what the engine omits that a reader might assume it has
//	time:   which delays are measured, which are chosen for visibility, and whether the conclusion depends on them
//	fitted: any parameters tuned to match a published curve, or "Nothing."
//	search: {title: …, cluster: gfs, …}   a search that real refers to, with the keys of a find block; one or a list; optional
//
// # Links to events
//
// [text](two-leaders@278.465ms#1) jumps to that moment in the figure and highlights the causes of the event. For a branch, write
// (two-leaders/crash@2.1s). The check verifies that there is an event at that moment.
//
// [–](figure-7?from=n2&count=AppendEntriesReply&says=no) displays a live counter instead of a link: the number of AppendEntriesReply
// messages that n2 has sent up to the moment shown, and whose summary starts with "no". Without JavaScript it shows the link text.
//
// # The page
//
// The rest of this page is for developers of the site.
//
// A lesson page is readable without JavaScript; web/src/pages/lesson makes it interactive. Anything that would give away an answer is in a
// closed <details>, so the layout doesn't shift when the script loads and everything is still reachable if it doesn't. [data-controls]
// is an empty element that reserves space for the script's buttons.
//
//	<article class="ql-lesson" data-lesson="elections">
//	<figure class="ql-breakout" id="fig-two-leaders">
//	  <details class="ql-signs">…</details>                               a legend of the symbols that first appear in this figure,
//	                                                                    which the build collects from the run
//	  <quorum-lab scenario="lesson/elections/two-leaders" module="raft" controls="lesson" at="118.413ms" stop=… speed=… window=… branch=…
//	      compare="left right" against="lesson/…" view="cluster spacetime" tools="crash cut" curtain="c1" among="paused crashed cut" spans=… clocks=… more="/play/…">
//	    <ql-first slot="first" class="lab figure lesson …">            the first frame, with the acts, prerendered by the build
//	                                                                    and shown until the figure loads
//	    <pre slot="text">…</pre>
//	    <div slot="acts" class="ql-acts">                               next to the playback controls; on a phone both stick to
//	                                                                    the bottom of the screen while the cluster is visible
//	      <button type="button" class="ql-b" data-act="crash n1">Crash n1</button>                newlines separate actions
//	      <label class="ql-bound">Partition after <input type="range" class="ql-slider" data-bind="at {300ms} partition"
//	          data-unit="ms" min max step value><output>300 ms</output></label>
//	      <label class="ql-bound"><input type="checkbox" data-bind="count-old-terms={false}" data-on="true"> Count old terms</label>
//	    </div></quorum-lab>
//	  <figcaption>title</figcaption></figure>
//	<form class="ql-box ql-predict" data-predict=NUMBER data-figure=… data-from=… data-until=… data-branch=… [data-hide-past]>
//	  <fieldset data-ask><legend>ask</legend>
//	    <label class="ql-opt"><input type="radio" name=… value="A" [data-right] [data-branch=…]><span>text</span></label> …
//	                                                                    value="?": I don't know
//	    <div data-controls></div>
//	    <details data-answers><summary>Each answer explained</summary><div data-why="A" data-see="278.465ms">…</div> …</details></fieldset>
//	  <fieldset data-saw>… the same</fieldset></form>
//	<details class="ql-explain" data-explains><summary>Explanation</summary>prose</details>             right after the form
//	<form class="ql-box ql-challenge" data-challenge=name data-figure=… data-tools="crash hold" data-speed="1/10" [data-par="2"] [data-impossible]>
//	  <h3>Make it happen, or say it’s impossible</h3><p class="q">ask</p>
//	  <p class="ql-may">Allowed: <span data-verb="crash"><b>Crash a server</b> once</span> …</p>
//	  [<div class="ql-acts" data-settings hidden><label>… <input type="range" data-set="queue" data-values="0 1 2 …" min max value><output>]
//	                                                                    a slider for each parameter that the rules allow within a range; with
//	                                                                    data-nodes it sets the number of nodes in a role
//	  <div data-controls></div>
//	  <details data-hint><summary>Hint 1: where to look</summary>…</details> three
//	  <details data-rules><summary>Rules</summary>in prose <details><summary>…</summary><pre>their source</pre></details></details>
//	  <details data-won><summary>…</summary>…</details>   [<details data-proof><summary>…</summary>a search, as below</details>]
//	  [<details data-solve><summary>Sample solution</summary><pre>at 120ms crash n1</pre></details>]</form>
//	<form class="ql-box ql-question" data-question=NUMBER>… like the data-ask fieldset</form>
//	<form class="ql-box ql-cases" data-cases=NAME data-so="n2 waits" data-otherwise="n2 is free">
//	  … like the data-ask fieldset, with <input type="checkbox" or "radio" data-figure=… data-rules="goal …" data-tries="at 10ms crash n1 …">: the
//	  runs of a case, separated by blank lines. The markup does not reveal the answer; the engine computes it</form>
//	<form class="ql-box ql-draws" data-draws=TIMES data-number data-of data-least data-chance>
//	  <p class="q">ask</p><table>… <td data-few-said><td data-enough-said> … <td data-few>–</td><td data-enough>–</td></table>
//	  [<div class="ql-acts"> a slider, <input type="checkbox" data-together></div>]<div data-controls></div></form>
//	                                                                    with options: like the data-ask fieldset, and the table in
//	                                                                    <details data-drawn>
//	<figure class="ql-figure ql-experiment" data-experiment=NAME data-trials data-varied data-measure data-unit="share|time|number" data-runs [data-from]>
//	  <div data-chart></div><div data-controls></div>
//	  <details data-numbers> … <tr data-value="30ms" data-published="180800"> … <td data-own>–</td></tr> … <pre data-text>…</pre></details></figure>
//	                                                                    the script draws the chart from the table; data-published is in
//	                                                                    millionths (share), microseconds (time) or unscaled (number)
//	<figure class="ql-figure ql-search" data-find=PROTOCOL [data-promise="the violated invariant"] [data-goal]>
//	  <div data-controls></div>
//	  <details data-comes><summary>…</summary>the expected result</details>       shown until the reader's search finishes
//	  <details>… <pre data-text>the run up to the moment, ----, the bounds</pre></details></figure>
//	<a href="#fig-two-leaders" data-moment="278.465ms#1" data-figure="two-leaders" data-branch=…>
//	<span class="ql-count" data-figure="figure-7" data-from="n2" data-count="AppendEntriesReply" data-says="no">–</span>
//	<a data-known href="#challenge">Skip to the challenge</a>
//
// In a lesson with counters, the article also has the class ql-reading, a challenge is in a <div class="ql-task">, and a figure is in:
//
//	<ql-spread data-heights="344:410 … 1120:480" data-steps>            the figure's least heights; a script sets data-place
//	  <div class="ql-lead">heading and text</div>
//	  <figure><quorum-lab data-layout="framed" data-counters=… data-hide=…></figure>        one name per line
//	  <div class="ql-beside">controls, <p data-step>, predictions, the legend</div></ql-spread>
//
// A figure loads when it nears the viewport, or when something calls wake(). Until then a prerendered first frame of the same size takes
// its place, and the frame's contents then move into the live figure.
//
// A challenge is played in its own figure, which the script inserts below it. It is a copy of the named figure, and plays the time that
// the rules allow in at most 30 seconds. While the reader has an action left, Play pauses at each kind of event that is new since their
// last action, with its messages in flight. With the last hint open, it also pauses at the times in solve. It stops at the deadline and
// gives the verdict.
//
// On a lesson page, a figure draws nothing past its at attribute until the script says how far the reader may see. Outside a frame, the
// narration is always shown. Once a figure has loaded (ql-alive), the script controls it through the element's conductor
// (web/src/assembly/element/conductor.ts):
//
//	text, branch, event, time, playing, shut      what is shown; shut means that the reader may not see any further yet
//	open(text, at?)                  loads another scenario. Without at, it keeps the moment, branch and zoom, and the next play
//	                                 starts where the new run diverges from the old one
//	show(at, {branch, why})          goes to a moment; why highlights the causes of its event
//	follow(at, {branch, glides})     goes to a moment silently, and gives way to any other command or to stopFollowing()
//	showEvent(k)                     goes to event number k and highlights its causes
//	play()  pause()                  same as the buttons
//	playUntil(at, {branch, from})    plays from one moment to the event at another, and stops. Resolves to true, or to false if
//	                                 another request interrupted it; arrive() skips to the end
//	gate(at?, floor?)                hides and blocks everything after a moment, and blocks going back before floor; call it
//	                                 without at to remove the gate
//	withholdVerdict(withheld)        hides the end card, or allows it again
//	act(line)                        applies an action at the current moment; resolves to the engine's error, or undefined
//	count(from, kind, says)          counts the messages of a kind that a node has sent so far whose summary starts with says
//	veil(client?)                    shows only what this client sees; call it without client to show everything
//	challenge(rules)  judge()        the bridge verbs of the same names; script(lines) applies `at T ACTION` lines
//	beside(words, body)              evaluates an attempt outside the figure's run, with the bridge's judge S tried
//	say(text, label?, go?)           shows a notice in the figure, with an optional action
//
// show and playUntil refer to the page's original run. If the reader has changed the run, the original is restored first. The element
// dispatches ql-alive, ql-moment (event, t, text, challenge), ql-stopped (at a gate or a stop) and ql-taken (the reader has
// moved or changed the run).
//
// The browser stores the reader's answers under ql-lesson-ID. Under ql-progress it stores the dates on which each lesson was first
// {"seen": …} and {"done": …}. A lesson is done when all challenges are won, or all predictions and questions are answered. [data-anew]
// clears both. A won challenge saves its number of actions as challenge-NAME, and the actions as challenge-NAME.attempt. If the lesson is
// assigned, these notes become the submission: see package server/internal/coursework/answerkey.
package lesson
