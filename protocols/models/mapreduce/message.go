package mapreduce

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A Task is one of a job's map or reduce tasks, each numbered from 1.
type Task struct {
	Reduces bool
	N       int // 0 means no task
}

func (t Task) String() string {
	if t.Reduces {
		return "reduce " + strconv.Itoa(t.N)
	}
	return "map " + strconv.Itoa(t.N)
}

// ParseLiteral parses the output of String.
func (t *Task) ParseLiteral(s string) error {
	kind, number, _ := strings.Cut(s, " ")
	n, err := strconv.Atoi(number)
	if err != nil || n < 1 || kind != "map" && kind != "reduce" {
		return say.Errorf("expected a task such as “map 1” or “reduce 1”, not %s", engine.Quote(s))
	}
	*t = Task{kind == "reduce", n}
	return nil
}

// A Source is the location of a map task's output.
type Source struct {
	Map int
	At  engine.NodeID
}

// Messages between the master and workers.
type (
	// Assign gives a worker a task.
	Assign struct {
		Job     int `id:"true"`
		Task    Task
		Backup  bool
		Outputs int      // the job's number of reduce tasks
		Words   []string // a map task's input split
		Sources []Source // the locations of a reduce task's input
	}
	// Completed reports that a task has completed.
	Completed struct {
		Job     int `id:"true"`
		Task    Task
		Reduces []int // for a map task, the reduce tasks that it has data for
	}
	// Located gives a running reduce task the new location of a map task's output.
	Located struct {
		Job    int `id:"true"`
		Source Source
	}
	// Ping checks that a worker is alive.
	Ping struct{}
	// Pong responds to a Ping.
	Pong struct{}
	// Register announces a worker that has just started, with no state.
	Register struct{}
)

// A Region is a map task's intermediate data for one reduce task.
type Region struct {
	Map, Reduce int
	Words       []string
}

// Messages between workers: the shuffle.
type (
	// Fetch requests intermediate data for a reduce task.
	Fetch struct {
		Job    int `id:"true"`
		Reduce int
		Maps   []int
	}
	// Partition is the response to a Fetch.
	Partition struct {
		Job     int `id:"true"`
		Reduce  int
		Regions []Region
	}
)

// Messages between workers and GFS.
type (
	// Rename makes a worker's temporary file a reduce task's output. If Part is 1 or more, it writes that part in place instead.
	Rename struct {
		Job          int `id:"true"`
		Reduce, Part int
		From         int // the line at which the part begins
		Lines        []Line
	}
	// Renamed acknowledges a Rename.
	Renamed struct {
		Job          int `id:"true"`
		Reduce, Part int
	}
	// Restarted tells workers to resend unacknowledged requests to GFS.
	Restarted struct{}
)

// Run starts a job.
type Run struct {
	Text string `optional:"true" max:"400" help:"the input text, with words separated by spaces; defaults to the woodchuck tongue twister"`
}

// Finished is the result of a job.
type Finished struct{ Maps, Reduces, Backups int }

// Text gives the job's task counts.
func (r Finished) Text() string {
	return "finished: " + say.Count(r.Maps, "map", "maps") + ", " + say.Count(r.Reduces, "reduce", "reduces") + ", " +
		say.Count(r.Backups, "backup", "backups")
}

// Kind returns Write for an in-place write.
func (m Rename) Kind() string {
	if m.Part > 0 {
		return "Write"
	}
	return "Rename"
}

// Kind matches the request's kind.
func (m Renamed) Kind() string {
	if m.Part > 0 {
		return "Written"
	}
	return "Renamed"
}

// Label names the task.
func (m Assign) Label() string { return m.Task.String() }

// Label names the task.
func (m Completed) Label() string { return m.Task.String() }

// Label names the map task.
func (m Located) Label() string { return "map " + strconv.Itoa(m.Source.Map) }

// Label names the reduce task.
func (m Fetch) Label() string { return "for reduce " + strconv.Itoa(m.Reduce) }

// Label names the reduce task.
func (m Partition) Label() string { return "for reduce " + strconv.Itoa(m.Reduce) }

// Label names the file.
func (m Rename) Label() string { return "output " + strconv.Itoa(m.Reduce) }

// Label names the file.
func (m Renamed) Label() string { return "output " + strconv.Itoa(m.Reduce) }
