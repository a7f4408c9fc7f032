package workload

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
)

// A shape is what a field of a response must hold.
type shape struct {
	example string // in the notation of error messages
	accepts func(value any) bool
}

// fields are those of a response, besides type, in_reply_to and the optional msg_id.
type fields map[string]shape

func anything() shape { return shape{"any value", func(any) bool { return true }} }

func integer() shape {
	return shape{"an int64", func(value any) bool {
		_, ok := trace.Int(value)
		return ok
	}}
}

func isIntegerOfAnySize(value any) bool {
	digits, isNumber := value.(json.Number)
	return isNumber && !strings.ContainsAny(string(digits), ".eE")
}

// listOf accepts null too, as Maelstrom does: it is how Go encodes a nil slice.
func listOf(element shape) shape {
	return shape{"[" + element.example + ", …]", func(value any) bool {
		list, ok := value.([]any)
		return value == nil || ok && !slices.ContainsFunc(list, func(v any) bool { return !element.accepts(v) })
	}}
}

func mapOf(element shape) shape {
	return shape{`{"key": ` + element.example + ", …}", func(value any) bool {
		object, ok := value.(trace.Object)
		for _, v := range object {
			ok = ok && element.accepts(v)
		}
		return ok
	}}
}

func offsetAndMessage() shape {
	return shape{"[offset, message]", func(value any) bool {
		pair, _ := value.([]any)
		return len(pair) == 2 && integer().accepts(pair[0])
	}}
}

func microOperation() shape {
	return shape{`["r" or "w", key, value]`, func(value any) bool {
		op, _ := value.([]any)
		return len(op) == 3 && (op[0] == "r" || op[0] == "w")
	}}
}

func responsesOf(workload string) map[string]fields {
	counter := map[string]fields{"add": {}, "read": {"value": integer()}}
	return map[string]map[string]fields{
		Echo:      {"echo": {"echo": anything()}},
		UniqueIDs: {"generate": {"id": anything()}},
		Broadcast: {"topology": {}, "broadcast": {}, "read": {"messages": listOf(anything())}},
		GSet:      {"add": {}, "read": {"value": listOf(anything())}},
		GCounter:  counter,
		PNCounter: counter,
		LinKV:     {"read": {"value": anything()}, "write": {}, "cas": {}},
		Kafka: {
			"send": {"offset": integer()}, "poll": {"msgs": mapOf(listOf(offsetAndMessage()))},
			"commit_offsets": {}, "list_committed_offsets": {"offsets": mapOf(integer())},
		},
		Transactions: {"txn": {"txn": listOf(microOperation())}},
	}[workload]
}

// Accept checks a response that is not an error, and replaces its null lists with empty ones. If it is malformed, the problem
// completes a sentence that starts with "the response".
func (w *Workload) Accept(requestType string, response trace.Object) (problem string) {
	if response["type"] != requestType+"_ok" {
		return fmt.Sprintf("has the type %s instead of %q", brief(response["type"]), requestType+"_ok")
	}
	expected, checked := w.responses[requestType]
	if !checked { // Maelstrom checks only the type of init_ok
		return ""
	}
	if id, present := response["msg_id"]; present && !isIntegerOfAnySize(id) {
		return fmt.Sprintf(`has %s in "msg_id", which must be an integer or be left out`, brief(id))
	}
	for _, name := range slices.Sorted(maps.Keys(expected)) {
		value, present := response[name]
		if !present {
			return fmt.Sprintf("lacks the field %q", name)
		}
		if !expected[name].accepts(value) {
			return fmt.Sprintf("has %s in %q, which must be %s", brief(value), name, expected[name].example)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(response)) {
		_, wanted := expected[name]
		if common := name == "type" || name == "msg_id" || name == "in_reply_to"; !wanted && !common {
			return "has the extra field " + brief(name)
		}
	}
	w.fillLists(requestType, response)
	return ""
}

func (w *Workload) fillLists(requestType string, response trace.Object) {
	for name, s := range w.responses[requestType] {
		if isList := s.example[0] == '['; isList && response[name] == nil {
			response[name] = []any{}
		}
	}
	logs, _ := response["msgs"].(trace.Object)
	for key, pairs := range logs {
		if pairs == nil {
			logs[key] = []any{}
		}
	}
}

// Expected describes the body of a well-formed response.
func (w *Workload) Expected(requestType string) string {
	text := fmt.Sprintf(`{"type": %q, "in_reply_to": the request's msg_id`, requestType+"_ok")
	for _, name := range slices.Sorted(maps.Keys(w.responses[requestType])) {
		text += fmt.Sprintf(", %q: %s", name, w.responses[requestType][name].example)
	}
	return text + "}"
}

func brief(value any) string { return recording.Clip(trace.JSON(value), 60) }

// OutcomeOf says what an error response means. The definite codes are those of Maelstrom's resources/errors.edn.
func OutcomeOf(errorResponse trace.Object) trace.Outcome {
	code, _ := trace.Int(errorResponse["code"])
	if slices.Contains([]int64{1, 10, 11, 12, 14, 20, 21, 22, 30}, code) {
		return trace.Fail
	}
	return trace.Info
}
