package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"quorumlab/server/internal/build/livesite"
	"quorumlab/server/servertest/cluster"
)

// A site is a build's `quorumlab serve`, seen from outside.
type site struct {
	*cluster.Process
	url    string
	client *http.Client
}

// startSite runs a program, after any wrapper, on a data directory, and waits until it is ready.
func startSite(program []string, data string, flags ...string) (*site, error) {
	args := slices.Concat(program, []string{"serve", "--addr", "127.0.0.1:0", "--admin-addr", "", "--data", data,
		"--trusted-proxy", "127.0.0.1", "--log-level", "error"}, flags)
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Env = append(os.Environ(), "GOMEMLIMIT=600MiB") // as in the hosting guide
	cmd.Stderr = os.Stderr
	p, err := cluster.Start(cmd, livesite.Listening)
	if err != nil {
		return nil, fmt.Errorf("%w; run `make build` in both checkouts", err)
	}
	s := &site{p, strings.TrimSpace(strings.TrimPrefix(p.Said, livesite.Listening)),
		&http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: simultaneous}}}
	for end := time.Now().Add(5 * time.Minute); time.Now().Before(end); time.Sleep(100 * time.Millisecond) {
		r, err := s.client.Get(s.url + "/readyz")
		if err != nil {
			s.Stop()
			return nil, err
		}
		if r.Body.Close(); r.StatusCode == http.StatusOK {
			return s, nil
		}
	}
	s.Stop()
	return nil, fmt.Errorf("%s was not ready after 5 minutes", cmd)
}

// post sends a request from a random address, so that no limit by address applies. answer may be nil.
func (s *site) post(path string, request, answer any) error {
	body, err := json.Marshal(request)
	if err != nil {
		return err
	}
	r, err := http.NewRequest(http.MethodPost, s.url+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	r.Header.Set("X-Forwarded-For", fmt.Sprintf("10.0.%d.%d", rand.N(256), rand.N(256)))
	response, err := s.client.Do(r)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	switch {
	case err != nil:
		return err
	case response.StatusCode != http.StatusOK:
		return fmt.Errorf("%s: %s: %s", path, response.Status, text)
	case answer == nil:
		return nil
	}
	return json.Unmarshal(text, answer)
}

// cpu returns the process's CPU time so far, in ms. It works only on Linux.
func (s *site) cpu() (float64, error) {
	var t unix.Timespec
	clock := ^int32(s.Process.Process.Pid)<<3 | 2 // as clock_getcpuclockid computes it; /proc counts only hundredths of a second
	if err := unix.ClockGettime(clock, &t); err != nil {
		return 0, fmt.Errorf("reading the server's CPU time: %w", err)
	}
	return ms(time.Duration(t.Nano())), nil
}

// idle waits until the process uses under 1% of a core, and returns its CPU time.
func (s *site) idle() (float64, error) {
	const window = 3 * time.Second
	for before := 0.0; ; time.Sleep(window) {
		now, err := s.cpu()
		if err != nil || now-before < ms(window)/100 {
			return now, err
		}
		before = now
	}
}

// residentBytes returns a process's resident memory, or 0 if that is unknown. pid may be "self".
func residentBytes(pid string) int64 {
	var kib int64
	text, _ := os.ReadFile("/proc/" + pid + "/status")
	_, rest, _ := strings.Cut(string(text), "VmRSS:")
	_, _ = fmt.Sscan(rest, &kib)
	return kib << 10
}
