//go:debug x509usefallbackroots=1

package hostingtest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/server/servertest/cluster"
)

// certificate is a self-signed certificate for 127.0.0.1 with its key, in one PEM text. With the go:debug line above it is
// the only root that this process trusts, so the ordinary room client verifies nginx against it.
var certificate = sync.OnceValues(func() (string, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return "", err
	}
	template := &x509.Certificate{
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		NotBefore:   time.Now().Add(-time.Hour),
		NotAfter:    time.Now().Add(24 * time.Hour),
	}
	template.Subject.CommonName = "hostingtest"
	certDER, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		return "", err
	}
	keyDER, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return "", err
	}
	cert := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certDER})
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(cert)
	x509.SetFallbackRoots(roots)
	return string(cert) + string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: keyDER})), nil
})

// mainConfig stands in for Debian's nginx.conf. It runs one foreground process that writes only below its prefix.
const mainConfig = `
daemon off;
master_process off;
pid nginx.pid;
error_log stderr;
events {}
http {
    access_log access.log;
    gzip on;
    client_body_temp_path body;
    proxy_temp_path proxy;
    fastcgi_temp_path fastcgi;
    scgi_temp_path scgi;
    uwsgi_temp_path uwsgi;
    include quorumlab.conf;
}
`

// A deployment is the service behind nginx.
type deployment struct {
	origin string // "https://127.0.0.1:40001"
	url    string // the origin with the base path
	plain  string // the address that stands in for port 80
	prefix string // nginx's folder
}

// deploy starts the service and nginx as the page describes, under a base path unless that is "".
func deploy(t *testing.T, base string) deployment {
	t.Helper()
	nginx := "/usr/sbin/nginx" // only root has that folder in PATH on Debian
	if _, err := prereq.LookPath(nginx); err != nil {
		nginx = "nginx"
	}
	prereq.Require(t, prereq.Program(nginx, "nginx"))
	cert, err := certificate()
	if err != nil {
		t.Fatal(err)
	}
	addrs, err := cluster.Free(4)
	if err != nil {
		t.Fatal(err)
	}
	d := deployment{origin: "https://" + addrs[0], url: "https://" + addrs[0] + base, plain: addrs[1], prefix: t.TempDir()}
	s := startService(t, t.TempDir(), d.url)

	writeFile(t, filepath.Join(d.prefix, "cert.pem"), cert)
	writeFile(t, filepath.Join(d.prefix, "nginx.conf"), mainConfig)
	writeFile(t, filepath.Join(d.prefix, "quorumlab.conf"), substitute(t, codeBlock(t, "Reverse proxy", "nginx"),
		"listen 443", "listen "+addrs[0],
		"listen 80", "listen "+addrs[1],
		"listen [::]:443", "listen "+addrs[2], // IPv4, because a test machine may have no IPv6
		"listen [::]:80", "listen "+addrs[3],
		"https://quorumlab.example", d.origin,
		"/etc/letsencrypt/live/quorumlab.example/fullchain.pem", "cert.pem",
		"/etc/letsencrypt/live/quorumlab.example/privkey.pem", "cert.pem",
		"http://127.0.0.1:8080", s.url(),
		"location / ", fmt.Sprintf("location %s/ ", base),
	))
	runNginx(t, nginx, d.prefix)
	return d
}

// runNginx runs nginx until the test ends, and returns once it listens.
func runNginx(t *testing.T, nginx, prefix string) {
	t.Helper()
	cmd := command(t, nginx, "-p", prefix, "-c", filepath.Join(prefix, "nginx.conf"), "-e", "stderr")
	cmd.Stderr = t.Output()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	exited := make(chan struct{})
	go func() { _ = cmd.Wait(); close(exited) }() // the error is the kill at the end of the test
	t.Cleanup(func() { <-exited })
	for ctx := bounded(t); ; {
		if _, err := os.Stat(filepath.Join(prefix, "nginx.pid")); err == nil { // written after the ports are open
			return
		}
		select {
		case <-exited:
			t.Fatalf("nginx did not start: %v", cmd.ProcessState)
		case <-ctx.Done():
			t.Fatal("nginx wrote no PID file")
		case <-time.After(5 * time.Millisecond):
		}
	}
}
