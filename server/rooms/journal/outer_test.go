package journal

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"log/slog"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"quorumlab/server/servertest/cluster/clustertest"

	"github.com/nats-io/jwt/v2"
	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nkeys"
)

func TestJournalsOfOneOuterServerShareTheirLogsAndOutliveItsRestart(t *testing.T) {
	t.Parallel()
	o := outer(t)
	s := serve(t, o)
	journals := [2]*Journal{open(t, Config{URL: s.ClientURL()}), open(t, Config{URL: s.ClientURL()})}
	appendThrough(t, journals, func() {
		s.Shutdown()
		s.WaitForShutdown()
		serve(t, o)
	})
}

func TestALogOutlivesTheServerThatLeadsItsCluster(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("the servers take 5 s to agree that they are a cluster")
	}
	servers, urls := together(t, 0)
	journals := [2]*Journal{open(t, Config{URL: urls, Replicas: 3}), open(t, Config{URL: urls, Replicas: 3})}
	appendThrough(t, journals, func() {
		s, err := journals[0].stream.Stream(t.Context(), streamName)
		if err != nil {
			t.Error(err)
			return
		}
		servers[s.CachedInfo().Cluster.Leader].Shutdown()
	})
}

func TestAnOuterServerIsSpokenToInPrivateAndItsRefusalEndsTheWait(t *testing.T) {
	t.Parallel()
	web := httptest.NewTLSServer(nil) // for its certificate, which vouches for itself
	defer web.Close()
	o := outer(t)
	o.Username, o.Password = "quorumlab", "right"
	o.TLSConfig = &tls.Config{Certificates: web.TLS.Certificates}
	address := serve(t, o).Addr().String()
	ca := filepath.Join(t.TempDir(), "ca.pem")
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: web.Certificate().Raw})
	if err := os.WriteFile(ca, certificate, 0o600); err != nil {
		t.Fatal(err)
	}

	j := open(t, Config{URL: "tls://quorumlab:right@" + address, CA: ca})
	mustAppend(t, j, "a", entry("in private"))
	_, err := Open(t.Context(), Config{URL: "tls://quorumlab:wrong@" + address, CA: ca, Log: j.Log})
	if !errors.Is(err, nats.ErrAuthorization) {
		t.Errorf("with a wrong password: %v", err)
	}
}

func TestAnOuterServerKnowsUsByCredentialsAndByACertificate(t *testing.T) {
	t.Parallel()
	web := httptest.NewTLSServer(nil) // for its certificate, which vouches for itself
	defer web.Close()
	dir := t.TempDir()
	write := func(name string, text []byte) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, text, 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	own := web.TLS.Certificates[0]
	private, err := x509.MarshalPKCS8PrivateKey(own.PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	certificate := write("cert.pem", pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: own.Certificate[0]}))
	key := write("key.pem", pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}))

	o := outer(t)
	creds := write("user.creds", credentials(t, o)(time.Now().Add(time.Hour)))
	vouched := x509.NewCertPool()
	vouched.AddCert(web.Certificate())
	o.TLSConfig = &tls.Config{Certificates: []tls.Certificate{own}, ClientAuth: tls.RequireAnyClientCert}
	c := Config{URL: "tls://" + serve(t, o).Addr().String(), CA: certificate, Cert: certificate, Key: key, Creds: creds}
	mustAppend(t, open(t, c), "a", entry("in private"))
	c.Log = slog.New(slog.DiscardHandler)
	for what, without := range map[string]Config{
		"credentials":   {URL: c.URL, CA: c.CA, Cert: c.Cert, Key: c.Key, Log: c.Log},
		"a certificate": {URL: c.URL, CA: c.CA, Creds: c.Creds, Log: c.Log},
	} {
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
		if j, err := Open(ctx, without); err == nil {
			j.Close()
			t.Errorf("the server lets in who has not %s", what)
		}
		cancel()
	}
}

