package evidence

import (
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"quorumlab/protocols/history"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/simtest/internal/world"
)

func record(t *testing.T, seed uint64, test func(*world.World)) *recording.Recording {
	var text strings.Builder
	recorder := world.NewRecorder(&text, recording.Header{Consistency: history.Linearizability})
	func() {
		defer func() {
			if value := recover(); value != nil && !strings.Contains(fmt.Sprint(value), "blocked goroutines remain") {
				panic(value)
			}
		}()
		synctest.Test(t, func(*testing.T) {
			w := world.New(world.Config{Plan: world.Plan{Seed: seed}, Recorder: recorder, Settle: synctest.Wait, Failed: t.Failed})
			w.Run(func() { test(w) })
		})
	}()
	r, err := recording.Parse(text.String())
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func slowServer(p *world.Process) {
	l, _ := p.Listen(80)
	for {
		c, _ := l.Accept()
		go func() {
			defer c.Close()
			if _, err := c.Read(make([]byte, 1)); err == nil {
				time.Sleep(50 * time.Millisecond)
				c.Write([]byte("!"))
			}
		}()
	}
}

// call reports whether a request to slowServer succeeded without delay.
func call(p *world.Process) bool {
	began := time.Now()
	c, err := p.Dial(p.Context(), "tcp", "server:80")
	if err != nil {
		return false
	}
	defer c.Close()
	c.SetDeadline(began.Add(time.Second))
	c.Write([]byte("?"))
	_, err = io.ReadFull(c, make([]byte, 1))
	return err == nil && time.Since(began) < 100*time.Millisecond
}

// The independent answer is the client's: one of its requests failed or was slow.
func TestAFaultMeetsTrafficExactlyIfAClientNoticesIt(t *testing.T) {
	faults := [][2]string{
		{"crash server", "restart server"}, {"crash server silent=true", "restart server"}, {"isolate server", "heal"},
		{"cut server client", "heal server client"}, {"partition client | server other", "heal"}, {"partition other | server", "heal"},
		{"link client server latency=60ms", "link client server"}, {"set loss=100%", "set loss=0%"}, {"crash other", "restart other"},
	}
	outcomes := map[bool]int{}
	for seed := range uint64(900) {
		r, fault, noticed := rand.New(rand.NewPCG(seed, 0)), faults[seed%9], false
		pause := func(longest int) { time.Sleep(time.Duration(1+r.IntN(longest)) * time.Millisecond) }
		run := record(t, seed, func(w *world.World) {
			w.AddHost(recording.Host{Name: "server"}, slowServer)
			w.AddHost(recording.Host{Name: "other"}, slowServer)
			w.AddHost(recording.Host{Name: "client", Client: true}, func(p *world.Process) {
				for range 3 {
					noticed = !call(p) || noticed
					time.Sleep(200 * time.Millisecond)
				}
			})
			time.Sleep(100 * time.Millisecond)
			pause(700)
			w.Do(fault[0])
			pause(150)
			w.Do(fault[1])
			time.Sleep(10 * time.Second)
		})
		var totals Totals
		totals.Add(run, run.Check(), world.Notes{})
		if totals.faults != 1 || (totals.met == 1) != noticed {
			t.Fatalf("seed %d: %s, but the client noticed it: %v\n%s", seed, totals.Summary(), noticed, run)
		}
		outcomes[noticed]++
	}
	if outcomes[true] < 150 || outcomes[false] < 150 {
		t.Errorf("the cases are one-sided: %v", outcomes)
	}
}
