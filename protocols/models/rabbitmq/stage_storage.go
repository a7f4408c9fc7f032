package rabbitmq

import "quorumlab/protocols/engine"

// storageCells is how many messages a line of the memory or of the disk shows.
const storageCells = 5

// A shelf is a line of messages that counts those for which it has no room.
type shelf struct {
	*engine.Line
	count int
}

func newShelf(w *engine.Widget, name string) *shelf {
	w.Chars = 3
	line := w.Line(name)
	line.Note = "none"
	return &shelf{Line: line}
}

func (s *shelf) add(job string, mark engine.Mark) {
	s.count++
	s.Note = ""
	if s.count > storageCells {
		s.Note = engine.Sprint("+%", s.count-storageCells)
		return
	}
	s.Cell(job).Mark = mark
}

// stock adds the broker's queued messages that match.
func (s *shelf) stock(n *broker, match func(*message) bool) {
	for _, q := range n.queues {
		for _, m := range q.Jobs {
			switch {
			case !match(m):
			case m.Channel == 0:
				s.add(m.Job, engine.Committed)
			default:
				s.add(m.Job, engine.Doubtful)
			}
		}
	}
}

// persists reports whether new messages are written to disk.
func (s *brokerScene) persists() bool { return s.params.Persistent || s.params.QueueType == quorum }

// memory adds the messages that the broker holds in memory, and those that it lost by crashing.
func (s *brokerScene) memory(frame *engine.Card, n *broker) {
	blocks := frame.Part("memory", "Memory", engine.CacheIcon, 0).Blocks(2, storageCells)
	held, wiped := newShelf(blocks, "holds now"), newShelf(blocks, "lost in a crash")
	if !s.Member(n.ID).Down {
		held.stock(n, func(*message) bool { return true })
	}
	for _, job := range s.lostInCrash(n.ID) {
		wiped.add(job, engine.Lost)
	}
}

// disk adds the messages that the broker has written to its log. The newest may not be synced yet.
func (s *brokerScene) disk(frame *engine.Card, n *broker) {
	c := frame.Part("disk", "Disk", engine.DatabaseIcon, 0)
	written := newShelf(c.Blocks(1, storageCells), "written")
	written.stock(n, func(m *message) bool { return (m.Persistent || n.raft != nil) && !s.lost[m.Job] })
	if s.persists() {
		c.Fact("persistent", "yes")
	} else {
		c.Fact("persistent", "no").Mark = engine.Doubtful
	}
}

// lostInCrash returns the lost messages that were still queued when the broker crashed.
func (s *brokerScene) lostInCrash(id engine.NodeID) (jobs []string) {
	crash := s.Past.Actions().Last(func(m engine.Moment) bool { return m.Node == id && engine.Is("crash", "lose")(m) })
	if len(s.Lost) == 0 || !crash.Happened() {
		return nil
	}
	queued, lost := map[string]bool{}, map[engine.OpID]bool{}
	for _, m := range s.Past.Remembered(jobEnqueued).Before(crash) {
		queued[m.Text] = true
	}
	for _, topic := range []string{jobDropped, jobAckedEarly} {
		for _, m := range s.Past.Remembered(topic) {
			queued[m.Text] = false
		}
	}
	for _, h := range s.Lost {
		lost[h.Op] = true
	}
	for _, m := range s.Past.Remembered(jobPublished) {
		if lost[engine.OpID(m.N)] && queued[m.Text] {
			jobs = append(jobs, m.Text)
		}
	}
	return jobs
}
