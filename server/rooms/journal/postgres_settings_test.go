package journal

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/server/internal/storage/pgtest"
	"quorumlab/server/servertest/cluster/clustertest"
)

// wantRefused fails unless opening a URL ends with an error that has those words, and without the password "hunter2" or a part of it.
func wantRefused(t *testing.T, url string, words ...string) {
	t.Helper()
	_, log, err := tryURL(t, url)
	if err == nil || errors.Is(err, ErrAway) {
		t.Errorf("%s: got %v, want a refusal", url, err)
		return
	}
	for _, want := range words {
		if !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the error lacks %q: %v", url, want, err)
		}
	}
	if strings.Contains(err.Error(), "hunter2") || log.count("hunter2") > 0 {
		t.Errorf("%s: the password is in the log or in the error: %v", url, err)
	}
}

func TestSettingsThatLoseWritesAreRefusedWhereverTheyAreSet(t *testing.T) {
	t.Parallel()
	server := pgtest.Server(t)
	url := server.URL("postgres")
	set := func(name, value string) { t.Helper(); must(t, server.Set(t.Context(), name, value)) }
	running := open(t, Config{URL: url})
	for _, name := range []string{"fsync", "full_page_writes", "synchronous_commit"} {
		set(name, "off")
		wantRefused(t, url, name+" = off", "set "+name+" = on")
		if err := running.Rooms().Put(soon(t, 300*time.Millisecond), "a", "note", nil); !errors.Is(err, ErrAway) {
			t.Errorf("a running server's write with %s off: %v", name, err)
		}
		until(t, "Health names "+name, func() bool { err := running.Health(); return err != nil && strings.Contains(err.Error(), name) })
		set(name, "on")
		untilHealth(t, running, nil)
	}
	running.Close()

	wantRefused(t, url+"&synchronous_commit=off", "synchronous_commit = off", "the URL")
	wantRefused(t, url+"&options=-c%20synchronous_commit%3Doff", "synchronous_commit = off")
	for _, scope := range []string{"ALTER ROLE quorumlab", "ALTER DATABASE postgres"} {
		pgtest.Exec(t, url, scope+" SET synchronous_commit = off")
		wantRefused(t, url, "synchronous_commit = off", "ALTER ROLE or ALTER DATABASE")
		pgtest.Exec(t, url, scope+" RESET ALL")
	}

	local := url + "&synchronous_commit=local"
	open(t, Config{URL: local}).Close() // without a standby it is the same as on
	set("synchronous_standby_names", "*")
	wantRefused(t, local, "synchronous_commit = local", "failover")
}

func TestAMistakeInTheURLIsExplainedWithoutThePassword(t *testing.T) {
	t.Parallel()
	server := pgtest.Server(t)
	pgtest.Exec(t, server.URL("postgres"), `CREATE ROLE teacher LOGIN PASSWORD 'hunter2'`)
	at := "@" + server.Addr
	right := "postgres://teacher:hunter2" + at
	for url, want := range map[string]string{
		"postgres://teacher:hunter22" + at + "/postgres":          "check the user and the password",
		"postgres://nobody:hunter2" + at + "/postgres":            "check the user and the password",
		"postgres://teacher" + at + "/postgres?password=hunter22": "check the user and the password",
		right + "," + clustertest.FreeAddress(t) + "/missing":     "createdb",
		right + "/postgres":                                                   "make the user the owner",
		right + "/postgres?ssl_mode=disable":                                  `"ssl_mode"`,
		right + "/postgres?sslmode=yes":                                       "expected postgres://",
		right + "/postgres?sslmode=require":                                   "ssl = on",
		right + "/postgres?sslmode=verify-full&sslrootcert=missing.pem":       "missing.pem",
		"postgres://teacher:hunter2@127.0.0.1:port/postgres":                  "expected postgres://",
		"postgres://teacher:hunter2%zz" + at + "/postgres":                    "percent-encoded",
		"postgres://teacher:1/hunter2" + at + "/postgres":                     "percent-encoded",
		"postgres://teacher:x@hunter2" + at + "/postgres":                     "percent-encoded",
		"nats://teacher:hunter2" + at:                                         "expected postgres://",
		"teacher:hunter2" + at:                                                "expected postgres://",
		"host=127.0.0.1 user=teacher password=hunter2 dbname=postgres port=x": "expected postgres://",
	} {
		wantRefused(t, url, want)
	}

	pgtest.Exec(t, server.URL("postgres"), `CREATE TABLE records ()`)
	wantRefused(t, server.URL("postgres"), "a database of its own")
	pgtest.Exec(t, server.URL("postgres"), `CREATE TABLE store AS SELECT 2 AS format, 0 AS commits`)
	wantRefused(t, server.URL("postgres"), "upgrade quorumlab")
}

