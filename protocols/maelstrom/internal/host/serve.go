package host

import (
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"strconv"
	"time"

	"quorumlab/protocols/maelstrom/internal/host/guest"
)

// parentVariable makes this executable a Module's child. Its value is the parent's process ID.
const parentVariable = "QUORUMLAB_GUEST_PARENT"

// init turns the process into a Module's child, if it was started as one. An installed program may have neither source nor a Go
// toolchain from which to build a separate host, so the child is the same executable. Doing this here, not in main, makes every
// importer work with no further step, including a test binary.
func init() {
	parent, err := strconv.Atoi(os.Getenv(parentVariable))
	if err != nil {
		return
	}
	go serveAndExit() // init is locked to its thread, and the guests' coroutines should not be
	waitForExit(parent)
	os.Exit(0)
}

// waitForExit returns when the parent has ended. The end of the requests says so too, but they are not read while a guest spins.
func waitForExit(parent int) {
	if runtime.GOOS == "windows" {
		if process, err := os.FindProcess(parent); err == nil {
			_, _ = process.Wait() // how it ended does not matter
		}
		return
	}
	for os.Getppid() == parent {
		time.Sleep(200 * time.Millisecond)
	}
}

func serveAndExit() {
	// waitForExit needs a processor while a guest spins. Setting the number also turns off its automatic updates, which stop the world.
	runtime.GOMAXPROCS(max(2, runtime.GOMAXPROCS(0)))
	err := serve(newWire(os.Stdin, os.Stdout))
	if !errors.Is(err, io.EOF) {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Exit(0)
}

// A server is the state of a child.
type server struct {
	machine *guest.Machine // nil until opLoad, which is the first request
	guests  map[uint64]*guest.Guest
}

// serve responds to requests until it can't.
func serve(w *wire) error {
	s := server{guests: map[uint64]*guest.Guest{}}
	for {
		request, err := w.receive()
		if err != nil {
			return err
		}
		response, err := s.handle(request)
		if err != nil {
			response = frame{op: opFailed, parts: [3][]byte{[]byte(err.Error())}}
		}
		if err := w.send(response); err != nil {
			return err
		}
	}
}

func (s *server) handle(request frame) (response frame, err error) {
	response.op = opDone
	g := s.guests[request.guest]
	switch request.op {
	case opLoad:
		s.machine, err = guest.NewMachine(request.parts[0], unpackStrings(request.parts[1]), unpackStrings(request.parts[2]))
	case opReset:
		for _, g := range s.guests {
			g.Kill()
		}
		clear(s.guests)
		s.machine.EmptyFiles()
	case opStart:
		s.guests[request.guest] = s.machine.Start([32]byte(request.parts[0]), time.Unix(0, request.time))
	case opStep:
		if g == nil {
			return frame{}, errors.New("the guest was killed, or its module was reset")
		}
		output := g.Step(time.Duration(request.time), request.parts[0])
		if g.Busy() {
			response.op = opBusy
		}
		response.time = int64(output.Wake)
		response.parts = [3][]byte{output.Stdout, output.Stderr, []byte(output.Exit)}
	case opKill:
		if g != nil {
			g.Kill()
		}
		delete(s.guests, request.guest)
	default:
		panic(fmt.Sprint("host: unknown request ", request.op))
	}
	return response, err
}
