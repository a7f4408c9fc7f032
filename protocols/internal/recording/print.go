package recording

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"quorumlab/protocols/engine"
)

// The Append functions each add whole lines, so that a run can be written while it happens.

// Append adds the lines that begin a recording.
func (h Header) Append(b []byte) []byte {
	b = appendText(append(b, "recording "+strconv.Itoa(h.Version())+"\nname"...), h.Test)
	mode := "default"
	if h.Exact {
		mode = "exact"
	}
	b = append(b, "\nseed "+strconv.FormatUint(h.Seed, 10)+"\nmode "+mode+"\n"...)
	if h.Version() == 1 {
		return append(b, "consistency "+string(h.Consistency)+"\n"...)
	}
	b = appendText(append(b, "checker"...), h.Checker)
	if h.ExcerptOf > 0 {
		b = append(b, "\nexcerpt "+strconv.Itoa(h.ExcerptOf)...)
	}
	return append(b, '\n')
}

// Append adds the line that declares a host.
func (h Host) Append(b []byte) []byte {
	if h.Client {
		return append(b, "client "+h.Name+"\n"...)
	}
	return append(b, "server "+h.Name+"\n"...)
}

// Append adds the line that begins a step, without its events.
func (s *Step) Append(b []byte) []byte {
	b = appendWord(appendTime(b, s.At), string(s.Kind))
	switch s.Kind {
	case Start, Wake:
		b = appendWord(b, s.Host)
	case Receive, Retransmit, Refuse:
		b = appendID(appendWord(b, s.Host), "m", s.Message)
	case Lose:
		b = appendWord(appendID(b, "m", s.Message), string(s.Reason))
	case Inject:
		b = appendWord(b, s.Fault.String())
	}
	return append(b, '\n')
}

// Append adds the line of an event.
func (e *Event) Append(b []byte) []byte {
	b = appendWord(append(b, ' '), string(e.Kind))
	switch e.Kind {
	case Send:
		b = appendText(appendWord(appendWord(appendID(b, "m", e.ID), e.To), string(e.Role)), e.Name)
	case Read, Write:
		b = appendText(appendID(b, "op", e.ID), e.Name)
	case OK, Reject, Unknown:
		b = appendID(b, "op", e.ID)
	case Show, Fail, Panic, Abort:
		b = appendText(b, e.Name)
	}
	if e.Text != "" {
		b = appendText(b, e.Text)
	}
	return append(b, '\n')
}

// AppendEnd adds the last line, without a checksum.
func AppendEnd(b []byte, at engine.Time) []byte { return append(appendTime(b, at), " end\n"...) }

// String returns the text of a recording, with a checksum. Comments describe each message where it lands, if there is room for them.
func (r *Recording) String() string {
	plain := r.print(false)
	sum := " checksum=" + checksum(plain) + "\n"
	b := r.print(true)
	if len(b)+len(sum) > BytesMax {
		b = plain
	}
	return string(b[:len(b)-1]) + sum
}

func (r *Recording) print(comments bool) []byte {
	b := r.Header.Append(nil)
	for _, h := range r.Hosts {
		b = h.Append(b)
	}
	for i := range r.Steps {
		s := &r.Steps[i]
		if b = s.Append(b); comments && s.Message > 0 {
			b = append(b[:len(b)-1], " # "+r.comment(s)+"\n"...)
		}
		for j := range s.Events {
			b = s.Events[j].Append(b)
		}
	}
	return AppendEnd(r.appendExplanation(b), r.End)
}

func (r *Recording) comment(s *Step) string {
	m := &r.Messages[s.Message-1]
	text := engine.Plain(m.Name) + " from " + m.From
	if m.Original > 0 {
		text += ", first sent as m" + strconv.Itoa(m.Original)
	}
	return text
}

// checksum is the 32-bit FNV-1a hash. It detects accidents, not forgeries.
func checksum(text []byte) string {
	sum := uint32(2166136261)
	for _, c := range text {
		sum = (sum ^ uint32(c)) * 16777619
	}
	return strconv.FormatUint(1<<32|uint64(sum), 16)[1:]
}

func appendWord(b []byte, word string) []byte { return append(append(b, ' '), word...) }
func appendText(b []byte, text string) []byte {
	// Which characters are printable depends on the Go release, and the checksum must not.
	b = append(b, ' ', '"')
	for len(text) > 0 {
		r, size := utf8.DecodeRuneInString(text)
		if needsEscape(r) {
			quoted := strconv.QuoteToASCII(text[:size])
			b = append(b, quoted[1:len(quoted)-1]...)
		} else {
			b = append(b, text[:size]...)
		}
		text = text[size:]
	}
	return append(b, '"')
}

// needsEscape is true of quotes, controls, invalid bytes, and the invisible characters that reorder text or that editors replace.
func needsEscape(r rune) bool {
	return r < ' ' || r == '"' || r == '\\' || 0x7f <= r && r <= 0xa0 || r == 0x61c || 0x2000 <= r && r <= 0x200f ||
		0x2028 <= r && r <= 0x202f || 0x205f <= r && r <= 0x206f || r == 0xfeff || r == utf8.RuneError
}

func appendID(b []byte, prefix string, id int) []byte {
	return strconv.AppendInt(appendWord(b, prefix), int64(id), 10)
}

func appendTime(b []byte, at engine.Time) []byte {
	b = strconv.AppendInt(b, int64(at)/1e6, 10)
	point := len(b)
	b = strconv.AppendInt(b, 1e6+int64(at)%1e6, 10)
	b[point] = '.'
	return append(b, 's')
}

// Seconds formats a time for a sentence: 7.994s.
func Seconds(at engine.Time) string {
	b := appendTime(nil, at)
	return string(b[:len(b)-len("000s")]) + "s"
}

// Clip shortens a text to at most limit bytes, including the ellipsis that it then ends with.
func Clip(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	return strings.ToValidUTF8(text[:limit-len("…")], "") + "…"
}

// PlainLines escapes control characters, other than newlines and indentation.
func PlainLines(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		rest := strings.TrimLeft(line, "\t")
		lines[i] = line[:len(line)-len(rest)] + engine.Plain(rest)
	}
	return strings.Join(lines, "\n")
}
