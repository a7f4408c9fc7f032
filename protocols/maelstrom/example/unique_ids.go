package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strconv"
)

const (
	noNodeID      = "no-node-id"
	noIncarnation = "no-incarnation"
)

// uniqueIDs generates IDs without talking to other nodes, so a partition cannot stop it (challenge 2). An ID has three
// parts: the node's name, its incarnation (how often it has started), and a counter.
func uniqueIDs(n *node, bug string) {
	incarnation, counter := 1, 0

	n.onInit = func() (err error) {
		if bug == noIncarnation {
			return nil // the counter starts again after a crash, and nothing else in the ID changes
		}
		incarnation, err = countStart(n.id + ".incarnation")
		return err
	}

	handle(n, "generate", func(struct{}) (fields, error) {
		counter++
		if bug == noNodeID {
			return fields{"id": counter}, nil // every node counts 1, 2, 3
		}
		return fields{"id": fmt.Sprintf("%s-%d-%d", n.id, incarnation, counter)}, nil
	})
}

// countStart adds 1 to the number in a file, and returns it. That survives a killed process. To survive a power failure,
// it would also have to sync the file and its directory.
func countStart(path string) (int, error) {
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		text = []byte("0")
	} else if err != nil {
		return 0, err
	}
	starts, err := strconv.Atoi(string(text))
	if err != nil {
		return 0, fmt.Errorf("%s: %w", path, err)
	}
	starts++

	// A rename is atomic, so a crash never leaves half a number.
	if err := os.WriteFile(path+".new", []byte(strconv.Itoa(starts)), 0o644); err != nil {
		return 0, err
	}
	return starts, os.Rename(path+".new", path)
}
