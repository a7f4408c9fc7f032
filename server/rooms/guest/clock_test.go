package guest

import (
	"fmt"
	"testing"
	"time"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
)

// A display is late by its lag also where an entry is newer than what it shows.
func TestAnEntryMakesNoDisplayLeapAhead(t *testing.T) {
	g := &Guest{Config: Config{Protocol: all.Protocol}, room: roomlog.New(all.Protocol), news: make(chan struct{})}
	now := time.Now().UnixMicro()
	began := now - 1_000_000
	for i, e := range []string{
		fmt.Sprintf(`{"t":%d,"is":"open","can":7,"scenario":"cluster mutex"}`, began),
		fmt.Sprintf(`{"t":%d,"is":"join","u":"1","name":"Ana"}`, began),
		fmt.Sprintf(`{"t":%d,"by":1,"k":1,"is":"play"}`, began),
		fmt.Sprintf(`{"t":%d,"is":"beat"}`, now),
	} {
		if _, err := g.heed(new(connection), fmt.Appendf(nil, `{"m":"log","n":%d,"h":%d,"e":[%s]}`, i+1, now, e)); err != nil {
			t.Fatal(err)
		}
	}
	_, at := g.Shown()
	if late := engine.Time(time.Now().UnixMicro()-began) - at.At; late < lagMin {
		t.Errorf("the display is %v late, expected %v", late, engine.Time(lagMin))
	}
}
