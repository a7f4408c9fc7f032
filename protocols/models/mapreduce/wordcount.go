package mapreduce

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// woodchuck is the default input.
const woodchuck = "how much wood would a woodchuck chuck if a woodchuck could chuck wood he would chuck he would as much as he could " +
	"and chuck as much wood as a woodchuck would if a woodchuck could chuck wood"

// wordsOf splits a job's input into lower-case words.
func wordsOf(text string) []string {
	if text == "" {
		text = woodchuck
	}
	return strings.Fields(strings.ToLower(text))
}

// split returns a map task's even share of the words.
func split(words []string, task, maps int) []string {
	return words[len(words)*(task-1)/maps : len(words)*task/maps]
}

// partition returns the reduce task for a word: hash(word) mod R, as in section 3.1. The hash is FNV-1a.
func partition(word string, reduces int) int {
	h := uint32(2166136261)
	for i := range len(word) {
		h = (h ^ uint32(word[i])) * 16777619
	}
	return int(h%uint32(reduces)) + 1
}

// A Line of an output file is a word and its count.
type Line struct {
	Word  string
	Times int
}

// count is the reduce function. It returns lines sorted by word.
func count(words []string) []Line {
	times := map[string]int{}
	for _, w := range words {
		times[w]++
	}
	lines := make([]Line, 0, len(times))
	for _, w := range order.Keys(times) {
		lines = append(lines, Line{w, times[w]})
	}
	return lines
}

// output returns a reduce task's correct output.
func output(words []string, reduce, reduces int) []Line {
	var its []string
	for _, w := range words {
		if partition(w, reduces) == reduce {
			its = append(its, w)
		}
	}
	return count(its)
}

func (l Line) String() string { return engine.Plain(l.Word) + " " + strconv.Itoa(l.Times) }
