package check

import (
	"bytes"
	"slices"
	"strconv"

	"quorumlab/protocols/maelstrom/internal/trace"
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
	foreign bool           // it held a number that no client had written yet
	own     map[int64]bool // the values that it held when their first node, or a service, sent it
}

// findCarriers takes the field in which nodes send most of their own clients' values, and those that have its name or more than half
// as many. A field that ever holds a number before a client writes it is not a carrier.
func (s *set) findCarriers() carriers {
	samples := s.sampleFields()
	most := 0
	for _, sample := range samples {
		most = max(most, len(sample.own))
	}
	if most < min(2, (len(s.elements)+1)/2) {
		return nil // a constant can match one value
	}
	names := map[string]bool{}
	for field, sample := range samples {
		names[field.name] = names[field.name] || 2*len(sample.own) > most
	}
	found := carriers{}
	for field := range samples {
		if names[field.name] {
			found[field] = true
		}
	}
	return found
}

// sampleFields returns the fields that hold only written values.
func (s *set) sampleFields() map[bodyField]*fieldSample {
	requests := map[int64]*trace.Message{}
	for _, e := range s.elements {
		if n, ok := trace.Int(e.write.In[s.value]); ok && e.write.Request != 0 {
			requests[n] = s.run.Message(e.write.Request)
		}
	}
	samples := map[bodyField]*fieldSample{}
	read := map[string]int{}
	for m := range internalMessages(s.run, 0) {
		if read[m.Type] > sampleBytes {
			continue
		}
		read[m.Type] += len(m.Body)
		for at, n := range numbers(m.Body) {
			sample := samples[bodyField{m.Type, string(at.name), at.key}]
			if sample == nil {
				sample = &fieldSample{own: map[int64]bool{}}
				samples[bodyField{m.Type, string(at.name), at.key}] = sample
			}
			if request := requests[n]; request == nil || request.Fate != trace.Delivered || request.Landed > m.Sent {
				sample.foreign = true
			} else if request.To == m.From || slices.Contains(s.run.Services, m.From) {
				sample.own[n] = true
			}
		}
	}
	for field, sample := range samples {
		if sample.foreign {
			delete(samples, field)
		}
	}
	return samples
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
