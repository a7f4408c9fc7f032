// Command shots makes pictures of every page and state of the site, at each width and in both themes, so that people can look
// at them. It needs what `make build` builds, and chromium.
//
//	go run ./web/tests/shots [-out build/shots] [-only REGEXP] [-site URL] [-widths 1440,768,360] [-themes light,dark]
//
// A picture is named for its state, width and theme: player-cut-360-dark.png.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"quorumlab/server/servertest/cluster"
	"quorumlab/web/tests/chromium"
	"quorumlab/web/tests/internal/classroom"
	"quorumlab/web/tests/internal/testkit"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "shots:", err)
		os.Exit(1)
	}
}

// tallest is how high a picture of a whole page may be, in CSS pixels: what a browser draws in one piece.
const tallest = 16000

func run() error {
	out := flag.String("out", filepath.Join("build", "shots"), "the folder of the pictures")
	only := flag.String("only", "", "a regular expression for the names of the states wanted")
	site := flag.String("site", "", "a server that runs already, as http://127.0.0.1:8080; without it one is started")
	widths := flag.String("widths", "1440,768,360", "the widths, in CSS pixels")
	themes := flag.String("themes", "light,dark", "the themes")
	flag.Parse()

	wanted, err := regexp.Compile(*only)
	if err != nil {
		return fmt.Errorf("-only: %w", err)
	}
	if err := os.MkdirAll(*out, 0o755); err != nil {
		return err
	}
	profile, err := os.MkdirTemp("", "quorumlab-shots-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(profile)
	if *site == "" {
		stop, address, err := serve(filepath.Join("bin", "quorumlab"), filepath.Join(profile, "data"))
		if err != nil {
			return err
		}
		defer stop()
		*site = address
	}
	browser, end, err := chromium.Start(profile)
	if err != nil {
		return err
	}
	defer end()
	states, err := all(*site)
	if err != nil {
		return err
	}
	if err := gather(states); err != nil {
		return err
	}
	var missed []error
	for _, s := range states {
		if !wanted.MatchString(s.name) {
			continue
		}
		for _, w := range strings.Split(*widths, ",") {
			width, err := strconv.ParseInt(w, 10, 64)
			if err != nil {
				return fmt.Errorf("-widths: %w", err)
			}
			if s.wide && width < 720 || s.thin && width >= 720 {
				continue
			}
			for _, theme := range strings.Split(*themes, ",") {
				name := fmt.Sprintf("%s-%d-%s.png", s.name, width, theme)
				if err := shoot(browser, *site, s, width, theme, filepath.Join(*out, name)); err != nil {
					missed = append(missed, fmt.Errorf("%s: %w", name, err))
					fmt.Fprintln(os.Stderr, "shots:", missed[len(missed)-1])
					continue
				}
				fmt.Println(name)
			}
		}
	}
	return errors.Join(missed...)
}

// gather lets a made-up class come into the rooms of states, before their own steps.
func gather(states []state) error {
	script, err := classroom.Script(".")
	if err != nil {
		return err
	}
	for i, s := range states {
		if s.class != "" {
			states[i].steps = append([]string{script + `; window.room = await classroom.open(` + s.class + `); await room.ready`}, s.steps...)
		}
	}
	return nil
}

// shoot opens a page, brings it to its state, and writes its picture. Where the state can't be reached, there is a picture all
// the same, of where it stuck.
func shoot(browser context.Context, site string, s state, width int64, theme, file string) error {
	tab, cancel := chromedp.NewContext(browser, chromedp.WithNewBrowserContext())
	defer cancel()
	ctx, cancel := context.WithTimeout(tab, 3*testkit.Patience)
	defer cancel()
	if err := prepare(ctx, s, width, theme); err != nil {
		return err
	}
	if err := chromedp.Do(ctx, chromedp.Navigate(site+s.path)); err != nil {
		return err
	}
	var stuck error
	if s.way != noScript {
		stuck = walk(ctx, s.steps)
	}
	picture, err := capture(ctx, s, width)
	if err != nil {
		return errors.Join(stuck, err)
	}
	return errors.Join(stuck, os.WriteFile(file, picture, 0o644))
}

func prepare(ctx context.Context, s state, width int64, theme string) error {
	height := int64(900)
	if width < 720 {
		height = 780
	}
	features := []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: theme}}
	media := "screen"
	switch s.way {
	case paper:
		media = "print"
	case forced:
		features = append(features, &emulation.MediaFeature{Name: "forced-colors", Value: "active"})
	}
	before := helpers + s.first
	if s.way == noEngine {
		before += `;delete globalThis.WebAssembly`
	}
	return errors.Join(
		testkit.Call(ctx, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: width, Height: height, DeviceScaleFactor: 1, Mobile: width < 720}),
		testkit.Call(ctx, emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{Enabled: width < 720}),
		testkit.Call(ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: media, Features: features}),
		testkit.Call(ctx, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: s.way == noScript}),
		testkit.Prepare(ctx, before),
	)
}

// helpers are what the steps of states use.
const helpers = testkit.Helpers + `
	window.until = async is => { for (const began = Date.now(); !(await is()); await rest(30)) if (Date.now() - began > 30000) throw new Error('waited in vain until ' + is) };
	window.key = k => lab.shadowRoot.activeElement.dispatchEvent(new KeyboardEvent('keydown', {key: k, bubbles: true, composed: true, cancelable: true}));`

func walk(ctx context.Context, steps []string) error {
	for _, step := range append(steps, `await document.fonts.ready; await rest(300)`) {
		if _, err := chromedp.Run(ctx, chromedp.Evaluate[bool](`(async () => { `+step+`; return true })()`, chromedp.EvalAwaitPromise)); err != nil {
			return fmt.Errorf("%w, at %s", err, step)
		}
	}
	return nil
}

func capture(ctx context.Context, s state, width int64) ([]byte, error) {
	params := page.CaptureScreenshotParams{Format: page.CaptureScreenshotFormatPng}
	if s.whole {
		sizes, err := chromedp.Call(ctx, page.GetLayoutMetrics, cdp.Empty{})
		if err != nil {
			return nil, err
		}
		params.CaptureBeyondViewport = new(true)
		params.Clip = &page.Viewport{Width: float64(width), Height: min(sizes.CSSContentSize.Height, tallest), Scale: 1}
	}
	shot, err := chromedp.Call(ctx, page.CaptureScreenshot, params)
	if err != nil {
		return nil, err
	}
	return shot.Data, nil
}

// serve starts the program on a free port; what it returns stops it. It is told a public address, so that pictures don't bear
// those of the machine that has made them.
func serve(program, data string) (stop func(), address string, err error) {
	free, err := cluster.Free(1)
	if err != nil {
		return nil, "", err
	}
	at := free[0]
	if _, stop, err = testkit.Serve(program, "--addr", at, "--url", "https://quorumlab.example", "--data", data); err != nil {
		return nil, "", fmt.Errorf("starting the program that `make build` builds: %w", err)
	}
	return stop, "http://" + at, nil
}
