package cluster

import (
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/internal/record"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/node"
	"quorumlab/protocols/maelstrom/internal/workload"
)

// A flooder is a program whose nodes generate IDs, and otherwise print batches of messages to themselves as fast as they can.
type flooder struct{ unread int }

const floodBatch = 50

type floodingProcess struct {
	requests chan []byte
	killed   chan struct{}
	unread   int
}

func (f flooder) Start(report func(node.Output)) (node.Process, error) {
	p := floodingProcess{make(chan []byte, 1000), make(chan struct{}), f.unread}
	go func() {
		for n := new(fakeNode); ; n.Output = (node.Output{}) {
			select {
			case <-p.killed:
				return
			case line := <-p.requests:
				request := trace.Decode(line)
				if name, isInit := bodyOf(request)["node_id"].(string); isInit {
					n.name = name
				}
				n.reply(request, trace.Object{"type": bodyOf(request)["type"].(string) + "_ok", "id": 1})
			default:
				for i := 0; i < floodBatch && n.name != ""; i++ {
					n.send(n.name, trace.Object{"type": "flood"})
				}
			}
			report(n.Output)
		}
	}()
	return p, nil
}

func (p floodingProcess) Send(line []byte) int {
	if !strings.Contains(string(line), "flood") {
		p.requests <- line
		return 0
	}
	return p.unread
}

func (p floodingProcess) Pause() error  { return nil }
func (p floodingProcess) Resume() error { return nil }
func (p floodingProcess) Kill()         { close(p.killed) }

func TestInRealTimeAFloodBuildsNoBacklogAndARunWithFaultsIsRecorded(t *testing.T) {
	c := configOf(nil, 2)
	c.Name, c.Module, c.Program = workload.UniqueIDs, nil, flooder{}
	c.TimeLimit, c.Rate, c.Nemesis, c.NemesisInterval = time.Second/4, 0, []string{"kill"}, time.Second/20
	run := mustRun(t, c)
	landed := 0
	for _, s := range run.Steps {
		if s.Message > 0 {
			landed++
		}
	}
	if backlog := len(run.Messages) - landed; landed == 0 || backlog > 2*floodBatch {
		t.Errorf("%d of %d messages never landed", backlog, len(run.Messages))
	}
	text, _ := record.Text(run, nil)
	if _, err := recording.Parse(text); err != nil {
		t.Error(err)
	}
}

func TestUnreadInputIsLimitedOverAllNodes(t *testing.T) {
	c := configOf(nil, 2)
	c.Name, c.Module, c.Program = workload.UniqueIDs, nil, flooder{unread: unreadMax/2 + 1}
	if stopped := mustRun(t, c).Stopped; !strings.Contains(describe(stopped), "256 MiB of messages unread") {
		t.Error(describe(stopped))
	}
}
