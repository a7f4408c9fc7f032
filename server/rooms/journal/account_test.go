package journal

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
)

// limited starts a NATS server whose account has the given limits, and returns its URL with credentials.
func limited(t *testing.T, limits server.JetStreamAccountLimits) (url string) {
	t.Helper()
	o := outer(t)
	account := server.NewAccount("A")
	o.Accounts, o.Users = []*server.Account{account}, []*server.User{{Username: "u", Password: "p", Account: account}}
	s := serve(t, o)
	account, err := s.LookupAccount("A")
	if err != nil {
		t.Fatal(err)
	}
	if err := account.EnableJetStream(map[string]server.JetStreamAccountLimits{"": limits}, nil); err != nil {
		t.Fatal(err)
	}
	return "nats://u:p@" + s.Addr().String()
}

var unlimited = server.JetStreamAccountLimits{
	MaxMemory: -1, MaxStore: -1, MaxStreams: -1, MaxConsumers: -1, MemoryMaxStreamBytes: -1, StoreMaxStreamBytes: -1, MaxAckPending: -1,
}

func TestAFullAccountRejectsWritesAndRecoversWithoutReconnecting(t *testing.T) {
	t.Parallel()
	limits := unlimited
	limits.MaxStore = 1 << 20
	j := open(t, Config{URL: limited(t, limits)})
	soon, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	fill := func(room string, size int) {
		t.Helper()
		large := entry("%s", strings.Repeat("x", size))
		var err error
		for err == nil {
			_, err = j.Append(soon, room, large)
		}
		if !errors.Is(err, ErrStoreFull) || errors.Is(err, ErrUnknown) { // retrying until a timeout would leave the outcome unknown
			t.Fatalf("entries of %d bytes: %v", size, err)
		}
	}
	code, err := j.NewCode(soon, "a")
	if err != nil {
		t.Fatal(err)
	}
	fill("a", 60_000)
	if err := j.Keep(soon, "a", "note", make([]byte, 60_000)); !errors.Is(err, ErrStoreFull) {
		t.Errorf("storing a document: %v", err)
	}
	mustAppend(t, j, "b", entry("small")) // this one still fits
	follow(t, j, "b", 1)
	if err := j.Health(); err != nil {
		t.Errorf("while something can still be saved: %v", err)
	}

	fill("a", 1000)
	fill("a", 1)
	until(t, "Health reports a full store", func() bool { return errors.Is(j.Health(), ErrStoreFull) })
	other := open(t, j.Config)
	until(t, "another process reports it too", func() bool { return errors.Is(other.Health(), ErrStoreFull) })
	follow(t, other, "b", 1)
	if n := j.conn.Stats().Reconnects; n != 0 {
		t.Errorf("got %d reconnects, want 0", n)
	}
	if err := j.DropCode(soon, code); err != nil {
		t.Errorf("deleting from a full store: %v", err)
	}
	if err := j.Purge(soon, "a"); err != nil {
		t.Errorf("deleting from a full store: %v", err)
	}
	until(t, "Health reports free space", func() bool { return j.Health() == nil })
	mustAppend(t, j, "b", entry("%s", strings.Repeat("x", 60_000)))
	if _, err := j.RoomOf(soon, code); !errors.Is(err, ErrNoRoom) {
		t.Errorf("the dropped code: %v", err)
	}
}

func TestOpenRejectsATooSmallMaxPayloadAndNamesTheMinimum(t *testing.T) {
	t.Parallel()
	o := outer(t)
	o.MaxPayload = messageMax / 2
	j, err := Open(t.Context(), Config{URL: serve(t, o).ClientURL(), Log: slog.New(slog.DiscardHandler)})
	if err == nil {
		j.Close()
	}
	if err == nil || !strings.Contains(err.Error(), "max_payload to at least 131072") {
		t.Errorf("got %v", err)
	}
}

func TestExpiredCredentialsMayBeRenewed(t *testing.T) {
	t.Parallel()
	o := outer(t)
	issue, file := credentials(t, o), filepath.Join(t.TempDir(), "user.creds")
	renew := func(lasts time.Duration) {
		t.Helper()
		if err := os.WriteFile(file, issue(time.Now().Add(lasts)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	renew(2 * time.Second)
	s := serve(t, o)
	j := open(t, Config{URL: s.ClientURL(), Creds: file})
	mustAppend(t, j, "a", entry("1"))
	until(t, "the credentials have expired and were retried several times", func() bool {
		v, err := s.Varz(nil)
		return err == nil && v.TotalConnections >= 8
	})
	renew(time.Hour)
	soon, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	if _, err := j.Append(soon, "a", entry("2")); err != nil {
		t.Error(err)
	}
}
