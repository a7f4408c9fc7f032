package experiment

import (
	"math"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// String encodes the sample as one line: the number of trials, the number of incomplete trials, and one field per tally. A numeric
// tally is a list of bucket:count pairs, without the empty buckets.
func (s *Sample) String() string {
	words := []string{strconv.FormatUint(s.Trials, 10), strconv.FormatUint(s.Cut, 10)}
	for i := range s.Tallies {
		t := &s.Tallies[i]
		var pairs []string
		for step, n := range t.Steps {
			if n > 0 {
				pairs = append(pairs, strconv.Itoa(step)+":"+strconv.FormatUint(n, 10))
			}
		}
		if len(pairs) == 0 {
			pairs = []string{strconv.FormatUint(t.Yes, 10)}
		}
		words = append(words, strings.Join(pairs, ","))
	}
	return strings.Join(words, " ")
}

// ParseSample parses the output of [Sample.String] for this experiment.
func (e *Experiment) ParseSample(line string) (Sample, error) {
	words := strings.Fields(line)
	s := Sample{Tallies: make([]Tally, len(e.Measures))}
	if len(words) != 2+len(e.Measures) {
		return s, say.Errorf("sample: expected %d fields, not %d", 2+len(e.Measures), len(words))
	}
	var err error
	if s.Trials, err = count(words[0], math.MaxInt64); err != nil {
		return s, err
	}
	if s.Cut, err = count(words[1], s.Trials); err != nil {
		return s, err
	}
	for i, word := range words[2:] {
		if err := s.Tallies[i].parse(word, s.Trials-s.Cut); err != nil {
			return s, err
		}
	}
	return s, nil
}

func (t *Tally) parse(word string, most uint64) (err error) {
	if !strings.Contains(word, ":") {
		t.Yes, err = count(word, most)
		return err
	}
	for pair := range strings.SplitSeq(word, ",") {
		step, n, _ := strings.Cut(pair, ":")
		at, err := count(step, uint64(bucketOf(math.MaxInt64)))
		if err != nil {
			return err
		}
		trials, err := count(n, most)
		if err != nil {
			return err
		}
		t.count(int(at), trials)
	}
	return nil
}

func count(s string, most uint64) (uint64, error) {
	n, err := strconv.ParseUint(s, 10, 64)
	if err != nil || n > most {
		return 0, say.Errorf("sample: expected a number up to %d, not %s", most, engine.Quote(s))
	}
	return n, nil
}
