package labs_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/script"
)

// A mutant is a program with one line changed.
type mutant struct {
	code string
	line int
	name string // the method, the line and what it becomes; it stays the same when other lines change
}

var (
	opaque     = regexp.MustCompile(`"[^"]*"|'[^']*'|#.*`)
	definition = regexp.MustCompile(`^(\s*)(?:def|class) (\w+)`)
	condition  = regexp.MustCompile(`^(\s*(?:if|elif) )(.*):\s*$`)
	connective = regexp.MustCompile(` (?:and|or) `)
	smallInt   = regexp.MustCompile(`\b\d\b`)
	durable    = regexp.MustCompile(`"\w+", |, "\w+"\]|\["\w+"\]`)
)

// swaps replace an operator or a name with one that a student might write instead.
var swaps = []struct {
	old *regexp.Regexp
	new []string
}{
	{regexp.MustCompile(` < `), []string{" <= ", " != "}},
	{regexp.MustCompile(` <= `), []string{" < ", " == "}},
	{regexp.MustCompile(` > `), []string{" >= ", " != "}},
	{regexp.MustCompile(` >= `), []string{" > ", " == "}},
	{regexp.MustCompile(` == `), []string{" != ", " >= ", " <= "}},
	{regexp.MustCompile(` != `), []string{" == ", " < ", " > "}},
	{regexp.MustCompile(` and `), []string{" or "}},
	{regexp.MustCompile(` or `), []string{" and "}},
	{regexp.MustCompile(`\bnot `), []string{""}},
	{regexp.MustCompile(` is not None\b`), []string{""}},
	{regexp.MustCompile(` \+ `), []string{" - "}},
	{regexp.MustCompile(` - `), []string{" + "}},
	{regexp.MustCompile(` [-+|]= `), []string{" = "}},
	{regexp.MustCompile(`\bTrue\b`), []string{"False"}},
	{regexp.MustCompile(`\bFalse\b`), []string{"True"}},
	{regexp.MustCompile(`\bmax\(`), []string{"min("}},
	{regexp.MustCompile(`\bmin\(`), []string{"max("}},
	{regexp.MustCompile(`\ball\(`), []string{"any("}},
	{regexp.MustCompile(`\bany\(`), []string{"all("}},
}

// mutants returns the mutants of a program that compile.
func mutants(program string) (all []mutant) {
	lines, seen := strings.Split(program, "\n"), map[string]int{}
	for i, line := range lines {
		for _, changed := range mutations(line) {
			code := strings.Join(slices.Concat(lines[:i], []string{changed}, lines[i+1:]), "\n")
			if _, err := script.Compile(code); err != nil {
				continue
			}
			name := fmt.Sprintf("%s: %s → %s", methodAt(program, i+1), strings.TrimSpace(line), strings.TrimSpace(changed))
			if seen[name]++; seen[name] > 1 {
				name += fmt.Sprintf(" (%d)", seen[name])
			}
			all = append(all, mutant{code, i + 1, name})
		}
	}
	return all
}

// methodAt names the method or function that a line is in, or else its class.
func methodAt(program string, line int) string {
	lines := strings.Split(program, "\n")
	indent := func(s string) int { return len(s) - len(strings.TrimLeft(s, " ")) }
	var names []string
	for i, depth := line-1, 1<<30; i >= 0 && depth > 0; i-- {
		if strings.TrimSpace(lines[i]) == "" || indent(lines[i]) >= depth {
			continue
		}
		depth = indent(lines[i])
		if m := definition.FindStringSubmatch(lines[i]); m != nil {
			names = append([]string{m[2]}, names...)
		}
	}
	return strings.Join(names, ".")
}

// mutations returns the lines that may replace one line.
func mutations(line string) (out []string) {
	bare := opaque.ReplaceAllStringFunc(line, func(s string) string { return strings.Repeat("_", len(s)) })
	text := strings.TrimSpace(line)
	replace := func(at []int, with string) { out = append(out, line[:at[0]]+with+line[at[1]:]) }
	switch {
	case text == "" || strings.ContainsAny(text[:1], `#"@`) || definition.MatchString(line) || strings.HasPrefix(text, "count = "):
		return nil
	case strings.HasPrefix(text, "durable = "):
		for _, at := range durable.FindAllStringIndex(line, -1) {
			replace(at, strings.Map(func(r rune) rune { return map[bool]rune{true: r, false: -1}[r == '[' || r == ']'] }, line[at[0]:at[1]]))
		}
		return out
	}
	for _, swap := range swaps {
		for _, at := range swap.old.FindAllStringIndex(bare, -1) {
			for _, with := range swap.new {
				replace(at, with)
			}
		}
	}
	for _, at := range smallInt.FindAllStringIndex(bare, -1) {
		n, _ := strconv.Atoi(line[at[0]:at[1]])
		replace(at, strconv.Itoa(n^1)) // 0 and 1 change places, and 2 becomes 3
	}
	if at := condition.FindStringSubmatchIndex(bare); at != nil {
		replace(at[4:6], "True")
		replace(at[4:6], "False")
		start := at[4]
		for _, joint := range connective.FindAllStringIndex(bare[:at[5]], -1) {
			replace([]int{start, joint[1]}, "") // without the operand before it
			start = joint[1]
			if !connective.MatchString(bare[start:at[5]]) {
				replace([]int{joint[0], at[5]}, "") // without the last operand
			}
		}
	} else if indent := len(line) - len(strings.TrimLeft(line, " ")); indent > 4 && text != "pass" {
		replace([]int{indent, len(line)}, "pass")
	}
	slices.Sort(out)
	return slices.DeleteFunc(slices.Compact(out), func(s string) bool { return s == line })
}
