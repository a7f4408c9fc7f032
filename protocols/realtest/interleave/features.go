package main

import (
	"maps"
	"slices"
)

// features are the parts of SQL that a workload uses, beyond plain reads and writes of the table kv.
type features struct {
	outbox     bool // LIMIT, SKIP LOCKED, ON CONFLICT and RETURNING
	tables     bool // each run creates its own tables instead
	keyUpdates bool
	xmin, xmax bool
	rowLocks   bool // all four modes, with NOWAIT and SKIP LOCKED
	savepoints bool
	timeouts   bool // lock_timeout
	prepared   bool // two-phase commit, and crashes
}

// workloads are the values of -workload. The mix leaves out xmax, which shows a MultiXact ID once several transactions lock a row.
var workloads = map[string]features{
	"basic":        {},
	"outbox":       {outbox: true},
	"tables":       {tables: true},
	"key-updates":  {tables: true, keyUpdates: true, rowLocks: true},
	"xmin-xmax":    {tables: true, xmin: true, xmax: true},
	"row-locks":    {rowLocks: true},
	"savepoints":   {savepoints: true},
	"lock-timeout": {timeouts: true},
	"prepared":     {prepared: true},
	"mixed":        {tables: true, xmin: true, rowLocks: true, savepoints: true, timeouts: true, prepared: true},
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
