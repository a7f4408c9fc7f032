package world

import (
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
)

// addSavers adds two servers that save every 30 ms and at each start, one that saves only at its start, and a client.
func addSavers(w *World) {
	w.AddHost(recording.Host{Name: "user", Client: true}, func(p *Process) { p.Save("ignored", []byte{}) })
	w.AddHost(recording.Host{Name: "cache"}, func(p *Process) { p.Save("booted", []byte{}) })
	for i, name := range []string{"a", "b"} {
		every := 30*time.Millisecond + time.Duration(7+6*i)*time.Microsecond // timers that tie fire in random order
		w.AddHost(recording.Host{Name: name}, func(p *Process) {
			for p.Save("start", []byte{}); p.Context().Err() == nil; time.Sleep(every) {
				p.Save("often", []byte{})
			}
		})
	}
}

func faultLines(r *recording.Recording) (lines []string) {
	for _, s := range r.Steps {
		if s.Fault != nil {
			lines = append(lines, s.Fault.String())
		}
		for _, e := range s.Events {
			if e.Kind == recording.Log {
				lines = append(lines, e.Text)
			}
		}
	}
	return lines
}

func TestASeedFixesTheFaultsAndAllAreRepaired(t *testing.T) {
	faults := func(seed uint64, d time.Duration) (lines []string) {
		r := simulate(t, seed, func(w *World) {
			addSavers(w)
			do(w, "set loss=1%", "link a b latency=7ms loss=2%")
			must(0, w.RandomFaults(d))
			if duration(w.now()) != d || slices.ContainsFunc(w.hosts, func(h *host) bool { return h.process == nil }) {
				t.Errorf("seed %d ends at %v, or with a host down", seed, w.now())
			}
			var settings []string
			w.network.change(w.hosts, w.hosts, false, func(l *link) {
				if l.cut || l.latency != nil || l.loss != nil {
					settings = append(settings, fmt.Sprint(l.cut, l.latency, l.loss))
				}
			})
			if got := fmt.Sprint(w.network.loss, settings); got != "1% [false 7ms 2%]" {
				t.Errorf("seed %d leaves the network as %s", seed, got)
			}
		})
		for _, s := range r.Steps {
			if s.Fault != nil {
				lines = append(lines, fmt.Sprint(s.At, " ", s.Fault))
			}
		}
		return lines[2:]
	}
	for seed := range uint64(90) {
		d := []time.Duration{time.Millisecond, time.Second, 20 * time.Second}[seed%3]
		lines := faults(seed, d)
		if len(lines) == 0 || !slices.Equal(lines, faults(seed, d)) || slices.Equal(lines, faults(seed+1, d)) {
			t.Errorf("seed %d: %q", seed, lines)
		}
	}
}

func TestTheMixHasEveryKindOfFault(t *testing.T) {
	var all string
	for seed := range uint64(60) {
		all += strings.Join(faultLines(simulate(t, seed, func(w *World) {
			addSavers(w)
			must(0, w.RandomFaults(10*time.Second))
		})), "\n") + "\nend\n"
	}
	for _, want := range []string{
		`crash a\n`, `crash b silent=true`, `crash cache`, `partition`, `isolate user`, `cut a user`, `set loss=\d0%`, `link .* latency=`,
		`before Save\("often"\)`, `after Save\("often"\)`, `restart a\n.*Save\("start"\)\ncrash a`,
		`crash a.*\n(about.*\n)?crash b`, `partition.*\n(about.*\n)?crash a`, `(isolate|partition).*\nset loss=\d0%`,
	} {
		if !regexp.MustCompile(want).MatchString(all) {
			t.Errorf("no seed has %s", want)
		}
	}
	down, others := false, 0
	for line := range strings.Lines(all) {
		switch {
		case strings.HasPrefix(line, "crash cache") || strings.HasPrefix(line, "restart cache"):
			down = !down
		case regexp.MustCompile(`^(restart|heal|set loss=0%|link \w+ \w+\n)`).MatchString(line):
			others--
		case !strings.HasPrefix(line, recording.SaveCrashLog) && line != "end\n":
			others++
		}
		if down && others > 0 {
			t.Fatalf("a server without durable state is down during another fault, at %q", line)
		}
	}
}

func TestAPlaceThatRarelySavesGetsItsShareOfCrashes(t *testing.T) {
	var all string
	for seed := range uint64(60) {
		all += fmt.Sprint(faultLines(simulate(t, seed, func(w *World) {
			w.AddHost(recording.Host{Name: "a"}, func(p *Process) {
				for ; p.Context().Err() == nil; time.Sleep(2003 * time.Microsecond) {
					if p.Uint64()%100 == 0 {
						p.Save("rare", []byte{})
					}
					p.Save("often", []byte{})
				}
			})
			must(0, w.RandomFaults(5*time.Second))
		})))
	}
	if rare, often := strings.Count(all, `"rare"`), strings.Count(all, `"often"`); rare < 20 || 3*rare < often {
		t.Errorf("%d crashes at the rare save, and %d at the one that runs 100 times as often", rare, often)
	}
}

