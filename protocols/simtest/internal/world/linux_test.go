//go:build linux

package world

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

// victimVariable makes the test binary a real server, which does the steps in its value and then waits to be killed.
const victimVariable = "WORLD_TEST_VICTIM"

func TestMain(m *testing.M) {
	steps, isVictim := os.LookupEnv(victimVariable)
	if !isVictim {
		os.Exit(m.Run())
	}
	l := must(net.Listen("tcp", "127.0.0.1:0"))
	fmt.Println(l.Addr())
	c := serveVictim(l, steps)
	fmt.Println("ready")
	io.Copy(io.Discard, os.Stdin)
	fmt.Println(l, c) // keeps the finalizers from closing them
}

// greet sends two bytes, unless the server's steps ask for a quiet client.
func greet(c net.Conn, server string) {
	if !strings.HasPrefix(server, "quiet") {
		must(c.Write([]byte("hi")))
	}
}

// serveVictim talks to a client that has called greet.
func serveVictim(l net.Listener, steps string) (c net.Conn) {
	for step := range strings.FieldsSeq(steps) {
		switch step {
		case "accept":
			c = must(l.Accept())
		case "read1":
			must(io.ReadFull(c, make([]byte, 1)))
		case "write":
			must(c.Write([]byte("row")))
		case "shutdown":
			c.(interface{ CloseWrite() error }).CloseWrite()
		case "close":
			c.Close()
		}
	}
	return c
}

// observe returns what each step of a client gives after its server was killed. settle waits for the packets in flight.
func observe(c net.Conn, steps string, settle func()) (seen []string) {
	for step := range strings.FieldsSeq(steps) {
		settle()
		var data []byte
		var err error
		switch step {
		case "read":
			data, err = io.ReadAll(io.LimitReader(c, 3))
		case "write":
			_, err = c.Write([]byte("x"))
		}
		errno, _ := errors.AsType[syscall.Errno](err)
		seen = append(seen, fmt.Sprintf("%s %q %v %d", step, data, err != nil, errno))
	}
	return seen
}

func killReal(t *testing.T, server, client string) []string {
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), victimVariable+"="+server)
	must(cmd.StdinPipe())
	lines := bufio.NewScanner(must(cmd.StdoutPipe()))
	must(0, cmd.Start())
	defer cmd.Process.Kill()
	lines.Scan()
	c := must(net.Dial("tcp", lines.Text()))
	defer c.Close()
	greet(c, server)
	if !lines.Scan() {
		t.Fatal("the server ended")
	}
	cmd.Process.Kill()
	cmd.Wait()
	// On loopback, the kernel handles a packet and its reply within the sender's system call, unless it is very busy.
	settle := func() { time.Sleep(20 * time.Millisecond) }
	return observe(c, client, settle)
}

func killSimulated(t *testing.T, server, client string) (seen []string) {
	simulate(t, 1, func(w *World) {
		a, l := start(w, "a"), must(start(w, "b").Listen(80))
		c := must(a.Dial(a.Context(), "tcp", "b:80"))
		greet(c, server)
		settle := func() { time.Sleep(time.Second) }
		settle()
		serveVictim(l, server)
		do(w, "crash b")
		seen = observe(c, client, settle)
	})
	return seen
}

func TestThePeerOfAKilledProcessSeesWhatItWouldOnLinux(t *testing.T) {
	for _, server := range []string{
		"", "quiet", "quiet accept", "accept read1", "accept read1 write", "accept read1 read1", "accept read1 read1 write",
		"accept read1 write shutdown", "accept read1 read1 write shutdown", "accept read1 write close", "accept read1 read1 write close",
	} {
		t.Run(server, func(t *testing.T) {
			t.Parallel()
			for _, client := range []string{"read read read write write", "write write write read read", "write read read write"} {
				real, simulated := killReal(t, server, client), killSimulated(t, server, client)
				if !slices.Equal(real, simulated) {
					t.Errorf("Linux gives\n%q\nbut the simulator\n%q", real, simulated)
				}
			}
		})
	}
}
