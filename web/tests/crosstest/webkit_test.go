package crosstest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/server/servertest/cluster/clustertest"
)

// A webkit drives WebKitGTK through its WebDriver server (https://www.w3.org/TR/webdriver2/). It has no headless mode, so its
// window is on a virtual display.
type webkit struct{ session string }

// narrow is a GTK style sheet that shrinks the toolbar, so that the window can be as narrow as a phone.
const narrow = `* { min-width: 0; min-height: 0; padding: 0; margin: 0; border-width: 0; font-size: 4px; }`

// startWebKit starts WebKit with some features disabled, to emulate an older version. MiniBrowser --features=help lists them.
func startWebKit(t *testing.T, without ...string) driver {
	t.Helper()
	suite.Require(t)
	prereq.Require(t, prereq.Program("WebKitWebDriver", "webkit2gtk-driver xvfb"), prereq.Program("Xvfb", "xvfb"))
	home, address := t.TempDir(), clustertest.FreeAddress(t)
	styles := filepath.Join(home, ".config", "gtk-3.0")
	if err := os.MkdirAll(styles, 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(styles, "gtk.css"), []byte(narrow), 0o644); err != nil {
		t.Fatal(err)
	}
	_, port, _ := net.SplitHostPort(address)
	screen := exec.Command("Xvfb", "-displayfd", "1", "-screen", "0", "1400x1100x24", "-nolisten", "tcp")
	display, err := startAndRead(screen, screen.StdoutPipe, "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { stop(screen) })
	cmd := exec.Command("WebKitWebDriver", "--port="+port)
	cmd.Env = append(os.Environ(), "DISPLAY=:"+display, "HOME="+home, "XDG_CONFIG_HOME="+filepath.Join(home, ".config"), "GDK_BACKEND=x11", "NO_AT_BRIDGE=1",
		// Without a GPU, emulating one takes half of the browser's CPU time.
		"WEBKIT_DISABLE_COMPOSITING_MODE=1", "WEBKIT_DISABLE_DMABUF_RENDERER=1")
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { stop(cmd) })
	w := &webkit{"http://" + address}
	for began := time.Now(); w.call("GET", "/status", nil, nil) != nil; time.Sleep(10 * time.Millisecond) {
		if time.Since(began) > patience {
			t.Fatal("WebKitWebDriver does not respond")
		}
	}
	args := []string{"--automation"}
	if len(without) > 0 {
		args = append(args, "--features=!"+strings.Join(without, ",!"))
	}
	var s struct{ SessionID string }
	wanted := object{
		"webkitgtk:browserOptions": object{"args": args},
		"timeouts":                 object{"script": 2 * patience.Milliseconds()}, // settled() must give up first, since it says why
	}
	if err := w.call("POST", "/session", object{"capabilities": object{"alwaysMatch": wanted}}, &s); err != nil {
		t.Fatal(err)
	}
	w.session += "/session/" + s.SessionID
	t.Cleanup(func() { _ = w.call("DELETE", "", nil, nil) })
	return w
}

// call sends a command and waits for its response.
func (w *webkit) call(method, path string, params, answer any) error {
	body, err := json.Marshal(params)
	if err != nil {
		return err
	}
	q, err := http.NewRequest(method, w.session+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	r, err := http.DefaultClient.Do(q)
	if err != nil {
		return err
	}
	defer r.Body.Close()
	var m struct{ Value json.RawMessage }
	if err := json.NewDecoder(r.Body).Decode(&m); err != nil {
		return fmt.Errorf("%s %s: %s: %w", method, path, r.Status, err)
	}
	if r.StatusCode != http.StatusOK {
		return fmt.Errorf("%s %s: %s", method, path, m.Value)
	}
	if answer == nil {
		return nil
	}
	return json.Unmarshal(m.Value, answer)
}

func (w *webkit) size(width, height int) error {
	// WebDriver sizes the window, so measure the viewport and correct for the toolbar.
	if err := w.call("POST", "/window/rect", object{"width": width, "height": height}, nil); err != nil {
		return err
	}
	var is [2]int
	if err := w.eval("[innerWidth, innerHeight]", &is); err != nil {
		return err
	}
	return w.call("POST", "/window/rect", object{"width": 2*width - is[0], "height": 2*height - is[1]}, nil)
}

func (w *webkit) open(address string) error {
	return w.call("POST", "/url", object{"url": address}, nil)
}

func (w *webkit) back() error {
	return w.call("POST", "/back", object{}, nil)
}

func (w *webkit) eval(script string, answer any) error {
	var r struct {
		Value json.RawMessage
		Wrong string
	}
	err := w.call("POST", "/execute/async", object{"args": []any{}, "script": "const done = arguments[0]; (async () => await (" + script + "))().then(value => done({value}), e => done({wrong: String(e)}))"}, &r)
	if err == nil && r.Wrong != "" {
		err = fmt.Errorf("%s, evaluating %s", r.Wrong, script)
	}
	if err != nil || r.Value == nil {
		return err
	}
	return json.Unmarshal(r.Value, answer)
}

func (w *webkit) act(actions []object) error {
	return w.call("POST", "/actions", object{"actions": actions}, nil)
}
