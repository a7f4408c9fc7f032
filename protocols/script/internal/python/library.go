package python

import (
	"maps"
	"slices"
)

// library lists the members of each module that a program can import. The
// evaluator provides them.
var library = map[string]string{
	"__future__": `absolute_import annotations division generator_stop print_function unicode_literals with_statement`,

	"random": `Random SystemRandom choice choices expovariate getrandbits randint random randrange sample seed shuffle uniform`,
}

var members = func() map[string]map[string]bool {
	sets := map[string]map[string]bool{}
	for module, names := range library {
		sets[module] = wordSet(names)
	}
	return sets
}()

// Modules returns the names of the modules that a program can import, sorted.
func Modules() []string { return slices.Sorted(maps.Keys(library)) }

// Members returns the names in a module, sorted.
func Members(module string) []string { return slices.Sorted(maps.Keys(members[module])) }

const (
	noClock   = "to wait or to time out, call set_timer() and continue in its timer_ method; to order events, use a counter"
	noThreads = "a handler runs alone, so it needs no lock or thread; for background work, call set_timer()"
	noNetwork = "use send() for messages, and an on_ method to receive them"
	noIDs     = "for a unique ID, combine self.id with a counter that is listed in durable"
	noHashes  = "use hash(), which is the same on every node and in every run"
)

// unsupportedModules has advice for the modules and members that the library lacks.
var unsupportedModules = map[string]string{
	"time": noClock, "datetime": noClock, "sched": noClock, "signal": noClock,
	"threading": noThreads, "multiprocessing": noThreads, "concurrent": noThreads, "_thread": noThreads,
	"socket": noNetwork, "socketserver": noNetwork, "select": noNetwork, "http": noNetwork, "urllib": noNetwork,
	"requests": noNetwork, "grpc": noNetwork, "xmlrpc": noNetwork,
	"os": noFiles, "pathlib": noFiles, "io": noFiles, "shelve": noFiles, "sqlite3": noFiles, "tempfile": noFiles,
	"uuid": noIDs, "secrets": noIDs,
	"hashlib": noHashes, "zlib": noHashes,
	"asyncio":  noWaiting + "; for a delay, call set_timer()",
	"queue":    "use collections.deque, or heapq for a priority queue; a handler runs alone and needs no lock",
	"pickle":   "send() copies values, and the fields listed in durable survive a crash, so nothing needs to be serialized",
	"re":       "use the methods of strings, such as split(), partition() and startswith()",
	"sys.exit": "use return to leave a handler",
}
