// Package gradingtest tests the graders of web/src/grading under Node.
package gradingtest
