// Package handintest tests the student's and the teacher's side of an assignment in Node, against a server that loses answers and refuses requests.
package handintest
