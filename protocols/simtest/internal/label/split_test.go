package label

import (
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
)

// pieces cuts traffic into writes of the given lengths.
func pieces(writes []write, length func() int) (cut []write) {
	for _, w := range writes {
		for rest := w.data; rest != ""; {
			n := min(length(), len(rest))
			cut, rest = append(cut, write{w.fromDialer, rest[:n]}), rest[n:]
		}
	}
	return cut
}

// everySplit labels traffic split at each position in turn.
func everySplit(t *testing.T, writes []write, check func(lines []string)) {
	for i, w := range writes {
		for at := 1; at < len(w.data); at++ {
			halves := []write{{w.fromDialer, w.data[:at]}, {w.fromDialer, w.data[at:]}}
			check(describe(t, slices.Concat(writes[:i], halves, writes[i+1:])))
		}
	}
	check(describe(t, pieces(writes, func() int { return 1 })))
}

func pipelined(writes []write) []write {
	joined := []write{{fromDialer: true}, {}}
	for _, w := range writes {
		if w.fromDialer {
			joined[0].data += w.data
		} else {
			joined[1].data += w.data
		}
	}
	return joined
}

func expectNoSecret(t *testing.T, writes []write) {
	t.Helper()
	check := func(lines []string) {
		if all := strings.Join(lines, "\n"); strings.Contains(all, secret[:1]) {
			t.Fatalf("a header reached a label:\n%s\nof %#v", all, writes)
		}
	}
	if !slices.ContainsFunc(writes, func(w write) bool { return strings.Contains(w.data, secret) }) {
		t.Fatal("the traffic has no secret")
	}
	everySplit(t, writes, check)
	random := rand.New(rand.NewPCG(1, 1))
	for range 20 {
		check(describe(t, pieces(writes, func() int { return 1 + random.IntN(40) })))
	}
}

func realHTTP(t *testing.T) [][]write {
	return [][]write{httpTraffic(t, 1, webRequests()...), httpTraffic(t, 2, webRequests()...), httpTraffic(t, 2, grpcRequests()...)}
}

func TestNoHeaderOfRealTrafficReachesALabel(t *testing.T) {
	for _, writes := range realHTTP(t) {
		expectNoSecret(t, pipelined(writes))
		for _, before := range [][]write{
			nil,
			{{true, "PROXY TCP4 10.0.0.1 10.0.0.2 1 80\r\n"}},
			{{true, "x"}, {false, "y"}},
			{{true, "\x05\x01\x00"}, {false, "\x05\x00"}},
			{{true, "CONNECT " + secret + "@bank:80 HTTP/1.1\r\n\r\n"}, {false, "HTTP/1.1 200 OK\r\n\r\n"}},
			{{true, "GET / HTTP/1.1\r\nUpgrade: h2c\r\n\r\n"}, {false, "HTTP/1.1 101 Switching Protocols\r\n\r\n"}},
			{{true, "PUT / HTTP/1.1\r\nContent-Length: 150\r\n\r\n"}, {false, "HTTP/1.0 200 OK\r\n\r\n"}},
			{{true, `{"jsonrpc":"2.0","method":"a","params":"`}},
		} {
			expectNoSecret(t, slices.Concat(before, writes))
		}
	}
}

func TestNoHeaderOfMalformedTrafficReachesALabel(t *testing.T) {
	for _, text := range []string{
		"GET http://~:~@bank/ HTTP/1.1\r\n\r\nGET //~@bank/ HTTP/1.1\r\n\r\nCONNECT ~:~@bank:80 HTTP/1.1\r\n\r\n",
		"CONNECT ~:~@bank:80 HTTP/1.1\r\n\r\n",
		"x\nCONNECT ~:~@bank:80 HTTP/1.1\r\n\r\n",
		"GET //~@bank/ HTTP/1.1\r\n\r\n",
		"GET /\r\n~: ~\r\n ~\r\n~ : ~\r\n\r\n",
		"get / http/1.1\n~ ~\n\n",
		"GET / HTTP/1.1\r~: ~\r\r\n",
		"GET /\r~:~ HTTP/1.1\r\n",
		"GET / HTTP/1.1\r\n\r\n~: ~\r\n\r\n",
		"Cookie: ~\r\n~: ~\r\n\r\n",
		"HTTP/1.1 200 OK\r~: ~\r\n\r\n",
		"HTTP/1.1 200 OK\r\n\r\nSet-Cookie: ~\r\n~: ~\r\n\r\n",
		"HTTP/1.1 103 Early Hints\r\nLink: ~\r\n\r\nHTTP/1.1 304 Not Modified\r\nContent-Length: 99\r\n\r\n~: ~\r\n",
		"HTTP/1.1 200 OK\r\nContent-Type: application/grpc-web-text\r\n\r\n~",
		"PUT / HTTP/1.1\r\nContent-Length: -1\r\n\r\n~: ~\r\n",
		"PUT / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\nff;~\r\nabc\r\n0\r\n~: ~\r\n\r\n",
		"PUT / HTTP/1.1\r\nContent-Length: 99\r\n\r\n--part\r\n~: ~\r\n\r\ntext",
	} {
		for _, fromDialer := range []bool{true, false} {
			expectNoSecret(t, []write{{fromDialer, strings.ReplaceAll(text, "~", secret)}})
		}
	}
}

func TestAMalformedResponseToHTTPHasNoExcerpt(t *testing.T) {
	for _, before := range []string{"", "\x00"} {
		expectNoSecret(t, []write{{true, before + "GET / HTTP/1.1\r\n\r\n"}, {false, "200 OK Set-Cookie " + secret}})
	}
}

func TestASplitLosesNoName(t *testing.T) {
	for _, writes := range append(realHTTP(t), rpcTraffic(t, "gob"), rpcTraffic(t, "http"), rpcTraffic(t, "json")) {
		expectNamesAtEverySplit(t, writes)
	}
}

func expectNamesAtEverySplit(t *testing.T, writes []write) {
	whole := withoutFrames(describe(t, writes))
	everySplit(t, writes, func(lines []string) {
		rest := strings.Join(lines, "\n")
		for _, line := range whole {
			name, _, _ := strings.Cut(line, " | ")
			var found bool
			if _, rest, found = strings.Cut(rest, name); !found {
				t.Fatalf("%q is missing from %q", name, lines)
			}
		}
	})
}

func TestDamagedTrafficGetsValidLabelsWithoutHeaders(t *testing.T) {
	random := rand.New(rand.NewPCG(2, 2))
	// One changed byte can make a header's name the first word of a body, or the last request's userinfo a plain query.
	requests := func() []*http.Request {
		all := webRequests()[:4]
		for _, r := range all {
			r.Header.Del("X-" + secret)
		}
		return all
	}
	for _, writes := range [][]write{httpTraffic(t, 1, requests()...), httpTraffic(t, 2, requests()...),
		httpTraffic(t, 2, grpcRequests()...), rpcTraffic(t, "gob"), rpcTraffic(t, "json"), {{true, packedRequest}}} {
		for i, w := range writes {
			for at := range len(w.data) {
				for _, change := range []string{"", "9", "\n", "\x00", string([]byte{byte(random.Uint32())})} {
					damaged := slices.Clone(writes)
					damaged[i].data = w.data[:at] + change + w.data[at+1:]
					if lines := describe(t, damaged); strings.Contains(strings.Join(lines, ""), secret[:2]) {
						t.Fatalf("a header of %q reached a label: %q", damaged[i].data, lines)
					}
				}
			}
		}
	}
}
