// Package clonetest uses Quorumlab from elsewhere, as people do who have its address alone: from a fresh clone with nothing but
// Go, installed from one, out of an archive, and as a module that somebody else's module requires. A local repository with the
// files of this checkout stands for the address; nothing asks a real host.
package clonetest
