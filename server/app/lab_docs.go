package app

import (
	"io/fs"
	pathpkg "path"
	"regexp"
	"strings"
	"sync"

	"quorumlab/protocols"
	"quorumlab/server/internal/content/labs"
	"quorumlab/server/internal/pages"
	"quorumlab/web/docs"
)

const languageReference = "users/python.md"

// systemReference is the page about the declarations of a system. It stands where an engine's reference page would.
const systemReference = "/protocols/system"

// labDocs maps each document of [docs.Files] that has a page to its URL path.
var labDocs = map[string]string{
	languageReference:    "/labs/reference",
	"users/scenarios.md": "/labs/reference/scenarios",
	"users/systems.md":   systemReference,
}

// markdownLink matches a link, and also code, so that brackets in code are left alone.
var markdownLink = regexp.MustCompile("(?s:```.*?```)|`[^`\n]*`|" + `\[([^\]\n]+)\]\(([^)\s]+)\)`)

// siteLinks points the relative links of a document at the site's pages. A link to a file that has no page becomes plain text.
func siteLinks(file, text string) string {
	return markdownLink.ReplaceAllStringFunc(text, func(link string) string {
		m := markdownLink.FindStringSubmatch(link)
		label, target := m[1], m[2]
		if target == "" || target[0] == '#' || target[0] == '/' || strings.Contains(target, ":") {
			return link
		}
		name, _, _ := strings.Cut(target, "#")
		if page, ok := labDocs[pathpkg.Join(pathpkg.Dir(file), name)]; ok {
			return "[" + label + "](" + page + target[len(name):] + ")"
		}
		return label
	})
}

func embeddedText(files fs.FS, name string) string {
	text, err := fs.ReadFile(files, name)
	if err != nil {
		panic(err) // the files are embedded
	}
	return string(text)
}

// renderedLabDocs returns the documents by URL path.
var renderedLabDocs = sync.OnceValue(func() map[string]pages.LabDocument {
	rendered := map[string]pages.LabDocument{}
	for file, page := range labDocs {
		heading, body, _ := strings.Cut(embeddedText(docs.Files, file), "\n")
		rendered[page] = pages.LabDocument{Heading: strings.TrimPrefix(heading, "# "), HTML: labs.Markdown(siteLinks(file, body))}
	}
	return rendered
})

// labExamples returns the programs that the free editor offers. The first is the one at the top of the language reference.
var labExamples = sync.OnceValue(func() []pages.LabExample {
	_, first, _ := strings.Cut(embeddedText(docs.Files, languageReference), "```python\n")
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
