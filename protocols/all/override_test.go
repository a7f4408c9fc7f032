package all

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

func eachSandbox(t *testing.T, test func(*testing.T, *scenario.Script)) {
	for _, e := range Protocols() {
		t.Run(e.Protocol.Name, func(t *testing.T) {
			t.Parallel()
			script, err := scenario.Parse(e.Protocol.Sandbox.Scenario, Protocol)
			if err != nil {
				t.Fatal(err)
			}
			test(t, script)
		})
	}
}

func TestEveryControlCanBeOverriddenByItsLabel(t *testing.T) {
	eachSandbox(t, func(t *testing.T, script *scenario.Script) {
		for _, control := range script.Cluster.Protocol.Sandbox.Settings {
			for _, choice := range control.Choices {
				// The oracle is a cluster line that has only this setting.
				alone, err := scenario.Parse("cluster "+script.Cluster.Protocol.Name+" "+control.Param+"="+engine.Quote(choice), Protocol)
				if err != nil {
					t.Fatal(err)
				}
				want := alone.Cluster.Setting(control.Param)
				for _, name := range []string{control.Param, control.Name} {
					settings := "SEED=8 " + name + "=" + engine.Quote(choice) + " seed=9"
					changed, err := script.Override(settings)
					if err != nil {
						t.Errorf("%s: %v", settings, err)
					} else if c := &changed.Cluster; c.Setting(control.Param) != want || c.Options.Seed != 9 {
						t.Errorf("%s gives %s", settings, c)
					}
				}
			}
		}
	})
}

// warmUp runs a sandbox to the moment at which a figure opens, or for a number of events.
func warmUp(script *scenario.Script, events sim.EventID) (*sim.World, error) {
	r, err := script.Start(scenario.Main, nil)
	for err == nil && !r.Done() {
		_, err = r.Step(1000)
	}
	if err != nil {
		return nil, err
	}
	rec := r.Recording()
	for rec.Head().Count() < events && rec.Next(engine.Time(script.Cluster.Protocol.Sandbox.Warmup)) {
	}
	return rec.Head(), nil
}

// checkStatedRange fails unless the error for nodes=n has other settings to try, or a range without n whose least count works.
func checkStatedRange(t *testing.T, script *scenario.Script, n int, text string) {
	t.Helper()
	if strings.Contains(text, "its settings include") {
		return
	}
	var least, most int
	_, stated, _ := strings.Cut(text, ": expected ")
	if _, err := fmt.Sscanf(stated, "%d to %d", &least, &most); err != nil || least <= n && n <= most {
		t.Errorf("nodes=%d: the error does not say what is allowed: %s", n, text)
	} else if _, err := script.Override(fmt.Sprint("nodes=", least)); err != nil {
		t.Errorf("nodes=%d: %s, but that fails too: %v", n, text, err)
	}
}

func TestEverySandboxTakesANumberOfNodesOrSaysWhatIsAllowed(t *testing.T) {
	eachSandbox(t, func(t *testing.T, script *scenario.Script) {
		p := script.Cluster.Protocol
		for _, n := range []int{0, 1, 2, 3, 4, 5, 7, 9, 100_000} {
			changed, err := script.Override(fmt.Sprint("nodes=", n))
			if err != nil {
				checkStatedRange(t, script, n, err.Error())
				continue
			}
			w, err := warmUp(changed, 1000)
			if err != nil {
				t.Errorf("nodes=%d: %v", n, err)
				continue
			}
			if w.Ending() != nil {
				t.Errorf("nodes=%d: the run ends: %s", n, w.Ending().Text)
			}
			s := w.StageSnapshot(w.Harms())
			counts := map[byte]int{}
			for _, m := range s.Members {
				counts[m.ID.Letter()]++
			}
			if !slices.Contains(slices.Collect(maps.Values(counts)), n) {
				t.Errorf("nodes=%d gives %v", n, s.IDs)
			}
			engine.DrawScene(p, s)
			engine.AnswerOf(p, s)
			for _, incident := range p.Sandbox.Incidents {
				incident.Lines(s)
			}
		}
	})
}

func TestOverride(t *testing.T) {
	const kafka = "cluster kafka broker=3 min-insync-replicas=2 SEED=5\nrun 100ms\n"
	for _, c := range []struct{ text, settings, want string }{
		{kafka, "min.insync.replicas=3 nodes=5 seed=9", "cluster kafka nodes=5 min-insync-replicas=3 seed=9\nrun 100ms\n"},
		{kafka, "brokers=4 nodes=5", "kafka nodes=5 min"},
		{kafka, "nodes=5 broker= min.insync.replicas=", "kafka seed=5 nodes=5\n"},
		{kafka, "acks=“all”\u00a0seed=2 # nodes=4", "broker=3 min-insync-replicas=2 seed=2 acks=all\n"},
		{kafka, "acks=7", "expected one of"},
		{kafka, "unclean acks=all", "unclean has no value"},
		{kafka, `acks="all`, "closing quote"},
		{"cluster twophase\n", "Vote-Timeout=70ms", "votes=70ms"},
		{Protocol("twophase").Sandbox.Scenario, "nodes=3", "bob:100\nload c1 transfer from=n2.alice to=n3.bob amount"},
		{Protocol("twophase").Sandbox.Scenario, "nodes=2", "expected 3 to "},
		{Protocol("s3").Sandbox.Scenario, "nodes=5", "expected 9 to "},
		{Protocol("s3").Sandbox.Scenario, "seed=2 nodes=0", "expected 9 to "},
		{kafka, "partitions=101", "the range is 1 to 100"},
		{Protocol("stack").Sandbox.Scenario, "nodes=5", " app=5 "},
		{Protocol("tcommit").Sandbox.Scenario, "nodes=5", "its settings include managers="},
		{Protocol("mutex").Sandbox.Scenario, "nodes=2", "load n1,n2 acquire"},
		{"cluster raft nodes=5\ncrash n5\n", "nodes=3", "crash n5"},
	} {
		script, err := scenario.Parse(c.text, Protocol)
		if err != nil {
			t.Fatal(err)
		}
		before := script.String()
		changed, err := script.Override(c.settings)
		if got := fmt.Sprint(changed, err); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q in it", c.settings, got, c.want)
		}
		if script.String() != before {
			t.Errorf("%s has changed the original", c.settings)
		}
	}
}

func TestIncidentsStillApplyWithMoreNodes(t *testing.T) {
	eachSandbox(t, func(t *testing.T, script *scenario.Script) {
		p := script.Cluster.Protocol
		larger := withMoreNodes(t, script)
		if larger == "" {
			return
		}
		for _, incident := range p.Sandbox.Incidents {
			applies := func(text string) bool { return stagetest.Press(t, stagetest.WarmedUp(t, p, text), incident, 0) }
			if !applies(larger) && applies(p.Sandbox.Scenario) {
				t.Errorf("%q no longer applies to:\n%s", incident.Title, larger)
			}
		}
	})
}

// withMoreNodes returns a sandbox's scenario with at least two more nodes, or "" if it cannot have them.
func withMoreNodes(t *testing.T, script *scenario.Script) string {
	size := func(s *scenario.Script) int {
		w, err := warmUp(s, 0)
		if err != nil {
			t.Fatal(err)
		}
		return len(w.Global().IDs)
	}
	wanted := size(script) + 2
	for n := 3; n <= wanted; n++ {
		if changed, err := script.Override(fmt.Sprint("nodes=", n)); err == nil && size(changed) >= wanted {
			return changed.String()
		}
	}
	return ""
}
