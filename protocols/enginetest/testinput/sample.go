package testinput

import (
	"flag"
	"path"
	"strings"
)

// Sample thins out a long sweep over sorted names such as "raft/leader-crash": of each folder it keeps the first, and then one in n.
// It keeps all if -run selects subtests, as make test does for the protocols and lessons that a change affects.
func Sample(names []string, n int) []string {
	if run := flag.Lookup("test.run"); run != nil && strings.Contains(run.Value.String(), "/") {
		return names
	}
	return thin(names, n)
}

func thin(names []string, n int) (sample []string) {
	seen := map[string]int{}
	for _, name := range names {
		folder := path.Dir(name)
		if seen[folder]%n == 0 {
			sample = append(sample, name)
		}
		seen[folder]++
	}
	return sample
}
