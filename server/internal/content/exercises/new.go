package exercises

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"quorumlab/protocols/compose/exercise"
)

// Create writes a copy of a built-in exercise, with its reference design, to dir, which must not exist.
func Create(dir string, base *exercise.Exercise) error {
	if err := CheckID(filepath.Base(dir)); err != nil {
		return err
	}
	if _, err := os.Lstat(dir); !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s already exists; choose another name", dir)
	}
	if err := os.MkdirAll(filepath.Dir(filepath.Join(dir, ReferenceFile)), 0o777); err != nil {
		return err
	}
	write := func(name, text string) error { return os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666) }
	return errors.Join(write(BriefFile, markdown(base)), write(StartFile, base.Start()), write(ReferenceFile, base.Reference()))
}

// markdown writes a built-in exercise as exercise.md, with every setting that a teacher can change.
func markdown(e *exercise.Exercise) string {
	var budget, targets string
	for _, t := range e.Targets {
		_, amount, _ := strings.Cut(t.Bound, " ")
		if t.Name == "budget" {
			budget = amount
		} else {
			targets += fmt.Sprintf("  # %s\n  %s: %s\n", t.Title, t.Name, amount)
		}
	}
	text := fmt.Sprintf("---\ntitle: %s\nsummary: %s\nbase: %s\nbudget: %s\nload: 100%%\n", e.Title, e.Summary, e.Name, budget) +
		"# To drop a target, set it to off. After a change, update the brief and start.txt to match.\ntargets:\n" + targets + "---\n\n" +
		strings.Join(e.Brief, "\n\n")
	for _, hint := range e.Hints {
		text += "\n\n## Hint\n\n" + hint
	}
	return text + "\n\n## Discussion\n\n" + strings.Join(e.Discussion, "\n\n") + "\n"
}