func TestOpenSaysWhyItWaitsForAServerThatIsDown(t *testing.T) {
	t.Parallel()
	addr, log := clustertest.FreeAddress(t), new(transcript)
	_, err := Open(soon(t, time.Second), Config{URL: "postgres://teacher:hunter2@" + addr + "/quorumlab", Log: log.logger()})
	if !errors.Is(err, ErrAway) || log.count("connection refused") == 0 || log.count("\n") != 1 ||
		log.count("hunter2") > 0 || strings.Contains(err.Error(), "hunter2") {
		t.Errorf("got %v, and the log %s", err, &log.text)
	}
}

func TestARenewedPasswordFileTakesEffectWithoutARestart(t *testing.T) {
	t.Parallel()
	gated, direct, gate := pgtest.Gated(t)
	role, file := "role_"+strings.ToLower(rand.Text()), filepath.Join(t.TempDir(), "pgpass")
	pgtest.Exec(t, direct, "CREATE ROLE "+role+" LOGIN SUPERUSER PASSWORD 'first'")
	must(t, os.WriteFile(file, []byte("*:*:*:*:first\n"), 0o600))
	_, address, _ := strings.Cut(gated, "@")
	j, log, err := tryURL(t, "postgres://"+role+"@"+address+"&passfile="+file)
	must(t, err)
	pgtest.Exec(t, direct, "ALTER ROLE "+role+" PASSWORD 'second'")
	gate.Cut(true)
	gate.Cut(false)
	until(t, "the log has the reason", func() bool { return log.count("check the user and the password") > 0 })
	must(t, os.WriteFile(file, []byte("*:*:*:*:second\n"), 0o600))
	mustAppend(t, j, "a", entry("0"))
}

// selfSigned returns a certificate for the user quorumlab and for 127.0.0.1, and its key.
func selfSigned(t *testing.T) (certificate, key []byte) {
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	must(t, err)
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: "quorumlab"}, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour), IsCA: true, BasicConstraintsValid: true,
	}
	certificate, err = x509.CreateCertificate(rand.Reader, template, template, &private.PublicKey, private)
	must(t, err)
	key, err = x509.MarshalPKCS8PrivateKey(private)
	must(t, err)
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})
}

func TestTLSVerifiesTheServerAndIdentifiesTheClient(t *testing.T) {
	t.Parallel()
	server := pgtest.Server(t)
	write := func(name string, content []byte) string {
		path := filepath.Join(server.Dir(), "data", name)
		must(t, server.WriteFile(path, content))
		return path
	}
	certificate, key := selfSigned(t)
	stranger, _ := selfSigned(t)
	certFile, keyFile := write("server.crt", certificate), write("server.key", key)
	write("pg_hba.conf", []byte("hostssl all all all cert\nhostnossl all all all scram-sha-256\n"))
	must(t, server.Set(t.Context(), "ssl_ca_file", certFile))
	must(t, server.Set(t.Context(), "ssl", "on"))

	url := "postgres://quorumlab@" + server.Addr + "/postgres?sslmode=verify-full&sslrootcert="
	client := "&sslcert=" + certFile + "&sslkey=" + keyFile
	mustAppend(t, open(t, Config{URL: url + certFile + client}), "a", entry("in private"))
	wantRefused(t, url+certFile, "client certificate", "TLS options")
	wantRefused(t, url+write("stranger.crt", stranger)+client, "sslrootcert")
}
