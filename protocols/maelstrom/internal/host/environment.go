package host

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
)

var (
	settingName = regexp.MustCompile(`^[A-Z][A-Z0-9_]{3,}$`)

	// Runtimes and their libraries mention these, which describe the machine and not the node.
	machineName = regexp.MustCompile(`^(PATH|HOME|USER|USERNAME|LOGNAME|NAME|HOST|HOSTNAME|SHELL|TERM|COLORTERM|LANG|LANGUAGE|OLDPWD|` +
		`TMPDIR|TEMP|ZONEINFO|GO(ROOT|PATH|BIN|FLAGS|OS|ARCH|GC|MEMLIMIT|MAXPROCS|DEBUG|TRACEBACK|EXPERIMENT)|(CGO|LC|XDG|SSL)_.*|.*_PROXY)$`)
)

// variablesFor selects the variables that may configure a module: those whose names occur in its code. It gets no others, because
// even their lengths can change a run, and they differ from one shell to the next.
func variablesFor(code []byte, environment []string) (variables, names []string) {
	for _, variable := range slices.Sorted(slices.Values(environment)) {
		name, _, _ := strings.Cut(variable, "=")
		if settingName.MatchString(name) && !machineName.MatchString(name) && bytes.Contains(code, []byte(name)) {
			variables, names = append(variables, variable), append(names, name)
		}
	}
	return variables, names
}
