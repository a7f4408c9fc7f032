package journal

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"quorumlab/server/internal/storage/localpg"
	"quorumlab/server/internal/storage/pgtest"
)

// promote makes a standby a primary that commits alone.
func promote(t *testing.T, standby *localpg.Server) {
	t.Helper()
	must(t, standby.Promote())
	must(t, standby.Set(t.Context(), "synchronous_standby_names", ""))
}

func TestALogOutlivesAFailoverFromAFrozenPrimary(t *testing.T) {
	t.Parallel()
	primary := pgtest.Server(t, pgtest.Synchronous)
	standby := pgtest.Standby(t, primary)
	url := primary.URL("postgres", primary.Addr, standby.Addr)
	appendThrough(t, url, func() {
		must(t, primary.Freeze())
		promote(t, standby)
	})

	// The old primary resumes. It is first in the URL and accepts writes, but no standby confirms them.
	must(t, open(t, Config{URL: url}).Rooms().Put(t.Context(), "a", "note", []byte("new")))
	primary.Thaw()
	if text, err := open(t, Config{URL: url}).Rooms().Get(t.Context(), "a", "note"); string(text) != "new" {
		t.Errorf("a new server reads %q, %v", text, err)
	}
}

func TestACommitThatTheStandbyLacksIsNeitherAcknowledgedNorRead(t *testing.T) {
	t.Parallel()
	const waiting = ` FROM pg_stat_activity WHERE wait_event = 'SyncRep'`
	const writeWaits = `SELECT count(*) > 0` + waiting + ` AND pid IN (SELECT pid FROM pg_locks WHERE relation = 'records'::regclass)`
	primary := pgtest.Server(t, pgtest.Synchronous)
	standby := pgtest.Standby(t, primary)
	url := primary.URL("postgres")
	j := open(t, Config{URL: url + "&client_min_messages=error"}) // that would hide PostgreSQL's warning
	for i, c := range []struct {
		what      string
		interrupt func()
	}{
		{"cancelled", func() { pgtest.Exec(t, url, `SELECT pg_cancel_backend(pid)`+waiting) }},
		{"terminated", func() { pgtest.Exec(t, url, `SELECT pg_terminate_backend(pid)`+waiting) }},
		{"crashed", func() { primary.Kill(); must(t, primary.Start()) }},
	} {
		must(t, standby.Freeze())
		done := make(chan error, 1)
		must(t, j.Send("a", func(_ uint64, err error) { done <- err }, entry("%d", i)))
		untilSQL(t, primary, "the commit waits", writeWaits)
		c.interrupt()
		untilSQL(t, primary, "the primary shows the entry", fmt.Sprintf(`SELECT count(*) > %d FROM records`, i))
		untilSQL(t, primary, "the journal waits for the standby again", `SELECT count(*) > 0`+waiting)
		if page, _, err := j.page(soon(t, 200*time.Millisecond), "a", 0, 0); !errors.Is(err, ErrAway) {
			t.Errorf("%s: a read got %d messages, %v", c.what, len(page), err)
		}
		select {
		case err := <-done:
			t.Fatalf("%s: Append returned %v without the standby", c.what, err)
		default:
		}
		standby.Thaw()
		must(t, <-done)
	}

	// A caller that gives up doesn't cancel its commit, and neither does a journal that closes.
	must(t, standby.Freeze())
	ctx, giveUp := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- j.Rooms().Put(ctx, "a", "note", nil) }()
	untilSQL(t, primary, "the commit waits", writeWaits)
	giveUp()
	if err := <-done; !errors.Is(err, ErrAway) {
		t.Errorf("an abandoned write: %v", err)
	}
	j.Close()
	untilSQL(t, primary, "the listener is gone", `SELECT count(*) = 1 FROM pg_stat_activity WHERE backend_type = 'client backend' AND wait_event IS DISTINCT FROM 'SyncRep'`)
	if notes := pgtest.Exec(t, url, `SELECT count(*) FROM records WHERE w1 = 'note'`); notes != "0" {
		t.Error("the abandoned write is visible without the standby")
	}

	primary.Kill()
	standby.Thaw()
	promote(t, standby)
	promoted := open(t, Config{URL: standby.URL("postgres")})
	mustAppend(t, promoted, "a", entry("3"))
	wantNumbered(t, promoted, 4)
}

func TestAnAsynchronousStandbyIsWarnedOfOnce(t *testing.T) {
	t.Parallel()
	const warning = "asynchronous standby"
	primary := pgtest.Server(t)
	admin := primary.URL("postgres")
	pgtest.Exec(t, admin, `CREATE ROLE teacher LOGIN PASSWORD 'secret'; ALTER DATABASE postgres OWNER TO teacher`)
	url := "postgres://teacher:secret@" + primary.Addr + "/postgres" // it sees no details of the standbys
	j, log, err := tryURL(t, url)
	must(t, err)
	if log.count(warning) > 0 {
		t.Error("a warning without a standby")
	}
	pgtest.Standby(t, primary)
	untilSQL(t, primary, "the standby streams", `SELECT count(*) > 0 FROM pg_stat_replication WHERE state = 'streaming'`)
	for range 2 {
		must(t, j.db.(*postgres).link.Load().probe(t.Context()))
	}
	if n := log.count(warning); n != 1 {
		t.Errorf("%d warnings", n)
	}
	must(t, primary.Set(t.Context(), "synchronous_standby_names", "*"))
	if _, log, err = tryURL(t, url); err != nil || log.count(warning) > 0 {
		t.Errorf("with a synchronous standby: %d warnings, %v", log.count(warning), err)
	}
}
