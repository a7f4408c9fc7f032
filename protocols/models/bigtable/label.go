package bigtable

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// Kind returns Read, Scan or Write.
func (r Request) Kind() string { return [...]string{"Read", "Scan", "Write"}[r.Do] }

// Intent is Yes if the master acquired the lock.
func (m Acquired) Intent() engine.Intent {
	if m.OK {
		return engine.Yes
	}
	return engine.No
}

// Label returns the cell written or the row read.
func (r Request) Label() string {
	switch {
	case r.Do == write:
		return cellText(r.Cell)
	case r.Do == read:
		return engine.Plain(r.Cell.Row)
	}
	return ""
}

// Label returns the cell written.
func (m AppendLog) Label() string { return cellText(m.Record.Cell) }

// Label returns the cell written.
func (m Appended) Label() string { return cellText(m.Record.Cell) }

// Label returns the tablet's name.
func (m ReadMetadata) Label() string { return m.Tablet }

// Label returns the tablet's name.
func (m Locations) Label() string { return m.Of }

// Label returns the tablet's name.
func (m NotServing) Label() string { return engine.Plain(m.Tablet) }

// Label returns the tablet's name.
func (m LoadTablet) Label() string { return engine.Plain(m.Tablet) }

// Label returns the tablet's name.
func (m Loaded) Label() string { return engine.Plain(m.Tablet.Name) }

// Label returns the tablet's name.
func (m UnloadTablet) Label() string { return engine.Plain(m.Tablet) }

// Label returns the tablet's name.
func (m Unloaded) Label() string { return engine.Plain(m.Tablet) }

// Label returns the tablet's name.
func (m ReadTablet) Label() string { return engine.Plain(m.Tablet) }

// Label returns the tablet's name.
func (m Files) Label() string { return engine.Plain(m.Tablet.Name) }

// Label returns the SSTable's size.
func (m WriteTable) Label() string {
	if m.empty() {
		return "empty memtable"
	}
	return count(len(m.Table.Cells), "cell")
}

// empty reports whether the message carries no SSTable, as in the final flush of an empty memtable during an unload.
func (m WriteTable) empty() bool { return m.Newest == 0 && len(m.Table.Cells) == 0 }

// Label returns the process's name.
func (m Acquire) Label() string { return m.File.String() }

// Label returns the process's name.
func (m DeleteFile) Label() string { return m.File.String() }

// Label returns the process's name.
func (m Seal) Label() string { return m.Log.String() }

// Text summarizes the response.
func (m Reply) Text() string {
	if m.Do == write {
		return "Reply written"
	}
	return listCells("Reply", cellTexts(m.Cells, true)) + " (" + count(m.Places, "lookup") + ")"
}

// Text names the write and the log.
func (m AppendLog) Text() string {
	return "AppendLog " + cellText(m.Record.Cell) + " to the commit log of " + m.Log.String()
}

// Text names the write and the log.
func (m Appended) Text() string {
	return "Appended " + cellText(m.Record.Cell) + " to the commit log of " + m.Log.String()
}

// Text summarizes the SSTable.
func (m WriteTable) Text() string {
	if m.empty() {
		return "WriteTable for tablet " + engine.Plain(m.Tablet) + ": the memtable is empty"
	}
	text := "WriteTable SSTable " + strconv.Itoa(m.N) + " of tablet " + engine.Plain(m.Tablet) + ", with " + count(len(m.Table.Cells), "cell")
	if m.Newest > 0 {
		text += ", replacing " + count(m.Newest, "SSTable")
	}
	return text
}

// Text counts the SSTables and log records.
func (m Files) Text() string {
	return "Files of tablet " + engine.Plain(m.Tablet.Name) + ": " + count(len(m.Tables), "SSTable") + " and " + count(len(m.Records), "log record") + " to replay"
}

func count(n int, what string) string { return say.Count(n, what, what+"s") }
