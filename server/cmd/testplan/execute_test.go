package main

import (
	"io"
	"testing"
)

// The first job ends only after the third has run. So the second finds its file only if it has waited, without keeping a slot.
func TestExclusiveJobsTakeTurnsBesideTheOthers(t *testing.T) {
	shell := func(exclusive bool, script string) job {
		return job{name: script, args: []string{"sh", "-c", script}, exclusive: exclusive}
	}
	jobs := []job{
		shell(true, "until [ -e other ]; do sleep 0.01; done; touch first"),
		shell(true, "[ -e first ]"),
		shell(false, "touch other"),
	}
	for _, r := range runJobs(t.TempDir(), jobs, 2, io.Discard) {
		if r.err != nil {
			t.Errorf("%s: %v", r.job.name, r.err)
		}
	}
}
