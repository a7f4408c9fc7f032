package crosstest

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"quorumlab/protocols/enginetest/prereq"
)

// A firefox drives Firefox through its built-in WebDriver BiDi support (https://w3c.github.io/webdriver-bidi/).
type firefox struct {
	line    *websocket.Conn
	asked   int
	context string   // its tab
	said    []string // console warnings and errors, if the test has subscribed to them
}

func startFirefox(t *testing.T) driver {
	t.Helper()
	suite.Require(t)
	prereq.Require(t, prereq.Program("firefox-esr", "firefox-esr"))
	cmd := exec.Command("firefox-esr", "--headless", "--no-remote", "--profile", t.TempDir(), "--remote-debugging-port", "0", "about:blank")
	cmd.Env = append(os.Environ(), "HOME="+t.TempDir())
	line, _, err := websocket.DefaultDialer.Dial(startAndRead(t, cmd, cmd.StderrPipe, "WebDriver BiDi listening on ")+"/session", nil)
	if err != nil {
		t.Fatal(err)
	}
	f := &firefox{line: line}
	if err := f.call("session.new", object{"capabilities": object{}}, nil); err != nil {
		t.Fatal(err)
	}
	var tab struct{ Context string }
	if err := f.call("browsingContext.create", object{"type": "tab"}, &tab); err != nil {
		t.Fatal(err)
	}
	f.context = tab.Context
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
