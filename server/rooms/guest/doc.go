// Package guest is a client of shared rooms without a picture: it follows a room's log, does things there, computes the run, and
// compares it with the others'. It is written from the page of package wire, for programs and for tests.
//
//	doors.go    opening a room and joining one
//	guest.go    a Guest: who is in a room, over however many connections
//	session.go  one connection
//	deeds.go    what a guest does, until its fate is known
//	clock.go    how far a display stays behind the log
//	run.go      the run at a position
//	agreeing.go whether it is the others'
//	table.go    playing a seat at a table
//	line.go     entries as lines for a terminal, and lines as entries
package guest
