package label

import (
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"testing"
)

// A script is a conversation, with the label of each message. It has a secret wherever one must not be shown.
type script []struct {
	fromDialer  bool
	data, label string
}

func (s script) writes() (writes []write) {
	for _, step := range s {
		writes = append(writes, write{step.fromDialer, step.data})
	}
	return writes
}

// check compares the labels, and then splits and damages the conversation.
func (s script) check(t *testing.T) {
	var want []string
	for _, step := range s {
		want = append(want, step.label)
	}
	expect(t, describe(t, s.writes()), want...)
	expectNoSecret(t, s.writes())
	expectNamesAtEverySplit(t, s.writes())

	random := rand.New(rand.NewPCG(3, 3))
	for range 2000 {
		damaged := s.writes()
		w := &damaged[random.IntN(len(damaged))]
		at := random.IntN(len(w.data))
		w.data = w.data[:at] + randomBytes(random, random.IntN(3), "\x00\x01\xff\r\n*$-9") + w.data[at+1:]
		describe(t, pieces(damaged, func() int { return 1 + random.IntN(200) }))
	}
}

// randomBytes draws half of its bytes from those that mean something to a decoder.
func randomBytes(random *rand.Rand, n int, special string) string {
	data := make([]byte, n)
	for i := range data {
		data[i] = byte(random.Uint32())
		if random.IntN(2) == 0 {
			data[i] = special[random.IntN(len(special))]
		}
	}
	return string(data)
}

func TestOtherProtocolsAreNotMisrecognized(t *testing.T) {
	starts := []string{
		"\x00\x00\x00\x13\x00\x03\x00\x00\x00\x00\x00\x01\x00\x05kafka\x00\x00\x00\x00", // Kafka's Metadata
		"\x00\x00\x00\x08\x00\x00\x00\x01", "* OK IMAP4rev1\r\n", "*1\r\n", "+OK POP3\r\n", "HELLO world\n", "get k\r\n",
		"CONNECT {\"verbose\":false}\r\nPING\r\n", "\x81\x05Hello", "\x15\x03\x03\x00\x02\x02\x28", packedRequest,
	}
	random := rand.New(rand.NewPCG(4, 4))
	for range 5000 {
		starts = append(starts, randomBytes(random, 1+random.IntN(40), "\x00\x00\x00\x03\x08\r\n*$1"))
	}
	for _, start := range starts {
		for _, line := range describe(t, []write{{true, start}, {false, start}}) {
			if !strings.HasPrefix(line, "request: data") && !strings.HasPrefix(line, "response: data") {
				t.Errorf("%q has the label %q", start, line)
			}
		}
	}
}

func TestHugeValuesAreNotBuffered(t *testing.T) {
	const total = 64 << 20
	megabyte := slices.Repeat([]byte{0}, 1<<20)
	for name, start := range map[string][]write{
		"Redis":      {{true, crlf("*2\n$4\necho\n$67108864\n")}},
		"Redis line": {{true, resp("ping") + "+"}},
		"PostgreSQL": {{true, pgStartup + "Q" + int32Of(total+4)}},
		"WebSocket":  append(slices.Clone(webSocketUpgrade), write{true, "\x82\xff" + int32Of(0) + int32Of(total) + "mask"}),
	} {
		var c Conn
		for _, w := range start {
			c.Describe(w.fromDialer, []byte(w.data), nil)
		}
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		for range total / len(megabyte) {
			c.Describe(true, megabyte, nil)
		}
		runtime.ReadMemStats(&after)
		if allocated := after.TotalAlloc - before.TotalAlloc; allocated > 1<<20 {
			t.Errorf("%s allocated %d bytes", name, allocated)
		}
	}
}
