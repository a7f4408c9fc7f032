package retention

import (
	"context"
	"testing"
	"time"

	"quorumlab/server/rooms/journal"
)

type document struct {
	text []byte
	full bool
}

func (*document) Update(ctx context.Context, _ string, change func(context.Context) error) error {
	return change(ctx)
}

func (d *document) Get(context.Context, string, string) ([]byte, error) {
	if d.text == nil {
		return nil, journal.ErrNothing
	}
	return d.text, nil
}

func (d *document) Put(_ context.Context, _, _ string, text []byte) error {
	if d.full {
		return journal.ErrStoreFull
	}
	d.text = text
	return nil
}

func TestUptimeAddsUpAcrossRestartsButNotAcrossServers(t *testing.T) {
	var store document
	var up Uptime
	for range 5 { // days on which three servers run for ten hours
		var meters [3]Meter
		for hour := range 11 {
			store.full = hour == 4
			for i := range meters {
				var err error
				if up, err = meters[i].Read(t.Context(), &store, time.Duration(hour)*time.Hour); err != nil {
					t.Fatal(err)
				}
			}
		}
	}
	if up.Total != 50*time.Hour {
		t.Errorf("the total is %v, want 50h", up.Total)
	}
}

func TestDataIsPurgedAfterOneUnbrokenWeekOfBeingHidden(t *testing.T) {
	const day = 24 * time.Hour
	var m Mark
	for i, sweep := range []struct {
		expired bool
		up      Uptime
		want    Step
	}{
		{true, Uptime{0, day}, Hide},
		{true, Uptime{6 * day, day}, None},
		{false, Uptime{8 * day, day}, Unhide},
		{true, Uptime{9 * day, day}, Hide},
		{true, Uptime{day, day}, Hide}, // the total was lost
		{true, Uptime{8*day - 1, day}, None},
		{true, Uptime{8 * day, time.Minute}, None},
		{true, Uptime{8 * day, time.Hour}, Purge},
	} {
		if got := m.Advance(sweep.expired, sweep.up); got != sweep.want {
			t.Errorf("sweep %d: got %q, want %q", i, got, sweep.want)
		}
	}
}
