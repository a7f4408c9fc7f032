package check

import (
	"encoding/json"
	"maps"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// carrierSearchMax limits how many bytes of messages one search decodes.
const carrierSearchMax = 8 << 20

// messagesCarrying returns the messages to a host that hold a key with a value, and that were sent after a request arrived and before
// the message with an ID. Clients' messages are left out.
func messagesCarrying(run *trace.Run, to string, request *trace.Message, before int, key, value string) []*trace.Message {
	var found []*trace.Message
	decoded := 0
	for id := request.ID + 1; id < before && decoded < carrierSearchMax; id++ {
		m := run.Message(id)
		if m.To != to || m.Sent < request.Landed || slices.Contains(run.Clients, m.From) {
			continue
		}
		decoded += len(m.Body)
		if carriesPair(contents(m), key, value) {
			found = append(found, m)
		}
	}
	return found
}

// carriesPair reports whether decoded JSON holds a key with a value, in one of the usual shapes: [..., key, value, ...],
// {"k": key, "v": value}, {key: value}, or {key: {"v": value}}. Both are given as the text of a number, and match a string too.
func carriesPair(data any, key, value string) bool {
	var members []any
	switch d := data.(type) {
	case []any:
		members = d
		for i := 1; i < len(d); i++ {
			if scalarText(d[i-1]) == key && scalarText(d[i]) == value {
				return true
			}
		}
	case trace.Object:
		members = slices.Collect(maps.Values(d)) // the result does not depend on their order
		keys, values := countScalar(members, key), countScalar(members, value)
		twoFields := keys > 0 && values > 0 && (key != value || keys > 1)
		inner, _ := d[key].(trace.Object)
		if twoFields || scalarText(d[key]) == value || countScalar(slices.Collect(maps.Values(inner)), value) > 0 {
			return true
		}
	}
	return slices.ContainsFunc(members, func(member any) bool { return carriesPair(member, key, value) })
}

func countScalar(values []any, text string) (n int) {
	for _, v := range values {
		if scalarText(v) == text {
			n++
		}
	}
	return n
}

// scalarText returns the text of a number or a string, and "" for anything else.
func scalarText(value any) string {
	switch v := value.(type) {
	case json.Number:
		return string(v)
	case string:
		return v
	}
	return ""
}
