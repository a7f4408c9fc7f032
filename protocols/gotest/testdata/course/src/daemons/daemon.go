// Package daemons runs each Raft server as a process, whose RPCs pass through the tester's network.
package daemons

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"course/labrpc"
)

// SRC is the working directory up to its last "src".
var SRC = sourceRoot()

func sourceRoot() string {
	dir, err := os.Getwd()
	if err != nil {
		panic(err)
	}
	if i := strings.LastIndex(dir, "src"); i >= 0 {
		return dir[:i+len("src")]
	}
	return dir
}

// Status is a daemon's reply to "Status".
type Status struct {
	Term    int
	Leads   bool
	Applied []int
}

// A Disk holds the bytes of a persister. It is the reply to "Disk", which either side may call.
type Disk struct {
	State, Snapshot []byte
}

// A Daemon is the tester's side of one process.
type Daemon struct {
	*Link
	network *labrpc.Network
	me      int
	ends    []string
	cmd     *exec.Cmd
}

// Start runs server me of n from disk. The number boot must be new each time.
func Start(network *labrpc.Network, me, n, boot int, disk Disk) (*Daemon, error) {
	d := &Daemon{network: network, me: me}
	ends := map[string]*labrpc.ClientEnd{}
	for to := range n {
		name := fmt.Sprintf("boot%d:%d>%d", boot, me, to)
		d.ends = append(d.ends, name)
		ends[name] = network.MakeEnd(name)
		network.Connect(name, to)
		network.Enable(name, true)
	}
	conn, err := d.spawn()
	if err != nil {
		return nil, err
	}
	d.Link = NewLink(conn, func(end, method string, body []byte) ([]byte, bool) {
		if method == "Disk" {
			return labrpc.Encode(disk), true
		}
		return ends[end].Forward(method, body)
	})
	network.AddServer(me, labrpc.MakeProxy(func(svcMeth string, args []byte) ([]byte, bool) {
		return d.Call("", svcMeth, args)
	}))
	return d, nil
}

// spawn starts the process, and waits for it to connect.
func (d *Daemon) spawn() (net.Conn, error) {
	socket := filepath.Join(os.TempDir(), fmt.Sprintf("raftd-%d-%d.sock", os.Getpid(), d.me))
	listener, err := net.Listen("unix", socket)
	if err != nil {
		return nil, err
	}
	defer listener.Close()
	args := append([]string{socket, strconv.Itoa(d.me)}, d.ends...)
	cmd := exec.Command(filepath.Join(SRC, "main", "raftd"), args...)
	cmd.Stdout = os.Stdout
	cmd.Stderr = os.Stderr
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("%w; run `go build -o main/raftd main/raftd.go` in %s", err, SRC)
	}
	d.cmd = cmd
	return listener.Accept()
}

// Crash kills the process, and returns what it had saved.
func (d *Daemon) Crash() (disk Disk, err error) {
	for _, name := range d.ends {
		d.network.Enable(name, false)
	}
	d.network.DeleteServer(d.me)
	err = d.Ask("Disk", nil, &disk)
	cmd := d.cmd
	cmd.Process.Kill() // fails only if the process has ended, which Ask has reported
	cmd.Wait()         // reports the kill
	return disk, err
}

// Ask calls the daemon directly, and decodes its reply.
func (d *Daemon) Ask(method string, body []byte, reply any) error {
	data, ok := d.Call("", method, body)
	if !ok {
		return fmt.Errorf("server %d did not reply to %s", d.me, method)
	}
	labrpc.Decode(data, reply)
	return nil
}
