package machine

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// maxDigits keeps a request's number within an OpID.
const maxDigits = 9

// RequestOf returns the operation that a request's ID stands for, or 0 if id is no such ID.
func RequestOf(id string) engine.OpID {
	if len(id) < 2 || len(id) > 1+maxDigits || id[0] != 'o' || !isDigit(id[1]) || id[1] == '0' {
		return 0
	}
	n, _ := strconv.Atoi(id[1:])
	return engine.OpID(n)
}

// RequestsIn lists the requests whose IDs are words of a text, or of the strings in a canonical encoding. There a string follows its
// length, which tells the end of an ID from a next byte that happens to be a digit.
func RequestsIn[T string | []byte](b T) (found []engine.OpID) {
	for at := 0; at+1 < len(b); at++ {
		if b[at] != 'o' || at > 0 && isAlphanumeric(b[at-1]) {
			continue
		}
		end := at + 1
		for end < len(b) && isDigit(b[end]) {
			end++
		}
		if at > 0 && b[at-1] >= 2 && int(b[at-1]) <= end-at {
			end = at + int(b[at-1])
		} else if end < len(b) && isAlphanumeric(b[end]) {
			continue
		}
		if op := RequestOf(string(b[at:end])); op != 0 && !slices.Contains(found, op) {
			found = append(found, op)
		}
	}
	return found
}

// runPrefix starts the $id of each run of an `every` handler.
const runPrefix = "run-"

// runID makes such an ID from the machine's number, its incarnation and a count: run-3-1-17.
func (p *Process) runID() string {
	p.runs++
	return runPrefix + strconv.Itoa(p.machine.ID.Index()) + "-" + strconv.Itoa(lives.Of(p.lastID)) + "-" + strconv.Itoa(p.runs)
}

func isRunID(job string) bool { return strings.Contains(job, runPrefix) }

func isDigit(c byte) bool        { return '0' <= c && c <= '9' }
func isAlphanumeric(c byte) bool { return isDigit(c) || 'a' <= c|0x20 && c|0x20 <= 'z' }
