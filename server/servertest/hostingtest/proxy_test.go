package hostingtest

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/gorilla/websocket"

	"quorumlab/server/rooms/guest"
	"quorumlab/server/rooms/wire"
)

func TestTheSiteAndItsRoomsWorkThroughNginx(t *testing.T) {
	for name, base := range map[string]string{"at the root": "", "under a path": "/lab"} {
		t.Run(name, func(t *testing.T) {
			d := deploy(t, base)
			t.Run("pages load over HTTP/2", d.testPages)
			t.Run("HTTP redirects to HTTPS", d.testRedirect)
			t.Run("a class behind one address shares a run", d.testClass)
			t.Run("a browser's origin is accepted", d.testOrigin)
			t.Run("each client address has its own limit", d.testLimits)
			t.Run("join codes stay out of the access log", d.testAccessLog)
		})
	}
}

// get fetches a URL without following redirects.
func get(t *testing.T, url string) (*http.Response, string) {
	t.Helper()
	client := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	r, err := client.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	body, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	return r, string(body)
}

func (d deployment) testPages(t *testing.T) {
	r, page := get(t, d.url+"/lessons")
	if r.StatusCode != http.StatusOK || r.ProtoMajor != 2 || !strings.Contains(page, `<link rel="canonical" href="`+d.url+`/lessons"`) {
		t.Fatalf("got %s over %s, want the page with its public URL", r.Status, r.Proto)
	}
	assets := regexp.MustCompile(`"([^"]*/assets/[^"]+)"`).FindAllStringSubmatch(page, -1)
	if len(assets) == 0 {
		t.Error("the page loads no assets")
	}
	for _, asset := range assets {
		if r, _ := get(t, d.origin+asset[1]); r.StatusCode != http.StatusOK {
			t.Errorf("%s: %s", asset[1], r.Status)
		}
	}
	if r, _ := get(t, d.url+"/metrics"); r.StatusCode != http.StatusNotFound {
		t.Errorf("/metrics: got %s, want it hidden from the public", r.Status)
	}
}

func (d deployment) testRedirect(t *testing.T) {
	path := strings.TrimPrefix(d.url, d.origin) + "/find?q=leader"
	if r, _ := get(t, "http://"+d.plain+path); r.StatusCode != http.StatusMovedPermanently || r.Header.Get("Location") != d.origin+path {
		t.Errorf("got %s to %q", r.Status, r.Header.Get("Location"))
	}
}

func (d deployment) testClass(t *testing.T) {
	pass := openRoom(t, d.url, raftScenario)
	teacher := enter(t, d.url, pass)
	untouched := runHash(t, teacher)
	var class []*guest.Guest
	for i := range 30 {
		class = append(class, enter(t, d.url, joinRoom(t, d.url, pass.Code, fmt.Sprint("Student ", i))))
	}
	act(t, class[0], "crash n1")
	want := runHash(t, class[0])
	if want == untouched {
		t.Fatal("the crash did not change the run")
	}
	for i, g := range append(class, teacher) {
		catchUp(t, g, class[0])
		if got := runHash(t, g); got != want {
			t.Errorf("participant %d has run hash %016x, want %016x", i, got, want)
		}
	}
}

// Browsers send an Origin header, which the room client does not.
func (d deployment) testOrigin(t *testing.T) {
	var dialer websocket.Dialer
	conn, _, err := dialer.DialContext(bounded(t), "wss"+strings.TrimPrefix(d.url, "https")+"/ws", http.Header{"Origin": {d.origin}})
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	pass := openRoom(t, d.url, raftScenario)
	if err := conn.WriteJSON(wire.Hello{M: "hello", V: wire.Version, Room: pass.Room, Who: pass.Who, Secret: pass.Secret}); err != nil {
		t.Fatal(err)
	}
	var welcome wire.Welcome
	if err := conn.ReadJSON(&welcome); err != nil || welcome.M != "welcome" {
		t.Errorf("got %+v, %v", welcome, err)
	}
}

// openFrom opens a room from a loopback address, and returns the HTTP status.
func (d deployment) openFrom(t *testing.T, ip string) int {
	t.Helper()
	probe, err := net.Listen("tcp", ip+":0")
	if err != nil {
		t.Skipf("this system has no second loopback address: %v", err)
	}
	probe.Close()
	dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(ip)}}
	client := http.Client{Transport: &http.Transport{DialContext: dialer.DialContext, DisableKeepAlives: true}}
	body, err := json.Marshal(wire.Opening{Name: "Teacher", Scenario: raftScenario})
	if err != nil {
		t.Fatal(err)
	}
	r, err := client.Post(d.url+"/rooms", "application/json", strings.NewReader(string(body)))
	if err != nil {
		t.Fatal(err)
	}
	r.Body.Close()
	return r.StatusCode
}

func (d deployment) testLimits(t *testing.T) {
	const burst = 60 // rooms that the page says one address may open at once
	for i := range burst {
		if status := d.openFrom(t, "127.0.0.2"); status != http.StatusOK {
			t.Fatalf("room %d: got status %d", i+1, status)
		}
	}
	if status := d.openFrom(t, "127.0.0.2"); status != http.StatusTooManyRequests {
		t.Errorf("one room over the limit: got status %d", status)
	}
	if status := d.openFrom(t, "127.0.0.3"); status != http.StatusOK {
		t.Errorf("another address: got status %d, so the limit counts the proxy and not its clients", status)
	}
}

func (d deployment) testAccessLog(t *testing.T) {
	const code = "KHD472M"
	path := strings.TrimPrefix(d.url, d.origin) + "/room/" + code
	get(t, "http://"+d.plain+path)
	get(t, d.origin+path)
	get(t, d.url+"/healthz") // nginx has one thread, so it has logged the requests above by now
	log, err := os.ReadFile(filepath.Join(d.prefix, "access.log"))
	if err != nil && !os.IsNotExist(err) || strings.Contains(string(log), code) {
		t.Errorf("%v\n%s", err, log)
	}
}
