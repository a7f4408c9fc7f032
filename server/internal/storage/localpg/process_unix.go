//go:build unix

package localpg

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"strconv"
	"syscall"
)

const sigstop, sigcont = syscall.SIGSTOP, syscall.SIGCONT

func signal(sig syscall.Signal, pids ...int) {
	for _, pid := range pids {
		_ = syscall.Kill(pid, sig) // it may have exited
	}
}

// detach keeps the terminal's Ctrl-C from a process, so that its parent can stop things in order.
func detach(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }

// owner returns the user nobody under root, as whom PostgreSQL refuses to run, and otherwise nil.
func owner() (*syscall.Credential, error) {
	if os.Geteuid() != 0 {
		return nil, nil
	}
	nobody, err := user.Lookup("nobody")
	if err != nil {
		return nil, fmt.Errorf("PostgreSQL does not run as root, and needs the user nobody: %w", err)
	}
	uid, badUID := strconv.Atoi(nobody.Uid)
	gid, badGID := strconv.Atoi(nobody.Gid)
	return &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}, errors.Join(badUID, badGID)
}

// unprivileged makes a command run detached, as the server's user.
func unprivileged(cmd *exec.Cmd) (err error) {
	detach(cmd)
	cmd.SysProcAttr.Credential, err = owner()
	return err
}

// handOver gives a file to the server's user.
func handOver(path string) error {
	who, err := owner()
	if who == nil || err != nil {
		return err
	}
	return os.Chown(path, int(who.Uid), int(who.Gid))
}
