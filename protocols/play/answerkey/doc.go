// Package answerkey grades lessons, for the command line and, as the module lesson-grader, for the teacher's browser. A [Key] has all
// that this needs, and is an assigned lesson's spec. web/docs/users/teaching.md has the scoring rules.
//
// The package links no engine. [Key.Grade] passes each attempt at a challenge to a [Replayer], which runs it where its engine is: in a
// child process, or in a worker with the figure's module.
//
// # Submissions
//
// A submission says what the student did, and never whether it was right. It has an answer for each item that is answered:
//
//	{"version":1,"language":"en","answers":[
//	  {"id":"question-1","asked":"3fa0c2d1","choice":"B","chose":"9b1e44c7"},
//	  {"id":"challenge-n3-wins","asked":"77d2e0aa","actions":"at 120ms crash n1"},
//	  {"id":"challenge-two-leaders","asked":"0c51b9f3","choice":"impossible"},
//	  {"id":"exercise-1","asked":"e4a7716b","text":"Because …"}]}
//
// asked and chose are the key's hashes of the item's text and the option's text, so an answer follows an item or option that the
// teacher has moved. If its text was edited instead, id and choice identify it. A member that isn't a string counts as missing.
//
// # Seeds
//
// A challenge with a seeds rule is graded on the seeds that the lesson's page uses, not on ones derived from the assignment's secret.
// Its goals are thresholds that a good attempt misses on some seeds: the solutions of tail-latency and the-simplest-system do. With
// other seeds, a student whom the page had told "solved" could get no point.
package answerkey
