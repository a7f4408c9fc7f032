// Package experiment runs a scenario with many seeds while sweeping a parameter, and aggregates the results into a curve.
//
// An experiment is a scenario with variables, and these additional lines:
//
//	experiment NAME [trials=N]           must come first; N trials per value, default 1000
//	vary NAME V…                         sweep $NAME over these values in the lines below
//	draw NAME DIST                       sample $NAME for each trial: draw crash 0ms..75ms, then run $crash
//	draw NAME V V…                       pick $NAME from a list: draw reader c2 c3, then command $reader get
//	measure NAME GOAL                    evaluate a goal at this point, in the syntax of an expect line
//	beneath "SOURCE" NAME V=Y… [fitted="…"]   published results for a measure, and what was tuned to match them
//	within T [V=T…] [trials=N]           the tolerance for comparing with published results
//
// The first vary line defines the axis. Further vary lines advance in step with it and need the same number of values. Drawn values
// are allowed only in actions and run lines.
//
// A yes-or-no measure is reported as a percentage of the trials, and a number or a duration as a median. T is in percentage points
// for a yes-or-no measure, and otherwise relative to the published value. It applies to N trials. With fewer, it widens with the
// sampling error, by the square root of the ratio.
//
// # Trials
//
// Trial i uses seed i at every value, so neighboring points differ only in that value. A trial is an ordinary run, and
// [Experiment.Text] returns a scenario that reproduces it exactly. A trial that hits a limit or misses the goal of a run until=
// line is incomplete ("cut"): it is counted separately and contributes no measurements. An invariant violation is an error.
//
// All counts are integers, so samples can be merged in any order and grouping. Numbers and durations go into histogram buckets that
// are less than 1% wide.
package experiment
