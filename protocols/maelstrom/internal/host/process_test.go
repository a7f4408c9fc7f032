//go:build unix

package host

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"quorumlab/protocols/maelstrom/internal/node"
)

// A session is a running process, with what it has reported.
type session struct {
	node.Process
	t                    *testing.T
	reports              chan node.Output // unbuffered, so that a report blocks until the test wants it
	stdout, stderr, exit string
}

func startProcess(t *testing.T, c Command) *session {
	t.Helper()
	s := &session{t: t, reports: make(chan node.Output)}
	var err error
	s.Process, err = c.Start(func(output node.Output) {
		select {
		case s.reports <- output:
		case <-t.Context().Done():
		}
	})
	must(t, err)
	t.Cleanup(s.Kill)
	return s
}

func (s *session) receive() {
	s.t.Helper()
	select {
	case output := <-s.reports:
		s.stdout += string(output.Stdout)
		s.stderr += string(output.Stderr)
		s.exit = output.Exit
	case <-time.After(time.Minute):
		s.t.Fatalf("the process reports nothing more, after %.300q and %.300q", s.stdout, s.stderr)
	}
}

// ask sends a line, and returns the next line of output.
func (s *session) ask(line string) (response string) {
	s.t.Helper()
	s.Send([]byte(line + "\n"))
	for !strings.Contains(s.stdout, "\n") {
		s.receive()
	}
	response, s.stdout, _ = strings.Cut(s.stdout, "\n")
	return response
}

func (s *session) awaitExit() {
	s.t.Helper()
	for s.exit == "" {
		s.receive()
	}
}

// state returns the first letter of a process's state, as ps has it. It is Z if the process is gone, whether or not it was waited for.
func state(t *testing.T, pid string) string {
	t.Helper()
	if _, err := strconv.Atoi(pid); err != nil {
		t.Fatalf("%q is not a process ID", pid)
	}
	if runtime.GOOS == "linux" { // where ps may not be installed
		stat, _ := os.ReadFile("/proc/" + pid + "/stat")
		_, rest, _ := strings.Cut(string(stat), ") ")
		return (rest + "Z")[:1]
	}
	output, _ := exec.Command("ps", "-o", "state=", "-p", pid).Output()
	return (strings.TrimSpace(string(output)) + "Z")[:1]
}

func awaitState(t *testing.T, want string, pids ...string) {
	t.Helper()
	for _, pid := range pids {
		for start := time.Now(); state(t, pid) != want; time.Sleep(5 * time.Millisecond) {
			if time.Since(start) > 30*time.Second {
				t.Errorf("process %s is in state %s, want %s", pid, state(t, pid), want)
				kill(t, pid)
				break
			}
		}
	}
}

func kill(t *testing.T, pid string) {
	t.Helper()
	number, err := strconv.Atoi(pid)
	must(t, err)
	must(t, syscall.Kill(number, syscall.SIGKILL))
}

// wrapped runs the test program as the child of a shell.
func wrapped(t *testing.T) Command {
	return Command{Path: "/bin/sh", Args: []string{"-c", `"$0"; exit`, program(t, "node.exe")}}
}

func TestAProcessGetsItsArgumentsFolderAndEnvironment(t *testing.T) {
	dir := t.TempDir()
	s := startProcess(t, Command{Path: program(t, "node.exe"), Args: []string{"a b", ""}, Dir: dir})
	wantEqual(t, s.ask("args"), `["a b" ""]`)
	wantEqual(t, s.ask("pwd"), dir+" <nil>")
	wantEqual(t, s.ask("env PYTHONUNBUFFERED"), "1")
}

func TestAnExitFollowsAllOutputAndEndsTheGroup(t *testing.T) {
	s := startProcess(t, Command{Path: program(t, "node.exe")})
	pid, helper := s.ask("pid"), s.ask("fork")
	s.Send([]byte("flood 300000\nlog last words\nexit 3\n"))
	s.awaitExit()
	wantEqual(t, s.exit, "exited with status 3")
	wantEqual(t, s.stdout, strings.Repeat("x", 300_000)+"\n")
	wantEqual(t, s.stderr, "last words\n")
	awaitState(t, "Z", pid, helper)
	must(t, s.Pause())
	must(t, s.Resume())
}

func TestAnExitIsReportedWhileAProcessOutsideTheGroupHoldsThePipes(t *testing.T) {
	s := startProcess(t, Command{Path: program(t, "node.exe")})
	defer kill(t, s.ask("fork daemon"))
	p := s.Process.(*process)
	s.Send([]byte("echo first\n"))
	for p.reportMu.TryLock() { // until the first report blocks, which leaves the rest of the output in the pipe
		p.reportMu.Unlock()
		runtime.Gosched()
	}
	s.Send([]byte("echo second\nexit 0\n"))
	<-p.gone
	s.awaitExit()
	wantEqual(t, s.stdout, "first\nsecond\n")
}

func TestASignalThatEndsAProcessIsNamed(t *testing.T) {
	s := startProcess(t, Command{Path: program(t, "node.exe")})
	kill(t, s.ask("pid"))
	s.awaitExit()
	wantEqual(t, s.exit, "was ended by a signal (killed)")
}

func TestPauseStopsTheWholeGroupAndSendStillDoesNotBlock(t *testing.T) {
	s := startProcess(t, wrapped(t))
	pid, helper := s.ask("pid"), s.ask("fork")
	must(t, s.Pause())
	awaitState(t, "T", pid, helper)
	long := strings.Repeat("x", 1<<20)
	s.Send([]byte("echo " + long + "\n"))
	must(t, s.Resume())
	wantEqual(t, s.ask("echo next"), long)
}

func TestKillEndsAPausedGroupWithoutWaitingForAReport(t *testing.T) {
	s := startProcess(t, wrapped(t))
	pid, helper := s.ask("pid"), s.ask("fork")
	s.Send([]byte("flood 10000000\n"))
	s.receive() // the next report blocks
	must(t, s.Pause())
	s.Kill()
	awaitState(t, "Z", pid, helper)
}

// The test runs itself as the parent, which prints the IDs of its descendants, and kills that.
func TestNothingOutlivesAParentThatIsKilled(t *testing.T) {
	if os.Getenv("HOST_TEST_PARENT") != "" {
		beParent(t)
		return
	}
	parent := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	parent.Env = append(os.Environ(), "HOST_TEST_PARENT=1", "GOGC=1", "GOMAXPROCS=1") // the worst for a child whose guest spins
	stdout, err := parent.StdoutPipe()
	must(t, err)
	must(t, parent.Start())
	line, err := bufio.NewReader(stdout).ReadString('\n')
	must(t, parent.Process.Kill())
	wantText(t, parent.Wait(), "killed")
	must(t, err)
	wantEqual(t, len(strings.Fields(line)), 5)
	awaitState(t, "Z", strings.Fields(line)...)
}

func beParent(t *testing.T) {
	running, paused := startProcess(t, wrapped(t)), startProcess(t, wrapped(t))
	pids := []any{running.ask("pid"), running.ask("fork"), paused.ask("pid"), paused.ask("fork")}
	must(t, paused.Pause())

	m := load(t)
	g := startGuest(t, m, 1)
	// With the request sent, the child reads no more input, and so can't see its end.
	must(t, m.child.wire.send(frame{op: opStep, guest: g.Guest.(remoteGuest).id, parts: [3][]byte{[]byte("flood-log 5000000\nspin\n")}}))
	fmt.Println(append(pids, m.child.cmd.Process.Pid)...)
	<-time.After(time.Minute) // the test kills it long before
}
