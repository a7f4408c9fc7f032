package journal

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"os"
	"os/exec"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"quorumlab/server/servertest/cluster"
)

var chaos = flag.Bool("chaos", false, "freeze servers of a cluster and cut them off, which takes a minute")

// memberRole holds a member of a cluster, as JSON, and makes the test binary that server until it is killed.
const memberRole = "QUORUMLAB_JOURNAL_SERVER"

// A trio are three servers, each a process, and a journal at each that knows no other.
type trio struct {
	t        testing.TB
	members  []cluster.Member
	gates    cluster.Gates
	process  [3]*cluster.Process
	journals [3]*Journal
}

func newTrio(t *testing.T) *trio {
	t.Helper()
	if !*chaos {
		t.Skip("it takes a minute: make chaos runs it")
	}
	return startTrio(t)
}

func startTrio(t testing.TB) *trio {
	t.Helper()
	members, err := cluster.Members(3, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	gates, err := cluster.Between(members)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(gates.Close)
	c := &trio{t: t, members: members, gates: gates}
	for i, m := range members {
		text, err := json.Marshal(m)
		if err != nil {
			t.Fatal(err)
		}
		server := exec.Command(os.Args[0])
		server.Env = append(os.Environ(), memberRole+"="+string(text))
		server.Stderr = t.Output()
		if c.process[i], err = cluster.Start(server, "ready"); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(c.process[i].Kill)
	}
	for i, m := range members {
		c.journals[i] = open(t, Config{URL: m.URL(), Replicas: 3})
	}
	return c
}

// leader is the server that leads a stream.
func (c *trio) leader(stream string) int {
	c.t.Helper()
	for {
		if s, err := c.journals[0].stream.Stream(c.t.Context(), stream); err == nil && s.CachedInfo().Cluster.Leader != "" {
			return slices.IndexFunc(c.members, func(m cluster.Member) bool { return m.Name == s.CachedInfo().Cluster.Leader })
		}
		if err := pause(c.t.Context(), 100*time.Millisecond); err != nil {
			c.t.Fatal(err)
		}
	}
}

// through lets people act at all three servers while something breaks, and judges the log: whatever was acknowledged is in
// it once, nothing is in it twice, and it is the same at all servers.
func (c *trio) through(breaks func(saved func(at int) int)) {
	c.t.Helper()
	var acting sync.WaitGroup
	var lock sync.Mutex
	acknowledged, counts := map[string]bool{}, [3]int{}
	ctx, stop := context.WithCancel(c.t.Context())
	for at, j := range c.journals {
		for a := range 4 {
			acting.Go(func() {
				for k := 0; ctx.Err() == nil; k++ {
					e := entry("%d.%d.%d", at, a, k)
					_, err := j.Append(c.t.Context(), "a", e)
					lock.Lock()
					if err == nil {
						acknowledged[string(e)] = true
						counts[at]++
					} else if !errors.Is(err, ErrUnknown) {
						c.t.Errorf("%s: %v", e, err)
					}
					lock.Unlock()
					_ = pause(ctx, 20*time.Millisecond)
				}
			})
		}
	}
	breaks(func(at int) int { lock.Lock(); defer lock.Unlock(); return counts[at] })
	stop()
	acting.Wait()

	last := entry("last")
	mustAppend(c.t, c.journals[0], "a", last)
	var logs [3][]Entry
	for i, j := range c.journals {
		ctx, cancel := context.WithTimeout(c.t.Context(), 30*time.Second)
		for b, err := range j.Follow(ctx, "a", 1) {
			if err != nil {
				c.t.Fatalf("reading at server %d: %v", i, err)
			}
			logs[i] = append(logs[i], b.Entries...)
			if slices.ContainsFunc(b.Entries, func(e Entry) bool { return string(e.Body) == string(last) }) {
				break
			}
		}
		cancel()
		same(c.t, logs[0], logs[i])
	}
	times := map[string]int{}
	for _, e := range logs[0] {
		if times[string(e.Body)]++; times[string(e.Body)] > 1 {
			c.t.Errorf("%s came twice", e.Body)
		}
	}
	for e := range acknowledged {
		if times[e] == 0 {
			c.t.Errorf("%s was acknowledged, and is lost", e)
		}
	}
	c.t.Logf("%d acknowledged (%v by server), %d in the log", len(acknowledged), counts, len(logs[0]))
}

func TestWhileTheLeadingServerIsFrozenNothingIsLostAndNothingComesTwice(t *testing.T) {
	t.Parallel()
	c := newTrio(t)
	c.through(func(saved func(int) int) {
		for _, span := range []time.Duration{3 * time.Second, 12 * time.Second} {
			_ = pause(t.Context(), time.Second)
			frozen := c.leader(streamName)
			if err := c.process[frozen].Process.Signal(syscall.SIGSTOP); err != nil {
				t.Fatal(err)
			}
			_ = pause(t.Context(), span)
			if err := c.process[frozen].Process.Signal(syscall.SIGCONT); err != nil {
				t.Fatal(err)
			}
			was := saved(frozen)
			untilWithin(t, time.Minute, "who was at the frozen server goes on", func() bool { return saved(frozen) > was })
		}
	})
}

func TestAServerThatIsCutOffWithItsPeopleHoldsUpNobodyAndIsOneWithTheOthersAgain(t *testing.T) {
	t.Parallel()
	c := newTrio(t)
	c.through(func(saved func(int) int) {
		_ = pause(t.Context(), time.Second)
		alone := c.leader(streamName)
		c.gates.Part(alone, true)
		_ = pause(t.Context(), 12*time.Second) // by then the others have a leader
		there, others := saved(alone), saved((alone+1)%3)
		_ = pause(t.Context(), 8*time.Second)
		if n := saved((alone+1)%3) - others; n == 0 {
			t.Error("the others did not go on")
		}
		if n := saved(alone) - there; n != 0 {
			t.Errorf("alone, a server acknowledged %d entries", n)
		}
		c.gates.Part(alone, false)
		untilWithin(t, time.Minute, "who was cut off goes on", func() bool { return saved(alone) > there })
	})
}
