package testkit

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
)

// Serve starts "program serve" on a free port, with further options. It returns the address that the server announces,
// such as "http://127.0.0.1:40001", and a function that stops it. If the server exits before that function is called,
// the end of its log is printed on standard error.
func Serve(program string, options ...string) (address string, stop func(), err error) {
	return serve(os.Interrupt, program, options)
}

// ServeUntilKilled is like Serve, but the server gets no chance to shut down.
func ServeUntilKilled(program string, options ...string) (address string, kill func(), err error) {
	return serve(os.Kill, program, options)
}

func serve(signal os.Signal, program string, options []string) (address string, stop func(), err error) {
	cmd := exec.Command(program, append([]string{"serve", "--admin-addr", "", "--addr", "127.0.0.1:0"}, options...)...)
	var log bytes.Buffer // read only after the server has exited
	cmd.Stderr = &log
	wait := func() error {
		err := cmd.Wait()
		return fmt.Errorf("the server exited by itself: %v\n%s", err, log.Bytes()[max(0, log.Len()-2000):])
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return "", nil, err
	}
	if err := cmd.Start(); err != nil {
		return "", nil, err
	}
	lines := bufio.NewScanner(out)
	for announced := false; !announced; {
		if !lines.Scan() {
			return "", nil, wait()
		}
		address, announced = strings.CutPrefix(lines.Text(), "Quorumlab is at ")
	}
	var stopping atomic.Bool
	exited := make(chan struct{})
	go func() {
		defer close(exited)
		_, _ = io.Copy(io.Discard, out) // a full pipe would block the server
		if err := wait(); !stopping.Load() {
			fmt.Fprintln(os.Stderr, err)
		}
	}()
	return address, func() {
		stopping.Store(true)
		_ = cmd.Process.Signal(signal) // it may have exited
		<-exited
	}, nil
}
