package pace

import (
	"runtime"
	"runtime/debug"
	"testing"
)

func TestOnlyASmallHeapIsCollectedLessOftenThanGOGCSays(t *testing.T) {
	const gogc = 25
	defer debug.SetGCPercent(debug.SetGCPercent(gogc))
	var percent int // during the last request
	handle := Handler(func(request []byte) []byte {
		percent = debug.SetGCPercent(gogc)
		debug.SetGCPercent(percent)
		return request
	})
	for _, c := range []struct{ live, least, most int }{
		{0, percentMax, percentMax},
		{headroom, 80, 100},
		{4 * headroom, gogc, gogc},
		{0, percentMax, percentMax},
	} {
		held := make([]byte, c.live)
		runtime.GC()
		handle(nil)
		if percent < c.least || percent > c.most {
			t.Errorf("with %d live bytes the percentage is %d; expected %d to %d", c.live, percent, c.least, c.most)
		}
		runtime.KeepAlive(held)
	}
}
