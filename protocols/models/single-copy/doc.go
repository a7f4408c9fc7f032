// Package singlecopy models an unreplicated read/write register. It follows the single-copy-register example of Stateright, a model
// checker for Rust.
//
// # Guarantees
//
// With one server, the register is linearizable: the server executes operations one at a time, each between its request and its response.
//
// With two or more, each server has its own copy and never replicates it. A client that writes to one server and reads from another misses
// its own write. The model checker finds this without any injected bug, as Stateright does.
//
// # What is modeled
//
// Clients send requests to the servers in round-robin order, over links that may reorder messages but never lose them. Disks and crashes
// are not modeled. The audit counts lost writes and stale reads, but not duplicate writes.
//
// With 1 server and 2 clients that each put and then get, the model has 93 states, including the clients' histories.
package singlecopy
