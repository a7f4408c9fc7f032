// Package version implements version vectors with gaps (causal contexts), which record exactly which writes a replica has seen. A context
// that contains another is later. If neither contains the other, they are concurrent.
//
// Values are immutable plain data: every method returns a new value. Equal sets have equal representations, and so the same canonical
// encoding.
package version
