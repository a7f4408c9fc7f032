// Package lesson parses lessons.
//
// A lesson is a directory that holds lesson.md and one scenario file per figure. The directory's name is the lesson's ID.
// `quorumlab lesson new NAME` creates an example, and `quorumlab lesson check DIR` checks it.
//
// The reference for the lesson format, with every key of the front matter and of each block, is in the manual: /docs/writing-lessons on
// any Quorumlab site, or web/docs/users/writing-lessons.md in the source. This page has only what applies to the built-in lessons, and
// to developers of the site.
//
// # Built-in lessons
//
// A built-in lesson has stricter rules than a teacher's:
//
//   - It has front matter, with 1 to 25 minutes and at least three questions under asked, in a beginner's words.
//   - Its headings are level 2 or 3, and it has no images, attachments, rules or footnotes.
//   - It ends with three question blocks, and has one model block.
//   - `go test ./lessons -rewrite` records the output of its scenarios and proofs.
//
// Browsers save an answer as the question's position and the option's letter, so an option whose meaning changes needs a revision.
//
// # Layout
//
// The page adds its own heading above the first challenge, the first question and the model block. A challenge in the middle of a lesson
// belongs to the section that contains it. Node IDs such as n1 are styled automatically.
//
// In a lesson with counters, the contents move into the header, and margin notes into the text. The narration is one sentence, and is
// left out if view doesn't list it.
//
// A figure's hide accepts legend, a card's ID or title, a group's name, a widget's name or kind (such as table or footer), and the name
// of a fact, a row or a column up to any comma, besides the words that the manual lists. A comparison trims both of its runs.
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
// # The page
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
//	<form class="ql-box ql-predict" data-predict=ID [data-optional] data-figure=… data-from=… data-until=… data-branch=… [data-hide-past]>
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
//	<ql-spread data-heights="344:410 … 1120:480" data-view data-steps>  the figure's least heights; a script sets data-place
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
// The browser stores the reader's attempts under ql-lesson-ID (web/src/pages/lesson/record.ts), and written answers in the draft store.
// Under ql-progress it stores the dates on which each lesson was first {"seen": …} and {"done": …}. A lesson is done when all challenges
// are won, or all predictions and questions are answered. A run that began as the sample solution is no win. button[data-anew] clears all
// this, and keeps the answers as an earlier version. If the lesson is assigned, the best attempts become the submission: see package
// protocols/play/answerkey.
package lesson
