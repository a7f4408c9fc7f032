package pages

import "cmp"

// Sandbox is the page of a protocol that has a sandbox: the full player with the sandbox's scenario.
type Sandbox struct{ Play }

// SandboxWords are the words of a sandbox's page, and of the player's links to it.
type SandboxWords struct {
	Share, ExpertTools string
	Lessons            string
	Sandbox, Invite    string
}

func englishSandbox() SandboxWords {
	return SandboxWords{
		Share:       "Share",
		Invite:      "Invite",
		ExpertTools: "Expert tools",
		Lessons:     "Lessons",
		Sandbox:     "Sandbox",
	}
}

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

// start returns the time at which the page opens.
func (m Sandbox) start() string { return cmp.Or(m.At, m.Protocol.Sandbox.At) }
