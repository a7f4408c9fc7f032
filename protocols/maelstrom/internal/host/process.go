package host

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/node"
)

// A Command is a program that runs in real time. It implements [node.Program].
type Command struct {
	Path string // absolute
	Args []string
	Dir  string // the working directory
}

// A process is a running Command.
type process struct {
	cmd            *exec.Cmd
	group          *group
	stdin          io.WriteCloser
	stdout, stderr *os.File

	queueMu sync.Mutex
	queue   []byte        // input that is not yet in the pipe
	queued  chan struct{} // has a value if queue may have grown

	reportMu sync.Mutex // held during a call of report
	report   func(node.Output)

	killed atomic.Bool   // nothing is reported once it is set
	gone   chan struct{} // closed when the node's own process was waited for, and its group was ended
}

// Start starts a process. Its error says why the file can't run, and what to try.
func (c Command) Start(report func(node.Output)) (node.Process, error) {
	if err := c.checkShebang(); err != nil {
		return nil, fmt.Errorf("cannot start %s: %w", c.Path, err)
	}
	p := &process{cmd: exec.Command(c.Path, c.Args...), report: report, queued: make(chan struct{}, 1), gone: make(chan struct{})}
	p.cmd.Dir = c.Dir
	p.cmd.Env = append(p.cmd.Environ(), "PYTHONUNBUFFERED=1")
	started := make(chan error)
	go p.run(started)
	err := <-started
	if errors.Is(err, syscall.ENOEXEC) && mayBeShellScript(c.Path) { // Java, and so Maelstrom, gives such a file to the shell
		return Command{Path: "/bin/sh", Args: append([]string{c.Path}, c.Args...), Dir: c.Dir}.Start(report)
	}
	if err != nil {
		return nil, fmt.Errorf("cannot start %s: %w", c.Path, c.explain(err))
	}
	return p, nil
}

// run starts the process, and serves it until it is gone.
func (p *process) run(started chan<- error) {
	// Linux sends the parent-death signal when the thread that started the process ends. While it is locked, no other goroutine can
	// end it.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	err := p.start()
	started <- err
	if err != nil {
		return
	}
	var readers sync.WaitGroup
	readers.Go(func() { p.forward(p.stdout, func(data []byte) node.Output { return node.Output{Stdout: data} }) })
	readers.Go(func() { p.forward(p.stderr, func(data []byte) node.Output { return node.Output{Stderr: data} }) })
	go p.feed()

	err = p.cmd.Wait()
	p.group.end()
	close(p.gone)

	// A process that left the group may still hold the pipes. On Windows, where pipes have no deadlines, none can leave.
	_ = p.stdout.SetReadDeadline(time.Now())
	_ = p.stderr.SetReadDeadline(time.Now())
	readers.Wait()
	closeAll(p.stdout, p.stderr)
	p.deliver(node.Output{Exit: describeExit(p.cmd.ProcessState, err)})
}

func (p *process) start() error {
	stdout, nodeStdout, stdoutErr := os.Pipe()
	stderr, nodeStderr, stderrErr := os.Pipe()
	defer closeAll(nodeStdout, nodeStderr)
	p.stdout, p.stderr = stdout, stderr
	p.cmd.Stdout, p.cmd.Stderr = nodeStdout, nodeStderr

	err := errors.Join(stdoutErr, stderrErr)
	if err == nil {
		p.stdin, err = p.cmd.StdinPipe()
	}
	if err == nil {
		p.group, err = startInGroup(p.cmd)
	}
	if err != nil {
		closeAll(stdout, stderr)
	}
	return err
}

// closeAll closes ends of pipes, which loses no data and so has no error worth reporting. A file may be nil.
func closeAll(files ...*os.File) {
	for _, f := range files {
		_ = f.Close()
	}
}

// forward reports what arrives on a pipe, until its end or its deadline.
func (p *process) forward(pipe *os.File, output func([]byte) node.Output) {
	buffer := make([]byte, 64<<10)
	for {
		n, err := pipe.Read(buffer)
		data := bytes.Clone(buffer[:n])
		if errors.Is(err, os.ErrDeadlineExceeded) {
			data = append(data, readBuffered(pipe)...)
		}
		if len(data) > 0 {
			p.deliver(output(data))
		}
		if err != nil {
			return
		}
	}
}

func (p *process) deliver(output node.Output) {
	p.reportMu.Lock()
	defer p.reportMu.Unlock()
	if !p.killed.Load() {
		output.Wake = trace.Never
		p.report(output)
	}
}

// feed moves queued input to the pipe.
func (p *process) feed() {
	for {
		select {
		case <-p.gone:
			return
		case <-p.queued:
		}
		p.queueMu.Lock()
		data := p.queue
		p.queue = nil
		p.queueMu.Unlock()
		_, _ = p.stdin.Write(data) // a node that closed its input misses the message, and one that exited is reported by run
	}
}

func (p *process) Send(line []byte) (queued int) {
	p.queueMu.Lock()
	p.queue = append(p.queue, line...)
	queued = len(p.queue)
	p.queueMu.Unlock()
	select {
	case p.queued <- struct{}{}:
	default:
	}
	return queued
}

func (p *process) Pause() error  { return p.group.pause() }
func (p *process) Resume() error { return p.group.resume() }

func (p *process) Kill() {
	p.killed.Store(true)
	_ = p.cmd.Process.Kill() // it fails only if the process has ended; either way, run ends the group
	<-p.gone
}

// describeExit completes a sentence that starts with a process's name. waitErr matters only if there is no state.
func describeExit(state *os.ProcessState, waitErr error) string {
	switch {
	case state == nil:
		return fmt.Sprintf("could not be waited for (%v)", waitErr)
	case state.Exited():
		return fmt.Sprintf("exited with status %d", state.ExitCode())
	}
	return fmt.Sprintf("was ended by a signal (%s)", strings.TrimPrefix(state.String(), "signal: "))
}
