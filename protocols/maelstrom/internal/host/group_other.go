//go:build unix && !linux

package host

import "syscall"

// dieWithParent leaves the job to the group's keeper.
func dieWithParent(*syscall.SysProcAttr) {}
