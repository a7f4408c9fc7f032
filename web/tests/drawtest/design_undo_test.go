package drawtest

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"quorumlab/protocols/compose/edit"
	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/wasm/bridge/composed"
	"quorumlab/web/tests/internal/testkit"
)

// Package edit tests that random gestures keep the text valid, and the loads and targets. This adds the page's history.
func TestUndoAndRedoRestoreEachVersionOfARandomlyEditedDesign(t *testing.T) {
	t.Parallel()
	prereq.Require(t, prereq.NodeModules)
	testinput.Files(t, "../../node_modules/@preact")
	bridge := composed.Bridge()
	engine := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		request, err := io.ReadAll(r.Body)
		if err == nil {
			_, err = w.Write(bridge.Handle(request))
		}
		if err != nil {
			t.Error(err)
		}
	}))
	defer engine.Close()

	args := []string{engine.URL, edit.Empty(), strings.ReplaceAll(edit.Empty(), "\n", "\r\n")}
	for _, name := range []string{"order-saga", "multi-region"} {
		text, err := os.ReadFile("../../../protocols/compose/scenarios/" + name + ".txt")
		if err != nil {
			t.Fatal(err)
		}
		args = append(args, string(text))
	}
	if out := string(testkit.Node(t, "design-undo.ts", args...)); out != "checked\n" {
		t.Error(out)
	}
}
