package maelstrom

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/maelstrom/internal/check"
	"quorumlab/protocols/maelstrom/internal/cluster"
	"quorumlab/protocols/maelstrom/internal/service"
	"quorumlab/protocols/maelstrom/internal/workload"
)

// The limits of the options.
const (
	nodesMax   = 100
	clientsMax = 1000
	seedsMax   = 100_000
	rateMin    = 0.001
	rateMax    = 100_000
	secondsMax = 3000 // with its setup and final reads, a run has to fit in a recording's hour

	nemesisIntervalMin = 10 * time.Millisecond
)

// validate returns the first problem of options that have their defaults filled in.
func (o *Options) validate() error {
	if o.Bin == "" {
		return errors.New("--bin is missing: give the node's program, or the folder of its Go package")
	}
	if o.Workload == "txn-list-append" {
		return errors.New("-w: txn-list-append is not supported; txn-rw-register is")
	}
	problems := []error{
		oneOf("-w", o.Workload, workload.Names()),
		oneOf("--latency-dist", o.LatencyDist, cluster.LatencyDists()),
		oneOf("--topology", o.Topology, workload.Topologies()),
		oneOf("--time", o.Time, []string{autoTime, virtualTime, realTime}),
		within("--node-count", cmp.Or(o.NodeCount, len(o.Nodes), 1), 1, nodesMax),
		within("--concurrency", cmp.Or(o.Concurrency, 1), 1, clientsMax),
		within("--time-limit", o.TimeLimit.Seconds(), 0.001, secondsMax),
		within("--nemesis-interval", o.NemesisInterval.Seconds(), nemesisIntervalMin.Seconds(), secondsMax),
		within("--latency", float64(o.Latency)/float64(time.Millisecond), 0, 60_000),
		within("--key-count", o.KeyCount, 1, 10_000),
		within("--max-txn-length", o.MaxTxnLength, 1, 1000),
		within("--max-writes-per-key", o.MaxWritesPerKey, 1, 1_000_000),
		within("--availability", o.Availability, 0, 1),
		within("--seeds", cmp.Or(o.Seeds, 1), 1, seedsMax),
		o.validateModels(),
	}
	if idle := o.Rate < 0; !idle {
		problems = append(problems, within("--rate", o.Rate, rateMin, rateMax))
	}
	for _, fault := range o.Nemesis {
		problems = append(problems, oneOf("--nemesis", fault, cluster.Faults()))
	}
	if err := cmp.Or(problems...); err != nil {
		return err
	}
	return validateNames(o.nodeNames())
}

func oneOf(flag, value string, values []string) error {
	if slices.Contains(values, value) {
		return nil
	}
	return fmt.Errorf("%s: %w", flag, engine.Unknown("value", value, values))
}

func within[T int | float64](flag string, value, least, most T) error {
	if least <= value && value <= most {
		return nil
	}
	return fmt.Errorf("%s: expected a number from %v to %v, not %v", flag, least, most, value)
}

func (o *Options) validateModels() error {
	if o.Workload != workload.Transactions {
		return nil // as in Maelstrom, the other workloads ignore them
	}
	supported := []string{check.ReadUncommitted, check.ReadCommitted}
	if len(o.ConsistencyModels) == 0 {
		return fmt.Errorf("--consistency-models: the default, strict-serializable, is not supported; give %s", strings.Join(supported, " or "))
	}
	for _, model := range o.ConsistencyModels {
		if !slices.Contains(supported, model) {
			return fmt.Errorf("--consistency-models: %s is not supported; give %s", engine.Quote(model), strings.Join(supported, " or "))
		}
	}
	return nil
}

// model returns the strongest of the consistency models.
func (o *Options) model() string {
	if slices.Contains(o.ConsistencyModels, check.ReadCommitted) {
		return check.ReadCommitted
	}
	return check.ReadUncommitted
}

func validateNames(nodes []string) error {
	var hosts []recording.Host
	for _, name := range nodes {
		if err := recording.CheckNewHost(hosts, name); err != nil {
			return fmt.Errorf("--nodes: %w", err)
		}
		lower := strings.ToLower(name)
		_, err := strconv.Atoi(lower[1:])
		if likeClient := lower[0] == 'c' && err == nil; likeClient || slices.Contains(service.Names(), lower) {
			return fmt.Errorf("--nodes: %s is the name of a client or a service; use names such as n1", name)
		}
		hosts = append(hosts, recording.Host{Name: name})
	}
	return nil
}
