// Package recorded has only tests. They replay random interleavings that were recorded on PostgreSQL, and check that package db gives the
// same responses. They need no server. web/docs/contributors/real-programs.md has the results, and command
// protocols/realtest/interleave the method.
//
// The recordings also test package anomaly: it must flag every random run without a crash that no serial order explains, and must never
// say that PostgreSQL violated an isolation level.
//
// # Format
//
// A run begins with its seed, on the table kv with the rows (1,10) to (4,40). A statement begins with its session and ">". The responses
// that arrived before the next statement follow it, each with its session and its transaction status: I, T or E, as in ReadyForQuery.
// Here session 2 blocks until session 1 commits:
//
//	2> UPDATE kv SET v = 7 WHERE k = 1
//	1> COMMIT
//	1I COMMIT
//	2E ERROR 40001 could not serialize access due to concurrent update
//
// A result has its column names in brackets if the statement has an alias. NULL is empty. Transaction IDs are written x1, x2 and so on, in
// the order of their first appearance in the run. The line "crash" is an immediate shutdown and recovery. The line "sleep" lasts until each
// blocked statement with a lock_timeout below a minute has ended. A scripted run begins with "case" and its name.
package recorded
