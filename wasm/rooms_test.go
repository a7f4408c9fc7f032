package wasm_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/protocols/all/core"
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/modules"
)

// lesson is a log in which people do what comes to their minds, stamped by a clock that steps back and leaps. Its entries are
// drawn for where the room stands, so that most count.
func lesson(seed uint64, entries int) []string {
	r := rand.New(rand.NewPCG(seed, 7))
	room := roomlog.New(func(name string) *engine.Protocol { return registry.Named(core.Protocols(), name) })
	stamp := int64(1_700_000_000_000_000)
	counts := map[int]int64{}
	var log []string
	put := func(e roomlog.Entry) {
		counts[e.By]++
		e.T, e.K = stamp, counts[e.By]
		room.Apply(e)
		log = append(log, string(e.Append(nil)))
	}
	put(roomlog.Entry{Is: "open", Can: roomlog.CanAct | roomlog.CanWatch,
		Scenario: "cluster raft-small nodes=5 seed=3"})
	for _, name := range []string{"Ana", "Bo", "Chi"} {
		put(roomlog.Entry{Is: "join", U: name, Name: name})
	}
	pick := func(of ...string) string { return of[r.IntN(len(of))] }
	for len(log) < entries {
		stamp += r.Int64N(60_000)
		switch r.IntN(200) {
		case 0:
			stamp -= 3_600_000_000
		case 1:
			stamp += 3_600_000_000
		}
		b := room.Branch()
		now := room.Stands(b)
		ago := sim.Position{At: max(0, now.At-engine.Time(r.Int64N(400_000))), Place: roomlog.All}
		node := fmt.Sprint("n", 1+r.IntN(5))
		switch r.IntN(40) {
		case 0:
			put(roomlog.Entry{Is: "branch", By: 1, From: b, At: &ago, Acts: []string{"run 5ms", "pause " + node}})
		case 1:
			put(roomlog.Entry{Is: "show", By: 1, B: r.IntN(room.Branches())})
		case 2:
			put(roomlog.Entry{Is: "speed", By: 1, Num: 1 + r.IntN(3), Den: 1 + r.IntN(20)})
		case 3, 4:
			put(roomlog.Entry{Is: "pause", By: 1, At: &ago})
		case 5, 6, 7, 8:
			put(roomlog.Entry{Is: "play", By: 1})
		case 9:
			put(roomlog.Entry{Is: "act", By: 1, B: b, Hold: true, At: &ago, Do: "heal"})
		default:
			put(roomlog.Entry{Is: "act", By: 2 + r.IntN(2), B: b, Do: pick("pause "+node, "resume "+node, "skew "+node+" offset=1ms",
				"manual "+node+" on patience=20ms", "manual "+node+" off", "command "+node+" propose value=x", "crash "+node, "restart "+node, "deliver n1.40", "fire "+node+" election")})
		}
	}
	return log
}

// A follower is a page in a room, natively or not.
type follower struct {
	t      testing.TB
	handle func([]byte) []byte
}

func (f follower) ask(into any, format string, args ...any) {
	f.t.Helper()
	request := fmt.Sprintf(format, args...)
	b := f.handle([]byte(request))
	if strings.HasPrefix(string(b), `{"error"`) {
		f.t.Fatalf("%.80q: %s", request, b)
	}
	if err := json.Unmarshal(b, into); err != nil {
		f.t.Fatalf("%.80q is answered with %.80q: %v", request, b, err)
	}
}

// last is the virtual time at which runs are compared, µs: after all that people do in a lesson.
const last = 45_000_000

// follow folds a log in pieces of so many entries, looking ahead after each, and gives the hashes of all branches.
func (f follower) follow(log []string, piece int, ahead int) (hashes []string) {
	f.t.Helper()
	var a struct {
		Count, Now int
		More       bool
		Room       struct{ At []int }
	}
	f.ask(&a, "room 1")
	f.ask(&a, "fold 1\n[%s]", log[0])
	f.ask(&a, "join 1 1")
	for i := 1; i < len(log); i += piece {
		f.ask(&a, "fold 1\n[%s]", strings.Join(log[i:min(i+piece, len(log))], ","))
		f.ask(&a, "sync 1 events=700")
		if ahead > 0 {
			f.ask(&a, "extend 1 %d events=700", a.Room.At[0]+ahead)
		}
	}
	for i := 0; ; i++ {
		b := f.handle(fmt.Appendf(nil, "switch 1 %s", roomlog.BranchName(i)))
		if strings.HasPrefix(string(b), `{"error"`) {
			return hashes
		}
		for f.ask(&a, "sync 1"); a.More || a.Now < last; {
			f.ask(&a, "extend 1 %d events=5000", last)
		}
		for _, k := range []int{a.Count / 3, a.Count / 4096 * 4096, a.Count} {
			var x struct {
				Ev, A int
				X     string
			}
			f.ask(&x, "hash 1 %d", k)
			hashes = append(hashes, fmt.Sprintf("%s: event %d after act %d has %s", roomlog.BranchName(i), x.Ev, x.A, x.X))
		}
	}
}

