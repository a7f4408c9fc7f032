package manual

import (
	"maps"
	"regexp"
	"slices"
	"strings"
)

// Aliases maps the other URL paths of three pages, which users have linked to, to the pages' own. An alias shows the page instead
// of redirecting to it, because an export's redirects lose the anchor.
var Aliases = map[string]string{
	"/labs/reference":           Root + "/python",
	"/labs/reference/scenarios": Root + "/scenarios",
	SystemsTab:                  Root + "/systems",
}

// SystemsTab is the Reference tab of the built-in systems. It stands where an engine's reference page would.
const SystemsTab = "/protocols/system"

func hasAlias(path string) bool { return slices.Contains(slices.Collect(maps.Values(Aliases)), path) }

var asciiWord = regexp.MustCompile(`[a-z0-9]+`)

// aliasAnchor returns the anchor that links to an alias have for a heading, such as "s-in-go-test".
func aliasAnchor(heading string) string {
	return "s-" + strings.Join(asciiWord.FindAllString(strings.ToLower(heading), -1), "-")
}
