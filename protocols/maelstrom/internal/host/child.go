package host

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"time"

	"quorumlab/protocols/maelstrom/internal/node"
)

// A child is the process that runs a Module's guests, as its parent sees it. serve.go is the other side.
type child struct {
	cmd                 *exec.Cmd
	requests, responses *os.File
	wire                *wire
	stderr              bytes.Buffer  // the child's own, which is empty unless it crashes; readable once gone is closed
	gone                chan struct{} // closed when the process was waited for
	waitErr             error         // readable once gone is closed

	steps   atomic.Uint64 // counts the starts and the ends of steps, so it is odd during one
	stalled atomic.Bool   // set before the watchdog kills the process
}

func startChild(stepLimit time.Duration) (*child, error) {
	executable, err := os.Executable()
	if err != nil {
		return nil, err
	}
	childStdin, requests, requestsErr := os.Pipe()
	responses, childStdout, responsesErr := os.Pipe()
	defer closeAll(childStdin, childStdout)

	c := &child{cmd: exec.Command(executable), requests: requests, responses: responses, gone: make(chan struct{})}
	c.cmd.Env = append(os.Environ(), fmt.Sprint(parentVariable, "=", os.Getpid()))
	c.cmd.Stdin, c.cmd.Stdout, c.cmd.Stderr = childStdin, childStdout, &c.stderr
	c.cmd.SysProcAttr = ownGroup()
	err = errors.Join(requestsErr, responsesErr)
	if err == nil {
		err = c.cmd.Start()
	}
	if err != nil {
		closeAll(requests, responses)
		return nil, err
	}
	responses.Fd() // makes reads block in the system call, which costs less than waiting in Go's poller
	c.wire = newWire(responses, requests)
	go func() {
		c.waitErr = c.cmd.Wait()
		close(c.gone)
	}()
	go c.watch(stepLimit)
	return c, nil
}

// watch kills the child if one step lasts for limit. It samples a counter, so that a step needs no timer of its own, and so that
// time in which this program was suspended does not count.
func (c *child) watch(limit time.Duration) {
	const samples = 20
	ticker := time.NewTicker(limit / samples)
	defer ticker.Stop()
	var previous uint64
	for unchanged := 0; unchanged < samples; {
		select {
		case <-c.gone:
			return
		case <-ticker.C:
		}
		current := c.steps.Load()
		if inStep := current%2 == 1; inStep && current == previous {
			unchanged++
		} else {
			unchanged = 0
		}
		previous = current
	}
	c.stalled.Store(true)
	c.kill()
}

// call sends a request and waits for its response. After an error, the child is not usable.
func (c *child) call(ctx context.Context, request frame) (response frame, err error) {
	if request.op == opStep {
		c.steps.Add(1)
		defer c.steps.Add(1)
	}
	stop := context.AfterFunc(ctx, c.kill)
	if err = c.wire.send(request); err == nil {
		response, err = c.wire.receive()
	}
	canceled := !stop()
	switch {
	case canceled:
		return frame{}, ctx.Err()
	case c.stalled.Load():
		return frame{}, node.ErrStalled
	case err != nil:
		c.kill()
		<-c.gone
		exit := describeExit(c.cmd.ProcessState, c.waitErr)
		return frame{}, errors.New(strings.TrimSpace(fmt.Sprintf("the process for virtual time %s\n%.2000s", exit, &c.stderr)))
	}
	return response, nil
}

func (c *child) kill() { _ = c.cmd.Process.Kill() } // it fails only if the child has ended

func (c *child) close() {
	c.kill()
	<-c.gone
	closeAll(c.requests, c.responses)
}
