package label

import (
	"bufio"
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"encoding/gob"
	"errors"
	"io"
	"net"
	"net/http"
	"net/rpc"
	"net/rpc/jsonrpc"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// secret is in every header, trailer and userinfo of the test traffic. Nothing else there has its character, so a
// label that has a single byte of it is caught.
const secret = "~~~~~~~~"

type write struct {
	fromDialer bool
	data       string
}

// A tap records one end of a connection, and joins consecutive writes.
type tap struct {
	net.Conn
	dialer bool
	mu     *sync.Mutex
	writes *[]write
}

func (t tap) Write(data []byte) (int, error) {
	t.mu.Lock()
	if last := len(*t.writes) - 1; last >= 0 && (*t.writes)[last].fromDialer == t.dialer {
		(*t.writes)[last].data += string(data)
	} else {
		*t.writes = append(*t.writes, write{t.dialer, string(data)})
	}
	t.mu.Unlock()
	return t.Conn.Write(data)
}

// relay delivers what has been written once a second, so that the two ends take turns as they do in a simulation.
func relay(to, from net.Conn, offset time.Duration) {
	queue := make(chan []byte, 1000)
	go func() {
		defer close(queue)
		for buffer := make([]byte, 1<<16); ; {
			n, err := from.Read(buffer)
			if err != nil {
				return
			}
			queue <- bytes.Clone(buffer[:n])
		}
	}()
	defer to.Close()
	for data := range queue {
		time.Sleep(time.Until(time.Now().Add(-offset).Truncate(time.Second).Add(time.Second + offset)))
		for len(queue) > 0 {
			data = append(data, <-queue...)
		}
		to.Write(data)
	}
}

// capture returns what a real client and server write to each other.
func capture(t *testing.T, client func(*testing.T, net.Conn), server func(net.Conn)) (writes []write) {
	synctest.Test(t, func(t *testing.T) {
		dialer, a := net.Pipe()
		listener, b := net.Pipe()
		go relay(b, a, time.Second/4)
		go relay(a, b, time.Second/2)
		var mu sync.Mutex
		time.AfterFunc(time.Millisecond, func() { server(tap{listener, false, &mu, &writes}) })
		client(t, tap{dialer, true, &mu, &writes})
		time.Sleep(time.Minute)
		dialer.Close()
		time.Sleep(time.Minute)
		listener.Close()
	})
	return writes
}

type oneConn struct{ conn net.Conn }

func (*oneConn) Close() error   { return nil }
func (*oneConn) Addr() net.Addr { return &net.TCPAddr{} }
func (l *oneConn) Accept() (conn net.Conn, err error) {
	if conn, l.conn = l.conn, nil; conn == nil {
		return nil, net.ErrClosed
	}
	return conn, nil
}

func site(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	w.Header().Set("Set-Cookie", secret)
	switch r.URL.Path {
	case "/stream":
		io.WriteString(w, "one ")
		w.(http.Flusher).Flush()
		time.Sleep(3 * time.Second)
		io.WriteString(w, "two")
		w.Header().Set(http.TrailerPrefix+"X-Sum", secret)
	case "/busy":
		http.Error(w, "raft: not the leader", http.StatusServiceUnavailable)
	case "/shop.v1.Bank/Charge", "/shop.v1.Bank/Refund":
		w.Header().Set("Content-Type", "application/grpc")
		w.Header().Set(http.TrailerPrefix+"Grpc-Message", secret)
		if w.Header().Set(http.TrailerPrefix+"Grpc-Status", "14"); len(body) > 5 {
			w.Header().Set(http.TrailerPrefix+"Grpc-Status", "0")
			io.WriteString(w, "\x00\x00\x00\x00\x02\x08\x01")
		}
	default:
		io.WriteString(w, "done")
	}
}

func request(method, path, body string, header ...string) *http.Request {
	r, _ := http.NewRequest(method, "http://bank"+path, strings.NewReader(body))
	r.Header.Set("Authorization", secret)
	if r.Header.Set("X-"+secret, secret); len(header) > 0 {
		r.Header.Set(header[0], header[1])
	}
	return r
}

func webRequests() []*http.Request {
	chunked := request("PUT", "/stream", "abc")
	chunked.ContentLength, chunked.Trailer = -1, http.Header{"X-Sum": {secret}}
	return []*http.Request{
		request("POST", "/charge?order=7", "{\n  \"price\": \"20 €\"\n}"),
		request("HEAD", "/", ""),
		request("PUT", "/wait", "late", "Expect", "100-continue"),
		chunked,
		request("GET", "/busy?next=http://"+secret+":"+secret+"@kv2/x", ""),
	}
}

func grpcRequests() []*http.Request {
	const charge = "\x00\x00\x00\x00\x16" + "\x0a\x07order-7" + "\x10\xac\x02" + "\x1a\x03\x0a\x01x" + "\x25\x00\x00\xc0\x3f"
	return []*http.Request{
		request("POST", "/shop.v1.Bank/Charge", charge, "Content-Type", "application/grpc"),
		request("POST", "/shop.v1.Bank/Refund", "\x00\x00\x00\x00\x00", "Content-Type", "application/grpc+proto"),
	}
}

func httpTraffic(t *testing.T, version int, requests ...*http.Request) []write {
	var protocols http.Protocols
	protocols.SetHTTP1(version == 1)
	protocols.SetUnencryptedHTTP2(version == 2)
	return capture(t, func(t *testing.T, conn net.Conn) {
		transport := http.Transport{Protocols: &protocols, ExpectContinueTimeout: time.Minute,
			DialContext: func(context.Context, string, string) (net.Conn, error) { return conn, nil }}
		for _, r := range requests {
			response, err := transport.RoundTrip(r)
			if err != nil {
				t.Fatal(err)
			}
			io.Copy(io.Discard, response.Body)
			response.Body.Close()
		}
	}, func(conn net.Conn) {
		(&http.Server{Protocols: &protocols, Handler: http.HandlerFunc(site)}).Serve(&oneConn{conn})
	})
}

type (
	Log   struct{}
	Put   struct{ Key, Value string }
	Entry struct{ Command any }
	Args  struct {
		Term    int
		Entries []Entry
	}
	Reply struct{ Success bool }
)

func (Log) Append(Args, *Reply) error { return nil }
func (Log) Get(string, *int) error    { return errors.New("no such key") }

func rpcTraffic(t *testing.T, transport string) []write {
	gob.Register(Put{})
	server := rpc.NewServer()
	server.Register(Log{})
	return capture(t, func(_ *testing.T, conn net.Conn) {
		newClient := rpc.NewClient
		switch transport {
		case "json":
			newClient = jsonrpc.NewClient
		case "http": // as rpc.DialHTTP does
			io.WriteString(conn, "CONNECT "+rpc.DefaultRPCPath+" HTTP/1.0\n\n")
			http.ReadResponse(bufio.NewReader(conn), &http.Request{Method: "CONNECT"})
		}
		client := newClient(conn)
		client.Call("Log.Append", Args{-300, []Entry{{Put{"x", "1"}}, {7}}}, &Reply{})
		client.Call("Log.Get", "y", new(int))
	}, func(conn net.Conn) {
		switch transport {
		case "json":
			server.ServeCodec(jsonrpc.NewServerCodec(conn))
		case "http":
			http.Serve(&oneConn{conn}, server)
		default:
			server.ServeConn(conn)
		}
	})
}

func tlsTraffic(t *testing.T) []write {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	der, err := x509.CreateCertificate(strings.NewReader(strings.Repeat("1", 64)), &x509.Certificate{}, &x509.Certificate{},
		key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}
	config := &tls.Config{InsecureSkipVerify: true, CurvePreferences: []tls.CurveID{tls.X25519},
		Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}}
	return capture(t, func(_ *testing.T, conn net.Conn) {
		conn = tls.Client(conn, config)
		io.WriteString(conn, secret)
		io.CopyN(io.Discard, conn, int64(len(secret)))
	}, func(conn net.Conn) {
		conn = tls.Server(conn, config)
		io.CopyN(conn, conn, int64(len(secret)))
	})
}
