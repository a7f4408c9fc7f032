// Package modeltest tests the page's model of a run on generated runs. It runs the page's code in Node, without a browser.
package modeltest
