package answer_test

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/answer"
	"quorumlab/wasm/internal/clicktest"
	"quorumlab/wasm/internal/explain/story"
)

// A commitCheck reports whether a claim's write is committed, ignoring Denied. It reads the trace and the nodes' states by itself, and
// shares no code with the answer.
type commitCheck func(run *sim.Recording, c engine.Claim) bool

// citing are the protocols whose sentences must cite their events.
var citing = map[string]commitCheck{
	"raft":        committedInLog,
	"multi-paxos": committedInLog,
	"paxos":       chosenInPaxos,
	"twophase":    committedTransaction,
	"threephase":  committedTransaction,
	"saga":        committedInSaga,
}

// claimWords are the words with which a sentence makes each kind of claim.
var claimWords = map[engine.ClaimKind]*regexp.Regexp{
	engine.ClaimsCommitted:    regexp.MustCompile(`(?i)\b((un)?committed|commits|chosen)\b`),
	engine.ClaimsAcknowledged: regexp.MustCompile(`(?i)\b(un)?acknowledge[ds]\b`),
	engine.ClaimsResent:       regexp.MustCompile(`(?i)\b(resends?|resent|retrie[sd]|(sends?|sent|asks?|asked|tries|tried) (\S+ ){0,4}again)\b`),
	engine.ClaimsUnreachable:  regexp.MustCompile(`(?i)\b(unreachable|cut off|out of reach|reach(es)?)\b`),
	engine.ClaimsSilent:       regexp.MustCompile(`(?i)\b(silent|silence|(no|without an?) (response|reply|answer|heartbeat|word)s?|(not|n't|never|no longer|stops) (respond|reply|replie|answer|hear)\w*|hears? no\w*)\b`),
}

// With -v, this prints every end card.
func TestSentencesAgreeWithTheEventsThatTheyCite(t *testing.T) {
	for name := range citing {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for seed := *firstSeed; seed < *firstSeed+10**seeds; seed++ {
				t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
					v, err := clicktest.Play(all.Protocol(name), seed, 12)
					if err != nil {
						t.Fatal(err)
					}
					script, run := runText(t, v.Text)
					checkClaims(t, run.Recording())
					if t.Failed() || testing.Verbose() {
						t.Logf("\n%s\n%s", v.Text, printed(answer.Of(script, run)))
					}
				})
			}
		})
	}
}

// checkClaims requires that each sentence at the end of a run cites a claim for each of the claimWords in it, and that these are true.
func checkClaims(t *testing.T, run *sim.Recording) {
	a := story.ExamineEnd(run.Head(), run.Head().Now()).Answer
	texts := []string{a.Title, a.Detail}
	for _, r := range a.Why {
		texts = append(texts, r.Text)
	}
	for _, text := range texts {
		for _, cited := range a.Citations {
			if !strings.Contains(text, cited.Text) {
				continue
			}
			for _, c := range cited.Claims {
				if err := verify(run, c); err != nil {
					t.Errorf("%q: %v: %+v", cited.Text, err, c)
				}
			}
		}
		for kind, words := range claimWords {
			if word := words.FindString(withoutCited(text, a.Citations, kind)); word != "" {
				t.Errorf("%q cites no event for %q", text, word)
			}
		}
	}
}

// withoutCited returns a text without the sentences that cite a kind of claim.
func withoutCited(text string, citations []engine.Citation, kind engine.ClaimKind) string {
	for _, cited := range citations {
		if slices.ContainsFunc(cited.Claims, func(c engine.Claim) bool { return c.Kind == kind }) {
			text = strings.ReplaceAll(text, cited.Text, "")
		}
	}
	return text
}

