// Package labtest tests which draft the Python editor has open, and that no action loses a text. It runs the page's code in Node.
package labtest
