package staticsite

import (
	"bytes"
	"html"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	"quorumlab/protocols/all"
	"quorumlab/protocols/configfile"
	"quorumlab/server/assets"
	"quorumlab/server/assets/manifest"
	"quorumlab/server/catalog"
)

// These patterns cannot match user text, because pages escape its quotation marks and angle brackets.
var (
	figureTag    = regexp.MustCompile(`<quorum-lab [^>]*>`)
	tagAttribute = regexp.MustCompile(` ([a-z-]+)="([^"]*)"`)
	imageSource  = regexp.MustCompile(`<img [^>]*?src="(/[^"?#]*)`)
	searchedFor  = regexp.MustCompile(` data-find="([^"]*)"`)
	searchScript = regexp.MustCompile(`/assets/find-[A-Z2-7]+\.js"`)
)

// A needsFinder finds the files that a page may load, apart from the scripts, styles and fonts that all pages share.
type needsFinder struct {
	base     string
	modules  map[string]string // file names by module
	families map[string]string // modules by protocol
	files    map[string]string // the export's files, by name
}

func newNeedsFinder(base string, built []manifest.File, files map[string]string) needsFinder {
	n := needsFinder{base: base, modules: map[string]string{}, families: all.Families(), files: files}
	for _, f := range built {
		if f.Type == manifest.ModuleType {
			n.modules[strings.TrimSuffix(f.Name, ".wasm")] = f.URL()[1:]
		}
	}
	n.modules[assets.Own] = manifest.URLPrefix[1:] + assets.Own + ".wasm"
	return n
}

// pool returns the module that runs an engine module's protocols in bulk, as poolOf does in web/src/model/engine/pool.ts.
func (n needsFinder) pool(module string) string {
	if module == "raft" || module == "script" {
		return n.modules[module+"-find"]
	}
	return n.modules["find"]
}

// of returns the names of the files that page may load. A name that ends in a slash is a whole folder.
func (n needsFinder) of(page []byte) []string {
	has := func(text string) bool { return bytes.Contains(page, []byte(text)) }
	var needs []string
	for _, tag := range figureTag.FindAll(page, -1) {
		needs = append(needs, n.ofFigure(tag)...)
	}
	for _, m := range imageSource.FindAllSubmatch(page, -1) {
		if name, err := url.PathUnescape(html.UnescapeString(string(m[1]))); err == nil {
			needs = append(needs, strings.TrimPrefix(name, n.base+"/"))
		}
	}
	for _, m := range searchedFor.FindAllSubmatch(page, -1) {
		needs = append(needs, n.pool(n.families[string(m[1])]))
	}
	// A line of rules, in a challenge's text or an interview question's attribute.
	hiddenSeeds := has("<quorum-lab ") && (has("\nseeds ") || has(">seeds ") || has(`="seeds `))
	if hiddenSeeds || has(` data-experiment="`) {
		needs = append(needs, n.modules["find"])
	}
	if has(` data-lab="`) { // its checks
		needs = append(needs, n.pool("script"))
	}
	if has(` data-roles="`) {
		needs = append(needs, n.modules["core"])
	}
	if searchScript.Match(page) {
		needs = append(needs, n.modules["site-search"], "find/entries.json")
	}
	return slices.DeleteFunc(needs, func(name string) bool { return n.files[name] == "" && !strings.HasSuffix(name, "/") })
}

func (n needsFinder) ofFigure(tag []byte) []string {
	a := map[string]string{}
	for _, m := range tagAttribute.FindAllSubmatch(tag, -1) {
		a[string(m[1])] = html.UnescapeString(string(m[2]))
	}
	module := a["module"]
	needs := []string{n.modules[module], "scenarios/" + a["scenario"] + ".json", "scenarios/" + a["against"] + ".json"}
	if slices.Contains(strings.Fields(a["view"]), "outcomes") {
		needs = append(needs, n.pool(module))
	}
	// The whole player can search for a bad run, and compare its run with those of the protocol's other scenarios.
	if a["controls"] == "full" {
		folder := module // the canvas has no scenario, and can start from any built-in system
		if a["scenario"] != "" {
			folder = path.Dir(a["scenario"])
		}
		needs = append(needs, n.pool(module), "scenarios/all.json", "scenarios/"+folder+"/")
		if folder == all.SystemModule { // some of those have an etcd part, and the canvas can add one
			for _, other := range []string{all.SystemModule, all.SystemRaftModule} {
				if other != module {
					needs = append(needs, n.modules[other])
				}
			}
		}
		if a["scenario"] == catalog.SandboxName(folder) && configfile.Accepts(folder) != nil {
			needs = append(needs, n.modules["config"])
		}
	}
	return needs
}
