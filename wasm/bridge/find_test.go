package bridge_test

import (
	"fmt"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/internal/findings"
)

type searchDefaults struct {
	Faults []struct {
		Name             string
		Usual, Suggested int
		Never            bool
	}
	Timers   int
	Asks     []string
	TooLarge bool
	Small    struct {
		Scenario string
		Asks     []string
	}
}

// defaultSearch returns the request body that the untouched form of "Find a bad run" sends (web/src/features/search/form.ts). upcoming
// are the events after the playhead that the page has.
func (p *page) defaultSearch(at playhead, upcoming []event) string {
	text := request[run](p, "text 1 %d %d", at.k, at.t).Text
	offer := request[searchDefaults](p, "offer\n%s", text)
	var asks []string
	for _, e := range upcoming {
		if e.K == "command" && e.C == 0 && len(asks) < 3 {
			asks = append(asks, e.N+" "+e.X)
		}
	}
	if offer.TooLarge {
		text, asks = offer.Small.Scenario, offer.Small.Asks
	} else if asks == nil || len(offer.Asks) > 0 && strings.Contains(text, " load ") {
		asks = offer.Asks
	}
	body := strings.TrimSpace(text) + "\n----\nfaults"
	for _, f := range offer.Faults {
		if offer.TooLarge {
			f.Suggested = f.Usual
		}
		if !f.Never {
			body += fmt.Sprintf(" %s=%d", f.Name, f.Suggested)
		}
	}
	if offer.Timers == 0 {
		body += " timeout=any"
	} else {
		body += fmt.Sprintf(" timeout=%d", max(0, offer.Timers))
	}
	for _, ask := range asks {
		body += "\nask " + ask
	}
	return body
}

// mustSearch begins a search as a page does, and replays what it finds as a branch of its starting run.
func (p *page) mustSearch(when, body string) {
	var progress struct {
		States, Events int
		Large, All     bool
		Limit          string
		Found          *struct{ Name, Text string }
		Error          *struct{ Text string }
	}
	states, runs := 500, 1
	if *every {
		states, runs = 20_000, 5
	}
	p.ask(&progress, "find 1\n%s\nstates %d", body, states)
	for progress.Error == nil && progress.Found == nil && !progress.All && progress.Limit == "" {
		if progress.Large {
			p.ask(&progress, "draw 1 from=1 runs=%d", runs)
			break
		}
		p.ask(&progress, "find 1 ms=60000")
	}
	if progress.Error != nil {
		p.t.Errorf("%s: %s\n%s", when, progress.Error.Text, body)
	} else if progress.Found == nil && progress.States < 2 && progress.Events == 0 {
		p.t.Errorf("%s: nothing was explored: %+v\n%s", when, progress, body)
	}
	if progress.Found == nil {
		return
	}
	p.t.Logf("%s: %+v", when, *progress.Found)
	told := request[struct{ Start, Fork, Rest string }](p, "tell 1")
	if told.Start == "" {
		told.Start, _, _ = strings.Cut(body, "----\n")
	}
	script, err := scenario.Parse(told.Start+"branch bad-run at="+told.Fork+"\n"+told.Rest, all.Protocol)
	if err != nil {
		p.t.Fatal(err)
	}
	if run, err := scenario.Run(script); err != nil || len(run.Unmet()) > 0 {
		p.t.Errorf("%s: the branch does not reproduce the violation: %v\n%s", when, err, script)
	}
}

func TestFindABadRunWorksFromItsDefaultFormInEverySandbox(t *testing.T) {
	forEachSandbox(t, func(t *testing.T, protocol *engine.Protocol) {
		box, p := protocol.Sandbox, newPage(t)
		p.b = p.b.With(findings.Verbs(all.Protocol))
		warm, settle := int64(box.Warmup), int64(box.Settle)
		search := func(when string, at playhead) {
			p.reach(at.t + settle/4)
			var events []event
			for r := request[run](p, "switch 1 main"); ; r = request[run](p, "more 1") {
				if events = append(events[:r.Keep], r.Events...); !r.More {
					break
				}
			}
			body := p.defaultSearch(at, events[min(at.k, len(events)):])
			p.mustSearch(when, body)
			if atEnd := p.defaultSearch(at, nil); atEnd != body {
				p.mustSearch(when+", with nothing computed ahead", atEnd)
			}
		}
		p.play(box.Scenario)
		search("at the start", playhead{p.frame(0).Event, 0})
		p.reach(warm)
		search("after the warm-up", playhead{p.countAt(warm), warm})
		for n, in := range box.Incidents {
			if p = afterIncident(t, protocol, "", n); p == nil {
				continue
			}
			p.b = p.b.With(findings.Verbs(all.Protocol))
			p.reach(warm + settle/2)
			if ended := request[run](p, "more 1").Ended; ended == nil {
				search("after "+in.Title, playhead{p.countAt(warm + settle/2), warm + settle/2})
				if !*every {
					break
				}
			}
		}
	})
}
