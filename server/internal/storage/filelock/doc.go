// Package filelock keeps other processes away from a file. A lock ends with its process, so a crash leaves none behind.
package filelock
