package main

import (
	"bytes"
	"io"
	"os/exec"
	"slices"
	"strings"
	"sync"
)

// runJobs starts the jobs in order, at most parallel at a time, in this process's environment. All run even if one fails.
func runJobs(dir string, jobs []job, parallel int, out io.Writer) []*result {
	var (
		running sync.WaitGroup
		shared  = &lockedWriter{out: out}
		slots   = make(chan struct{}, parallel)
		results = make([]*result, len(jobs))
	)
	for _, series := range seriesOf(jobs) {
		slots <- struct{}{}
		running.Go(func() {
			defer func() { <-slots }()
			for _, i := range series {
				results[i] = runJob(dir, jobs[i], shared)
			}
		})
	}
	running.Wait()
	return results
}

// seriesOf groups the indexes of jobs that run one after another. The exclusive jobs form one series, in the place of the
// first of them, and every other job is alone.
func seriesOf(jobs []job) (all [][]int) {
	exclusive := -1 // the index of their series
	for i, j := range jobs {
		if j.exclusive && exclusive >= 0 {
			all[exclusive] = append(all[exclusive], i)
			continue
		}
		if j.exclusive {
			exclusive = len(all)
		}
		all = append(all, []int{i})
	}
	return all
}

func runJob(dir string, j job, out io.Writer) *result {
	r := &result{job: j, packages: map[string]*packageResult{}}
	args := j.args
	if j.test {
		args = slices.Insert(slices.Clone(args), 2, "-json")
	}
	lines := &lineWriter{each: func(line string) { r.read(line, out) }}
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = dir, lines, lines
	r.err = cmd.Run()
	if len(lines.pending) > 0 {
		io.WriteString(lines, "\n")
	}
	if r.err == nil && j.samples {
		r.err = r.checkSamples()
	}
	if r.err != nil && (cmd.ProcessState == nil || cmd.ProcessState.Success()) {
		io.WriteString(out, r.err.Error()+"\n")
	}
	return r
}

// A lineWriter passes on only complete lines, so that the output of concurrent jobs is not interleaved within a line.
type lineWriter struct {
	each    func(line string) // the line includes its newline
	pending []byte            // the start of a line
}

func (w *lineWriter) Write(p []byte) (int, error) {
	w.pending = append(w.pending, p...)
	end := bytes.LastIndexByte(w.pending, '\n') + 1
	for line := range strings.Lines(string(w.pending[:end])) {
		w.each(line)
	}
	w.pending = w.pending[end:]
	return len(p), nil
}

// A lockedWriter lets concurrent jobs share a writer.
type lockedWriter struct {
	lock sync.Mutex
	out  io.Writer
}

func (w *lockedWriter) Write(p []byte) (int, error) {
	w.lock.Lock()
	defer w.lock.Unlock()
	return w.out.Write(p)
}
