package label

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"net/http"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"
	"unicode/utf8"
)

// describe labels traffic, and checks what must hold of every label.
func describe(t *testing.T, writes []write) (lines []string) {
	var c Conn
	for _, w := range writes {
		data := []byte(w.data)
		l := c.Describe(w.fromDialer, data, nil)
		line := strings.TrimSuffix(string(l.Role)+": "+l.Name+" | "+l.Detail, " | ")
		if l.Role == "" || l.Name == "" || len(l.Name) > 80 || len(l.Detail) > 160 || !utf8.ValidString(line) ||
			strings.ContainsFunc(line, unicode.IsControl) || string(data) != w.data {
			t.Fatalf("bad label %q, or changed data, in %#v", line, writes)
		}
		clear(data) // the caller may reuse it
		lines = append(lines, line)
	}
	return lines
}

func expect(t *testing.T, got []string, want ...string) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func withoutFrames(lines []string) []string {
	return slices.DeleteFunc(lines, func(line string) bool { return strings.HasPrefix(line, "control: HTTP/2 ") })
}

func TestBothVersionsOfHTTPReadAlike(t *testing.T) {
	for _, version := range []int{1, 2} {
		expect(t, withoutFrames(describe(t, httpTraffic(t, version, webRequests()...))),
			`request: POST /charge | order=7 { "price": "20 €" }`, "response: 200 OK | done",
			"request: HEAD /", "response: 200 OK",
			"request: PUT /wait", "control: 100 Continue", "request: PUT /wait (continued) | late", "response: 200 OK | done",
			"request: PUT /stream | abc", "response: 200 OK | one two",
			"request: GET /busy | next=http://kv2/x", "error: 503 Service Unavailable | raft: not the leader")
	}
}

func TestLongHeadersAndBodiesDoNotLoseTheNextRequest(t *testing.T) {
	for _, version := range []int{1, 2} {
		long := request("PUT", "/"+strings.Repeat("p", 100), strings.Repeat("b", 40_000), "Cookie", strings.Repeat(secret, 5000))
		expect(t, withoutFrames(describe(t, httpTraffic(t, version, long, request("GET", "/", "")))),
			"request: PUT /"+strings.Repeat("p", 72)+"… | "+strings.Repeat("b", 157)+"…", "response: 200 OK | done",
			"request: GET /", "response: 200 OK | done")
	}
}

func TestPipelinedRequestsAreListed(t *testing.T) {
	expect(t, describe(t, []write{{true, "GET /a?x HTTP/1.1\r\n\r\nGET /b?y HTTP/1.1\r\n\r\n"}}),
		"request: GET /a | x; then GET /b y")
}

func TestGRPCShowsMethodValuesAndStatus(t *testing.T) {
	expect(t, withoutFrames(describe(t, httpTraffic(t, 2, grpcRequests()...))),
		`request: Bank/Charge | {1="order-7" 2=300 3={1="x"} 4=1.5}`, "response: OK | {1=1}",
		"request: Bank/Refund | {}", "error: Unavailable")
}

func TestNetRPCShowsMethodValuesAndError(t *testing.T) {
	calls := []string{
		`request: Log.Append | Term=-300 Entries=[{Command={Key="x" Value="1"}} {Command=7}]`,
		"response: Log.Append response | Success=false",
		`request: Log.Get | "y"`, "error: Log.Get error | no such key",
	}
	expect(t, describe(t, rpcTraffic(t, "gob")), calls...)
	expect(t, describe(t, rpcTraffic(t, "http")), append([]string{"request: CONNECT /_goRPC_", "response: 200 OK"}, calls...)...)
	expect(t, describe(t, rpcTraffic(t, "json")),
		`request: Log.Append | [{"Term":-300,"Entries":[{"Command":{"Key":"x","Value":"1"}},{"Command":7}]}]`,
		`response: Log.Append response | {"Success":false}`,
		`request: Log.Get | ["y"]`, `error: Log.Get error | "no such key"`)
}

