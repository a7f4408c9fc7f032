// Package browsertest drives the whole site in a real browser: it builds the program, starts it on a port of its own, and
// asserts in sentences what a reader sees, does and hears. It needs what `make site` makes, and Chromium or Chrome.
//
// # Writing a test
//
// A test opens a page, acts on it and reads it. Elements and conditions are JavaScript expressions, because chromedp's
// selectors don't work here. home_test.go is a short example.
//
//	open(t, path, desktop)               a new tab with empty storage and warm caches
//	open(t, path, firstVisit(desktop))   a tab with empty caches, to test loading or layout shift
//	p.unsettled()                        the same tab without the waits, to test it while it is busy
//	joinAsGuest(t, code, name)           a room participant without a page
//	useFullBrowser(t)                    full Chromium instead of the cheaper headless shell
//
// Only a full browser has a back/forward cache and requests favicons, and every smoke test must use it. The headless
// shell draws pages at a quarter of their size, so send input through input_test.go, which scales the coordinates. At
// phone sizes, the tests emulate Safari's rule that tapping a button does not focus it.
//
// # Waiting
//
// Every action (click, tap, press, run, do) and every read (must, get, until) first waits until the page has settled
// (web/tests/internal/testkit/settled.ts), so a test needs no waits. A timeout lists what is outstanding.
//
// That covers engine requests, fetches, fonts, imports, animation frames, scrolling, timers of up to 250 ms, and a
// room's acknowledgments, also for the test's other tabs. It does not cover longer timers, intervals, CSS animations,
// iframes, what the server sends later by itself, the faults that a design tries in the background, or imports in Firefox
// and WebKit. Use until for those. During playback, the wait covers only the frames, timers and engine requests that were
// already outstanding, and not a room's catching up.
//
//   - until may evaluate its condition again after it has held, so put side effects in run.
//   - Playback continues between a test's steps, up to four times as fast while the test waits. Wait for the state in
//     which it stops. To act in the middle of it, open the page with inLockstep(sight), so that it advances only while
//     until finds its condition false. Rooms follow the server's clock, so they can't use this.
//   - To save CPU time, playback is drawn about 12 times a second and fades end at once. Both are as readers see them in a
//     sight with films, in a full browser, and with -late.
//   - To watch every frame, use everyFrame(watch). A loop of requestAnimationFrame never settles.
//   - Start a test's server before its tabs, and stop it with t.Cleanup, not defer. A tab that outlives its server may
//     poll it, and the refused request fails the test.
//
// # Measuring a test's cost
//
// Opening a figure in a new tab is expensive, so check several things in one tab where you can. Most of the CPU time
// goes to Chromium's child processes, which time leaves out. On Linux, perf counts the whole process tree:
//
//	go test -c -o build/browser.test ./web/tests/browsertest
//	cd web/tests/browsertest
//	perf record -e cpu-clock -F 49 -o ../../../build/perf.data ../../../build/browser.test -test.run '^TestName$'
//	perf report -i ../../../build/perf.data -n --sort comm   # 49 samples are one CPU second
package browsertest
