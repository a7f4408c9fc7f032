package link

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"fmt"
	"io"
	"regexp"
	"strings"

	"quorumlab/protocols/engine/say"
)

// A Fault is what is wrong with a link.
type Fault string

// The faults.
const (
	Foreign Fault = "foreign" // another version, or no link of ours at all
	Damaged Fault = "damaged" // ours, and not whole any more
	Large   Fault = "large"   // more than a link may have
)

// An Error says why a fragment can't be read, and what was expected.
type Error struct {
	Fault Fault
	Text  string
}

// Error is the text.
func (e *Error) Error() string { return "link: " + e.Text }

const version = "1"

// What a link looks like as people send it. Some chats, PDF readers and slide programs write its # as %23, and some do so
// twice; a sentence that it stands in may end behind it; a mail may have broken it into lines.
var (
	form   = regexp.MustCompile(`(?:#|%(?:25)*23)([0-9]{1,4})\.`)
	behind = regexp.MustCompile(`(?:%[0-9A-Fa-f]{2}|[^\w%=+/-]){1,32}$`)
	breaks = strings.NewReplacer(" ", "", "\t", "", "\r", "", "\n", "")
)

// Is tells whether a text has a fragment that looks like a link's.
func Is(url string) bool { return form.MatchString(url) }

// Fragment is the link as it stands at the end of a URL, its # included.
func (l *Link) Fragment() (string, error) {
	payload := l.payload()
	if len(payload) > PayloadMax {
		return "", &Error{Large, fmt.Sprintf("the run is too large: expected at most %d bytes, not %d", PayloadMax, len(payload))}
	}
	if back, err := read(payload); err != nil {
		return "", err
	} else if *back != *l {
		return "", &Error{Damaged, "encoding failed: expected the link to decode to the same run"}
	}
	var b bytes.Buffer
	w, err := flate.NewWriter(&b, flate.BestCompression)
	if err != nil {
		return "", fmt.Errorf("link: %w", err)
	}
	if _, err := io.WriteString(w, payload); err != nil {
		return "", fmt.Errorf("link: %w", err)
	}
	if err := w.Close(); err != nil {
		return "", fmt.Errorf("link: %w", err)
	}
	fragment := "#" + version + "." + base64.RawURLEncoding.EncodeToString(b.Bytes())
	if len(fragment) > FragmentMax {
		return "", &Error{Large, fmt.Sprintf("too long: expected at most %d characters, not %d", FragmentMax, len(fragment))}
	}
	return fragment, nil
}

// Parse reads a link from a URL, or from its fragment alone. The error, if any, is an *Error. However hostile the text is,
// Parse takes no more than PayloadMax bytes of memory beside it, and time in proportion to them.
func Parse(url string) (*Link, error) {
	url = breaks.Replace(url)
	m := form.FindStringSubmatchIndex(url)
	if m == nil || strings.Contains(url[:m[0]], "#") {
		return nil, &Error{Foreign, "not a link to a run: expected a fragment that begins with #" + version + "."}
	}
	if is := url[m[2]:m[3]]; is != version {
		return nil, &Error{Foreign, fmt.Sprintf("unsupported version %s: expected version %s", is, version)}
	}
	data := behind.ReplaceAllString(url[m[1]:], "")
	if size := len("#" + version + "." + data); size > FragmentMax {
		return nil, &Error{Large, fmt.Sprintf("too long: expected at most %d characters, not %d", FragmentMax, size)}
	}
	packed, err := base64.RawURLEncoding.Strict().DecodeString(data)
	if err != nil {
		return nil, &Error{Damaged, "damaged: expected valid base64url; copy the link again"}
	}
	payload, err := unpack(packed)
	if err != nil {
		return nil, err
	}
	return read(payload)
}

// unpack undoes the compression, up to a bound.
func unpack(packed []byte) (string, error) {
	in := bytes.NewReader(packed)
	out, err := io.ReadAll(io.LimitReader(flate.NewReader(in), PayloadMax+1))
	switch {
	case len(out) > PayloadMax:
		return "", &Error{Large, fmt.Sprintf("the run is too large: expected at most %d bytes", PayloadMax)}
	case err != nil:
		return "", &Error{Damaged, "truncated or damaged: expected a complete deflate stream; copy the link again"}
	case in.Len() > 0:
		return "", &Error{Damaged, fmt.Sprintf("damaged: expected nothing after the deflate stream, not %s", say.Count(in.Len(), "byte", "bytes"))}
	}
	return string(out), nil
}
