package bigtable

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

// Messages for locating tablets.
type (
	// OpenFile reads the root tablet's location from Chubby. The master also lists the tablet servers.
	OpenFile struct{ Servers bool }
	// File is the response to OpenFile.
	File struct {
		Root    Life
		Servers []Life // processes that have a file, except those in Taken
		Taken   []Life // processes whose lock the master holds
	}
	// ReadMetadata reads tablet locations from the root tablet or METADATA.
	ReadMetadata struct {
		Tablet string
		Master int // the master's incarnation, or 0 from a client
	}
	// Locations is the response to ReadMetadata. It has every location, as a prefetch (§5.1).
	Locations struct {
		Of     string
		Master int
		All    []Location
	}
)

// Messages between clients and tablet servers.
type (
	// Request reads or writes a tablet. The master also uses it to update the root tablet and METADATA.
	Request struct {
		For    For
		Do     Do
		Tablet string
		Cell   sstable.Cell // the cell to write, or the row and column to read ("" for all columns)
		To     string       // exclusive end row of a scan
	}
	// For identifies the operation that a request belongs to.
	For struct {
		Op   engine.OpID // 0 for the master's writes
		Part int
	}
	// Reply is the response to a Request.
	Reply struct {
		For    For
		Do     Do
		Cells  []sstable.Cell
		Places int // memtable and SSTable lookups for a read
	}
	// NotServing is the response from a server that is not serving the tablet.
	NotServing struct{ Tablet string }
)

// Do is the type of a request.
type Do int

// The request types.
const (
	read Do = iota
	scan
	write
)

// Messages between tablet servers and Chubby.
type (
	// KeepAlive renews a lease. A process's first KeepAlive creates and locks its file.
	KeepAlive struct{ Life, N int }
	// KeptAlive confirms the lock, and extends the lease from the time KeepAlive N was sent.
	KeptAlive struct{ Life, N int }
	// Gone tells a process that its file has been deleted.
	Gone struct{ Life int }
)

// Messages between the master and Chubby.
type (
	// Acquire tries to lock a server's file.
	Acquire struct{ File Life }
	// Acquired reports whether the master got the lock.
	Acquired struct {
		File Life
		OK   bool
	}
	// DeleteFile deletes a server's file.
	DeleteFile struct{ File Life }
	// Deleted acknowledges DeleteFile.
	Deleted struct{ File Life }
	// WriteFile records the root tablet's location.
	WriteFile struct{ Root Life }
	// FileWritten acknowledges WriteFile.
	FileWritten struct{ Root Life }
)

// Messages between the master and tablet servers.
type (
	// Poll requests a server's Status.
	Poll struct{ Master int } // the master's incarnation
	// Status reports a server's lock status and its tablets.
	Status struct {
		Master  int // the master incarnation that polled last
		Life    int
		Lost    bool
		Tablets []Tablet
		Loading []string // tablets whose row range is not known yet
	}
	// LoadTablet assigns a tablet to a server.
	LoadTablet struct {
		Life   int
		Tablet string
	}
	// Loaded reports that a tablet is being served.
	Loaded struct {
		Life   int
		Tablet Tablet
	}
	// UnloadTablet tells a server to flush a tablet and stop serving it.
	UnloadTablet struct {
		Life   int
		Tablet string
	}
	// Unloaded reports that all of the tablet's data is in GFS.
	Unloaded struct {
		Life   int
		Tablet string
	}
	// SplitTablet tells a server to split a tablet at Row.
	SplitTablet struct {
		Life        int
		Tablet, Row string
	}
)

// Messages to and from GFS.
type (
	// AppendLog appends a record to a process's commit log.
	AppendLog struct {
		Log    Life
		Record Record
	}
	// Record is a write in a commit log.
	Record struct {
		Tablet string
		Cell   sstable.Cell
		From   engine.NodeID
		For    For
	}
	// Appended acknowledges AppendLog.
	Appended struct {
		Log    Life
		Record Record
	}
	// WriteTable stores an SSTable and advances the tablet's redo point.
	WriteTable struct {
		Log    Life // the writing process
		Tablet string
		N      int // sequence number within the tablet
		Newest int // how many of the newest SSTables it replaces
		Table  sstable.Table
		Fresh  int   // cells that come from the memtable
		Redo   int64 // redo point: the last write that is in an SSTable
	}
	// TableWritten acknowledges WriteTable.
	TableWritten struct {
		Log    Life
		Tablet string
		N      int
	}
	// ReadTablet requests a tablet's files.
	ReadTablet struct {
		Log    Life // the requesting process
		Tablet string
	}
	// Files returns a tablet's SSTables and the log records after its redo point.
	Files struct {
		Log     Life
		Tablet  Tablet
		N       int
		Redo    int64
		Tables  []sstable.Table
		Records []Record
	}
	// CutTablet records a split: the rows before Row become a new tablet.
	CutTablet struct {
		Log         Life
		Tablet, Row string
	}
	// Cut acknowledges CutTablet.
	Cut struct {
		Log         Life
		Tablet, Row string
	}
	// Seal closes a log permanently.
	Seal struct{ Log Life }
	// Sealed acknowledges Seal. It is also the response to any later request from the log's process.
	Sealed struct{ Log Life }
)
