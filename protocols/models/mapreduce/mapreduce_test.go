package mapreduce

import (
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
	"quorumlab/protocols/sim"
)

// params returns parameters for small jobs, many of which can finish in a minute.
func params(change func(*Params)) Params {
	p := defaults()
	p.Map, p.Reduce = engine.Between(90*engine.Millisecond, 110*engine.Millisecond), engine.Between(180*engine.Millisecond, 220*engine.Millisecond)
	change(&p)
	return p
}

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Within(10*engine.Minute), enginetest.Params( // a single worker may have a queue of jobs
		params(func(*Params) {}),
		params(func(p *Params) { p.Backups = false }),
		params(func(p *Params) { p.Maps, p.Near, p.Startup = 3, 0, engine.Second })), enginetest.Reconfigures(), enginetest.Recovers(enginetest.Recovery{
		Scenario: "cluster mapreduce maps=6 reduces=2 map=100ms reduce=200ms ping=200ms seed=1\nload m1 run every=2s\nrun 2s",
		Within:   40 * 200 * engine.Millisecond, // two pings to notice a failure; the rest is for the jobs that have queued up
		Blocks: func(o enginetest.Outage, _ string) string {
			if o.Role == "gfs" && !o.Returned {
				return "outputs need the file system"
			}
			return ""
		},
	}))
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

func TestNoOrderOfEventsAndNoCrashMakesAnOutputWrong(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{})
}

func TestAWorkerAbandonsItsReduceWhenNoOtherCanRerunALostMap(t *testing.T) {
	w, err := sim.New(&Protocol, sim.Options{Seed: 1, Counts: map[byte]int{'w': 2}, Params: params(func(p *Params) { p.Maps, p.Reduces, p.Backups = 2, 1, false }), Check: true})
	if err != nil {
		t.Fatal(err)
	}
	scenariotest.Do(t, w, "command m1 run")
	for jobOf(w.Global()).done(0) < 2 && w.Next(engine.Time(engine.Minute)) {
	}
	on := jobOf(w.Global()).Reduces[0].On[0]
	scenariotest.Do(t, w, "crash w"+strconv.Itoa(3-on.Index())) // the other worker, which has a map output
	w.Run(engine.Time(engine.Minute))
	if op := w.Ops()[0]; op.Open() || w.Ending() != nil {
		t.Errorf("expected the job to finish, got %+v, %+v", op, w.Ending())
	}
}

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster mapreduce worker=0", "line 1, column 19: cluster: "},
		{"cluster mapreduce maps=0", "line 1, column 19: cluster: maps: expected at least 1, not 0"},
		{"cluster mapreduce near=120%", "line 1, column 19: cluster: near: "},
		{"cluster mapreduce map=soon", "line 1, column 19: cluster: map: "},
		{"cluster mapreduce\ncommand w1 run", "line 2"},
		{"cluster mapreduce\nexpect done words = 3", "line 2, column 13: "},
		{"cluster mapreduce\nfire w1 work job=1 task=lunch", "line 2"},
	} {
		if _, err := scenario.Parse(c.text, scenariotest.Only(&Protocol)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}

func TestAMapFinishedByAWorkerDeclaredDeadIsNotRerun(t *testing.T) {
	scenariotest.Says(t, &Protocol, "cluster mapreduce worker=1 maps=1 reduces=1 map=500ms reduce=200ms ping=1s seed=1\n"+
		"command m1 run\nrun 100ms\nhold from=w1\nrun 3s\nrelease\nrun 10s\n", "m1 finishes the job after 2 executions of 2 tasks.")
}

// A task assigned during startup would be forgotten when the job begins, and might never run.
func TestAWorkerThatRestartsDuringJobStartupGetsNoTaskEarly(t *testing.T) {
	w, err := sim.New(&Protocol, sim.Options{Seed: 1, Params: params(func(p *Params) { p.Startup = engine.Second }), Check: true})
	if err != nil {
		t.Fatal(err)
	}
	scenariotest.Do(t, w, "command m1 run", "crash w1", "restart w1")
	if w.Run(engine.Time(900 * engine.Millisecond)); jobOf(w.Global()).Begun > 0 {
		t.Errorf("%d tasks started during job startup", jobOf(w.Global()).Begun)
	}
}

func TestAMapIsRerunIfItsWorkerCrashedBeforeItsLateReportArrived(t *testing.T) {
	scenariotest.Says(t, &Protocol, "cluster mapreduce worker=2 maps=1 reduces=1 map=500ms reduce=200ms ping=1s backups=false seed=1\n"+
		"pause w2\ncommand m1 run\nrun 100ms\nhold from=w1\nrun 700ms\ncrash w1\nrun 3s\nrelease\nrun 100ms\nresume w2\nrun 10s\n", "m1 finishes the job")
}

func TestFaultsHaveTheExpectedOutcome(t *testing.T) {
	scenariotest.Folder(t, "testdata/*.txt", scenariotest.Only(&Protocol))
}
