package disk

import (
	"bytes"
	"io"
	"strings"
	"testing"
)

func TestABackupStopsBeforeTheStoresReserve(t *testing.T) {
	const size = 1 << 20
	for _, c := range []struct {
		name      string
		free      uint64 // on the store's disk
		elsewhere uint64 // on the backup's, if that is another
		saved     bool
	}{
		{name: "it fits", free: KeptFree + size, saved: true},
		{name: "its last byte doesn't fit", free: KeptFree + size - 1},
		{name: "a full store, to a small disk", free: 1 << 20, elsewhere: 100 << 20, saved: true},
	} {
		var file bytes.Buffer
		free := func(dir string) (uint64, bool) {
			switch {
			case c.elsewhere == 0:
				return c.free - uint64(file.Len()), true
			case dir == "data":
				return c.free, true
			}
			return c.elsewhere - uint64(file.Len()), true
		}
		_, err := io.CopyN(sparing{&file, "backups", "data", free}, bytes.NewReader(make([]byte, size)), size)
		refused := err != nil && strings.Contains(err.Error(), "less than 320 MiB free on the disk of data")
		if c.saved && err != nil || !c.saved && (!refused || file.Len() == size) {
			t.Errorf("%s: wrote %d bytes, and got %v", c.name, file.Len(), err)
		}
	}
}