func TestARunsScriptRepeatsItsFaults(t *testing.T) {
	for seed := range uint64(40) {
		var notes strings.Builder
		var script Script
		test := func(w *World) {
			w.Notes, w.Script = &notes, script
			addSavers(w)
			must(0, w.RandomFaults(5*time.Second))
			must(0, w.RandomFaults(2*time.Second))
		}
		first := simulate(t, seed, test)
		script = ReadNotes(notes.String()).Script
		again := simulate(t, seed+1000, test)
		if !slices.Equal(faultLines(first), faultLines(again)) || (duration(first.End-again.End)).Abs() > time.Millisecond {
			t.Errorf("seed %d has\n%q\nbut its script\n%q\n%+v", seed, faultLines(first), faultLines(again), script)
		}
	}
}

func TestAScriptedCrashLandsAtItsSave(t *testing.T) {
	for _, c := range []struct{ line, want string }{
		{"crash a before-save=y", `x="1" y="" sent=1 after 1s`},
		{"crash a after-save=y", `x="1" y="1" sent=1 after 1s`},
		{"crash a before-save=*", `x="" y="" sent=0 after 1s`},
		{"crash a after-save=x skip=2", `x="3" y="2" sent=2 after 3s`},
		{`crash a after-save="no such key"`, `x="9" y="9" sent=9 after 10s`},
	} {
		simulate(t, 1, func(w *World) {
			a, b := start(w, "a"), start(w, "b")
			out, in := connect(a, b)
			go func() {
				for i := byte('1'); i <= '9'; i++ {
					time.Sleep(time.Second)
					a.Save("x", []byte{i})
					out.Write([]byte{i})
					a.Save("y", []byte{i})
				}
			}()
			began := time.Now()
			do(w, c.line)
			took := time.Since(began)
			var sent strings.Builder
			for one := make([]byte, 1); ; sent.Write(one) {
				if _, err := in.Read(one); err != nil {
					break
				}
			}
			disk := w.hosts[0].disk
			if got := fmt.Sprintf("x=%q y=%q sent=%d after %v", disk["x"], disk["y"], sent.Len(), took); got != c.want {
				t.Errorf("%s: got %s, want %s", c.line, got, c.want)
			}
		})
	}
}

func TestWhatAKilledProcessWroteSurvivesAPartitionButNotItsMachine(t *testing.T) {
	for faults, want := range map[string]string{"heal": "row", "restart b,heal": "row", "restart b,crash b silent=true,restart b,heal": ""} {
		simulate(t, 1, func(w *World) {
			in, out := connect(start(w, "a"), start(w, "b"))
			do(w, "cut b a")
			out.Write([]byte("row"))
			time.Sleep(time.Second)
			do(w, "crash b")
			time.Sleep(time.Second)
			do(w, strings.Split(faults, ",")...)
			if got, err := io.ReadAll(in); string(got) != want || (err == nil) != (want != "") {
				t.Errorf("%s: got %q, %v", faults, got, err)
			}
		})
	}
}

func TestKeepalivesLeaveAHealthyConnectionAlone(t *testing.T) {
	r := simulate(t, 1, func(w *World) {
		in, out := connect(start(w, "a"), start(w, "b"))
		for range 3 {
			do(w, "isolate b")
			time.Sleep(2 * time.Minute)
			do(w, "heal")
			time.Sleep(time.Minute)
		}
		out.Write([]byte("!"))
		must(in.Read(make([]byte, 1)))
	})
	if len(r.Messages) != 3 {
		t.Error(r)
	}
}

func TestNoPeerWaitsForAKeepaliveAfterRandomFaults(t *testing.T) {
	silent := 0
	for seed := range uint64(60) {
		r := simulate(t, seed, func(w *World) {
			w.AddHost(recording.Host{Name: "b"}, func(p *Process) { echo(must(p.Listen(7))) })
			started := make(chan *Process)
			w.AddHost(recording.Host{Name: "a", Client: true}, func(p *Process) { started <- p })
			a := <-started
			c := must(a.Dial(a.Context(), "tcp", "b:7"))
			must(0, w.RandomFaults(time.Second))
			c.SetReadDeadline(time.Now().Add(5 * time.Second))
			if _, err := c.Read(make([]byte, 1)); w.hosts[0].starts > 1 && errors.Is(err, os.ErrDeadlineExceeded) {
				t.Errorf("seed %d: the client has not noticed the crash", seed)
			}
		})
		silent += strings.Count(r.String(), "keepalive")
	}
	if silent == 0 {
		t.Error("no seed had a silent crash")
	}
}

func TestARandomFaultNeverImprovesTheNetwork(t *testing.T) {
	changes := 0
	for seed := range uint64(40) {
		r := simulate(t, seed, func(w *World) {
			addSavers(w)
			do(w, "set latency=3s", "set loss=60%")
			must(0, w.RandomFaults(10*time.Second))
		})
		for _, s := range r.Steps {
			if !s.Is("link") && !s.Is("set") {
				continue
			}
			changes++
			if f := s.Fault; f.Latency != nil && f.Latency.Draw(new(engine.Rand)) < 3*engine.Second || f.Loss != nil && *f.Loss < 600_000 {
				t.Errorf("seed %d has %s", seed, f)
			}
		}
	}
	if changes < 100 {
		t.Errorf("only %d changes", changes)
	}
}