func TestAllWhoFollowARoomHaveTheSameRunsNativelyAndAsWebAssembly(t *testing.T) {
	wasm := start(t, "core")
	native := bridge.New(registry.Engines(core.Protocols()))
	for seed := range uint64(3) {
		log := lesson(seed, 300)
		want := follower{t, native.Handle}.follow(log, len(log), 0)
		if len(want) < 6 {
			t.Fatalf("expected several branches, got %q", want)
		}
		for name, got := range map[string][]string{
			"who was there": follower{t, native.Handle}.follow(log, 1+int(seed), 300_000),
			"a browser":     follower{t, wasm.Handle}.follow(log, 7, 900_000),
		} {
			if strings.Join(got, "\n") != strings.Join(want, "\n") {
				t.Errorf("log %d: %s has\n%s\nwho came late has\n%s", seed, name, strings.Join(got, "\n"), strings.Join(want, "\n"))
			}
		}
	}
}

// The properties that are drawn for the fold, and all else that its package tests, hold in a browser's arithmetic, too.
func TestTheFoldHasItsPropertiesAsWebAssembly(t *testing.T) {
	t.Parallel()
	testinput.WasmPackages(t, "-test", "quorumlab/protocols/play/roomlog")
	testinput.Files(t, "../protocols/play/roomlog")
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		t.Fatal(err)
	}
	test := modules.Go("test", "core", "-vet=off", "-exec", filepath.Join(strings.TrimSpace(string(root)), "lib", "wasm", "go_js_wasm_exec"), "quorumlab/protocols/play/roomlog")
	if out, err := test.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}

// calm is the log of an hour in which a class does something every other second.
func calm(entries int) string {
	var b strings.Builder
	b.WriteString(`[{"t":1,"is":"open","can":3,"scenario":"cluster raft-small nodes=5 seed=3"},{"t":2,"is":"join","u":"a","name":"Ana"},` +
		`{"t":3,"by":1,"k":1,"is":"speed","num":1,"den":10},{"t":4,"by":1,"k":2,"is":"play"}`)
	for i := 4; i < entries; i++ {
		e := `"is":"beat"`
		if i%3 > 0 {
			e = fmt.Sprintf(`"by":1,"k":%d,"is":"act","do":"skew n%d offset=%dms"`, i, 1+i%5, i%7)
		}
		fmt.Fprintf(&b, `,{"t":%d,%s}`, i*700_000, e)
	}
	return b.String() + "]"
}

// What somebody waits for who joins after an hour: the fold of 5,000 entries, and the run up to the last act. Then he is in
// step; the past he can be told meanwhile.
func BenchmarkJoiningLate(b *testing.B) {
	log, end := calm(5000), 0
	for name, handle := range map[string]func([]byte) []byte{
		"natively": bridge.New(registry.Engines(core.Protocols())).Handle,
		"wasm":     start(b, "core").Handle,
	} {
		f := follower{b, handle}
		b.Run(name+"/fold", func(b *testing.B) {
			for b.Loop() {
				var r struct {
					Room struct {
						N  int
						At []int
					}
				}
				f.ask(&r, "room 1")
				if f.ask(&r, "fold 1 by=9\n%s", log); r.Room.N != 5000 {
					b.Fatalf("%d entries", r.Room.N)
				}
				end = r.Room.At[0] // the last entry is an act
			}
		})
		for how, since := range map[string]string{"in step": fmt.Sprintf(" since=%d", end), "and told the past": ""} {
			b.Run(name+"/"+how, func(b *testing.B) {
				for b.Loop() {
					var r struct {
						Count, Now int
						More       bool
					}
					for f.ask(&r, "join 1 1 events=4000%s", since); r.More || r.Now < end; {
						f.ask(&r, "extend 1 %d events=4000%s", end, since)
					}
					f.ask(new(struct{}), "frame 1 %d", r.Count)
					b.ReportMetric(float64(r.Count), "events")
				}
			})
		}
	}
}
