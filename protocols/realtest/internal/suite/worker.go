package suite

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"quorumlab/protocols/all"
	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/realtest/internal/netns"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/realtest/internal/tools"
)

// The first arguments with which the program runs itself: as process 1 of a sandbox, and as the worker in it.
const (
	initCommand   = "sandbox-init"
	workerCommand = "sandbox-worker"
)

// A request asks a worker for one run. Requests and responses are lines of JSON on its standard input and output.
type request struct {
	Protocol     string
	Text         string
	Plan         int
	Scale        int
	Installation runner.Installation
	Verbose      bool
}

type response struct {
	Report *runner.Report
	Error  string
}

// Sandboxed does the work of a process that the suite started, and exits. In any other process it returns at once.
func Sandboxed(systems []*runner.System) {
	if len(os.Args) != 4 || os.Args[1] != initCommand && os.Args[1] != workerCommand {
		return
	}
	toolsDir, dir := os.Args[2], os.Args[3]
	status, err := 0, error(nil)
	if os.Args[1] == initCommand {
		status, err = netns.Init(filepath.Join(dir, "data"), workerCommand, toolsDir, dir)
	} else {
		err = serve(systems, &runner.Bench{Tools: tools.Dir(toolsDir), Data: filepath.Join(dir, "data"), Logs: dir})
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		status = 1
	}
	os.Exit(status)
}

func serve(systems []*runner.System, bench *runner.Bench) error {
	requests, responses := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var q request
		if err := requests.Decode(&q); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		plans, err := conformance.Plans(q.Text, all.Protocol)
		if err != nil {
			return err
		}
		system := systems[slices.IndexFunc(systems, func(s *runner.System) bool { return s.Protocol == q.Protocol })]
		var answer response
		answer.Report, err = bench.Run(runner.Job{System: system, Installation: q.Installation, Plan: plans[q.Plan], Scale: q.Scale, Verbose: q.Verbose})
		if err != nil {
			answer.Error = err.Error()
		}
		if err := responses.Encode(answer); err != nil {
			return err
		}
	}
}
