package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"time"

	"quorumlab/server/internal/coursework/classes"
)

// storageRelease is the release against which the goals of the storage benchmarks are set.
const storageRelease = "f248c870"

const (
	simultaneous = 200 // hand-ins

	// aftermath includes what a store does some seconds after a write, such as a checkpoint.
	aftermath = 6 * time.Second
)

// A dataset is the content of a data directory.
type dataset struct {
	name    string
	classes int
	term
}

var (
	department = dataset{"department", 40, term{students: 60, assignments: 12, meetings: 26}}
	limitClass = dataset{"limit", 1, term{students: classes.StudentsMax, assignments: classes.HomeworkMax, meetings: 25}}
)

// A storage benchmark takes turns between two builds' servers. Every pair has the other build first.
type storage struct {
	programs  [2]string
	dir, kept string // for the servers' files, and for the datasets
}

func storageBenchmarks(other, dir, kept string) []benchmark {
	s := storage{[2]string{filepath.Join(other, "bin", "quorumlab"), filepath.Join("bin", "quorumlab")}, dir, kept}
	all := []benchmark{{"hand-ins", s.handInTime}, {"start-up", s.startUp}, {"gradebook", s.gradebook}}
	if _, err := exec.LookPath("strace"); err != nil {
		fmt.Println("Syncs are not counted, because strace is not installed.")
		return all
	}
	return append(all, benchmark{"syncs", s.handInSyncs})
}

// compared returns each build's median, and their ratio.
func compared(name, unit string, samples [2][]float64, goal float64) []result {
	other, this := middle(samples[0]), middle(samples[1])
	return []result{
		{name: name, value: this, unit: unit},
		{name: name + ": the other build", value: other, unit: unit},
		{name: name + " ÷ the other build's", value: this / other, goal: goal},
	}
}

func middle(samples []float64) float64 { return median(samples, func(v float64) float64 { return v }) }

func (s storage) handInTime() ([]result, error) {
	samples, err := s.handIns(func(build int) []string { return []string{s.programs[build]} },
		func(_ int, server *site) (float64, error) { return server.cpu() })
	if err != nil {
		return nil, err
	}
	return compared("200 simultaneous hand-ins: CPU time", "ms", samples, 0.35), nil
}

// handInSyncs is a separate run, because tracing costs CPU time.
func (s storage) handInSyncs() ([]result, error) {
	trace := func(build int) string { return filepath.Join(s.dir, fmt.Sprint("syncs-", build)) }
	samples, err := s.handIns(func(build int) []string {
		return []string{"strace", "--daemonize", "-f", "--seccomp-bpf", "-e", "trace=fsync,fdatasync", "-o", trace(build), s.programs[build]}
	}, func(build int, _ *site) (float64, error) {
		calls, err := os.ReadFile(trace(build))
		return float64(bytes.Count(calls, []byte("sync("))), err
	})
	if err != nil {
		return nil, err
	}
	return []result{
		{name: "200 simultaneous hand-ins: syncs", value: middle(samples[1]), goal: 30},
		{name: "200 simultaneous hand-ins: syncs: the other build", value: middle(samples[0])},
	}, nil
}

// handIns returns how much each of five bursts adds to a counter.
func (s storage) handIns(command func(build int) []string, counter func(build int, server *site) (float64, error)) (samples [2][]float64, _ error) {
	var courses [2]*course
	for build := range courses {
		data, err := os.MkdirTemp(s.dir, "data-")
		if err != nil {
			return samples, err
		}
		server, err := startSite(command(build), data)
		if err != nil {
			return samples, err
		}
		defer server.Stop()
		if courses[build], err = newCourse(server, simultaneous); err != nil {
			return samples, err
		}
		if _, err := server.idle(); err != nil {
			return samples, err
		}
	}
	for range 5 {
		var before [2]float64
		for build, c := range courses {
			_, errAssign := c.assign()
			count, errCount := counter(build, c.site)
			if err := errors.Join(errAssign, errCount, c.handIn()); err != nil {
				return samples, err
			}
			before[build] = count
		}
		time.Sleep(aftermath)
		for build, c := range courses {
			count, err := counter(build, c.site)
			if err != nil {
				return samples, err
			}
			samples[build] = append(samples[build], count-before[build])
		}
	}
	return samples, nil
}

