package kafka

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

// A reader is a client outside the group that reads a partition from its start.
type reader struct {
	engine.Config[Params]
	op        engine.OpID
	partition int
}

type (
	ReadPartition struct {
		Partition int `arg:"true"`
	}
	PartitionRead struct{ Records []Record }
)

func (n *reader) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case ReadPartition:
		n.op, n.partition = in.Op, e.Partition
		out.Send(n.Of('n')[0], Metadata{})
	case MetadataResponse:
		l := e.Leaders[n.partition]
		out.Send(l.ID, Fetch{[]FetchPartition{{Partition: n.partition, LeaderEpoch: l.LeaderEpoch}}})
	case FetchResponse:
		if p := e.Partitions[0]; p.Error == "" {
			out.Return(n.op, PartitionRead{p.Records[:p.HighWatermark]})
		}
	}
}

func withReader() *engine.Protocol {
	p := Protocol
	p.Roles = append(slices.Clip(p.Roles), engine.Role{Name: "reader", Letter: 'r', Min: 1, Default: 1, Max: 1, Outside: true, Help: "reads",
		Commands: []any{ReadPartition{}}, New: engine.New(func(c engine.Config[Params]) engine.Node { return &reader{Config: c} })})
	p.Results = append(slices.Clip(p.Results), PartitionRead{})
	return &p
}

// A topicTest sends each value once, and records what the consumers process.
type topicTest struct {
	ops       []engine.OpID
	processed map[string]int
}

const settle = 20 * engine.Second

func (tt *topicTest) work(r *readback.Run, round int) {
	if round == 1 {
		*tt = topicTest{processed: map[string]int{}}
	}
	if round == 30 && r.Variant%2 == 1 {
		tellConsumers(r, "leave") // a backlog builds up
	}
	for i := range 1 + r.Rand.IntN(2) {
		if op := r.Command("%v send m%d-%d", r.Any("producer"), round, i); op != 0 {
			tt.ops = append(tt.ops, op)
		}
	}
}

// watch records each row that a consumer writes to its database.
func (tt *topicTest) watch(r *readback.Run, node engine.NodeID, _ engine.Input, out *engine.Out) {
	if slices.ContainsFunc(out.Effects(), func(e engine.Effect) bool { return e.Kind == engine.Append && e.Key == diskDone }) {
		c, _ := engine.Find[*consumer](r.World.Global(), node)
		tt.processed[c.done[len(c.done)-1].Value]++
	}
}

func tellConsumers(r *readback.Run, command string) {
	for _, g := range r.Nodes("consumer") {
		r.Command("%v %s", g, command)
	}
}

func (tt *topicTest) readBack(r *readback.Run) readback.Answer {
	value := func(op engine.OpID) string { return r.Op(op).In.(Send).Value }
	r.Drain(func() []engine.OpID {
		unprocessed := slices.DeleteFunc(slices.Clone(tt.ops), func(op engine.OpID) bool { return tt.processed[value(op)] > 0 })
		tellConsumers(r, "leave")
		tellConsumers(r, "join")
		r.Wait(settle)
		return slices.DeleteFunc(unprocessed, func(op engine.OpID) bool { return tt.processed[value(op)] == 0 })
	})
	params := r.World.Params().(Params)
	stored, skipped := map[string]int{}, map[string]bool{}
	for p := range params.Partitions {
		read, ok := r.Ask("r1 read-partition %d", p).(PartitionRead)
		if !ok {
			r.Errorf("partition %d can't be read", p)
		}
		subscribed := params.AutoOffsetReset == resetEarliest && len(r.Nodes("consumer")) > 0
		for _, record := range read.Records {
			stored[record.Value]++
			subscribed = subscribed || tt.processed[record.Value] > 0
			skipped[record.Value] = subscribed && tt.processed[record.Value] == 0
		}
	}
	answer := r.ByEffects(tt.ops, func(op engine.OpID) int { return max(stored[value(op)], tt.processed[value(op)]) })
	answer[sim.LostWrites].Harmed = slices.DeleteFunc(slices.Clone(tt.ops), func(op engine.OpID) bool {
		return !r.Op(op).Succeeded() || stored[value(op)] > 0 && !skipped[value(op)]
	})
	return answer
}

const quickCluster = "cluster kafka partitions=2 broker-session=2s broker-heartbeat=500ms replica-lag-max=2s request-timeout=1s " +
	"delivery-timeout=3s session=3s heartbeat=1s max-poll-interval=5s auto-commit-interval=1s initial-rebalance-delay=0ms work=150ms "

func TestReadBack(t *testing.T) {
	const group = "consumer=2 auto-offset-reset=earliest "
	everyone, brokers := []string{"controller", "broker", "consumer", "producer"}, []string{"broker"}
	disks := []readback.Fault{readback.PowerLoss, readback.DiskLoss, readback.Split, readback.Reboot}
	tt := &topicTest{}
	readback.Check(t, readback.Suite{Protocol: withReader(), Step: 400 * engine.Millisecond, Settle: settle, Seeds: 16,
		Clusters: []readback.Cluster{
			{Text: quickCluster + group + "min-insync-replicas=2 commit=after", Victims: everyone, Durable: true},
			{Text: quickCluster + group + "acks=1"},
			{Text: quickCluster + group + "acks=0 producer=2", Victims: everyone},
			{Text: quickCluster + group + "commit=before enable-idempotence=false elr=true"},
			{Text: quickCluster + "consumer=2 acks=1 commit=after"},
			{Text: quickCluster + "acks=0 replication=2 unclean=true", Victims: brokers, Faults: disks, Revives: true},
			{Text: quickCluster + group + "replication=2 unclean=true", Victims: brokers, Faults: disks, Revives: true},
			{Text: quickCluster + group + "acks=1 replication=2", Victims: brokers, Faults: []readback.Fault{readback.Pause, readback.Crash}},
			{Text: quickCluster + group + "replication=2", Victims: brokers, Faults: disks, Unchecked: true},
		},
		Work: tt.work, Watch: tt.watch, ReadBack: tt.readBack,
		Shows: []sim.HarmKind{sim.LostWrites, sim.DuplicateWrites, sim.FailedButApplied, sim.StillWaiting}})
}
