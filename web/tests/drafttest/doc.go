// Package drafttest tests the store of drafts and their earlier versions. It runs the pages' code in Node, without a browser.
package drafttest
