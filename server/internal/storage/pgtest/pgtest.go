// Package pgtest gives tests databases on a real PostgreSQL. Without one they are skipped, except in CI, where they fail.
package pgtest

import (
	"context"
	"crypto/rand"
	"strings"
	"sync"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/server/internal/storage/localpg"
	"quorumlab/server/servertest/cluster"
)

// Installed is the [prereq.Check] for PostgreSQL.
func Installed() error {
	// These calls tell Go's test cache where an installation would appear.
	_, _ = prereq.LookPath("initdb")
	_, _ = prereq.LookPath("/usr/lib/postgresql")
	if _, err := localpg.Find(); err != nil {
		return &prereq.Missing{Reason: err.Error()}
	}
	return nil
}

// shared is the server of all tests in this process, with which it ends.
var shared = sync.OnceValues(func() (*localpg.Server, error) { return localpg.New() })

// URL returns the URL of a new, empty database, which is dropped after the test.
func URL(t testing.TB) string {
	t.Helper()
	server, name := database(t)
	return server.URL(name)
}

// Gated is like [URL], but connections pass through a gate. Its Cut method takes the database away as a crash would, and its Shut method
// as a network partition would. The second URL reaches the same database directly.
func Gated(t testing.TB) (gated, direct string, gate *cluster.Gate) {
	t.Helper()
	server, name := database(t)
	gate, err := cluster.NewGate(server.Addr)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { gate.Close() })
	return server.URL(name, gate.Addr().String()), server.URL(name), gate
}

// Server starts a server for one test, which may kill, freeze or configure it. That takes about a second. Its database is "postgres".
func Server(t testing.TB, settings ...string) *localpg.Server {
	t.Helper()
	prereq.Require(t, Installed)
	server, err := localpg.New(settings...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	return server
}

// Standby starts a standby of a server. With the setting [Synchronous], the primary commits nothing without it.
func Standby(t testing.TB, primary *localpg.Server) *localpg.Server {
	t.Helper()
	standby, err := primary.Standby()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(standby.Close)
	return standby
}

// Synchronous is the setting that makes a server wait for its [Standby].
const Synchronous = "synchronous_standby_names = '*'"

func database(t testing.TB) (*localpg.Server, string) {
	t.Helper()
	prereq.Require(t, Installed)
	server, err := shared()
	if err != nil {
		t.Fatal(err)
	}
	name := "test_" + strings.ToLower(rand.Text())
	run := func(sql string) {
		if _, err := server.Exec(context.Background(), "postgres", sql); err != nil {
			t.Fatalf("%s: %v", sql, err)
		}
	}
	run("CREATE DATABASE " + name)
	t.Cleanup(func() { run("DROP DATABASE " + name + " WITH (FORCE)") })
	return server, name
}
