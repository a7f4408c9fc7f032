package main

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"strings"

	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/server/assets/manifest"
	"quorumlab/server/catalog"
	"quorumlab/server/internal/build/licenses"
)

// packageJSON returns the contents of package.json. Its license is npm's term for none, because the repository has none.
func packageJSON(version string) any {
	type entry struct {
		Types   string `json:"types"`
		Default string `json:"default"`
	}
	return struct {
		Name        string         `json:"name"`
		Version     string         `json:"version"`
		Description string         `json:"description"`
		License     string         `json:"license"`
		Type        string         `json:"type"`
		Exports     map[string]any `json:"exports"`
		Types       string         `json:"types"`
		Files       []string       `json:"files"`
	}{
		"quorumlab", version, "Embed live simulations of distributed systems in any web page", "UNLICENSED", "module",
		map[string]any{
			".":              entry{"./quorumlab.d.ts", "./quorumlab.js"},
			"./react":        entry{"./react.d.ts", "./quorumlab.js"},
			"./package.json": "./package.json",
		},
		"./quorumlab.d.ts",
		[]string{"*.js", "*.d.ts", "parts", "LICENSES.txt", "SCENARIOS.md"},
	}
}

// scenarioIndex returns the contents of SCENARIOS.md. It omits the lessons' scenarios, which make sense only in their lesson.
func scenarioIndex(library *protocols.Library) string {
	text, current := "# Scenarios\n", ""
	for _, name := range library.Names() {
		if strings.HasPrefix(name, "lesson/") {
			continue
		}
		if protocol := path.Dir(name); protocol != current {
			current = protocol
			text += "\n## " + all.Protocol(current).Title + "\n\n"
		}
		run, _ := library.Text(name)
		text += fmt.Sprintf("- `%s`: %s\n", name, catalog.Scenario{Name: name, Text: run}.About())
	}
	return text
}

// packageLicenses returns the license texts for the package. It omits dependencies that only the server uses.
func packageLicenses(dist fs.FS, m *manifest.Manifest) (string, error) {
	f, ok := m.File(licenses.FileName)
	if !ok {
		return "", errors.New("the build has no license list; run make build")
	}
	data, err := fs.ReadFile(dist, f.Path)
	if err != nil {
		return "", err
	}
	shipped, err := licenses.Parse(data)
	if err != nil {
		return "", err
	}
	var included []licenses.Component
	for _, c := range shipped {
		if c.Used != licenses.InServer {
			included = append(included, c)
		}
	}
	var text strings.Builder
	err = licenses.Print(&text, included)
	return text.String(), err
}
