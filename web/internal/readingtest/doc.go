// Package readingtest tests, in Node, where a lesson's figure goes and what it hides.
package readingtest
