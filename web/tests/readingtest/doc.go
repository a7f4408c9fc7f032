// Package readingtest tests, in Node, where a lesson's figure goes, what it hides, and the rates that it shows.
package readingtest
