package browsertest

import (
	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"quorumlab/web/tests/internal/testkit"
)

// All input goes through this file, which converts the page's coordinates to those of the scaled view. The start of a gesture waits
// until the page has settled; the rest follows at once, or a tap could become a long press.

func (p *tab) clickAt(x, y float64) {
	p.Helper()
	p.beforeAction()
	p.sendClick(x, y)
}

func (p *tab) sendClick(x, y float64) {
	p.Helper()
	testkit.Do(p, p.ctx, chromedp.MouseClickXY(x*p.scale(), y*p.scale()))
}

func (p *tab) sendMouse(event input.DispatchMouseEventParams) {
	p.Helper()
	if event.Type == "mousePressed" || event.Type == "mouseWheel" {
		p.beforeAction()
	}
	event.X *= p.scale()
	event.Y *= p.scale()
	call(p, input.DispatchMouseEvent, event)
}

func (p *tab) sendTouch(kind input.DispatchTouchEventType, points ...*input.TouchPoint) {
	p.Helper()
	if kind == "touchStart" && len(points) == 1 {
		p.beforeAction()
	}
	scaled := []*input.TouchPoint{}
	for _, point := range points {
		scaled = append(scaled, &input.TouchPoint{X: point.X * p.scale(), Y: point.Y * p.scale(), ID: point.ID})
	}
	call(p, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: kind, TouchPoints: scaled})
}

// press types keys, one after the other: "k", kb.ArrowRight.
func (p *tab) press(keys ...string) {
	p.Helper()
	for _, key := range keys {
		if key != kb.Enter {
			p.do(chromedp.KeyEvent(key))
			continue
		}
		// One event, as a keyboard sends it: whoever takes the key down takes its character too.
		p.beforeAction()
		call(p, input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: "keyDown", Key: "Enter", Code: "Enter", Text: "\r", WindowsVirtualKeyCode: 13})
		call(p, input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: "keyUp", Key: "Enter", Code: "Enter", WindowsVirtualKeyCode: 13})
	}
}

// insert puts text at the cursor, as a paste does.
func (p *tab) insert(text string) {
	p.Helper()
	p.beforeAction()
	call(p, input.InsertText, input.InsertTextParams{Text: text})
}

// upload chooses a file in a file input, given as a script.
func (p *tab) upload(element, file string) {
	p.Helper()
	p.until(element+" is there", element)
	p.beforeAction()
	found, err := chromedp.Call(p.ctx, runtime.Evaluate, runtime.EvaluateParams{Expression: element})
	if err != nil {
		p.Fatal(err)
	}
	call(p, dom.SetFileInputFiles, dom.SetFileInputFilesParams{Files: []string{file}, ObjectID: found.Result.ObjectID})
}
