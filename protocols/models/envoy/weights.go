package envoy

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// Weights lists the weights of the first hosts, written as 5,1,1. The remaining hosts have weight 1.
type Weights string

const weightMax = 1000

func (w Weights) String() string { return string(w) }

// ParseLiteral parses a comma-separated list of weights.
func (w *Weights) ParseLiteral(s string) error {
	if s != "" {
		all := strings.Split(s, ",")
		if len(all) > hostsMax {
			return say.Errorf("expected at most %d weights, not %d", hostsMax, len(all))
		}
		for _, one := range all {
			if n, err := strconv.Atoi(one); err != nil || n < 1 || n > weightMax || strconv.Itoa(n) != one {
				return say.Errorf("expected weights from 1 to %d, such as 5,1,1, not %s", weightMax, engine.Quote(s))
			}
		}
	}
	*w = Weights(s)
	return nil
}

// of returns the weights of n hosts, with 0 for those that are not among the eligible ones.
func (w Weights) of(among []int, n int) []int {
	all, weights := strings.Split(string(w), ","), make([]int, n)
	for _, host := range among {
		weights[host] = 1
		if host < len(all) {
			weights[host], _ = strconv.Atoi(all[host])
		}
	}
	return weights
}
