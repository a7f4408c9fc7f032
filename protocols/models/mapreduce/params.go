package mapreduce

import "quorumlab/protocols/engine"

// Params are the settings of a cluster line.
type Params struct {
	Maps    int               `help:"number of map tasks (M), one per input split" min:"1" max:"200000" alias:"mapreduce.job.maps mapred.map.tasks"`
	Reduces int               `help:"number of reduce tasks (R), one per output file" min:"1" max:"5000" alias:"mapreduce.job.reduces mapred.reduce.tasks"`
	Map     engine.Dist       `help:"duration of a map task"`
	Reduce  engine.Dist       `help:"duration of a reduce task"`
	Backups bool              `help:"run backups of the tasks still in progress near the end of each phase (speculative execution)" alias:"mapreduce.map.speculative mapreduce.reduce.speculative spark.speculation"`
	Near    engine.PerMillion `help:"percentage of a phase's tasks that must complete before backups start (our default)" max:"100%" alias:"spark.speculation.quantile:fraction"`
	Ping    engine.Duration   `help:"interval between the master's pings; a worker that misses one is marked as failed; 0ms disables pings (our default)" min:"0ms" max:"1h"`
	Startup engine.Duration   `help:"time to distribute the program to all workers" min:"0ms" max:"1h"`

	WritesInPlace bool `mistake:"a reduce task writes directly to its output file instead of renaming a temporary file"`
	KeepsLostMaps bool `mistake:"the master doesn't re-execute a failed worker's completed map tasks"`
	AddsOutputs   bool `mistake:"if a map task runs twice, the output of both executions is counted" alias:"counts-duplicate-maps"`
}

func defaults() Params {
	return Params{Maps: 12, Reduces: 4, Backups: true, Near: 500_000, Ping: engine.Second,
		Map:    engine.Between(900*engine.Millisecond, 1100*engine.Millisecond),
		Reduce: engine.Between(1800*engine.Millisecond, 2200*engine.Millisecond)}
}
