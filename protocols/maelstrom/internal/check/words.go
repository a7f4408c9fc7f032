package check

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"quorumlab/protocols/internal/trace"
)

// shownMax is the most characters of a user's value that a sentence quotes.
const shownMax = 40

// show returns a decoded value as JSON, short enough for a sentence.
func show(value any) string { return shorten(trace.JSON(value)) }

// shorten cuts the middle out of a long text. Both ends stay, because IDs and payloads often differ only at one of them.
func shorten(text string) string {
	runes := []rune(text)
	if len(runes) <= shownMax {
		return text
	}
	return string(runes[:shownMax/2]) + "…" + string(runes[len(runes)-shownMax/2+1:])
}

// showTime returns a duration with three significant digits or so: "0.4ms", "120ms" or "12.35s".
func showTime(d time.Duration) string {
	if d < time.Second {
		return strconv.FormatFloat(float64(d.Round(100*time.Microsecond))/1e6, 'f', -1, 64) + "ms"
	}
	return strconv.FormatFloat(float64(d.Round(10*time.Millisecond))/1e9, 'f', -1, 64) + "s"
}

// showCount returns "1 value" or "2 values".
func showCount(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// showList returns "n1", "n1 and n2", or for a long list "n1, n2, n3 and 4 more".
func showList(names []string) string {
	switch n := len(names); {
	case n <= 1:
		return strings.Join(names, "")
	case n <= 4:
		return strings.Join(names[:n-1], ", ") + " and " + names[n-1]
	default:
		return fmt.Sprintf("%s and %d more", strings.Join(names[:3], ", "), n-3)
	}
}

// showError returns the code and text of an error's body: `error 11 ("no leader")`.
func showError(body trace.Object) string {
	if text, _ := body["text"].(string); text != "" {
		return fmt.Sprintf("error %s (%s)", show(body["code"]), show(text))
	}
	return "error " + show(body["code"])
}

// showType returns `a "gossip" message`.
func showType(m *trace.Message) string {
	if m.Type == "" {
		return "a message"
	}
	return "a " + show(m.Type) + " message"
}

// showFields returns a message's body without its type and IDs.
func showFields(m *trace.Message) string {
	fields := contents(m)
	delete(fields, "type")
	return show(fields)
}
