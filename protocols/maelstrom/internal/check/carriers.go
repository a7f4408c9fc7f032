package check

import (
	"bytes"
	"maps"
	"strconv"

	"quorumlab/protocols/internal/trace"
)

// sampleBytes is how much of each type of message findCarriers reads.
const sampleBytes = 2 << 20

// A bodyField is a place in the messages of one type.
type bodyField struct {
	messageType, name string
	key               bool
}

// carriers are the fields in which a run's nodes send each other the values of a set. Values are small integers, and so are
// sequence numbers, rounds and hop counts, so finding a number in a body is not enough.
type carriers map[bodyField]bool

// A fieldSample is what the first messages show about a field.
type fieldSample struct {
	foreign bool // it held a number that its sender can't have had as a value; the other fields then mean nothing
	list    bool // it held several numbers in one message

	// values has the numbers that it held. An entry is true if the field was once the first to take that number to a host.
	values map[int64]bool
}

// bringsNews reports whether most of a field's values were new to some receiver. A counter that lags behind the values
// brings none.
func (f *fieldSample) bringsNews() bool {
	news := 0
	for _, first := range f.values {
		if first {
			news++
		}
	}
	return 2*news > len(f.values)
}

// findCarriers takes the fields that bring hosts new values, the lists that hold at least half as many values, such as
// those of anti-entropy, and all fields with the same names. It takes no field that is foreign.
func (s *set) findCarriers() carriers {
	samples := s.sampleFields()
	fewest := min(2, (len(s.elements)+1)/2) // a constant can match one value
	most, mostByType := 0, map[string]int{}
	for field, sample := range samples {
		most = max(most, len(sample.values))
		mostByType[field.messageType] = max(mostByType[field.messageType], len(sample.values))
	}
	names := map[string]bool{}
	for field, sample := range samples {
		leads := len(sample.values) == mostByType[field.messageType] // a sequence number beside the values does not
		wide := 2*len(sample.values) >= most
		if len(sample.values) >= fewest && (leads && sample.bringsNews() || wide && sample.list) {
			names[field.name] = true
		}
	}
	found := carriers{}
	for field := range samples {
		if names[field.name] {
			found[field] = true
		}
	}
	return found
}

// A sampler reads the messages of a run in order.
type sampler struct {
	requests map[int64]*trace.Message // the client's, by value, if it was delivered
	fields   map[bodyField]*fieldSample
	told     map[hostNumber]int // the ID of the first message that had a number for a host, whatever its fate
	skipped  bool               // some bytes went unread, so told is incomplete
}

type hostNumber struct {
	host   string
	number int64
}

// sampleFields returns the fields that are not foreign.
func (s *set) sampleFields() map[bodyField]*fieldSample {
	r := sampler{requests: map[int64]*trace.Message{}, fields: map[bodyField]*fieldSample{}, told: map[hostNumber]int{}}
	for _, e := range s.elements {
		n, isInt := trace.Int(e.write.In[s.value])
		if isInt && e.write.Request != 0 && s.run.Message(e.write.Request).Fate == trace.Delivered {
			r.requests[n] = s.run.Message(e.write.Request)
			r.told[hostNumber{e.write.Node, n}] = e.write.Request
		}
	}
	read := map[string]int{} // bytes, by type
	for m := range internalMessages(s.run, 0) {
		r.skipped = r.skipped || m.Clipped || read[m.Type] > sampleBytes
		if read[m.Type] <= sampleBytes {
			read[m.Type] += len(m.Body)
			r.read(m)
		}
	}
	maps.DeleteFunc(r.fields, func(_ bodyField, sample *fieldSample) bool { return sample.foreign })
	return r.fields
}

func (r *sampler) read(m *trace.Message) {
	var previous *fieldSample
	for at, n := range numbers(m.Body) {
		sample := r.fields[bodyField{m.Type, string(at.name), at.key}]
		if sample == nil {
			sample = &fieldSample{values: map[int64]bool{}}
			r.fields[bodyField{m.Type, string(at.name), at.key}] = sample
		}
		sample.list = sample.list || sample == previous
		previous = sample
		written := r.requests[n] != nil && r.requests[n].Landed <= m.Sent
		senderKnows := r.skipped || r.told[hostNumber{m.From, n}] != 0
		sample.foreign = sample.foreign || !written || !senderKnows
		if sample.foreign {
			continue
		}
		receiver := hostNumber{m.To, n}
		if r.told[receiver] == 0 {
			r.told[receiver] = m.ID
		}
		sample.values[n] = sample.values[n] || r.told[receiver] == m.ID
	}
}

// carries reports whether a message has a value in one of the fields.
func (c carriers) carries(m *trace.Message, value int64) bool {
	if !bytes.Contains(m.Body, strconv.AppendInt(make([]byte, 0, 20), value, 10)) {
		return false
	}
	for at, n := range numbers(m.Body) {
		if n == value && c[bodyField{m.Type, string(at.name), at.key}] {
			return true
		}
	}
	return false
}

// usesType reports whether messages of a type can carry values.
func (c carriers) usesType(messageType string) bool {
	for field := range c {
		if field.messageType == messageType {
			return true
		}
	}
	return false
}
