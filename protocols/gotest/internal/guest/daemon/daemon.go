// Package daemon stands in for os/exec in a tester that runs each server as a process, as the 2026 edition does. The servers' main
// functions are linked into the test, and a process is a group of goroutines. Unlike real processes, they share package-level variables.
package daemon

import (
	"errors"
	"io"
	"os"
	"path/filepath"

	"quorumlab/protocols/gotest/internal/guest/kernel"
)

var mains = map[string]func(){}

// Register makes a program known by the name of its binary.
func Register(name string, main func()) { mains[name] = main }

// A Cmd has the part of exec.Cmd that the tester uses.
type Cmd struct {
	Args           []string
	Stdout, Stderr io.Writer // ignored: all output is the test's
	Process        *Process
}

// A Process is a started command.
type Process struct {
	kernel.Process
	ended chan struct{}
}

// Command is like exec.Command.
func Command(path string, args ...string) *Cmd { return &Cmd{Args: append([]string{path}, args...)} }

// Start runs the program's main function. That must read os.Args before it first blocks.
func (c *Cmd) Start() error {
	main := mains[filepath.Base(c.Args[0])]
	if main == nil {
		return errors.New("quorumlab gotest can't start " + c.Args[0] + ": it runs only the course's servers, from src/main")
	}
	p := &Process{ended: make(chan struct{})}
	p.AtExit = append(p.AtExit, func() { close(p.ended) })
	c.Process = p
	go func() {
		kernel.Running.Owner, os.Args = kernel.Owner{Process: &p.Process}, c.Args
		main()
		p.Process.Kill()
	}()
	return nil
}

// Kill stops the process's goroutines where they are, and closes its sockets.
func (p *Process) Kill() error {
	p.Process.Kill()
	return nil
}

// Wait returns once the process has ended.
func (c *Cmd) Wait() error {
	<-c.Process.ended
	return nil
}
