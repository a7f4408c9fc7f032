// Package readingtest tests, in Node, where a lesson's figure goes, what it hides, the rates that it shows, and how
// its branches are read.
package readingtest
