package host

import "syscall"

// dieWithParent covers the moment before the keeper knows the group, and systems with no shell.
func dieWithParent(attributes *syscall.SysProcAttr) { attributes.Pdeathsig = syscall.SIGKILL }
