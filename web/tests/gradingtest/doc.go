// Package gradingtest checks, under Node, that a lesson's page reads a submission as the grader does.
package gradingtest
