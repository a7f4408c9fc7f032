// Package cluster runs servers in processes of their own on this machine, for `make cluster` and for tests that inject faults.
package cluster

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"time"
)

// A Process is one that this program has started.
type Process struct {
	*exec.Cmd
	Said  string // the line by which it said that it is ready
	ended chan struct{}
}

// Start starts a program and waits until it prints a line that begins as told. Its standard error is the caller's business.
func Start(cmd *exec.Cmd, ready string) (*Process, error) {
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if _, err := cmd.StdinPipe(); err != nil { // see Orphaned
		return nil, err
	}
	cmd.SysProcAttr = apart()
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	p := &Process{Cmd: cmd, ended: make(chan struct{})}
	lines := bufio.NewReader(out)
	for !strings.HasPrefix(p.Said, ready) {
		if p.Said, err = lines.ReadString('\n'); err != nil {
			_ = cmd.Process.Kill()
			return nil, fmt.Errorf("%s exited before it was ready: %w", cmd, cmd.Wait())
		}
	}
	go func() {
		_, _ = io.Copy(io.Discard, lines)
		_ = cmd.Wait() // however it ends, it has ended
		close(p.ended)
	}()
	return p, nil
}

// Orphaned waits until the program that has started this one with Start is gone, however it ended.
func Orphaned() { _, _ = io.Copy(io.Discard, os.Stdin) }

// Ended is closed when the process is gone.
func (p *Process) Ended() <-chan struct{} { return p.ended }

// Stop asks the process to end, and ends it when it does not.
func (p *Process) Stop() {
	_ = p.Process.Signal(os.Interrupt)
	select {
	case <-p.ended:
	case <-time.After(15 * time.Second):
		p.Kill()
	}
}

// Kill ends the process at once.
func (p *Process) Kill() {
	_ = p.Process.Kill()
	<-p.ended
}
