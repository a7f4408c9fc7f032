package staticsite

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"html"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// queries is how an export stands in for a server that reads queries. A parameter with few values, such as /lessons?way=new, has one
// page per value, /lessons/way=new/. The script web/src/entry/static.ts forwards to those pages, and applies the other parameters itself.
type queries struct {
	script string            // the script's URL
	data   map[string]string // the script's data attributes, by the page's path
	links  *strings.Replacer // changes links with a query into links to their pages
}

// A variant is a parameter with one page per value, as web/src/targets/static/forward.ts reads it.
type variant struct {
	Name    string            `json:"name"`
	Pages   map[string]string `json:"pages"`
	Unknown string            `json:"unknown,omitempty"`
}

// writeVariants sets e.queries, and writes the page for each value.
func (e *export) writeVariants(ctx context.Context) (err error) {
	q := &e.queries
	if q.script, err = e.assetURL("static.js"); err != nil {
		return err
	}
	base := e.Address.Base
	variants, targets := map[string][]variant{}, map[string]string{}
	var links []string
	for _, p := range e.Server.StaticParameters() {
		v := variant{Name: p.Name, Pages: map[string]string{}}
		if p.Strict {
			v.Unknown = base + "/404.html"
		}
		for _, value := range p.Values {
			path := p.Path + "/" + p.Name + "=" + fileSafe(value)
			v.Pages[value], targets[path] = base+path+"/", p.Target(value)
			links = append(links, ` href="`+base+html.EscapeString(p.Target(value))+`"`, ` href="`+v.Pages[value]+`"`)
		}
		variants[p.Path] = append(variants[p.Path], v)
	}
	q.links, q.data = strings.NewReplacer(links...), map[string]string{}
	for path, all := range variants {
		text, err := json.Marshal(all)
		if err != nil {
			return err
		}
		q.data[path] = ` data-variants="` + html.EscapeString(string(text)) + `"`
	}
	for scenario, plan := range e.Server.StaticPlans() {
		q.data["/play/"+scenario] = ` data-plan="` + html.EscapeString(plan) + `"`
	}
	return e.each(ctx, "Filtered lists", 0, slices.Sorted(maps.Keys(targets)), func(ctx context.Context, path string) error {
		r, err := e.get(ctx, targets[path])
		if err != nil {
			return err
		}
		return e.writePage(path, r)
	})
}

var plainValue = regexp.MustCompile(`^[a-z0-9._-]{0,63}[a-z0-9]$`)

// fileSafe returns a value if any file system and host accept it in a name, and otherwise its hash. A teacher's topic can be any text.
func fileSafe(value string) string {
	if plainValue.MatchString(value) {
		return value
	}
	sum := sha256.Sum256([]byte(value))
	return fmt.Sprintf("%x", sum[:6])
}

// apply adds the script to the page at path, before any other, and rewrites the page's links.
func (q *queries) apply(path string, page []byte) []byte {
	tag := `<script src="` + q.script + `"` + q.data[path] + `></script>`
	return []byte(strings.Replace(q.links.Replace(string(page)), "<script ", tag+"<script ", 1))
}