// credentials makes a server ask for them, and returns what issues those that open it until a time.
func credentials(t *testing.T, o *server.Options) (issue func(until time.Time) []byte) {
	t.Helper()
	pair := func(make func() (nkeys.KeyPair, error)) (nkeys.KeyPair, string) {
		k, err := make()
		if err != nil {
			t.Fatal(err)
		}
		public, err := k.PublicKey()
		if err != nil {
			t.Fatal(err)
		}
		return k, public
	}
	signed := func(text string, err error) string {
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	operator, operatorName := pair(nkeys.CreateOperator)
	account, accountName := pair(nkeys.CreateAccount)
	_, systemName := pair(nkeys.CreateAccount)
	user, userName := pair(nkeys.CreateUser)
	claims := jwt.NewAccountClaims(accountName)
	claims.Limits.JetStreamLimits = jwt.JetStreamLimits{MemoryStorage: -1, DiskStorage: -1, Streams: -1, Consumer: -1}
	accounts := &server.MemAccResolver{}
	for name, text := range map[string]string{
		accountName: signed(claims.Encode(operator)), systemName: signed(jwt.NewAccountClaims(systemName).Encode(operator)),
	} {
		if err := accounts.Store(name, text); err != nil {
			t.Fatal(err)
		}
	}
	o.TrustedOperators, o.SystemAccount, o.AccountResolver = []*jwt.OperatorClaims{jwt.NewOperatorClaims(operatorName)}, systemName, accounts
	seed, err := user.Seed()
	if err != nil {
		t.Fatal(err)
	}
	return func(until time.Time) []byte {
		claims := jwt.NewUserClaims(userName)
		claims.Expires = until.Unix()
		text, err := jwt.FormatUserConfig(signed(claims.Encode(account)), seed)
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
}

// appendThrough appends through both journals, breaks something halfway, and checks that the followers at both get the
// same, each entry once.
func appendThrough(t *testing.T, journals [2]*Journal, breakIt func()) {
	t.Helper()
	const each = 300
	var work sync.WaitGroup
	halfway := make(chan bool, len(journals))
	logs := [2][]Entry{}
	for i, j := range journals {
		work.Go(func() { logs[i] = follow(t, j, "a", 2*each) })
		work.Go(func() {
			for k := range each {
				if k == each/2 {
					halfway <- true
				}
				mustAppend(t, j, "a", entry("%d.%d", i, k))
			}
		})
	}
	<-halfway
	breakIt()
	work.Wait()
	same(t, logs[0], logs[1])
	different := map[string]bool{}
	for _, e := range logs[0] {
		different[string(e.Body)] = true
	}
	if len(logs[0]) != 2*each || len(different) != 2*each {
		t.Errorf("%d entries, %d different: expected %d", len(logs[0]), len(different), 2*each)
	}
}

// outer is a server that is no part of a journal.
func outer(t testing.TB) *server.Options {
	return &server.Options{
		Host: "127.0.0.1", Port: freePort(t), JetStream: true, StoreDir: t.TempDir(), SyncAlways: true, NoSigs: true, NoLog: true,
	}
}

func freePort(t testing.TB) int {
	return int(netip.MustParseAddrPort(clustertest.FreeAddress(t)).Port())
}

func serve(t testing.TB, o *server.Options) *server.Server {
	t.Helper()
	s, err := server.NewServer(o.Clone())
	if err != nil {
		t.Fatal(err)
	}
	s.Start()
	t.Cleanup(func() { s.Shutdown(); s.WaitForShutdown() })
	if !s.ReadyForConnections(5 * time.Second) {
		t.Fatal("the outer server did not start")
	}
	return s
}

// together starts three servers that know each other, and returns them by name, and where they listen. maxStore limits each, unless it is 0.
func together(t *testing.T, maxStore int64) (servers map[string]*server.Server, urls string) {
	t.Helper()
	var routes []*url.URL
	var ports [3]int
	for i := range ports {
		ports[i] = freePort(t) // each must know the others' ports before they listen
		routes = append(routes, &url.URL{Scheme: "nats", Host: fmt.Sprint("127.0.0.1:", ports[i])})
	}
	servers = map[string]*server.Server{}
	var listen []string
	for i, port := range ports {
		o := outer(t)
		o.ServerName, o.Routes, o.JetStreamMaxStore = fmt.Sprint("s", i), routes, maxStore
		o.Cluster = server.ClusterOpts{Name: "c", Host: "127.0.0.1", Port: port}
		s := serve(t, o)
		servers[s.Name()] = s
		listen = append(listen, s.ClientURL())
	}
	return servers, strings.Join(listen, ",")
}
