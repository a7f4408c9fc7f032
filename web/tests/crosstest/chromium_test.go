package crosstest

import (
	"context"
	"fmt"
	"os"
	"testing"

	"github.com/chromedp/chromedp"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/web/tests/chromium"
	"quorumlab/web/tests/internal/testkit"
)

// A chromiumTab drives Chromium, for tests in which it meets the other browsers.
type chromiumTab struct {
	t   *testing.T
	ctx context.Context
}

// startChromium starts a browser with a new profile.
func startChromium(t *testing.T) driver {
	t.Helper()
	suite.Require(t)
	prereq.Require(t, chromium.Installed)
	cheapest, err := testkit.Cheapest()
	if err != nil {
		t.Fatal(err)
	}
	profile, err := os.MkdirTemp(scratch, "chromium-")
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop, err := chromium.Start(profile, cheapest, chromedp.Flag("disable-gpu", true))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	if err := testkit.Prepare(ctx); err != nil {
		t.Fatal(err)
	}
	return chromiumTab{t, ctx}
}

func (c chromiumTab) do(steps ...chromedp.Action[chromedp.Void]) error {
	ctx, cancel := context.WithTimeout(c.ctx, patience)
	defer cancel()
	return chromedp.Do(ctx, steps...)
}

func (c chromiumTab) size(width, height int) error {
	return c.do(chromedp.EmulateViewport(int64(width), int64(height)))
}

func (c chromiumTab) open(address string) error { return c.do(chromedp.Navigate(address)) }
func (c chromiumTab) back() error               { return c.do(chromedp.NavigateBack()) }

func (c chromiumTab) eval(script string, answer any) error {
	return testkit.ChromiumPage(c.t, c.ctx).Eval(script, answer)
}

// act supports clicks and printable keys. Each is sent whole, when it is released.
func (c chromiumTab) act(sources []object) error {
	var steps []chromedp.Action[chromedp.Void]
	var x, y int
	for _, source := range sources {
		for _, action := range source["actions"].([]object) {
			switch action["type"] {
			case "pointerMove":
				x, y = action["x"].(int), action["y"].(int)
			case "pointerUp":
				steps = append(steps, chromedp.MouseClickXY(float64(x), float64(y)))
			case "keyUp":
				steps = append(steps, chromedp.KeyEvent(action["value"].(string)))
			case "pointerDown", "keyDown":
			default:
				return fmt.Errorf("unsupported action %v", action)
			}
		}
	}
	return c.do(steps...)
}
