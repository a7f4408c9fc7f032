package wasm_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// A transmission is what a replay must show of one message. fate is recv, lost, or "" if it never lands.
type transmission struct {
	from, to, detail, fate string
	sent, landed           int64
	firstSent              int64 // if it is a retransmission
}

// A generated recording knows its messages and its verdict without the parser or the checker.
type generated struct {
	text     strings.Builder
	messages []transmission
	verdict  string
	title    string
	failedAt int64

	rand         *rand.Rand
	now          int64
	hosts        []string // the first is the only client
	down         map[string]bool
	flying, lost []int
}

func generate(seed uint64, hosts, steps int) *generated {
	g := &generated{rand: rand.New(rand.NewPCG(seed, 0)), hosts: []string{"n2", "c1", "kv.1"}, down: map[string]bool{}}
	for len(g.hosts) < hosts {
		g.hosts = append(g.hosts, fmt.Sprint("host-", len(g.hosts)))
	}
	g.line("recording 1\nname Test\nseed %d\nmode default\nconsistency linearizable", seed)
	for i, h := range g.hosts {
		g.line("%s %s", []string{"client", "server"}[min(i, 1)], h)
		g.step("start %s", h)
	}
	g.send(g.hosts[len(g.hosts)-1], "n2", 0)
	g.land(false)
	g.line("write op1 x old\nok op1\nwrite op2 x rejected\nwrite op3 x unknown\nrejected op2\nunknown op3")
	for range steps {
		g.randomStep()
	}
	g.finish(seed)
	g.step("end")
	return g
}

func (g *generated) line(format string, args ...any) { fmt.Fprintf(&g.text, format+"\n", args...) }
func (g *generated) host() string                    { return g.hosts[g.rand.IntN(len(g.hosts))] }

func (g *generated) step(format string, args ...any) {
	g.now += 1 + g.rand.Int64N(2)*g.rand.Int64N(20_000)
	g.line("%d.%06ds %s", g.now/1e6, g.now%1e6, fmt.Sprintf(format, args...))
}

func (g *generated) send(from, to string, firstSent int64) {
	m := transmission{from: from, to: to, detail: fmt.Sprintf("n1 ^1 <b>%d%%</b>", len(g.messages)), sent: g.now, firstSent: firstSent}
	g.flying, g.messages = append(g.flying, len(g.messages)), append(g.messages, m)
	g.line("send m%d %s request Call %q", len(g.messages), to, m.detail)
}

func (g *generated) land(lose bool) {
	at := g.rand.IntN(len(g.flying))
	i := g.flying[at]
	m := &g.messages[i]
	g.flying, m.fate = slices.Delete(g.flying, at, at+1), "lost"
	switch {
	case lose:
		g.step("lose m%d %s", i+1, []string{"partition", "loss", "down", "closed"}[g.rand.IntN(4)])
		g.lost = append(g.lost, i)
	case g.down[m.to]:
		g.step("refuse %s m%d", m.to, i+1)
	default:
		g.step("receive %s m%d", m.to, i+1)
		m.fate = "recv"
	}
	if m.landed = g.now; !lose && g.rand.IntN(2) == 0 {
		g.send(m.to, m.from, 0)
	}
}

func (g *generated) randomStep() {
	switch n, h := g.rand.IntN(20), g.host(); {
	case n < 12 && len(g.flying) > 0:
		g.land(n < 3)
	case n < 14 && len(g.lost) > 0:
		g.retransmit()
	case g.down[h]:
		g.step("fault restart %s", h)
		g.send(h, g.host(), 0)
		g.down[h] = false
	case n == 14 && h != "n2":
		g.step("fault crash %s", h)
		g.send(h, g.host(), 0)
		g.down[h] = true
	case n == 15:
		faults := []string{"partition n2 | c1 kv.1", "isolate c1", "cut c1 n2", "heal", "heal c1 n2", "link n2 c1 loss=5%", "set latency=1ms"}
		g.step("fault %s", faults[g.rand.IntN(len(faults))])
	default:
		g.step("wake %s\nshow count %d", h, n)
		g.send(h, g.host(), 0)
	}
}

// retransmit sends a lost message again if it is the client's, which never crashes.
func (g *generated) retransmit() {
	i := g.lost[0]
	if g.lost = g.lost[1:]; g.messages[i].from == "n2" {
		g.step("retransmit n2 m%d", i+1)
		g.send("n2", g.messages[i].to, cmp.Or(g.messages[i].firstSent, g.messages[i].sent))
	}
}

func (g *generated) finish(seed uint64) {
	endings := []struct{ lines, verdict, title string }{
		{"wake n2\nread op4 x\nok op4 unknown", "good", "no failure in this run"},
		{"wake n2\nread op4 x\nunknown op4", "degraded", "not checked"},
		{"wake n2\nread op4 x\nok op4 rejected", "broken", "read of a rejected write"},
		{"wake n2\nwrite op4 x new\nok op4\nread op5 x\nok op5 old", "broken", "stale read"},
		{"wake n2\nfail wrong", "broken", "assertion failed"},
		{"test\npanic boom stack", "broken", "fatal error"},
		{"test\nabort stuck", "degraded", "run aborted"},
	}
	n := int(seed) % len(endings)
	g.step("%s", endings[n].lines)
	if g.verdict, g.title = endings[n].verdict, endings[n].title; n > 1 {
		g.failedAt = g.now
	}
	for i := 0; n < 4 && i < 10; i++ { // these are not cut at their failure
		g.randomStep()
	}
}
