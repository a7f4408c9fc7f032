// Package gradingtest tests the graders of web/src/pages/grading under Node.
package gradingtest
