// Package handintest tests a student's side of an assignment in Node, against a server that loses answers and refuses requests.
package handintest
