package crosstest

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"sync"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"quorumlab/protocols/enginetest/prereq"
)

// A firefox drives Firefox through its built-in WebDriver BiDi support (https://w3c.github.io/webdriver-bidi/).
type firefox struct {
	line    *websocket.Conn
	stop    func()
	asked   int
	context string   // the current test's tab
	said    []string // console warnings and errors, if the test has subscribed to them
}

// firefoxes are the running browsers that no test is using. Starting one costs more than most tests do.
var firefoxes struct {
	sync.Mutex
	idle []*firefox
}

// startFirefox opens a tab in a browser that the test has to itself. The tab is in a new user context, so its storage, cookies and
// cache are empty. If the test passes, a later one gets the browser.
func startFirefox(t *testing.T) driver {
	t.Helper()
	suite.Require(t)
	prereq.Require(t, prereq.Program("firefox-esr", "firefox-esr"))
	f := idleFirefox()
	if f == nil {
		f = launchFirefox(t)
	}
	var user struct{ UserContext string }
	t.Cleanup(func() {
		if t.Failed() || f.call("browser.removeUserContext", object{"userContext": user.UserContext}, nil) != nil {
			f.stop()
			return
		}
		firefoxes.Lock()
		defer firefoxes.Unlock()
		firefoxes.idle = append(firefoxes.idle, f)
	})
	if err := f.call("browser.createUserContext", object{}, &user); err != nil {
		t.Fatal(err)
	}
	var tab struct{ Context string }
	if err := f.call("browsingContext.create", object{"type": "tab", "userContext": user.UserContext}, &tab); err != nil {
		t.Fatal(err)
	}
	f.context, f.said = tab.Context, nil
	return f
}

// idleFirefox takes a browser from the idle ones, or returns nil.
func idleFirefox() *firefox {
	firefoxes.Lock()
	defer firefoxes.Unlock()
	last := len(firefoxes.idle) - 1
	if last < 0 {
		return nil
	}
	f := firefoxes.idle[last]
	firefoxes.idle = firefoxes.idle[:last]
	return f
}

func stopFirefoxes() {
	for f := idleFirefox(); f != nil; f = idleFirefox() {
		f.stop()
	}
}

// launchFirefox starts a browser with a new profile. It outlives the test.
func launchFirefox(t *testing.T) *firefox {
	t.Helper()
	home, err := os.MkdirTemp(scratch, "firefox-")
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("firefox-esr", "--headless", "--no-remote", "--profile", home, "--remote-debugging-port", "0", "about:blank")
	cmd.Env = append(os.Environ(), "HOME="+home)
	address, err := startAndRead(cmd, cmd.StderrPipe, "WebDriver BiDi listening on ")
	if err != nil {
		t.Fatal(err)
	}
	f := &firefox{stop: func() { stop(cmd) }}
	if f.line, _, err = websocket.DefaultDialer.Dial(address+"/session", nil); err == nil {
		err = f.call("session.new", object{"capabilities": object{}}, nil)
	}
	if err != nil {
		f.stop()
		t.Fatal(err)
	}
	return f
}

// call sends a command and waits for its response.
func (f *firefox) call(method string, params object, answer any) error {
	f.asked++
	// A command sent to a page that has been unloaded never gets a response.
	if err := f.line.SetReadDeadline(time.Now().Add(patience)); err != nil {
		return err
	}
	if err := f.line.WriteJSON(object{"id": f.asked, "method": method, "params": params}); err != nil {
		return err
	}
	for {
		var m struct {
			ID             int
			Result         json.RawMessage
			Error, Message string
			Params         struct{ Level, Text string }
		}
		if err := f.line.ReadJSON(&m); err != nil {
			return err
		}
		switch {
		case m.ID != f.asked: // an event
			if m.Params.Level == "warn" || m.Params.Level == "error" {
				f.said = append(f.said, m.Params.Text)
			}
		case m.Error != "":
			return fmt.Errorf("%s: %s: %s", method, m.Error, m.Message)
		case answer == nil:
			return nil
		default:
			return json.Unmarshal(m.Result, answer)
		}
	}
}

func (f *firefox) size(width, height int) error {
	return f.call("browsingContext.setViewport", object{"context": f.context, "viewport": object{"width": width, "height": height}}, nil)
}

func (f *firefox) open(address string) error {
	return f.call("browsingContext.navigate", object{"context": f.context, "url": address, "wait": "complete"}, nil)
}

func (f *firefox) back() error {
	return f.call("browsingContext.traverseHistory", object{"context": f.context, "delta": -1}, nil)
}

func (f *firefox) eval(script string, answer any) error {
	var r struct {
		Result           struct{ Value string }
		ExceptionDetails struct{ Text string }
	}
	err := f.call("script.evaluate", object{
		"expression": "(async () => JSON.stringify(await (" + script + ")) ?? 'null')()", "awaitPromise": true, "target": object{"context": f.context},
	}, &r)
	if err == nil && r.ExceptionDetails.Text != "" {
		err = fmt.Errorf("%s, evaluating %s", r.ExceptionDetails.Text, script)
	}
	if err != nil {
		return err
	}
	return json.Unmarshal([]byte(r.Result.Value), answer)
}

func (f *firefox) act(actions []object) error {
	return f.call("input.performActions", object{"context": f.context, "actions": actions}, nil)
}

// It is not parallel, so that the second subtest gets the browser that the first has released.
func TestAReusedFirefoxKeepsNothingOfTheLastTest(t *testing.T) {
	var used driver
	const sheet = `performance.getEntriesByName(document.querySelector('link[rel=stylesheet]').href)[0]`
	t.Run("a page stores things", func(t *testing.T) {
		used = startFirefox(t)
		p := page{t, used}
		p.check(p.size(390, 800))
		p.visit("/about")
		p.run(`localStorage.left = 'behind'; document.cookie = 'left=behind; max-age=3600'`)
	})
	t.Run("the next finds none of them", func(t *testing.T) {
		p := page{t, startFirefox(t)}
		if p.driver != used {
			t.Fatal("the browser was not reused")
		}
		p.visit("/about")
		p.must("storage is empty", `localStorage.length === 0 && document.cookie === ''`)
		p.must("the window has its default size", `innerWidth > 390`)
		p.must("the style sheet came from the server", sheet+`.transferSize > 0`)
	})
}
