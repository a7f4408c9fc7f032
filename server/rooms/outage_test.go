package rooms

import (
	"net"
	"net/http"
	"net/netip"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"quorumlab/server/rooms/wire"
	"quorumlab/server/servertest/cluster/clustertest"
)

func natsOptions(t *testing.T) *server.Options {
	port := int(netip.MustParseAddrPort(clustertest.FreeAddress(t)).Port())
	return &server.Options{Host: "127.0.0.1", Port: port, JetStream: true, StoreDir: t.TempDir(), SyncAlways: true, NoSigs: true, NoLog: true}
}

func natsURL(o *server.Options) string {
	return "nats://" + net.JoinHostPort(o.Host, strconv.Itoa(o.Port))
}

// outer runs a NATS server until the returned function is called or the test ends.
func outer(t *testing.T, o *server.Options) (end func()) {
	t.Helper()
	n, err := server.NewServer(o.Clone())
	if err != nil {
		t.Fatal(err)
	}
	n.Start()
	end = sync.OnceFunc(func() { n.Shutdown(); n.WaitForShutdown() })
	t.Cleanup(end)
	if !n.ReadyForConnections(5 * time.Second) {
		t.Fatal("the NATS server did not start")
	}
	return end
}

func TestRequestsWaitWhileTheLogServersRestart(t *testing.T) {
	t.Parallel()
	o := natsOptions(t)
	end := outer(t, o)
	s := open(t, func(c *Config) { c.Journal.URL = natsURL(o) })
	pass := s.opened()
	teacher := s.enter(pass)
	end()
	var all, began sync.WaitGroup
	for what, ask := range map[string]func() (wire.Refusal, int){
		"joining": func() (wire.Refusal, int) {
			_, no, status := s.post("/rooms/join", wire.Joining{Code: pass.Code, Name: "Ben"})
			return no, status
		},
		"looking up the code": func() (wire.Refusal, int) {
			_, no, status := post[wire.Leads](s, "/rooms/code", wire.Joining{Code: pass.Code})
			return no, status
		},
		"opening": func() (wire.Refusal, int) {
			_, no, status := s.post("/rooms", wire.Opening{Name: "Cleo", Scenario: sample})
			return no, status
		},
		"continuing in a new room": func() (wire.Refusal, int) {
			_, no, status := s.post("/rooms", wire.Opening{Scenario: sample, In: &pass})
			return no, status
		},
		"listing rooms": func() (wire.Refusal, int) {
			_, no, status := post[wire.Rooms](s, "/rooms/kept", wire.Asking{Passes: []wire.Pass{pass}})
			return no, status
		},
	} {
		began.Add(1)
		all.Go(func() {
			began.Done()
			if no, status := ask(); status != 200 {
				t.Errorf("%s: %d %+v", what, status, no)
			}
		})
	}
	began.Wait()
	outer(t, o)
	all.Wait()
	teacher.do(`"is":"play"`)
	teacher.hearOwn()
}

func TestARoomReportsAFullLogStoreAndResumesWhenThereIsSpace(t *testing.T) {
	t.Parallel()
	o := natsOptions(t)
	o.JetStreamMaxStore = 4 << 20
	outer(t, o)
	s := open(t, func(c *Config) { c.Journal.URL = natsURL(o) })
	pass := s.opened()
	teacher := s.enter(pass)
	teacher.has(2)
	c, err := nats.Connect(natsURL(o))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	js, err := jetstream.New(c)
	if err == nil {
		_, err = js.CreateStream(t.Context(), jetstream.StreamConfig{Name: "OTHER", Subjects: []string{"other"}})
	}
	if err != nil {
		t.Fatal(err)
	}
	for size := 512 << 10; size > 0; {
		if _, err := js.Publish(t.Context(), "other", make([]byte, size)); err != nil {
			size /= 2
		}
	}
	state := func(is string) {
		t.Helper()
		for {
			var w wire.State
			if mustRead(t, teacher.hear("state").text, &w); w.Is == is {
				return
			}
		}
	}

	k := teacher.do(`"is":"play"`)
	if no := teacher.hear("no"); no.K != k || no.Code != wire.NoRoom || no.Say != diskFull {
		t.Errorf("an action got %s", no.text)
	}
	state(wire.NoRoom)
	if _, no, status := s.post("/rooms/join", wire.Joining{Code: pass.Code, Name: "Ben"}); status != http.StatusInsufficientStorage || no.Say != diskFull {
		t.Errorf("joining: %d %+v", status, no)
	}
	s.enterAs(wire.Hello{M: "hello", V: 1, Code: pass.Code}).has(2) // the existing log is still readable
	if err := js.DeleteStream(t.Context(), "OTHER"); err != nil {
		t.Fatal(err)
	}
	state(wire.Well)
	teacher.do(`"is":"play"`)
	teacher.hearOwn()
}
