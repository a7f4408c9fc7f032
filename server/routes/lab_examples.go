package routes

import (
	"io/fs"
	pathpkg "path"
	"strings"
	"sync"

	"quorumlab/protocols"
	"quorumlab/server/internal/pages"
	"quorumlab/web/docs"
)

func embeddedText(files fs.FS, name string) string {
	text, err := fs.ReadFile(files, name)
	if err != nil {
		panic(err) // the files are embedded
	}
	return string(text)
}

// labExamples returns the programs that the free editor offers. The first is the one at the top of the language reference.
var labExamples = sync.OnceValue(func() []pages.LabExample {
	_, first, _ := strings.Cut(embeddedText(docs.Files, "users/python.md"), "```python\n")
	first, _, _ = strings.Cut(first, "```")
	examples := []pages.LabExample{{File: "registry.py", Text: first}}
	files, _ := fs.Glob(protocols.ScriptExamples, "script/examples/*.py") // the pattern is valid
	for _, file := range files {
		examples = append(examples, pages.LabExample{File: pathpkg.Base(file), Text: embeddedText(protocols.ScriptExamples, file)})
	}
	return examples
})

// lessonExamples maps a built-in lesson to the example that implements its protocol.
var lessonExamples = map[string]string{
	"commit-or-saga":    "saga.py",
	"fencing":           "lease.py",
	"gossip":            "average.py",
	"paxos":             "paxos.py",
	"saga-orchestrated": "saga.py",
	"time-and-order":    "mutex.py",
}

// formerExamples maps the examples that were withdrawn because they solve labs to those that their links open now.
var formerExamples = map[string]string{
	"abd.py":      "paxos.py",
	"backup.py":   "lease.py",
	"counter.py":  "registry.py",
	"gossip.py":   "average.py",
	"raft.py":     "paxos.py",
	"twophase.py": "saga.py",
}
