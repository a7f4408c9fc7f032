package experiment

// One looks for an example trial among n seeds, starting at first: one in which a yes-or-no measure is true, or in which a numeric
// measure is in the same bucket as the sample's median.
func (e *Experiment) One(x, measure int, s *Sample, first, n uint64) (seed uint64, found bool, err error) {
	number := e.Measures[measure].number
	median := bucketOf(e.Estimate(measure, s).Value)
	answers := make([]int64, 0, len(e.Measures))
	for seed := first; seed < first+n; seed++ {
		_, got, err := e.setups[x].try(seed, answers[:0])
		if err != nil {
			return 0, false, &Failure{x, seed, err}
		}
		if len(got) == len(e.Measures) && (number && bucketOf(got[measure]) == median || !number && got[measure] == 1) {
			return seed, true, nil
		}
	}
	return 0, false, nil
}
