// Package practicetest tests how a practice interview picks its questions. It runs the page's code in Node, without a browser.
package practicetest
