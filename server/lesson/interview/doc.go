// Package interview parses interview questions: the files lessons/interview/<id>.md and the scenarios next to them.
//
// The reader answers a question by demonstrating it on a cluster, and then in a sentence. A question file has YAML front matter
// between two --- lines, followed by the same blocks as a lesson (see package server/lesson):
//
//	asked:    When does two-phase commit block?    as an interviewer would ask it
//	topic:    Transactions                         the heading that groups it with adjacent questions
//	order:    5                                    position among all questions
//	protocol: twophase                             the protocol of its figures
//	show:     mark the crashes that leave n2 waiting   the task to demonstrate
//	answer:   …                                    a model answer, shown next to the reader's afterward
//	catches:  Whenever the coordinator crashes.    a common wrong answer
//	next:                                          follow-up questions
//	  - ask:     …
//	    catches: …                                 as above
//	    answer:  …
//	    run:     raft/leader-crash                 any protocol or lesson scenario that demonstrates it
//	    at:      513ms                             the moment to show; optional
//	lessons:  [two-phase-commit]                   lessons for further reading; each links back to the question
//
// The tests in package lessons run every question, and verify that only solutions and correct cases reach their goals.
//
// The page is a lesson page without prose; web/src/entry/interview.ts adds the rest. The browser stores the reader's sentence,
// attempts and progress as it does for lessons, under the name interview/ID.
// Until then, the figures show no end card, because it often states the answer.
//
// A practice interview is six questions, one per topic, in 45 minutes. The browser picks them at random, and stores them with the
// reader's progress and start time under ql-practice; nothing is sent to the server. Previous answers to a question become an
// earlier version, so that it starts blank. A question is correct only if every part was, before its answer was shown. The results are
// stored when the session ends, and /interview/practice shows the review.
package interview
