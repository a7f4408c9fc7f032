package mapreduce

import "quorumlab/protocols/engine"

// A chart records a job's progress for display. It never affects scheduling.
type chart struct {
	Began, Now engine.Time
	Executions []execution
	Points     []point
}

// An execution is one run of a task on a worker.
type execution struct {
	Worker   engine.NodeID
	Task     Task
	Backup   bool
	From, To int // in ms since the job started; To is 0 while it runs
}

// A point is the number of remaining tasks at some time.
type point struct{ At, Maps, Reduces int }

// Display limits.
const (
	maxExecutions = 200
	maxPoints     = 60
)

func (c *chart) ms() int { return int((c.Now - c.Began) / engine.Time(engine.Millisecond)) }

func (c *chart) begin(id engine.NodeID, t Task, backup bool) {
	if id.Index() <= few && len(c.Executions) < maxExecutions {
		c.Executions = append(c.Executions, execution{Worker: id, Task: t, Backup: backup, From: c.ms()})
	}
}

func (c *chart) end(id engine.NodeID) {
	for i := range c.Executions {
		if s := &c.Executions[i]; s.Worker == id && s.To == 0 {
			s.To = max(c.ms(), 1)
		}
	}
}

// point records the number of remaining tasks. At the limit, it first drops every other point.
func (c *chart) point(j *job) {
	if n := len(c.Points); n > 0 && c.Points[n-1].At == c.ms() {
		c.Points = c.Points[:n-1]
	}
	if len(c.Points) == maxPoints {
		for i := range maxPoints / 2 {
			c.Points[i] = c.Points[2*i]
		}
		c.Points = c.Points[:maxPoints/2]
	}
	c.Points = append(c.Points, point{c.ms(), j.Left[0], j.Left[1]})
}
