//go:build unix

package program

import (
	"fmt"
	"os"
	"syscall"
)

// checkOwner keeps root from creating files in another user's directory, because that user's server could not use them.
func checkOwner(dir string) error {
	info, err := os.Stat(dir)
	if err != nil {
		return err
	}
	if owner := info.Sys().(*syscall.Stat_t).Uid; os.Geteuid() == 0 && owner != 0 {
		return fmt.Errorf("%s does not belong to root; run this as the server's user, with `sudo -u '#%d'`", dir, owner)
	}
	return nil
}
