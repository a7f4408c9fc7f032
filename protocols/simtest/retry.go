package simtest

import (
	"cmp"
	"fmt"
	"strings"
	"sync"

	"quorumlab/protocols/history"
	"quorumlab/protocols/internal/recording"
)

// retrying makes parallel tests take turns, because a run changes settings of the whole process.
var retrying sync.Mutex

// Go can't recover from this fatal error, so the explanation has to come first.
const sharedState = `simtest: attempt 1 passed; trying again in the same process, so package-level variables keep their values.
  A fatal error about a "synctest channel", timer or WaitGroup means that such a variable holds one from an earlier attempt.
  In that case, create it inside the run, or add -simtest.runs=1 for one attempt per process.`

// retry tries one seed until it fails. It stays in this process, so that a debugger's breakpoints work. It prints directly, because
// package testing would lose its buffered log in a fatal error.
func (j *job) retry(seed uint64) {
	j.t.Helper()
	retrying.Lock()
	defer retrying.Unlock()
	attempts := cmp.Or(*runsFlag, defaultRuns)
	var passed totals
	for i := range attempts {
		if i == 1 {
			fmt.Println(sharedState)
		}
		var text strings.Builder
		err := j.simulate(seed, &text)
		r, parseErr := recording.Parse(text.String())
		if err := cmp.Or(err, parseErr); err != nil {
			j.t.Fatalf("simtest: cannot record seed %d: %v", seed, err)
		}
		if v := r.Check(); v.Outcome != history.Holds {
			fmt.Println(j.report(fmt.Sprintf("seed %d, attempt %d of %d", seed, i+1, attempts), r, v, ""))
			j.t.FailNow()
		}
		passed.add(r)
	}
	j.pass(&passed)
}
