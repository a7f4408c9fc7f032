package filestore

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"os"
	"regexp"
)

// The inventory's file has one entry per line: the CRC-32 of its JSON in hexadecimal, a space, and the JSON. Later lines replace earlier
// ones. Each line starts with its newline, so that an unfinished line can't spoil the next one.

// appendedMin is how many lines are appended, at least, before the file is rewritten without the replaced ones.
const appendedMin = 20_000

// gapsMax is how many damaged lines are reported one by one.
const gapsMax = 10

var lineStart = regexp.MustCompile(`^[0-9a-f]{1,8}($| )`)

func (e entry) appendLine(to []byte) []byte {
	text, err := json.Marshal(e)
	if err != nil {
		panic(err) // an entry has only strings and numbers
	}
	return fmt.Appendf(to, "\n%08x %s", crc32.ChecksumIEEE(text), text)
}

// parseInventory skips the lines that are damaged, and returns them.
func parseInventory(file []byte, streams []Stream) (v *Inventory, gaps []gap) {
	v = newInventory(streams)
	offset := 0
	for line := range bytes.SplitSeq(file, []byte("\n")) {
		sum, text, _ := bytes.Cut(line, []byte(" "))
		var e entry
		intact := string(sum) == fmt.Sprintf("%08x", crc32.ChecksumIEEE(text)) && json.Unmarshal(text, &e) == nil
		switch {
		case intact && v.streams[e.Stream] != nil:
			v.streams[e.Stream].apply(e)
		case !intact && len(line) > 0:
			unfinished := lineStart.Match(line) && !bytes.HasSuffix(line, []byte("}"))
			gaps = append(gaps, gap{offset: offset, bytes: line, unfinished: unfinished})
		}
		offset += len(line) + 1
	}
	if len(gaps) > gapsMax {
		return v, []gap{{bytes: file}}
	}
	return v, gaps
}

// append adds a line. The caller holds mu.
func (v *Inventory) append(e entry) error {
	if v.file == nil {
		v.behind = true
		return fmt.Errorf("%s is not open", v.path)
	}
	v.appended++
	_, err := v.file.Write(e.appendLine(nil))
	if err != nil {
		v.behind = true
	}
	return err
}

// Maintain rewrites the file if most of its lines have been replaced, or if it lacks some.
func (v *Inventory) Maintain() error {
	v.mu.Lock()
	defer v.mu.Unlock()
	lines := appendedMin
	for _, l := range v.streams {
		lines += l.entries.Size()
	}
	if !v.behind && v.appended < lines {
		return nil
	}
	var text []byte
	for _, l := range v.streams {
		for _, e := range l.purges {
			text = e.appendLine(text)
		}
		for _, e := range l.matching(">") {
			text = e.appendLine(text)
		}
	}
	v.closeFile()
	err := replaceFile(v.path, text)
	file, errOpen := os.OpenFile(v.path, os.O_WRONLY|os.O_APPEND, 0) // after a failure, this is the old file
	if err == nil {
		err = errOpen
	}
	v.file, v.appended, v.behind = file, 0, err != nil
	return err
}

// Close syncs and closes the file.
func (v *Inventory) Close() {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.closeFile()
}

func (v *Inventory) closeFile() {
	if v.file == nil {
		return
	}
	_ = v.file.Sync() // an inventory may be behind
	v.file.Close()
	v.file = nil
}
