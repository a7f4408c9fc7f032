//go:build unix

package host

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
	"syscall"
)

// A group is a node's process group.
type group struct {
	mu sync.Mutex
	id int // 0 once the group was ended, because the number may then be reused

	// The keeper is a shell that kills the group when its input closes, which it does even if this program is killed. The
	// parent-death signal would reach only the node's own process, and only on Linux. Both fields are nil on a system with no shell.
	keeper   *exec.Cmd
	lifeline io.WriteCloser
}

const keeperScript = `read group || exit; read nothing; kill -s KILL -- "-$group"`

// ownGroup keeps the terminal's Ctrl-C from a process, so that this program decides when it ends.
func ownGroup() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setpgid: true} }

// startInGroup starts cmd as the leader of a new group. The caller's thread must outlive the process.
func startInGroup(cmd *exec.Cmd) (*group, error) {
	g := &group{}
	if err := g.startKeeper(); err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, fmt.Errorf("starting the shell that cleans up after it: %v", err)
	}
	cmd.SysProcAttr = ownGroup()
	dieWithParent(cmd.SysProcAttr)
	if err := cmd.Start(); err != nil {
		g.end()
		return nil, err
	}
	g.id = cmd.Process.Pid
	if g.keeper != nil {
		_, _ = fmt.Fprintln(g.lifeline, g.id) // it fails only if something killed the keeper, and the node can run without one
	}
	return g, nil
}

func (g *group) startKeeper() error {
	keeper := exec.Command("/bin/sh", "-c", keeperScript)
	keeper.Env, keeper.SysProcAttr = []string{}, ownGroup()
	lifeline, err := keeper.StdinPipe()
	if err != nil {
		return err
	}
	if err := keeper.Start(); err != nil {
		return err
	}
	g.keeper, g.lifeline = keeper, lifeline
	return nil
}

func (g *group) pause() error  { return g.signal(syscall.SIGSTOP) }
func (g *group) resume() error { return g.signal(syscall.SIGCONT) }

// signal does nothing to a group that is gone: the node's exit is reported in its own way.
func (g *group) signal(signal syscall.Signal) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.id == 0 {
		return nil
	}
	err := syscall.Kill(-g.id, signal)
	if errors.Is(err, syscall.ESRCH) {
		return nil
	}
	return os.NewSyscallError("kill", err)
}

// end kills what is left of the group, paused or not. It is called once.
func (g *group) end() {
	_ = g.signal(syscall.SIGKILL) // nothing more can be done about a process that changed its user
	g.mu.Lock()
	g.id = 0
	g.mu.Unlock()
	if g.keeper != nil {
		_ = g.keeper.Process.Kill() // it fails only if the keeper has ended
		_ = g.keeper.Wait()         // it reports the kill
	}
}

// readBuffered returns what is in a pipe now, without waiting and whatever the pipe's deadline.
func readBuffered(pipe *os.File) []byte {
	conn, err := pipe.SyscallConn()
	if err != nil {
		return nil
	}
	buffer := make([]byte, 1<<20) // the most that a pipe holds, unless an administrator raised the limit
	n := 0
	_ = conn.Control(func(fd uintptr) { n, _ = syscall.Read(int(fd), buffer) }) // either error means that there is nothing to read
	return buffer[:max(n, 0)]
}
