package configfile

import (
	"regexp"
	"slices"
	"strings"

	"quorumlab/protocols/configfile/internal/syntax"
)

// Edit returns copies of files, in UTF-8, with the changes made. Existing lines keep their numbers: a new key goes at the end of its file,
// or in a new last file if none suits it. External changes are skipped.
func Edit(files []File, changes []Change) []File {
	edited := slices.Clone(files)
	for _, c := range changes {
		if c.External || c.File >= len(files) {
			continue
		}
		if c.File < 0 {
			if c.File = len(files); len(edited) == len(files) {
				edited = append(edited, File{})
			}
		}
		lines := strings.Split(edited[c.File].Text(), "\n")
		if c.Line == 0 {
			lines = appendLine(lines, c.New)
		} else if c.Line <= len(lines) {
			editLine(lines[c.Line-1:], c)
		}
		edited[c.File].Data = []byte(strings.Join(lines, "\n"))
	}
	return edited
}

// appendLine adds a line after the last one that has a setting or a comment, inside a Markdown fence if there is one.
func appendLine(lines []string, text string) []string {
	at, indent := len(lines), ""
	for at > 0 && strings.TrimSpace(lines[at-1]) == "" {
		at--
	}
	if fence := syntax.ClosingFence(lines); fence >= 0 {
		at = fence
	}
	plain := syntax.Lines(strings.Join(lines, "\n"))
	dedented := syntax.Dedent(plain)
	for i := range at {
		if code := strings.TrimSpace(plain[i]); code != "" && code[0] != '#' {
			indent = plain[i][:len(plain[i])-len(dedented[i])]
		}
	}
	if at > 0 && strings.HasPrefix(text, "--") {
		last := plain[at-1]
		if item := listItem.FindString(last); item != "" {
			indent = item
		} else if code := strings.TrimSpace(last); strings.Contains(code, "--") && code[0] != '#' {
			lines[at-1], indent = strings.TrimSuffix(strings.TrimRight(lines[at-1], " \t"), ` \`)+` \`, indent+"  "
		}
	} else if at > 0 && strings.HasSuffix(lines[at-1], `\`) {
		indent = "\n" + indent // ends a dangling continuation
	}
	if lines = slices.Insert(lines, at, indent+text); at == len(lines)-1 {
		lines = append(lines, "")
	}
	return lines
}

var listItem = regexp.MustCompile(`^\s*- +`)

// editLine changes lines[0], and keeps its indentation and comment where it can.
func editLine(lines []string, c Change) {
	line := syntax.Lines(lines[0])[0]
	before, after, elided := strings.Cut(c.Old, ellipsis)
	hidden := `()`
	switch {
	case !elided:
	case after != "": // the closing quote
		hidden = `(.*?)`
	case strings.HasPrefix(before, "-") || strings.HasPrefix(before, "ETCD_"):
		hidden = `([^\s"']*)`
	case before == "": // a flag's value on its own line
		hidden = `([^\s"'-][^\s"']*)`
	default:
		hidden = `(.*\S)`
	}
	loose := func(s string) string { return strings.ReplaceAll(regexp.QuoteMeta(s), " ", `\s*`) }
	m := regexp.MustCompile(loose(before) + hidden + loose(after)).FindStringSubmatchIndex(line)
	shell := strings.HasPrefix(c.Old, "-") || strings.HasPrefix(c.Old, "ETCD_") || before == ""
	if m == nil || !shell && strings.HasSuffix(line, `\`) { // escapes, an alias or continuation lines: rewrite all of it
		last := 0
		for last+1 < len(lines) && strings.HasSuffix(lines[last], `\`) {
			last++
		}
		clear(lines[1 : last+1])
		m = []int{len(line) - len(strings.TrimLeft(line, " \t")), len(line), 0, 0}
	}
	kept := line[m[2]:m[3]]
	if _, list, found := strings.Cut(kept, "("); found && strings.Contains(c.New, "("+ellipsis) {
		kept = strings.TrimSuffix(strings.TrimSpace(list), ")")
	}
	text := strings.Replace(c.New, ellipsis, kept, 1)
	if c.New != "" && strings.HasSuffix(c.Old, ":") && strings.HasPrefix(line[m[1]:], "#") {
		text += " "
	}
	lines[0] = line[:m[0]] + text + line[m[1]:]
}
