package simtest

import (
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"quorumlab/protocols/history"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/simtest/internal/world"
)

// supervise returns a supervisor that runs test in children, as Run does, but leaves the judging to the caller.
func supervise(t *testing.T, options Options, test func(*Cluster)) *supervisor {
	if os.Getenv(childVariable) != "" {
		Run(t, options, test)
	}
	s := &supervisor{job: &job{Options: options, t: t}}
	t.Cleanup(s.close)
	return s
}

// recorder returns a function that runs one seed once, and returns its recording.
func recorder(t *testing.T, options Options, test func(*Cluster)) func(seed uint64) *recording.Recording {
	return supervise(t, options, test).record
}

func (s *supervisor) record(seed uint64) *recording.Recording {
	r, err := s.run(trial{Plan: world.Plan{Seed: seed}, exact: s.Exact})
	if err != nil {
		s.t.Fatal(err)
	}
	return r.recording
}

func serve(c *Cluster, name string, handle func(n *Node, r *http.Request) string) {
	c.Server(name, func(n *Node) {
		log.Fatal(http.Serve(n.Listen(80), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Set-Cookie", "secret")
			io.WriteString(w, handle(n, r))
		})))
	})
}

func post(n *Node, url string) (string, error) {
	client := n.HTTPClient()
	client.Timeout = 500 * time.Millisecond
	response, err := client.Post(url, "text/secret", nil)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	return string(body), err
}

// afterRequest returns a test in which the host shop gets one response from bank, and then calls f.
func afterRequest(f func(c *Cluster, n *Node)) func(*Cluster) {
	return func(c *Cluster) {
		serve(c, "bank", func(*Node, *http.Request) string { return "hello" })
		c.Server("shop", func(n *Node) { post(n, "http://bank/first"); f(c, n) })
		time.Sleep(5 * time.Second)
	}
}

// checkout retries a charge that a partition has delayed.
func checkout(idempotent bool) func(*Cluster) {
	return func(c *Cluster) {
		serve(c, "bank", func(n *Node, r *http.Request) string {
			if order := r.FormValue("order"); n.Load(order) == nil {
				n.Save(order, []byte{})
				n.Logf("charged order %s", order)
			} else if !idempotent {
				n.Failf("order %s was charged twice", order)
			}
			return "ok"
		})
		c.Client("shop", func(n *Node) {
			post(n, "http://bank/charge?order=1")
			c.Do("partition shop|bank")
			post(n, "http://bank/charge?order=2")
			c.Do("heal")
			post(n, "http://bank/charge?order=2")
		})
		time.Sleep(2 * time.Second)
		c.RandomFaults(10 * time.Second)
	}
}

func TestCorrectCodePassesInAnySubtest(t *testing.T) {
	Run(t, Options{Runs: 5}, checkout(true))
	for _, name := range []string{"a (b) [c]|d", "x/y", "twice", "twice", "", "größe=$1"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			Run(t, Options{Runs: 1}, checkout(true))
		})
	}
}

var lazyChannel = sync.OnceValue(func() chan int { return make(chan int, 1) })

func useLazyChannel(*Cluster, *Node) { lazyChannel() <- 1 }

func TestPackageStateAndLeaksDoNotReachTheNextSeed(t *testing.T) {
	Run(t, Options{Runs: 3}, afterRequest(func(c *Cluster, n *Node) {
		if useLazyChannel(c, n); len(lazyChannel()) != 1 {
			n.Failf("the channel is not new")
		}
		for range time.Tick(time.Second) {
		}
	}))
}

func TestOperationsAreCheckedAgainstTheChosenModel(t *testing.T) {
	long := strings.Repeat("x", 2*recording.TextMax)
	for name, c := range map[string]struct {
		model    history.Consistency
		writeErr error
		read     string
		want     string
	}{
		"fresh":              {"", nil, "2", ""},
		"stale":              {"", nil, "1", "stale read"},
		"stale but causal":   {history.Causal, nil, "1", ""},
		"unknown and lost":   {"", errors.New("timeout"), "1", ""},
		"unknown and stored": {"", errors.New("timeout"), "2", ""},
		"rejected but read":  {"", fmt.Errorf("full: %w", ErrRejected), "2", "read of a rejected write"},
	} {
		t.Run(name, func(t *testing.T) {
			v := recorder(t, Options{Consistency: c.model}, afterRequest(func(cluster *Cluster, n *Node) {
				n.Write("x", long+"1", func() error { return nil })
				n.Write("x", long+"2", func() error { return c.writeErr })
				cluster.Client("reader", func(n *Node) { n.Read("x", func() (string, error) { return long + c.read, nil }) })
			}))(1).Check()
			if v.Title != c.want {
				t.Errorf("got %+v, want %q", v, c.want)
			}
		})
	}
}

func TestARecordingHasLabelsAndFieldsButNoHeaders(t *testing.T) {
	label := func(port int, data []byte) (name, detail string) {
		if strings.HasSuffix(string(data), "hello") {
			return "Greeting", fmt.Sprint("port ", port)
		}
		return "", ""
	}
	text := recorder(t, Options{Label: label}, afterRequest(func(_ *Cluster, n *Node) {
		n.Show("orders", 1)
		n.Show("orders", 1)
	}))(1).String()
	for part, want := range map[string]int{`request "POST /first"`: 1, `"Greeting" "port 80"`: 1, `show "orders" "1"`: 1, "secret": 0, "wake": 0} {
		if got := strings.Count(text, part); got != want {
			t.Errorf("%s occurs %d times, want %d:\n%s", part, got, want, text)
		}
	}
}
