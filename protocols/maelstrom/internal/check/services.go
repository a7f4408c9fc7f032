package check

import (
	"encoding/json"
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

const (
	absent      = "nothing" // the value of a key that does not exist
	seqKVStates = 32        // how many states seq-kv remembers
)

// A serviceCall is a read, write or cas that a key-value service answered.
type serviceCall struct {
	request, response *trace.Message

	value   string       // the JSON that a read returned, or that a write or cas tried to store
	from    string       // the JSON that a cas expected
	current *serviceCall // the last write or cas that had succeeded when the request arrived, or nil

	// maybeIgnored marks a write to seq-kv of a value that the key had a little earlier. seq-kv can apply it to that
	// old state, where it changes nothing, and the response is the same.
	maybeIgnored bool
}

func (c *serviceCall) node() string { return c.request.From }

// held returns the value of the key when the request arrived.
func (c *serviceCall) held() string {
	if c.current == nil {
		return absent
	}
	return c.current.value
}

// A serviceKey is the history of one key of one service. Its lists are in the order in which the service handled the calls.
type serviceKey struct {
	service, name string
	reads         []*serviceCall
	writes        []*serviceCall // each write or cas that succeeded
	rejected      []*serviceCall // each cas that did not
}

func (k *serviceKey) String() string { return fmt.Sprintf("%s's key %s", k.service, shorten(k.name)) }

// serviceKeys returns the histories of all keys, in order of first use.
func serviceKeys(run *trace.Run) []*serviceKey {
	var keys []*serviceKey
	byName := map[[2]string]*serviceKey{}
	for response := range internalMessages(run, 0) {
		if response.Request == 0 || !slices.Contains(run.Services, response.From) {
			continue
		}
		call, name := parseServiceCall(run.Message(response.Request), response)
		if call == nil {
			continue
		}
		key := byName[[2]string{response.From, name}]
		if key == nil {
			key = &serviceKey{service: response.From, name: name}
			byName[[2]string{response.From, name}] = key
			keys = append(keys, key)
		}
		key.add(call)
	}
	return keys
}

func (k *serviceKey) add(call *serviceCall) {
	if len(k.writes) > 0 {
		call.current = k.writes[len(k.writes)-1]
	}
	switch {
	case call.request.Type == "read":
		k.reads = append(k.reads, call)
	case call.response.Type == "cas_ok" && call.from == call.value && call.current != nil:
		// It changed nothing, and seq-kv may have compared with an old value.
	case call.response.Type != "error":
		recent := k.writes[max(0, len(k.writes)-seqKVStates):]
		call.maybeIgnored = k.service == trace.SeqKV && call.request.Type == "write" && call.value != call.held() &&
			slices.ContainsFunc(recent, func(write *serviceCall) bool { return write.value == call.value })
		k.writes = append(k.writes, call)
	case call.request.Type == "cas":
		k.rejected = append(k.rejected, call)
	}
}

// parseServiceCall returns a call and the JSON of its key, or nil if the request has no key or a body was cut short.
func parseServiceCall(request, response *trace.Message) (*serviceCall, string) {
	var in, out struct{ Key, Value, From, To json.RawMessage }
	if json.Unmarshal(request.Body, &in) != nil || in.Key == nil {
		return nil, ""
	}
	call := &serviceCall{request: request, response: response, value: canonical(in.Value)}
	switch {
	case request.Type == "cas":
		call.from, call.value = canonical(in.From), canonical(in.To)
	case response.Type == "read_ok":
		if json.Unmarshal(response.Body, &out) != nil {
			return nil, ""
		}
		call.value = canonical(out.Value)
	}
	return call, canonical(in.Key)
}

// canonical returns the same text for equal values, whatever their spacing and order of fields.
func canonical(value json.RawMessage) string {
	switch {
	case len(value) == 0:
		return absent
	case value[0] == '{' || value[0] == '[':
		return trace.JSON(trace.Decode(slices.Concat([]byte(`{"v":`), value, []byte("}")))["v"])
	}
	return string(value)
}

// amount returns a key's value as a count, and whether it is one. A missing key counts as 0.
func amount(value string) (int64, bool) {
	if value == absent {
		return 0, true
	}
	return parseInteger([]byte(value))
}

// increase returns by how much one value of a key exceeds another, and whether both are counts.
func increase(from, to string) (int64, bool) {
	a, fromOK := amount(from)
	b, toOK := amount(to)
	return b - a, fromOK && toOK
}
