package completion

import (
	"flag"
	"slices"
	"strings"

	"quorumlab/server/cli"
)

// nextArgument returns the pattern of the argument that follows args, or "" if the command takes no more. given has the flags
// that were typed.
func nextArgument(command cli.Command, args []string, given []*flag.Flag) string {
	var patterns []string
	for _, form := range forms(command, given) {
		if len(args) < len(form) && slices.EqualFunc(form[:len(args)], args, accepts) {
			patterns = append(patterns, form[len(args)])
		}
	}
	slices.Sort(patterns)
	return strings.Join(slices.Compact(patterns), "|")
}

func accepts(pattern, arg string) bool {
	return slices.ContainsFunc(strings.Split(pattern, "|"), func(word string) bool { return word == arg || isPlaceholder(word) })
}

// forms returns the argument patterns of each line of a command's synopsis, up to the first flag or optional part. The
// line "quorumlab room open SCENARIO --as NAME" gives {"open", "SCENARIO"}. A line that starts with a flag counts once that
// flag is given, and has one argument, after the flag and its value.
func forms(command cli.Command, given []*flag.Flag) [][]string {
	_, synopsis, _ := strings.Cut(command.Manual, "\nSYNOPSIS\n")
	synopsis, _, _ = strings.Cut(synopsis, "\n\n")
	var all [][]string
	for line := range strings.Lines(synopsis) {
		words := strings.Fields(line)
		for _, f := range given {
			at := 4
			if isBool(f) {
				at = 3
			}
			if len(words) > at && words[2] == "--"+f.Name && !strings.Contains(words[at], "-") {
				words = []string{words[0], words[1], strings.Trim(words[at], "[]")}
			}
		}
		if end := slices.IndexFunc(words, func(w string) bool { return w[0] == '-' || w[0] == '[' }); end >= 0 {
			words = words[:end]
		}
		if len(words) > 2 && words[1] == command.Name {
			all = append(all, words[2:])
		}
	}
	return all
}
