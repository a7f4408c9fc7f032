package localpg

import (
	"errors"
	"fmt"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
)

// Kill crashes the server, even a frozen one. Start then recovers from the WAL. It does nothing to a server that is down.
func (s *Server) Kill() {
	if s.process == nil {
		return
	}
	// Unlike SIGKILL, SIGQUIT lets the postmaster free its shared memory and wait for its children. No process does any more work.
	_ = s.process.Signal(syscall.SIGQUIT) // it may have exited
	signal(syscall.SIGQUIT, s.frozen...)
	s.Thaw()
	<-s.exited
	s.process = nil
	s.janitor.watch()
}

// Freeze pauses every process of the server. Its connections stay open, and new ones are accepted but never answered.
func (s *Server) Freeze() error {
	// The postmaster stops first, so that it starts no more children. Each child has its own process group.
	s.frozen = []int{s.process.Pid}
	signal(sigstop, s.process.Pid)
	out, err := exec.Command("pgrep", "-P", strconv.Itoa(s.process.Pid)).Output()
	for word := range strings.FieldsSeq(string(out)) {
		pid, bad := strconv.Atoi(word)
		if err = errors.Join(err, bad); bad == nil {
			s.frozen = append(s.frozen, pid)
		}
	}
	s.janitor.watch(s.frozen...)
	signal(sigstop, s.frozen...)
	if err != nil {
		return fmt.Errorf("listing PostgreSQL's processes: %w", err)
	}
	return nil
}

// Thaw resumes a frozen server.
func (s *Server) Thaw() {
	if s.frozen != nil {
		signal(sigcont, s.frozen...)
		s.frozen = nil
		s.janitor.watch(s.process.Pid)
	}
}
