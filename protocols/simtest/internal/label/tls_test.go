package label

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"
)

// certificate returns a self-signed certificate for "bank", and a pool that trusts it. A synctest starts in 2000.
func certificate(t *testing.T, fromYear int) ([]tls.Certificate, *x509.CertPool) {
	public, private, _ := ed25519.GenerateKey(nil)
	template := &x509.Certificate{DNSNames: []string{"bank"}, NotBefore: time.Date(fromYear, 1, 1, 0, 0, 0, 0, time.UTC),
		NotAfter: time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}
	leaf, _ := x509.ParseCertificate(der)
	pool := x509.NewCertPool()
	pool.AddCert(leaf)
	return []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: private}}, pool
}

func tlsConfigs(t *testing.T, version uint16) (client, server *tls.Config) {
	client = &tls.Config{ServerName: "bank", MaxVersion: version, CurvePreferences: []tls.CurveID{tls.X25519}}
	server = &tls.Config{}
	server.Certificates, client.RootCAs = certificate(t, 1999)
	return client, server
}

func requireClientCertificate(t *testing.T, client, server *tls.Config) {
	server.ClientAuth = tls.RequireAndVerifyClientCert
	client.Certificates, server.ClientCAs = certificate(t, 1999)
}

// httpsTraffic sends one request, and then closes the connection.
func httpsTraffic(t *testing.T, version int, client, server *tls.Config) []write {
	var protocols http.Protocols
	protocols.SetHTTP1(version == 1)
	protocols.SetHTTP2(version == 2)
	return capture(t, func(t *testing.T, conn net.Conn) {
		conns := &oneConn{conn}
		transport := http.Transport{Protocols: &protocols, TLSClientConfig: client,
			DialContext: func(context.Context, string, string) (net.Conn, error) { return conns.Accept() }}
		r, _ := http.NewRequest("GET", "https://bank/", nil)
		if response, err := transport.RoundTrip(r); err == nil {
			io.Copy(io.Discard, response.Body)
			response.Body.Close()
			if response.ProtoMajor != version {
				t.Errorf("the response is %s", response.Proto)
			}
		}
		time.Sleep(5 * time.Second)
		transport.CloseIdleConnections()
	}, func(conn net.Conn) {
		s := http.Server{Protocols: &protocols, TLSConfig: server, Handler: http.HandlerFunc(site),
			ErrorLog: log.New(io.Discard, "", 0)}
		s.ServeTLS(&oneConn{conn}, "", "")
	})
}

// records puts each TLS record in a separate message.
func records(writes []write) (cut []write) {
	for _, w := range writes {
		for rest := w.data; rest != ""; {
			n := recordHeaderSize + int(rest[3])<<8 + int(rest[4])
			cut, rest = append(cut, write{w.fromDialer, rest[:n]}), rest[n:]
		}
	}
	return cut
}

// outline returns the distinct roles and names of each end's messages, in order, after the handshake that must be first.
func outline(t *testing.T, writes []write) (client, server string) {
	names := map[bool][]string{}
	for i, line := range describe(t, writes) {
		name, _, _ := strings.Cut(line, " | ")
		names[writes[i].fromDialer] = append(names[writes[i].fromDialer], name)
	}
	join := func(names []string) string {
		return strings.NewReplacer("control: TLS handshake", "handshake", "control: TLS close", "close",
			"error: TLS alert", "ALERT", ": TLS data", "").Replace(strings.Join(slices.Compact(names), " "))
	}
	return join(names[true]), join(names[false])
}

func TestTLSRolesTellWhetherTheHandshakeFailed(t *testing.T) {
	type ends struct{ client, server string }
	good := ends{"handshake request close", "handshake response close"}
	clientRejects, serverRejects := ends{"handshake ALERT", "handshake"}, ends{"handshake", "handshake ALERT"}
	serverRejectsLate := ends{"handshake request close", "handshake ALERT"}
	for _, c := range []struct {
		name         string
		change       func(client, server *tls.Config)
		tls12, tls13 ends
	}{
		{"good", func(_, _ *tls.Config) {}, good, good},
		{"session tickets", func(client, _ *tls.Config) {
			client.ClientSessionCache = tls.NewLRUClientSessionCache(1)
		}, good, good},
		{"hello retry", func(client, server *tls.Config) {
			client.CurvePreferences = []tls.CurveID{tls.X25519, tls.CurveP256}
			server.CurvePreferences = []tls.CurveID{tls.CurveP256}
		}, good, good},
		{"client certificate", func(client, server *tls.Config) { requireClientCertificate(t, client, server) }, good, good},
		{"not yet valid", func(client, server *tls.Config) {
			server.Certificates, client.RootCAs = certificate(t, 2020)
		}, clientRejects, clientRejects},
		{"unknown authority", func(client, _ *tls.Config) {
			client.RootCAs = x509.NewCertPool()
		}, clientRejects, clientRejects},
		{"rejected client certificate", func(client, server *tls.Config) {
			requireClientCertificate(t, client, server)
			client.Certificates, server.ClientCAs = certificate(t, 2020)
		}, serverRejects, serverRejectsLate},
		{"missing client certificate", func(_, server *tls.Config) {
			server.ClientAuth = tls.RequireAnyClientCert
		}, serverRejects, serverRejectsLate},
		{"no common curve", func(_, server *tls.Config) {
			server.CurvePreferences = []tls.CurveID{tls.CurveP521}
		}, ends{"handshake", "ALERT"}, ends{"handshake", "ALERT"}},
	} {
		for version, want := range map[uint16]ends{tls.VersionTLS12: c.tls12, tls.VersionTLS13: c.tls13} {
			for _, httpVersion := range []int{1, 2} {
				t.Run(fmt.Sprint(c.name, ", ", tls.VersionName(version), ", HTTP ", httpVersion), func(t *testing.T) {
					client, server := tlsConfigs(t, version)
					c.change(client, server)
					writes := httpsTraffic(t, httpVersion, client, server)
					if client, server := outline(t, records(writes)); (ends{client, server}) != want {
						t.Errorf("got %q and %q, want %q", client, server, want)
					}
					expectRolesAtAnySplit(t, writes)
				})
			}
		}
	}
}