func verify(run *sim.Recording, c engine.Claim) error {
	if c.At.Event <= 0 || c.At.Event > int64(run.Head().Count()) {
		return errors.New("the run has no such event")
	}
	var holds bool
	switch c.Kind {
	case engine.ClaimsCommitted:
		holds = citing[run.Head().Protocol().Name](run, c)
	case engine.ClaimsAcknowledged:
		op := run.Head().Ops()[c.Op-1]
		holds = op.Succeeded() && int64(op.Return) <= c.At.Event
	case engine.ClaimsResent:
		holds = resent(run, c)
	case engine.ClaimsUnreachable:
		holds = !gets(run, c.Node, c.Peer, c.At) || !gets(run, c.Peer, c.Node, c.At)
	case engine.ClaimsSilent:
		holds = silent(run, c)
	}
	if holds == c.Denied {
		return errors.New("the trace says otherwise")
	}
	return nil
}

// sent returns the kinds of the messages that a claim's node sends at an event, and that match the claim.
func sent(run *sim.Recording, c engine.Claim, at engine.Moment) (kinds []string) {
	trace := run.Trace()
	e := trace.Event(sim.EventID(at.Event))
	if e.Node < 0 || run.Head().Global().IDs[e.Node] != c.Node {
		return nil
	}
	for x := range trace.EffectsOf(e) {
		if x.Kind != engine.Send && x.Kind != engine.SendUnsynced || c.Peer != 0 && x.To != c.Peer {
			continue
		}
		if kind := kindAt(run, x.Off, x.Len); c.Item == "" || kind == c.Item {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

func kindAt(run *sim.Recording, off, n uint32) string {
	body, _, _ := run.Head().Table().Load(run.Trace().Bytes(off, n))
	return engine.KindOf(body)
}

// resent reports whether two events send the same kind of message, while the claim's operation is open if it has one.
func resent(run *sim.Recording, c engine.Claim) bool {
	if c.Since.Event <= 0 || c.Since.Event >= c.At.Event {
		return false
	}
	if c.Op != 0 {
		op := run.Head().Ops()[c.Op-1]
		if int64(op.Call) > c.Since.Event || !op.Open() && int64(op.Return) < c.At.Event {
			return false
		}
	}
	first := sent(run, c, c.Since)
	return slices.ContainsFunc(sent(run, c, c.At), func(kind string) bool { return slices.Contains(first, kind) })
}

// gets reports whether messages from one node can get to another after an event. It reads what the page draws.
func gets(run *sim.Recording, from, to engine.NodeID, at engine.Moment) bool {
	w, err := run.Seek(sim.EventID(at.Event))
	if err != nil {
		panic(err)
	}
	for _, id := range []engine.NodeID{from, to} {
		n, exists := w.Node(id)
		if !exists || n.Flags&(sim.FlagCrashed|sim.FlagPaused|sim.FlagRemoved|sim.FlagEnded) != 0 || n.Flags&sim.FlagManual != 0 && waits(run, id, at) {
			return false
		}
	}
	stops := func(l sim.LinkView) bool {
		return l.From == from && l.To == to && (l.State == sim.LinkCut || strings.HasPrefix(l.Says, "100% lost"))
	}
	holds := func(h sim.Hold) bool {
		return h.Kind == "" && (h.From == 0 || h.From == from) && (h.To == 0 || h.To == to)
	}
	return !slices.ContainsFunc(w.Links(), stops) && !slices.ContainsFunc(w.Rules(), holds) && w.Settings().Loss.String() != "100%"
}

// waits reports whether a node that is driven by hand waits for the person without a limit.
func waits(run *sim.Recording, id engine.NodeID, at engine.Moment) bool {
	last := run.Head().Snapshot(nil).Past.Actions().Last(func(m engine.Moment) bool { return m.Event <= at.Event && m.Name == "manual" && m.Node == id })
	return !strings.Contains(last.Text, "patience=")
}

func silent(run *sim.Recording, c engine.Claim) bool {
	for k := c.Since.Event + 1; k <= c.At.Event; k++ {
		e := run.Trace().Event(sim.EventID(k))
		heard := e.Kind == sim.KindRecv && e.From == c.Peer && run.Head().Global().IDs[e.Node] == c.Node
		if heard && (c.Item == "" || kindAt(run, e.Off, e.Len) == c.Item) {
			return false
		}
	}
	return true
}
