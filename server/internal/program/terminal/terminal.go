// Package terminal tells a terminal from a file or a pipe, where a line of progress can't replace the last one.
package terminal

import (
	"io"
	"os"
)

// Is reports whether w writes to a terminal, or to another character device.
func Is(w io.Writer) bool {
	f, ok := w.(*os.File)
	if !ok {
		return false
	}
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}