// expectRolesAtAnySplit checks that whole flights and single bytes lead to the same verdict as records do.
func expectRolesAtAnySplit(t *testing.T, writes []write) {
	verdict := func(writes []write) (found [3]bool) {
		client, server := outline(t, writes)
		for i, word := range []string{"ALERT", "request", "response"} {
			found[i] = strings.Contains(client+server, word)
		}
		return found
	}
	const signatureSize = recordHeaderSize + 1 // TLS can't be recognized from less
	rest := slices.Concat([]write{{true, writes[0].data[signatureSize:]}}, writes[1:])
	bytewise := append([]write{{true, writes[0].data[:signatureSize]}}, pieces(rest, func() int { return 1 })...)
	if want := verdict(records(writes)); verdict(writes) != want || verdict(bytewise) != want {
		t.Errorf("flights have %v and bytes %v, but records have %v", verdict(writes), verdict(bytewise), want)
	}
}

// A labeler labels each Write of one end, with its stack.
type labeler struct {
	tap
	conn  *Conn
	names *[]string
}

func (l labeler) Write(data []byte) (int, error) {
	l.mu.Lock()
	var stack []uintptr
	if l.conn.NeedsStack(l.dialer) {
		stack = make([]uintptr, 32)
		stack = stack[:runtime.Callers(2, stack)]
	}
	if role := l.conn.Describe(l.dialer, data, stack).Role; !l.dialer {
		*l.names = append(*l.names, string(role))
	}
	l.mu.Unlock()
	return l.tap.Write(data)
}

func TestTLS13TellsApartWhatFollowsAClientCertificate(t *testing.T) {
	for _, c := range []struct {
		name   string
		change func(client, server *tls.Config)
		reply  string
		want   string // the roles of the server's writes
	}{
		{"close_notify", func(_, _ *tls.Config) {}, "", "control control"},
		{"two bytes of data", func(_, _ *tls.Config) {}, "ok", "control response control"},
		{"long data", func(_, _ *tls.Config) {}, strings.Repeat("x", 1000), "control response control"},
		{"alert", func(_, server *tls.Config) { server.ClientCAs = x509.NewCertPool() }, "ok", "control error"},
		{"session ticket", func(client, _ *tls.Config) {
			client.ClientSessionCache = tls.NewLRUClientSessionCache(1)
		}, "done", "control control response control"},
	} {
		client, server := tlsConfigs(t, tls.VersionTLS13)
		requireClientCertificate(t, client, server)
		c.change(client, server)
		var labels Conn
		var roles []string
		capture(t, func(_ *testing.T, conn net.Conn) {
			conn = tls.Client(labeler{conn.(tap), &labels, &roles}, client)
			io.WriteString(conn, "request")
			io.Copy(io.Discard, conn)
		}, func(conn net.Conn) {
			conn = tls.Server(labeler{conn.(tap), &labels, &roles}, server)
			io.WriteString(conn, c.reply)
			conn.Close()
		})
		if got := strings.Join(roles, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestAResumedTLSSessionReadsLikeANewOne(t *testing.T) {
	for _, version := range []uint16{tls.VersionTLS12, tls.VersionTLS13} {
		client, server := tlsConfigs(t, version)
		requireClientCertificate(t, client, server)
		client.ClientSessionCache = tls.NewLRUClientSessionCache(1)
		server.SetSessionTicketKeys([][32]byte{{1}})
		var resumed bool
		client.VerifyConnection = func(state tls.ConnectionState) error {
			resumed = state.DidResume
			return nil
		}
		for range 2 {
			client, server := outline(t, records(httpsTraffic(t, 1, client, server)))
			expect(t, []string{client, server}, "handshake request close", "handshake response close")
		}
		if !resumed {
			t.Errorf("%s did not resume", tls.VersionName(version))
		}
	}
}

func TestAPlainTLSAlertSaysWhy(t *testing.T) {
	client, server := tlsConfigs(t, tls.VersionTLS12)
	client.RootCAs = x509.NewCertPool()
	expect(t, describe(t, httpsTraffic(t, 1, client, server)),
		"control: TLS handshake", "control: TLS handshake", "error: TLS alert | bad certificate")
}
