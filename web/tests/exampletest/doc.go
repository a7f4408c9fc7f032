// Package exampletest compiles and runs the manual's Go examples in a module outside Quorumlab, as a user would.
//
// The module is testdata/module. Its files lose their last ".txt", and these lines in them are replaced when a test runs:
//
//	//manual:insert PAGE START   by the page's code block that begins with START
//	//manual:quote PAGE START    by nothing, but the file must contain each paragraph of that block, in which ... matches anything
//	//manual:copy PATH           by a file of the repository
//
// PAGE is README.md, the name of a page in web/docs/users, or a Go file whose package comment shows a program. Every Go block of
// these pages must be inserted or quoted. Programs and tests are run, and fragments are compiled.
//
// The module's package promised refers to the names that users can rely on, so removing one fails here.
package exampletest
