// Package completion completes command lines in bash, zsh and fish.
//
// The shell scripts know no commands. On each Tab they pass the words typed so far to the program, which derives the
// candidates from its own commands:
//
//   - flags come from each command's flag set;
//   - a flag's values come from its usage string;
//   - arguments come from the SYNOPSIS section of the command's manual.
//
// Usage strings and synopses share one notation: alternatives separated by "|". A lower-case alternative is a literal, as
// in "text|json". An upper-case one is a placeholder: FILE, DIR, COMMAND or a key of [Completer.Names]. Any other
// placeholder stands for free text and has no candidates.
package completion

import (
	"flag"
	"slices"
	"strings"

	"quorumlab/server/cli"
)

// Directives tell the shell to complete a path itself. A directive is always the only candidate.
const (
	Files = ":files"
	Dirs  = ":dirs"
)

// Names is the set of names that a placeholder stands for.
type Names struct {
	List   func(args []string) ([]string, error) // args are the command's arguments before the cursor
	OrFile bool                                  // a file is accepted too, and is completed when no name matches
}

// A Completer completes the command lines of one program.
type Completer struct {
	Commands []cli.Command
	Names    map[string]Names // by placeholder, such as "SCENARIO"
}

// Complete returns the sorted candidates for the last of words, which are the words after the program's name up to the
// cursor. There must be at least one. Names with slashes are completed one segment at a time, like paths.
func (c *Completer) Complete(words []string) ([]string, error) {
	before, current := words[:len(words)-1], words[len(words)-1]
	switch {
	case len(before) == 0 && strings.HasPrefix(current, "-"):
		return matching([]string{"--help", "--version"}, current), nil
	case len(before) == 0:
		return c.expand("COMMAND|help", nil, current)
	case len(before) == 1 && before[0] == "help":
		return c.expand("COMMAND", nil, current)
	}
	i := slices.IndexFunc(c.Commands, func(command cli.Command) bool { return command.Name == before[0] })
	if i < 0 {
		return nil, nil
	}
	return c.completeCommand(c.Commands[i], before[1:], current)
}

func (c *Completer) completeCommand(command cli.Command, before []string, current string) ([]string, error) {
	flags, _ := command.Prepare()
	args, pending := scan(flags, before)
	if pending != nil {
		return c.expand(pending.Usage, args, current)
	}
	if name, value, ok := strings.Cut(current, "="); ok && isFlag(name) {
		return c.completeInline(flags, name, args, value)
	}
	var given []*flag.Flag
	flags.VisitAll(func(f *flag.Flag) {
		if slices.ContainsFunc(before, func(w string) bool { name, _, _ := strings.Cut(w, "="); return name == "--"+f.Name }) {
			given = append(given, f)
		}
	})
	if pattern := nextArgument(command, args, given); pattern != "" && !strings.HasPrefix(current, "-") {
		return c.expand(pattern, args, current)
	}
	names := []string{"--help"}
	flags.VisitAll(func(f *flag.Flag) { names = append(names, "--"+f.Name) })
	return matching(names, current), nil
}

// completeInline completes the value in "--name=value". The candidates include the flag, since they replace the whole word.
func (c *Completer) completeInline(flags *flag.FlagSet, name string, args []string, value string) ([]string, error) {
	f := flags.Lookup(strings.TrimLeft(name, "-"))
	if f == nil {
		return nil, nil
	}
	found, err := c.expand(f.Usage, args, value)
	for i, candidate := range found {
		if candidate != Files && candidate != Dirs {
			found[i] = name + "=" + candidate
		}
	}
	return found, err
}

// scan returns the arguments among words, and the flag that the last word names if it still needs a value.
func scan(flags *flag.FlagSet, words []string) (args []string, pending *flag.Flag) {
	for _, word := range words {
		switch {
		case pending != nil:
			pending = nil
		case !isFlag(word):
			args = append(args, word)
		default:
			if f := flags.Lookup(strings.TrimLeft(word, "-")); f != nil && !isBool(f) {
				pending = f
			}
		}
	}
	return args, pending
}

func isFlag(word string) bool { return len(word) > 1 && word[0] == '-' }

func isBool(f *flag.Flag) bool {
	b, ok := f.Value.(interface{ IsBoolFlag() bool })
	return ok && b.IsBoolFlag()
}

// expand returns the candidates of a pattern that start with prefix.
func (c *Completer) expand(pattern string, args []string, prefix string) ([]string, error) {
	var all, fallback []string
	for word := range strings.SplitSeq(pattern, "|") {
		names, named := c.Names[word]
		switch {
		case word == "FILE":
			fallback = []string{Files}
		case word == "DIR":
			fallback = []string{Dirs}
		case word == "COMMAND":
			for _, command := range c.Commands {
				all = append(all, command.Name)
			}
		case named:
			list, err := names.List(args)
			if err != nil {
				return nil, err
			}
			all = append(all, list...)
			if names.OrFile {
				fallback = []string{Files}
			}
		case !isPlaceholder(word):
			all = append(all, word)
		}
	}
	if found := matching(all, prefix); len(found) > 0 {
		return found, nil
	}
	return fallback, nil
}

func isPlaceholder(word string) bool {
	return word == strings.ToUpper(word) && word != strings.ToLower(word)
}

// matching returns the names that start with prefix, each cut after its next slash, sorted and without duplicates.
func matching(names []string, prefix string) []string {
	var found []string
	for _, name := range names {
		if rest, ok := strings.CutPrefix(name, prefix); ok && name != "" {
			found = append(found, prefix+strings.SplitAfter(rest, "/")[0])
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}
