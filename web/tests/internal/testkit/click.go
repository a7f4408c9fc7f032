package testkit

import "fmt"

// clickGuard monitors the next click. If the element has moved away by the time the button goes down, as when the page scrolls by
// itself, the click is hidden from the page and marked as missed. So is a click that is released outside the element.
const clickGuard = `(e, x, y) => {
	const over = new AbortController(), state = window.aimed = {missed: false, over};
	const there = () => { const r = e.getBoundingClientRect(); return r.left <= x && x <= r.right && r.top <= y && y <= r.bottom };
	let hit = false;
	for (const type of ['pointerdown', 'mousedown', 'pointerup', 'mouseup', 'click']) addEventListener(type, event => {
		if (!event.isTrusted) return;
		if (type === 'pointerdown') [state.missed, hit] = [!there(), event.composedPath().includes(e)];
		if (type === 'pointerup' && hit && e.checkVisibility() && e.closest('button, a, label, summary') && !there()) state.missed = true;
		if (state.missed) event.preventDefault(), event.stopImmediatePropagation();
		if (type === 'click') over.abort();
	}, {capture: true, signal: over.signal});
	return true;
}`

// GuardClick returns a script to evaluate before clicking an element at (x, y). Its value is false if the element is gone.
func GuardClick(element string, x, y float64) string {
	return fmt.Sprintf(`(e => !!e && (%s)(e, %v, %v))(%s)`, clickGuard, x, y, element)
}

// ClickMissed is a script to evaluate after a guarded click. Its value is true if the click must be repeated.
const ClickMissed = `(window.aimed?.over.abort(), !!window.aimed?.missed)`
