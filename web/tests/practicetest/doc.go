// Package practicetest tests a lesson's record of attempts, and how a practice interview picks and scores its questions. It runs the
// pages' code in Node, without a browser.
package practicetest