func (s storage) startUp() ([]result, error) {
	dirs, _, err := s.copies(department)
	if err != nil {
		return nil, err
	}
	var seconds, megabytes [2][]float64
	for range 3 {
		for build, data := range dirs {
			server, err := startSite([]string{s.programs[build]}, data)
			if err != nil {
				return nil, err
			}
			cpu, err := server.idle()
			seconds[build] = append(seconds[build], cpu/1000)
			megabytes[build] = append(megabytes[build], float64(residentBytes(strconv.Itoa(server.Process.Process.Pid)))/1e6)
			if server.Stop(); err != nil {
				return nil, err
			}
		}
	}
	return append(compared("Start-up with 40 classes, until idle: CPU time", "s", seconds, 0.2),
		result{name: "Memory then", value: middle(megabytes[1]), unit: "MB", goal: 200},
		result{name: "Memory then: the other build", value: middle(megabytes[0]), unit: "MB"}), nil
}

func (s storage) gradebook() ([]result, error) {
	dirs, teacher, err := s.copies(limitClass)
	if err != nil {
		return nil, err
	}
	var servers [2]*site
	for build, data := range dirs {
		if servers[build], err = startSite([]string{s.programs[build]}, data); err != nil {
			return nil, err
		}
		defer servers[build].Stop()
		if _, err := servers[build].idle(); err != nil {
			return nil, err
		}
	}
	var samples [2][]float64
	for range 1 + 5 {
		for build, server := range servers {
			cpu, err := poll(server, teacher)
			if err != nil {
				return nil, err
			}
			samples[build] = append(samples[build], cpu)
		}
	}
	first, unchanged := [2][]float64{samples[0][:1], samples[1][:1]}, [2][]float64{samples[0][1:], samples[1][1:]}
	return append(compared("Gradebook at the class limit, first request: CPU time", "ms", first, 0),
		compared("Its poll when nothing changed: CPU time", "ms", unchanged, 0.02)...), nil
}

// poll returns the CPU time of one overview of limitClass, which must be complete.
func poll(server *site, teacher classes.Request) (float64, error) {
	var overview classes.Overview
	before, errBefore := server.cpu()
	errPoll := server.post("/rooms/classes/overview", teacher, &overview)
	after, errAfter := server.cpu()
	if err := errors.Join(errBefore, errPoll, errAfter); err != nil {
		return 0, err
	}
	got := term{len(overview.Students), 0, len(overview.Meetings)}
	for _, h := range overview.Homework {
		if h.HandedIn == got.students && h.ToReview == 0 {
			got.assignments++
		}
	}
	if got != limitClass.term {
		return 0, fmt.Errorf("the overview has %+v, and the class %+v", got, limitClass.term)
	}
	return after - before, nil
}

// copies returns a data directory for each build, and the key of one class in it. Each build has started on its own once, so any upgrade
// of the data is done.
func (s storage) copies(d dataset) (dirs [2]string, teacher classes.Request, err error) {
	original := filepath.Join(s.kept, d.name)
	key, err := os.ReadFile(original + ".json")
	if errors.Is(err, os.ErrNotExist) {
		key, err = d.create(s.programs[0], original)
	}
	if err != nil {
		return dirs, teacher, err
	}
	for build := range dirs {
		if dirs[build], err = os.MkdirTemp(s.dir, d.name+"-"); err != nil {
			return dirs, teacher, err
		}
		if err := os.CopyFS(dirs[build], os.DirFS(original)); err != nil {
			return dirs, teacher, err
		}
		server, err := startSite([]string{s.programs[build]}, dirs[build])
		if err != nil {
			return dirs, teacher, err
		}
		_, err = server.idle()
		if server.Stop(); err != nil {
			return dirs, teacher, err
		}
	}
	return dirs, teacher, json.Unmarshal(key, &teacher)
}

// create fills a directory through a program's HTTP interface. The file with a teacher's key, written last, marks it as complete.
func (d dataset) create(program, dir string) (key []byte, _ error) {
	fmt.Printf("Creating %s, which takes some minutes.\n", dir)
	if _, err := os.Stat(dir); err == nil {
		return nil, fmt.Errorf("%s is not a complete dataset; delete it, or give -data another directory", dir)
	}
	server, err := startSite([]string{program}, dir, "--open-key", accessKey)
	if err != nil {
		return nil, err
	}
	teachers := make([]classes.Request, d.classes)
	err = atOnce(d.classes, func(i int) (err error) {
		teachers[i], err = d.hold(server)
		return err
	})
	if server.Stop(); err != nil {
		return nil, err
	}
	if key, err = json.Marshal(teachers[0]); err != nil {
		return nil, err
	}
	return key, os.WriteFile(dir+".json", key, 0o600)
}
