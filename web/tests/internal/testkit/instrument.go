package testkit

import (
	_ "embed"
	"fmt"
	"sync"
	"time"

	"github.com/evanw/esbuild/pkg/api"
)

var (
	//go:embed settled.ts
	settledSource string
	//go:embed late.ts
	lateSource string
	//go:embed clock.ts
	clockSource string

	settledModule = compiled(settledSource)
	lateModule    = compiled(lateSource)
	clockModule   = compiled(clockSource)
)

// Timing says how a page's time differs from a reader's. The zero value changes nothing.
type Timing struct {
	FrameDelay  time.Duration // how late every animation frame is
	EngineDelay time.Duration // how late every response of a worker is
	// FastForward speeds up playback and animations while a [Page] waits.
	FastForward bool
	// Lockstep lets playback advance only between two checks of [Page.Until], so that a busy machine can't make a test
	// miss a passing state. It overrides FastForward, and is not for rooms.
	Lockstep bool
	// FewFrames draws playback about 12 times a second at its usual speed, and ends the site's fades at once.
	FewFrames bool
}

// noFades sets the durations of web/styles/tokens.css to zero. A fade restyles and repaints the page in each of its frames.
const noFades = `{
	const sheet = new CSSStyleSheet();
	sheet.replaceSync(':root, quorum-lab { --fast: 0s !important; --step: 0s !important; --fade: 0s !important }');
	document.adoptedStyleSheets.push(sheet);
}`

// Instrument returns the script that defines [Helpers] and settled(), which a [Page] waits for. Give it to [Prepare]:
// it sees only the work that begins after it has run.
func Instrument(timing Timing) string {
	script := `const requestFrame = requestAnimationFrame.bind(window), clock = ` + clockModule() + `, late = ` + lateModule() + `;`
	switch {
	case timing.Lockstep:
		script += `clock.installLockstep();`
	case timing.FastForward:
		script += `clock.installFastForward();`
	}
	if timing.FewFrames {
		script += `late.delayFrames(clock.frameRestMs);` + noFades
	}
	script += fmt.Sprintf(`late.install(%d, %d);`, timing.FrameDelay.Milliseconds(), timing.EngineDelay.Milliseconds())
	return `if (!window.settled) {` + script + Helpers + settledModule() + `.install(requestFrame) }`
}

// compiled returns a function that gives an expression for the exports of a TypeScript module that imports only types.
func compiled(source string) func() string {
	return sync.OnceValue(func() string {
		r := api.Transform(source, api.TransformOptions{Loader: api.LoaderTS, Format: api.FormatIIFE, GlobalName: "exported"})
		if len(r.Errors) > 0 {
			panic(fmt.Sprint("compiling an embedded script: ", api.FormatMessages(r.Errors, api.FormatMessagesOptions{})))
		}
		return `(() => { ` + string(r.Code) + `; return exported })()`
	})
}
