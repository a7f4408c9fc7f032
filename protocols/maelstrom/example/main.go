// Example is a Maelstrom node for each workload, written with only the standard library. The first argument chooses the
// node, and an optional second one injects a bug:
//
//	quorumlab test -w broadcast --bin ./protocols/maelstrom/example --node-count 5 --nemesis partition broadcast no-retry
//
// Without arguments, it lists the nodes and their bugs. Each node has its own file, and node.go is the runtime that
// they share.
package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
)

// An example is a node for one workload.
type example struct {
	name string
	// setup registers the node's handlers. bug is the name of one of bugs, or "" for the correct node.
	setup func(n *node, bug string)
	bugs  []injectableBug
}

type injectableBug struct{ name, effect string }

func examples() []example {
	return []example{
		{"echo", echo, []injectableBug{
			{lowercase, "changes the text to lower case"},
		}},
		{"unique-ids", uniqueIDs, []injectableBug{
			{noNodeID, "leaves the node's name out of its IDs"},
			{noIncarnation, "uses the same IDs again after a restart"},
		}},
		{"broadcast", broadcast, []injectableBug{
			{noRetry, "sends each value to a neighbor only once"},
		}},
		{"g-set", gSet, []injectableBug{
			{noGossip, "never tells the other nodes about its elements"},
			{overwrite, "replaces its set with a peer's, instead of taking their union"},
		}},
		{"g-counter", gCounter, []injectableBug{
			{noCAS, "reads, adds and writes, without a compare-and-set"},
			{staleRead, "expects a read of seq-kv to return the latest value"},
		}},
		{"pn-counter", pnCounter, []injectableBug{
			{maxMerge, "keeps one total per node, and merges totals by their maximum"},
		}},
		{"lin-kv", linKV, []injectableBug{
			{cachedReads, "answers reads from a cache that other nodes do not update"},
		}},
		{"kafka", kafka, []injectableBug{
			{noCAS, "reads, appends and writes, without a compare-and-set"},
			{offByOne, "starts a poll after the requested offset"},
		}},
		{"txn-rw-register", txnRWRegister, []injectableBug{
			{dirtyRead, "replicates a transaction one write at a time"},
		}},
	}
}

func main() {
	chosen, bug, err := choose(os.Args[1:])
	if err != nil {
		printUsage(os.Stderr, err)
		os.Exit(2)
	}
	n := newNode(os.Stdout)
	chosen.setup(n, bug)
	if err := n.run(os.Stdin); err != nil {
		fmt.Fprintln(os.Stderr, "example:", err)
		os.Exit(1)
	}
}

// choose returns the example and the bug that the arguments name.
func choose(args []string) (chosen example, bug string, err error) {
	if len(args) == 0 || len(args) > 2 {
		return example{}, "", errors.New("expected the name of a node, and at most one of its bugs")
	}
	all := examples()
	i := slices.IndexFunc(all, func(e example) bool { return e.name == args[0] })
	if i < 0 {
		return example{}, "", fmt.Errorf("unknown node %q", args[0])
	}
	if len(args) == 1 {
		return all[i], "", nil
	}
	known := slices.ContainsFunc(all[i].bugs, func(b injectableBug) bool { return b.name == args[1] })
	if !known {
		return example{}, "", fmt.Errorf("the %s node has no bug %q", args[0], args[1])
	}
	return all[i], args[1], nil
}

func printUsage(w io.Writer, problem error) {
	fmt.Fprint(w, "usage: example NODE [BUG]\n\n")
	for _, e := range examples() {
		name := e.name
		for _, b := range e.bugs {
			fmt.Fprintf(w, "  %-16s %-15s %s\n", name, b.name, b.effect)
			name = ""
		}
	}
	// The problem comes last, because a test shows only the last lines of a node that exits.
	fmt.Fprintf(w, "\nexample: %v\n", problem)
}
