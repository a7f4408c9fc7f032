package security

import (
	"fmt"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/sim"
)

// A backendTest gives each transfer its own amount and each compilation its own output, and records what the backends write. Users can
// read neither.
type backendTest struct {
	ops     []engine.OpID
	paid    map[int]int
	written map[string]int
}

func (b *backendTest) watch(r *readback.Run, node engine.NodeID, in engine.Input, out *engine.Out) {
	if start, ok := in.Event.(engine.Start); ok && node.Letter() == 'p' && start.Disk.Len(onDiskPaid) == 0 {
		clear(b.paid)
	} else if ok && node.Letter() == 'f' && !start.Disk.Get(onDiskFiles, new([]File)) {
		clear(b.written)
	}
	for _, e := range out.Effects() {
		switch fact := e.Body.(type) {
		case Moved:
			s, _ := engine.Find[*payments](r.World.Global(), node)
			b.paid[s.paid[len(s.paid)-1].Amount]++
		case Named:
			b.written[fact.File] = 1
		}
	}
}

func (b *backendTest) work(r *readback.Run, round int) {
	if round == 1 {
		*b = backendTest{paid: map[int]int{}, written: map[string]int{}}
	}
	user, command := r.Any("user"), fmt.Sprintf("transfer Bob %d", round)
	if r.Rand.IntN(3) == 0 {
		command = fmt.Sprintf("compile %v/prog %v/out%d", user, user, round)
	}
	if op := r.Command("%v %s", user, command); op != 0 {
		b.ops = append(b.ops, op)
	}
	if r.Rand.IntN(8) == 0 {
		r.Command("x1 replay")
	}
}

func (b *backendTest) readBack(r *readback.Run) readback.Answer {
	return r.ByEffects(b.ops, func(op engine.OpID) int {
		if t, ok := r.Op(op).In.(Transfer); ok {
			return b.paid[t.Amount]
		}
		return b.written[r.Op(op).In.(Compile).Output]
	})
}

func TestReadBack(t *testing.T) {
	const cluster = "cluster security user=2 gateway=2 retry=400ms latency=1ms..15ms "
	disks := []readback.Fault{readback.DiskLoss, readback.Reboot, readback.Isolate}
	b := &backendTest{}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 300 * engine.Millisecond, Settle: 20 * engine.Second, Seeds: 16,
		Clusters: []readback.Cluster{
			{Text: cluster + "nonce=true", Durable: true},
			{Text: cluster + "channel=plain", Durable: true},
			{Text: cluster + "nonce=true signed=true expires=100ms token=none", Durable: true},
			{Text: cluster, Faults: disks, Victims: []string{"payments", "files", "gateway"}},
		},
		Work: b.work, Watch: b.watch, ReadBack: b.readBack,
		Shows: []sim.HarmKind{sim.LostWrites, sim.DuplicateWrites, sim.FailedButApplied}})
}

func TestAuditAfterRetriesAndLostDisks(t *testing.T) {
	runtest.Each(t, &Protocol, "cluster security channel=plain token=none signed=true nonce=true expires=500ms seed=1\n", map[string]string{
		"a paid transfer expires before its retry": "cut p1 x1; command c1 transfer Bob 10; run 900ms; heal; run 2s; " +
			"expect acknowledged = 0; expect failed-but-applied = 1",
		"a lost output is compiled again": "command c1 compile c1/prog c1/out; run 1s; lose f1; restart f1; " +
			"command c1 compile c1/prog c1/out; run 1s; expect acknowledged = 2; expect lost-writes = 1",
		"a lost transfer is repeated": "command c1 transfer Bob 10; run 1s; lose p1; restart p1; " +
			"command c1 transfer Bob 10; run 1s; expect acknowledged = 2; expect lost-writes = 1",
	})
}
