package bridge_test

import (
	"flag"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
)

var every = flag.Bool("every", false, "check the end card of every sandbox incident with every choice of each setting, not of a sample")

// A card is what the end card shows once the search for a fix has finished.
type card struct {
	Kind, Title, Text string

	More bool
	Fix  fix
	Says string
}

// afterIncident plays an incident in a sandbox with some settings. It returns nil if the incident does not apply.
func afterIncident(t *testing.T, protocol *engine.Protocol, settings string, incident int) *page {
	p, at := newPage(t), int64(protocol.Sandbox.Warmup)
	p.play(protocol.Sandbox.Scenario)
	if settings != "" {
		p.play(p.vary(settings).Text)
	}
	for request[run](p, "extend 1 %d events=20000", at).Now < at {
	}
	if !request[sandboxState](p, "sandbox 1 %d", p.countAt(at)).Available[incident] {
		return nil
	}
	p.press(incident, at)
	return p
}

func (p *page) card() (c card) {
	o := p.story("").Outcome
	for c.More = true; c.More; {
		c = request[card](p, "fix 1")
	}
	c.Kind, c.Title, c.Text = o.Kind, o.Title, o.Text
	return c
}

// faults returns what the scoreboard and the invariants panel show as wrong at the end of the run, in the card's words.
func (p *page) faults() (all []string) {
	frame := request[struct {
		Frame struct {
			Harm []struct {
				Name  string
				Count int
			}
			Invariants []struct {
				Title string
				OK    bool
			}
		}
	}](p, "frame 1 %d", p.countAt(p.story("").end())).Frame
	for _, h := range frame.Harm {
		if word := map[string]string{"lost-writes": "lost", "duplicate-writes": "duplicated", "stale-reads": "stale"}[h.Name]; word != "" && h.Count > 0 {
			all = append(all, strconv.Itoa(h.Count)+` [a-z ]+ `+word)
		}
	}
	for _, inv := range frame.Invariants {
		if !inv.OK {
			all = append(all, regexp.QuoteMeta("“"+inv.Title+"”"))
		}
	}
	return all
}

// checkCard requires that a card names a setting only as a missing guarantee, or as a fix that a rerun confirms.
func checkCard(t *testing.T, p *page, c card) {
	t.Logf("%s | %s | %s", c.Title, c.Text, c.Says)
	claims, _, _ := strings.Cut(c.Text, "This can happen with ")
	if regexp.MustCompile("`[^`]*=[^`]*`").MatchString(claims) {
		t.Errorf("an untested setting is named: %s", c.Text)
	}
	if c.Fix == (fix{}) {
		if strings.Contains(c.Says, "`") {
			t.Errorf("a setting is named without a fix: %s", c.Says)
		}
		return
	}
	before, unchanged, changed := p.faults(), p.vary("").Text, p.vary(c.Fix.Settings).Text
	if p.play(unchanged); p.story("").Outcome.Title != c.Title {
		t.Errorf("without any change, the rerun ends with %q", p.story("").Outcome.Title)
	}
	p.play(changed)
	subject := regexp.MustCompile(`(lost|duplicated|stale)$`).FindString(c.Title)
	if name, violated := strings.CutPrefix(c.Title, "Invariant violated: "); violated {
		subject = regexp.QuoteMeta(name)
	}
	for _, fault := range p.faults() {
		if subject != "" && strings.HasSuffix(fault, subject) {
			t.Errorf("%s does not help: before %q, after %q", c.Fix.Label, before, fault)
		} else if !regexp.MustCompile(fault).MatchString(c.Says) {
			t.Errorf("the fix leaves %q, but the card says: %s", fault, c.Says)
		}
	}
}

func TestACardBlamesOnlyWhatARerunConfirms(t *testing.T) {
	checked := 0
	for _, e := range all.Protocols() {
		box, variants := e.Protocol.Sandbox, []string{""}
		incidents := box.Incidents[:1]
		if *every {
			incidents = box.Incidents
			for _, s := range box.Settings {
				for _, choice := range s.Choices {
					variants = append(variants, s.Param+"="+engine.Quote(choice))
				}
			}
		}
		for k := range incidents {
			for _, settings := range variants {
				t.Run(e.Protocol.Name+"/"+scenario.IncidentName(&incidents[k])+"/"+settings, func(t *testing.T) {
					if p := afterIncident(t, e.Protocol, settings, k); p != nil {
						if c := p.card(); c.Kind == "harm" || c.Kind == "violated" {
							checkCard(t, p, c)
							checked++
						}
					}
				})
			}
		}
	}
	if checked == 0 {
		t.Error("no incident did any harm")
	}
}

func TestCardsNameTheRightCause(t *testing.T) {
	const noFix, restores = "Reruns with other settings found no fix.", "The fix restores the guarantee."
	for _, want := range []struct {
		protocol, settings string
		incident           int
		caveat, fix, says  string
	}{
		{"security", "", 0, "can happen with `nonce=false`.", "nonce=true", restores},
		{"security", "token=bound", 0, "can happen with `nonce=false`.", "nonce=true", restores},
		{"generals", "", 0, "can happen with any number of messages.", "", noFix},
		{"generals", "messages=6", 0, "can happen with any number of messages.", "", noFix},
		{"security", "", 1, "`access token = bearer`.", "transport=mtls, access token = bound", "can still cause the original harm with `nonce=false`."},
		{"rpc", "keys=none", 0, "`idempotency keys = none`.", "idempotency keys = disk", "That run is still degraded"},
		{"broadcast", "", 1, "`algorithm=best-effort`.", "algorithm=uniform", "the old settings failed in 5 of 5."},
		{"broadcast", "", 2, "`algorithm=best-effort`.", "algorithm=fifo", restores},
		{"snapshot", "", 1, "can happen with the note command, which sends no markers.", "", ""},
	} {
		t.Run(want.protocol, func(t *testing.T) {
			p := afterIncident(t, all.Protocol(want.protocol), want.settings, want.incident)
			c := p.card()
			says := strings.Contains(c.Says, want.says) && (want.says == "") == (c.Says == "")
			if !strings.HasSuffix(c.Text, want.caveat) || c.Fix.Label != want.fix || !says {
				t.Errorf("got %+v, want %+v", c, want)
			}
			checkCard(t, p, c)
		})
	}
}

func TestAnInvariantSaysWhyItDiffersFromItsCounter(t *testing.T) {
	for _, want := range []struct {
		protocol, settings string
		incident           int
		differs            string
	}{
		{"payments", "", 0, "idempotency: This covers only requests with the same unexpired key."},
		{"payments", "generate-keys=true", 0, ""},
		{"security", "", 1, "safe after theft: A forged payment repeats no request"},
		{"security", "", 0, ""},
		{"s3", "", 0, "durable: This checks the protocol’s own steps, so it can hold although a lost disk has harmed data."},
	} {
		p, got := afterIncident(t, all.Protocol(want.protocol), want.settings, want.incident), ""
		for _, inv := range request[struct {
			Frame struct {
				Invariants []struct{ Name, Differs string }
			}
		}](p, "frame 1 %d", p.countAt(p.story("").end())).Frame.Invariants {
			if inv.Differs != "" {
				got += inv.Name + ": " + inv.Differs
			}
		}
		if !strings.HasPrefix(got, want.differs) || (got == "") != (want.differs == "") {
			t.Errorf("got %q, want %+v", got, want)
		}
	}
}
