package pages

import (
	"cmp"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/content/related"
)

// Sandbox is the page of a protocol that has a sandbox: the full player with the sandbox's scenario.
type Sandbox struct {
	Play

	// The page finds its lessons from these if Related is empty.
	Figures []catalog.Scenario // the lesson figures that run the protocol
	AsPart  []catalog.Scenario // those whose system has it as a part
	Path    []catalog.Lesson
}

// SandboxWords are the words of a sandbox's page, and of the player's links to it.
type SandboxWords struct {
	Share, ExpertTools string
	Lessons            string
	Sandbox, Invite    string

	// Deprecated: The Share menu copies the link, and a tab leads to the sandbox.
	Link, Open string
}

func englishSandbox() SandboxWords {
	return SandboxWords{
		Share:       "Share",
		Invite:      "Invite",
		Link:        "Link",
		ExpertTools: "Expert tools",
		Lessons:     "Lessons",
		Sandbox:     "Sandbox",
		Open:        "{protocol}: change the settings and start incidents",
	}
}

// sandboxWords falls back to English for a translation that lacks these words.
func (f Frame) sandboxWords() SandboxWords {
	return cmp.Or(f.Words.Sandbox, englishSandbox())
}

func (f Frame) inviteWord() string { return cmp.Or(f.Words.Sandbox.Invite, englishSandbox().Invite) }

// row returns the title row. Links to the sections of the list of scenarios may name the sandbox's page.
func (m Sandbox) row() titleRow {
	row := m.titleRow(m.Protocol, sandboxTab)
	row.anchors = []string{"scenarios", "wrong", "lessons"}
	for i := range m.Protocol.Groups {
		row.anchors = append(row.anchors, numbered("runs", i))
	}
	for _, mistake := range m.Protocol.Reference.Mistakes {
		row.anchors = append(row.anchors, mistake.Name)
	}
	return row
}

// related returns Related or, without it, the lessons that Figures and AsPart belong to.
func (m Sandbox) related() Related {
	if !m.Related.empty() {
		return m.Related
	}
	return Related{Lessons: related.ByFigures(m.Path, m.Figures, m.AsPart)}
}

// start returns the time at which the page opens.
func (m Sandbox) start() string { return cmp.Or(m.At, m.Protocol.Sandbox.At) }
