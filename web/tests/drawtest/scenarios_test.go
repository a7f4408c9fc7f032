package drawtest

import (
	"encoding/json"
	"flag"
	"io"
	"net/http"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"

	"quorumlab/lessons"
	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/wasm/bridge"
)

var (
	every       = flag.Bool("every", false, "check every scenario, and more frames of each")
	everyFrames = flag.Int("frames", 60, "with -every, the most frames to check in each scenario (at least 2)")
)

// someFrames is the number of frames that are checked in each scenario without -every.
const someFrames = 6

// growsInEmbed lists the sandboxes whose stage makes a 640 px embed grow.
var growsInEmbed = map[string]bool{
	"transactions": true, // its consoles take most of the room
}

// serveBridge answers the request in each body, as a worker does.
func serveBridge(t *testing.T, b *bridge.Bridge) http.HandlerFunc {
	var turn sync.Mutex // a worker answers one request at a time; the page does not wait until a session is closed
	return func(w http.ResponseWriter, r *http.Request) {
		request, err := io.ReadAll(r.Body)
		if err != nil {
			t.Error(err)
		}
		turn.Lock()
		answer := b.Handle(request)
		turn.Unlock()
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write(answer)
	}
}

func TestNoWordCoversANodeOrAWordInTheFramesOfAnyScenario(t *testing.T) {
	library := &protocols.Library{}
	var known []*engine.Protocol
	for _, p := range all.Playable() {
		known = append(known, p.Protocol)
		if err := library.AddProtocol(p.Protocol.Name); err != nil {
			t.Fatal(err)
		}
	}
	if err := library.AddLessons(lessons.Files); err != nil {
		t.Fatal(err)
	}
	ask := serveBridge(t, bridge.New(known).WithMasses())
	ctx := pageOf(t, "scenarios", func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path != "/ask" {
			return false
		}
		ask(w, r)
		return true
	})
	if err := chromedp.Do(ctx, chromedp.WaitReady("#ready")); err != nil {
		t.Fatal(err)
	}
	names, most := testinput.Sample(library.Names(), 6), someFrames
	if *every {
		names, most = library.Names(), max(2, *everyFrames)
	}
	check := func(name, function string, args ...any) {
		t.Run(name, func(t *testing.T) {
			call, err := json.Marshal(args)
			if err != nil {
				t.Fatal(err)
			}
			var faults []string
			if faults, err = chromedp.Run(ctx, chromedp.Evaluate[[]string](function+"(..."+string(call)+")", chromedp.EvalAwaitPromise)); err != nil {
				t.Fatal(err)
			}
			for i, f := range faults {
				if i == 20 {
					t.Fatalf("and %d more", len(faults)-i)
				}
				t.Error(f)
			}
		})
	}
	for _, name := range names {
		text, _ := library.Text(name)
		check(name, "look", text, most)
	}
	for _, p := range known {
		if p.Sandbox != nil {
			check("a laptop and an embed fit the sandbox of "+p.Name, "fit", p.Sandbox.Scenario, growsInEmbed[p.Name])
		}
	}
}
