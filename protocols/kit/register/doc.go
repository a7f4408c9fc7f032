// Package register holds what the read/write register protocols share: client operations, client-server messages, the client, its
// sequential model, goals and views. It is not a protocol itself. Packages singlecopy and abd are built on it.
//
// A register stores one value and starts empty. A client puts or gets the value, contacting the servers in round-robin order: client i
// starts at server i. Operations must be linearizable (Herlihy and Wing, 1990), so that the servers behave like a single copy of the
// register. Model defines that behavior.
//
// The client, messages and state counts match the examples in Stateright, a model checker for Rust. Its RegisterClient puts a unique
// value and then gets. That is the put-get script, which model checking uses by default. Without a script, clients only run the
// commands they are given.
package register
