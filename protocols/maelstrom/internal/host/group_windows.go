package host

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"unsafe"

	"golang.org/x/sys/windows"
)

// A group is a job object. Windows ends its processes when its handle closes, which it does even if this program is killed.
type group struct{ job windows.Handle }

// ownGroup keeps the terminal's Ctrl-C from a process, so that this program decides when it ends.
func ownGroup() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{CreationFlags: syscall.CREATE_NEW_PROCESS_GROUP}
}

// startInGroup starts cmd and puts it in a new job, which the processes that it starts from then on inherit.
func startInGroup(cmd *exec.Cmd) (*group, error) {
	job, err := windows.CreateJobObject(nil, nil)
	if err != nil {
		return nil, fmt.Errorf("creating a job object: %v", err)
	}
	g := &group{job}
	cmd.SysProcAttr = ownGroup()
	if err := cmd.Start(); err != nil {
		g.end()
		return nil, err
	}
	if err := g.add(cmd.Process); err != nil {
		g.end()
		_ = cmd.Process.Kill() // the first error says more
		_ = cmd.Wait()
		return nil, fmt.Errorf("adding it to a job object: %v", err)
	}
	return g, nil
}

func (g *group) add(process *os.Process) error {
	var limits windows.JOBOBJECT_EXTENDED_LIMIT_INFORMATION
	limits.BasicLimitInformation.LimitFlags = windows.JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE
	_, err := windows.SetInformationJobObject(g.job, windows.JobObjectExtendedLimitInformation,
		uintptr(unsafe.Pointer(&limits)), uint32(unsafe.Sizeof(limits)))
	if err != nil {
		return err
	}
	var assignErr error
	err = process.WithHandle(func(handle uintptr) { assignErr = windows.AssignProcessToJobObject(g.job, windows.Handle(handle)) })
	return errors.Join(err, assignErr)
}

func (g *group) pause() error {
	return errors.New("a process cannot be paused on Windows; use virtual time, or leave out the pause fault")
}

func (g *group) resume() error { return nil }

// end kills what is left of the group. It is called once.
func (g *group) end() { _ = windows.CloseHandle(g.job) } // it fails only for a handle that is not open

// readBuffered is never needed, because pipes have no deadlines on Windows.
func readBuffered(*os.File) []byte { return nil }
