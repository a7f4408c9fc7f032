package check

import (
	"fmt"
	"slices"
	"sort"
	"time"

	"quorumlab/protocols/internal/trace"
)

// setTerms are the names in which broadcast and g-set differ.
type setTerms struct {
	write string // the type of the request that writes
	value string // its field
	read  string // the field of a read's response
}

// An element is what the reads of a run show about one written value.
type element struct {
	write *trace.Op
	text  string // the value's JSON

	known     time.Duration   // when it was acknowledged or first read, whichever is earlier, or trace.Never
	firstRead *trace.Op       // the read that returned it first, or nil
	readAt    map[string]bool // the nodes whose reads returned it

	// The last reads to begin that have and lack it, as indexes of set.reads, or never. Only reads that returned after
	// the write's call count.
	lastPresent, lastAbsent int
	visited                 *trace.Op // the read in which findLastAbsences last met it

	lacking []*trace.Op // the final reads that lack it, and began after it was known
}

// A set is a history of broadcast or g-set.
type set struct {
	setTerms
	run      *trace.Run
	reads    []*trace.Op // those that succeeded, in order of their calls
	elements []*element  // in order of their calls
	byText   map[string]*element

	// The first read of a value that no client had written, and the value. The read is nil if there is none.
	unwrittenRead  *trace.Op
	unwrittenValue any
}

// checkSet requires that every final read has every value that is known to be in the set, and that no read has a value which
// can't be.
func checkSet(run *trace.Run, o Options, terms setTerms) Report {
	s := newSet(run, terms)
	r, lost := Report{Latency: s.latency()}, s.lost()
	if o.Maelstrom {
		lost = s.lostFromLastRead()
	}
	switch {
	case len(lost) > 0:
		r.Findings = append(r.Findings, s.lostValue(lost))
	case !o.Maelstrom && !slices.ContainsFunc(s.reads, isFinal):
		r = Report{Findings: []trace.Finding{noFinalRead()}}
	case r.Latency == nil:
		r.Findings = append(r.Findings, nothingChecked("no written value was read", runLonger))
	}
	if !o.Maelstrom {
		r.Findings = append(r.Findings, s.unwritten()...)
	}
	return r
}

func noFinalRead() trace.Finding {
	return nothingChecked("no final read succeeded", "Only the final reads show whether the nodes converged.")
}

func newSet(run *trace.Run, terms setTerms) *set {
	s := &set{setTerms: terms, run: run, reads: succeeded(run, "read"), byText: map[string]*element{}}
	for _, op := range opsWhere(run, func(op *trace.Op) bool { return op.Type() == terms.write }) {
		e := &element{
			write: op, text: trace.JSON(op.In[terms.value]), readAt: map[string]bool{},
			known: trace.Never, lastPresent: never, lastAbsent: never,
		}
		if op.Outcome == trace.OK {
			e.known = op.Return
		}
		s.elements = append(s.elements, e)
		s.byText[e.text] = e
	}
	returned := make([][]*element, len(s.reads))
	for i := range s.reads {
		returned[i] = s.observe(i)
	}
	s.findLastAbsences(returned)
	return s
}

// values returns what a successful read returned.
func (s *set) values(read *trace.Op) []any {
	values, _ := read.Out[s.read].([]any)
	return values
}

// has reports whether a read returned a value.
func (s *set) has(read *trace.Op, text string) bool {
	return slices.ContainsFunc(s.values(read), func(value any) bool { return trace.JSON(value) == text })
}

// observe applies the read with an index to the elements, and returns those that it has. It must follow the reads that
// began earlier.
func (s *set) observe(i int) (returned []*element) {
	read := s.reads[i]
	for _, value := range s.values(read) {
		e := s.byText[trace.JSON(value)]
		requested := e != nil && e.write.Call <= read.Return
		if written := requested && e.write.Outcome != trace.Fail; !written && s.unwrittenRead == nil {
			s.unwrittenRead, s.unwrittenValue = read, value
		}
		if !requested {
			continue
		}
		returned = append(returned, e)
		e.lastPresent = i
		e.readAt[read.Node] = true
		e.known = min(e.known, read.Return)
		if e.firstRead == nil || read.Return < e.firstRead.Return {
			e.firstRead = read
		}
	}
	if !read.Final {
		return returned
	}
	for _, e := range s.elements {
		if e.lastPresent != i && e.known < read.Call {
			e.lacking = append(e.lacking, read)
		}
	}
	return returned
}

// findLastAbsences sets lastAbsent, given the elements of each read. It drops an element once it has the answer, so that
// many reads which lack many values take linear time.
func (s *set) findLastAbsences(returned [][]*element) {
	open := slices.Clone(s.elements)
	for i, read := range slices.Backward(s.reads) {
		for _, e := range returned[i] {
			e.visited = read
		}
		requested := sort.Search(len(open), func(j int) bool { return open[j].write.Call > read.Return })
		kept := requested // open[kept:] are the elements that stay open
		for _, e := range slices.Backward(open[:requested]) {
			if e.visited != read {
				e.lastAbsent = i
				continue
			}
			kept--
			open[kept] = e
		}
		open = open[kept:]
	}
}

// lost returns the values that a final read lacks, although they were acknowledged, or read before the quiet period. Any other
// write may take effect between two final reads, so it is lost only if the last one lacks it.
func (s *set) lost() []*element {
	var lost []*element
	for _, e := range s.elements {
		settled := e.write.Outcome == trace.OK || e.write.Outcome == trace.Info && e.firstRead != nil && !e.firstRead.Final
		if len(e.lacking) > 0 && (settled || e.write.Outcome == trace.Info && s.lastLacks(e)) {
			lost = append(lost, e)
		}
	}
	return lost
}

// lostFromLastRead returns the values that Jepsen's set-full checker calls lost. It takes the last read to be the final one.
func (s *set) lostFromLastRead() []*element {
	var lost []*element
	for _, e := range s.elements {
		if !s.lastLacks(e) {
			continue
		}
		if len(e.lacking) == 0 {
			e.lacking = []*trace.Op{s.reads[e.lastAbsent]}
		}
		lost = append(lost, e)
	}
	return lost
}

// lastLacks reports whether the last read lacks a value that was known when it began.
func (s *set) lastLacks(e *element) bool {
	return e.lastAbsent > e.lastPresent && e.known < s.reads[e.lastAbsent].Call
}

// unwritten reports a value that was read although no write of it can have taken effect.
func (s *set) unwritten() []trace.Finding {
	read, value := s.unwrittenRead, show(s.unwrittenValue)
	if read == nil {
		return nil
	}
	f := trace.Finding{Kind: "unwritten value"}
	f.Text = fmt.Sprintf("%s's read returned %s, which no client had written", read.Node, value)
	why := explanation{citations: []trace.Citation{sent(read.Response, "%s's response to a read includes %s.",
		read.Node, value)}}
	if e := s.byText[trace.JSON(s.unwrittenValue)]; e != nil && e.write.Call <= read.Return {
		f.Text = fmt.Sprintf("%s's read returned %s, although its %s failed", read.Node, value, s.write)
		why.hint = definiteErrorHint
		why.citations = append(why.citations,
			sent(e.write.Response, "%s rejects %s with %s.", e.write.Node, value, showError(e.write.Out)))
	}
	return []trace.Finding{why.explain(s.run, f)}
}
