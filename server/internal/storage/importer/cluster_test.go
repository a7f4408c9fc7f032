package importer

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/server/internal/storage/natsfiles"
	"quorumlab/server/internal/storage/pgtest"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/servertest/cluster/clustertest"
)

const natsConfig = `
server_name: n%d
listen: %q
jetstream { store_dir: %q }
cluster { name: c, listen: %q, routes: ["nats://%s"] }
tls { cert_file: %q, key_file: %q, ca_file: %[6]q, verify: true }
accounts {
	LAB { jetstream: enabled, users: [{user: lab, password: secret}] }
	OTHER { jetstream: enabled, users: [{user: other, password: secret}] }
}
`

// certify writes one certificate that is its own authority, for servers and clients alike.
func certify(t *testing.T) (cert, key string) {
	public, private, err := ed25519.GenerateKey(nil)
	must(t, err)
	template := &x509.Certificate{
		NotAfter: time.Now().Add(time.Hour), IsCA: true, BasicConstraintsValid: true, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
	}
	certBytes, errCert := x509.CreateCertificate(rand.Reader, template, template, public, private)
	keyBytes, errKey := x509.MarshalPKCS8PrivateKey(private)
	cert, key = filepath.Join(t.TempDir(), "cert.pem"), filepath.Join(t.TempDir(), "key.pem")
	must(t, errors.Join(errCert, errKey,
		os.WriteFile(cert, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certBytes}), 0o600),
		os.WriteFile(key, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: keyBytes}), 0o600)))
	return cert, key
}

// startCluster runs three NATS servers, and returns how the account LAB reaches the first.
func startCluster(t *testing.T) Cluster {
	program := "nats-server"
	if _, err := prereq.LookPath(program); err != nil {
		program = "/usr/sbin/nats-server" // Debian's, which is not on a user's PATH
	}
	prereq.Require(t, prereq.Program(program, "nats-server"))
	cert, key := certify(t)
	var clients, routes []string
	for range 3 {
		clients, routes = append(clients, clustertest.FreeAddress(t)), append(routes, clustertest.FreeAddress(t))
	}
	for i := range 3 {
		dir := t.TempDir()
		config := filepath.Join(dir, "nats.conf")
		must(t, os.WriteFile(config, fmt.Appendf(nil, natsConfig, i, clients[i], dir, routes[i], routes[(i+1)%3], cert, key), 0o600))
		server := exec.CommandContext(t.Context(), program, "-c", config)
		must(t, server.Start())
		t.Cleanup(func() { _ = server.Wait() }) // the context has killed it
	}
	return Cluster{URL: "nats://lab:secret@" + clients[0], CA: cert, Cert: cert, Key: key}
}

func eventually(t *testing.T, try func(context.Context) error) {
	t.Helper()
	for began := time.Now(); ; time.Sleep(50 * time.Millisecond) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		err := try(ctx)
		cancel()
		if err == nil || time.Since(began) > time.Minute {
			must(t, err)
			return
		}
	}
}

// fill creates the streams with three replicas, and publishes a source's messages.
func fill(t *testing.T, conn *nats.Conn, from ...source) jetstream.JetStream {
	js, err := jetstream.New(conn)
	must(t, err)
	for stream, subjects := range map[string][]string{
		natsfiles.Logs: {"ql.r.*", "ql.v.*.*.*"}, natsfiles.Rooms: {"$KV.ql-rooms.>"},
		natsfiles.Coursework: {"$KV.ql-coursework.>"}, natsfiles.Builds: {"$O.ql-builds.>"},
	} {
		eventually(t, func(ctx context.Context) error {
			_, err := js.CreateStream(ctx, jetstream.StreamConfig{Name: stream, Subjects: subjects, Replicas: 3, AllowDirect: true})
			return err
		})
		for _, source := range from {
			must(t, source.Read(t.Context(), stream, ">", func(m natsfiles.Message) error {
				message := &nats.Msg{Subject: m.Subject, Data: m.Data, Header: nats.Header{jetstream.MsgIDHeader: {rand.Text()}}}
				if m.Marker {
					message.Header.Set(natsfiles.MarkerHeader, "DEL")
				}
				eventually(t, func(ctx context.Context) error {
					_, err := js.PublishMsg(ctx, message)
					return err
				})
				return nil
			}))
		}
	}
	return js
}

// interrupted is a connection that runs a function when the copy reaches the builds.
type interrupted struct {
	*nats.Conn
	meanwhile func()
}

func (c interrupted) RequestWithContext(ctx context.Context, subject string, data []byte) (*nats.Msg, error) {
	if strings.HasSuffix(subject, "GET."+natsfiles.Builds) {
		c.meanwhile()
	}
	return c.Conn.RequestWithContext(ctx, subject, data)
}

func TestAClusterIsCopiedWholeOnceNoServerUsesIt(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	var conn *nats.Conn
	eventually(t, func(context.Context) (err error) {
		conn, err = c.connect()
		return err
	})
	defer conn.Close()
	dir, written := unpack(t, "stopped")
	files, err := natsfiles.Open(dir)
	must(t, err)
	js := fill(t, conn, files, buildMessages("engines", "abcd", "ab", "cd"))
	j := open(t, journal.Config{Dir: t.TempDir()})

	for want, wrong := range map[string]Cluster{
		"has no stream QL":   {URL: strings.Replace(c.URL, "lab", "other", 1), CA: c.CA, Cert: c.Cert, Key: c.Key},
		"connecting to NATS": {URL: c.URL, CA: c.CA},
	} {
		if _, err := FromCluster(t.Context(), j, wrong); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "secret") {
			t.Errorf("got %v, want %q", err, want)
		}
	}

	idleServer, err := conn.SubscribeSync("ql.live.>")
	must(t, errors.Join(err, conn.Flush()))
	if _, err := FromCluster(t.Context(), j, c); !errors.Is(err, errInUse) {
		t.Errorf("with an idle server: %v", err)
	}
	must(t, errors.Join(idleServer.Unsubscribe(), conn.Flush()))

	write := sync.OnceFunc(func() {
		_, err := js.Publish(t.Context(), roomDocuments+"new.record", []byte("{}"))
		must(t, err)
		written["rooms/new/record"] = "{}"
	})
	if _, err := (&leaders{conn: interrupted{conn, write}}).copyTo(t.Context(), j); !errors.Is(err, errInUse) {
		t.Errorf("with a write during the copy: %v", err)
	}

	copyInto := func(t *testing.T, j *journal.Journal) {
		damage, err := FromCluster(t.Context(), j, c)
		must(t, err)
		if build, err := j.Build(t.Context(), "engines"); string(build) != "abcd" || len(damage) > 0 {
			t.Errorf("got the build %q (%v), and the damage %q", build, err, damage)
		}
		expectDocuments(t, j, written)
	}
	copyInto(t, j)
	j.Close()
	stored(t, j.Dir).expect(t, written)
	t.Run("PostgreSQL", func(t *testing.T) { copyInto(t, open(t, journal.Config{URL: pgtest.URL(t)})) })
}