func TestPlainGobIsNamedByItsType(t *testing.T) {
	type Gossip struct {
		Load    map[string]float64
		Pair    [2]uint
		At      time.Time
		Headers http.Header
		Nested  any
	}
	gob.Register(Entry{})
	gob.Register(Put{})
	var b bytes.Buffer
	value := Gossip{map[string]float64{"a": 0.5}, [2]uint{1, 2}, time.Unix(1, 0).UTC(), http.Header{"Cookie": {secret}},
		Entry{Put{Key: "k"}}}
	if err := gob.NewEncoder(&b).Encode(value); err != nil {
		t.Fatal(err)
	}
	expect(t, describe(t, []write{{true, b.String()}}),
		`request: Gossip | Load=["a"=0.5] Pair=[1 2] At=(15 bytes) Headers=[…] Nested={Command={Key="k"}}`)
}

func TestTLSShowsOnlySizes(t *testing.T) {
	writes := tlsTraffic(t)
	expect(t, describe(t, writes), "control: TLS handshake", "control: TLS handshake",
		"request: TLS data | "+size(len(writes[2].data)), "response: TLS data | "+size(len(writes[3].data)))
	plain := regexp.MustCompile(`^\w+: (TLS handshake|(TLS )?data \| \d+ bytes?)$`)
	for _, line := range describe(t, pieces(writes, func() int { return 1 })) {
		if !plain.MatchString(line) {
			t.Fatalf("a byte of TLS has the label %q", line)
		}
	}
}

const packedRequest = "\x00\x85\xa4Term\xcd\x01\x00\xa2ID\xa3kv1\xa7Entries\x91\x81\xa1A\xc0\xa2OK\xc2\xa1N\xd1\xff\x00"

func TestUnknownProtocolsShowTextOrNumbers(t *testing.T) {
	for data, want := range map[string]string{
		"PING":                      "PING",
		"SET x 1\nGET x\n":          "SET x 1 GET x",
		"ERR: no such key\n":        "ERR: no such key",
		`{"type":"vote","term":3}`:  `{"type":"vote","term":3}`,
		"ab\x00\x01cd":              "6 bytes",
		packedRequest:               "Term=256 Entries=[1] OK=false N=-256",
		packedRequest[:20]:          "20 bytes",
		strings.Repeat("\x91", 1e6): "1000000 bytes",
	} {
		expect(t, describe(t, []write{{true, data}}), "request: data | "+want)
	}
}

type peer[T any] struct{ stack []uintptr }

func (p *peer[T]) RequestVote() { p.send() }
func (p *peer[T]) send()        { fmt.Fprint(p, "vote") }
func (p *peer[T]) Write(data []byte) (int, error) {
	p.stack = make([]uintptr, 32)
	p.stack = p.stack[:runtime.Callers(1, p.stack)]
	return len(data), nil
}

func TestUnknownProtocolsAreNamedByTheWriter(t *testing.T) {
	var p peer[int]
	p.RequestVote()
	var c Conn
	var names []string
	for i := range 4 {
		names = append(names, c.Describe(i%2 == 1, []byte{0}, p.stack[:i%2*len(p.stack)]).Name)
	}
	expect(t, names, "data", "RequestVote", "RequestVote response", "RequestVote")
}

func FuzzAnyBytesGetAValidLabel(f *testing.F) {
	var b bytes.Buffer
	gob.NewEncoder(&b).Encode(Args{1, []Entry{{7}}})
	f.Add(b.String(), packedRequest, "")
	f.Add("CONNECT a HTTP/1.1\n\n", "HTTP/1.1 200 OK\n\n", http2Preface+"\x00\x00\x02\x01\x04\x00\x00\x00\x01\x82\x84")
	f.Add(`{"jsonrpc":"2.0","method":"a"}`, "\x16\x03\x01\x00\x01\x02", "")
	f.Add(resp("HELLO 3", "SUBSCRIBE a", "GET k"), "%1\r\n+a\r\n_\r\n>3\r\n$9\r\nsubscribe\r\n+a\r\n:1\r\n", resp("AUTH a"))
	f.Add(pgStartup+pgParse("", "SELECT $1")+pgBind("", "1")+pgRun, pgWelcome+pg('1')+pgRow("1")+pgReady, pg('X'))
	f.Add(webSocketUpgrade[0].data, webSocketUpgrade[1].data+"\x81\x01a", "\x88\x82abcdef")
	f.Fuzz(func(t *testing.T, a, b, c string) { describe(t, []write{{true, a}, {false, b}, {true, c}}) })
}
