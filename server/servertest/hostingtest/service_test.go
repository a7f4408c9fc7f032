package hostingtest

import (
	"context"
	"io"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/server/internal/program"
)

// A service runs the unit's ExecStart command in this process.
type service struct {
	t    *testing.T
	args []string
	addr string // where the site listens; it changes with each start
	halt func() // nil while stopped

	starts int
}

// startService starts the service with a data folder and a public URL, and stops it when the test ends.
func startService(t *testing.T, data, url string) *service {
	t.Helper()
	prereq.Require(t, prereq.Site)
	unit := strings.ReplaceAll(codeBlock(t, "systemd unit", "ini"), "\\\n", " ")
	line := regexp.MustCompile(`(?m)^ExecStart=.*`).FindString(unit)
	s := &service{t: t, args: strings.Fields(substitute(t, line,
		"ExecStart=/usr/local/bin/quorumlab", "",
		"--addr 127.0.0.1:8080", "--addr 127.0.0.1:0",
		"--admin-addr 127.0.0.1:8081", "--admin-addr 127.0.0.1:0",
		"--url https://quorumlab.example", "--url "+url,
		"--data /var/lib/quorumlab", "--data "+data,
	))}
	t.Cleanup(s.stop)
	s.start()
	return s
}

func (s *service) start() {
	s.t.Helper()
	if s.halt != nil {
		return
	}
	listening, exited := make(chan string, 1), make(chan int, 1)
	m := program.New()
	m.Stdout, m.Stderr = io.Discard, s.t.Output()
	m.Listening = func(site, _ net.Addr) { listening <- site.String() }
	ctx, cancel := context.WithCancel(context.Background())
	go func() { exited <- m.Run(ctx, s.args) }()
	select {
	case s.addr = <-listening:
		s.starts++
		s.halt = func() {
			cancel()
			if code := <-exited; code != 0 {
				s.t.Errorf("the server exited with status %d", code)
			}
		}
	case code := <-exited:
		cancel()
		s.t.Fatalf("quorumlab %q exited with status %d before it listened", s.args, code)
	}
}

func (s *service) stop() {
	if s.halt != nil {
		s.halt()
		s.halt = nil
	}
}

func (s *service) url() string { return "http://" + s.addr }

func TestSystemdAcceptsTheUnit(t *testing.T) {
	analyze, err := prereq.LookPath("systemd-analyze")
	if err != nil { // not a prerequisite even in CI, whose containers have no systemd
		t.Skip("systemd-analyze is not installed")
	}
	self, err := os.Executable() // verify checks that ExecStart names an executable
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "quorumlab.service")
	writeFile(t, file, substitute(t, codeBlock(t, "systemd unit", "ini"), "/usr/local/bin/quorumlab", self))

	// An unknown setting is only a warning. Warnings about the machine's other units don't name ours.
	out, err := command(t, analyze, "verify", file).CombinedOutput()
	if err != nil || strings.Contains(string(out), "quorumlab.service") {
		t.Errorf("systemd-analyze verify: %v\n%s", err, out)
	}
}

func writeFile(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}
