package mapreduce

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// lostOutput reports finished jobs whose output is missing words. Each job replaces the previous job's output, so of consecutive jobs only
// the last is examined.
func lostOutput(g *engine.Global, ops []engine.Op) (lost []engine.Harm) {
	for i := range ops {
		if i+1 < len(ops) && ops[i+1].ID == ops[i].ID+1 {
			continue
		}
		if missing, _ := miscount(g, &ops[i]); missing > 0 {
			lost = append(lost, engine.Harm{Op: ops[i].ID, Text: "the job finished, but its output is missing " + say.Count(missing, "word", "words")})
		}
	}
	return lost
}

// duplicateOutput reports the last job if its output counts any word too often.
func duplicateOutput(g *engine.Global, ops []engine.Op) []engine.Harm {
	if len(ops) == 0 {
		return nil
	}
	last := &ops[len(ops)-1]
	if _, surplus := miscount(g, last); surplus > 0 {
		return []engine.Harm{{Op: last.ID, Text: "the job's output counts " + say.Count(surplus, "word", "words") + " too many"}}
	}
	return nil
}

// miscount compares the output files with a job's input, word by word. It returns zeros unless the job has finished.
func miscount(g *engine.Global, job *engine.Op) (missing, surplus int) {
	if !job.Acknowledged() {
		return 0, 0
	}
	words, left := wordsOf(job.In.(Run).Text), map[string]int{}
	for _, w := range words {
		left[w]++
	}
	missing = len(words)
	for _, f := range outputsOf(g) {
		for _, l := range f.Lines {
			right := min(l.Times, left[l.Word])
			left[l.Word] -= right
			missing, surplus = missing-right, surplus+l.Times-right
		}
	}
	return missing, surplus
}
