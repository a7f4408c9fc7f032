package rooms

import (
	"errors"
	"flag"
	"io"
	"log/slog"
	"sync"
	"testing"

	"quorumlab/server/internal/storage/admin"
	"quorumlab/server/internal/storage/importer"
	"quorumlab/server/internal/storage/pgtest"
	"quorumlab/server/rooms/journal"
)

var allOnPostgres = flag.Bool("postgres", false, "put the servers in this process on PostgreSQL, unless a test makes its own directory")

// databases has the URL that stands in for each data directory under -postgres, so that a restarted server finds its data.
var databases sync.Map

// chooseDatabase applies the flag -postgres. fresh is the directory that a server gets by default.
func chooseDatabase(t testing.TB, c *journal.Config, fresh string) {
	if *allOnPostgres && c.URL == "" && c.Dir == fresh {
		databases.Store(fresh, pgtest.URL(t))
	}
	if url, ok := databases.Load(c.Dir); ok {
		c.URL = url.(string)
	}
}

func onPostgres(url string) func(*Config) { return func(c *Config) { c.Journal.URL = url } }

func TestAReleasesDataMovesToPostgreSQLAndIsAdministered(t *testing.T) {
	t.Parallel()
	dir, want := unpackReleased(t, "testdata/released-e46bd3e")
	url := pgtest.URL(t)
	j, err := journal.Open(t.Context(), journal.Config{URL: url, Log: slog.New(slog.NewTextHandler(t.Output(), nil))})
	if err != nil {
		t.Fatal(err)
	}
	damage, err := importer.FromDirectory(t.Context(), j, dir)
	if j.Close(); len(damage) > 0 || err != nil {
		t.Fatalf("the import: %q, %v", damage, err)
	}
	s := open(t, func(c *Config) { c.Journal.URL, c.KeepWork = url, 14*day })
	for _, e := range want.Exchanges {
		s.repeat(e)
	}
	a := administration{s.h}
	listing, err := a.List(t.Context(), admin.Request{})
	if err != nil || len(listing.Items) < 2 {
		t.Fatalf("the listing is %+v, %v", listing, err)
	}
	for _, item := range listing.Items {
		if item.Kind != admin.Class { // it goes with its only assignment
			_, err = a.Delete(t.Context(), admin.Request{Target: item.ID})
		}
		if err != nil || item.Bytes == 0 || item.State() != "active" {
			t.Errorf("deleting %+v: %v", item, err)
		}
	}
	if verdict, err := a.Verify(t.Context(), admin.Request{}); err != nil || !verdict.External || len(verdict.Items) > 0 {
		t.Errorf("afterward, verifying gives %+v, %v", verdict, err)
	}
	if err := a.Backup(t.Context(), io.Discard); !errors.Is(err, journal.ErrExternal) {
		t.Errorf("a backup: %v", err)
	}
}
