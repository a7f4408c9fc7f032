package routes

import (
	"context"
	"encoding/json"
	"maps"
	"net/url"
	"slices"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages"
	"quorumlab/server/internal/pages/sitelink"
	"quorumlab/server/lesson"
)

// A static host ignores queries. This file tells an export what the handlers do with them; web/src/entry/static.ts has the rest.

// A StaticParameter is a query parameter with so few values that an export has a page for each.
type StaticParameter struct {
	Path, Name string
	Values     []string
	Strict     bool // an unknown value is not found, rather than ignored
}

// StaticParameters lists those parameters. Of two for the same path, the first takes precedence.
func (s *Server) StaticParameters() []StaticParameter {
	var ways, parts, families, examples []string
	for _, way := range catalog.Ways {
		ways = append(ways, way.ID)
	}
	for _, l := range s.now().path {
		if id := catalog.TopicID(l.Part); id != "" && !slices.Contains(parts, id) {
			parts = append(parts, id)
		}
	}
	for _, family := range catalog.Families(s.now().Catalog.Richest()) {
		if id := catalog.TopicID(family.Title); id != "" && !slices.Contains(families, id) {
			families = append(families, id)
		}
	}
	for _, example := range labExamples() {
		examples = append(examples, example.File)
	}
	examples = append(examples, slices.Sorted(maps.Keys(formerExamples))...)
	return []StaticParameter{
		{Path: "/lessons", Name: "way", Values: ways},
		{Path: "/lessons", Name: "topic", Values: parts},
		{Path: "/play", Name: "topic", Values: families},
		{Path: "/map", Name: "as", Values: []string{"text"}},
		{Path: "/labs/new", Name: "example", Values: examples, Strict: true},
	}
}

// Target returns the URL of the served page for one value, as pages link to it.
func (p StaticParameter) Target(value string) string {
	return p.Path + "?" + p.Name + "=" + url.QueryEscape(value)
}

// StaticPlans returns, for each scenario whose actions a class plan hides, the JSON from which a page decides whether ?plan= hides
// them (PlanStep in web/src/targets/static/figure-query.ts). The steps are in the order in which findPlan tries them.
func (s *Server) StaticPlans() map[string]string {
	type step struct {
		Of     string `json:"of,omitempty"` // the step counts only for this value of ?plan=
		At     string `json:"at"`
		Hidden bool   `json:"hidden"`
	}
	stepOf := func(of string, x pages.Stage) step { return step{of, x.At, slices.Contains(x.View, pages.Curtain)} }
	steps, own := map[string][]step{}, map[string][]step{}
	for _, listed := range s.now().path {
		l, ok := s.now().lesson(listed.ID, lesson.English)
		if !ok {
			continue
		}
		for _, x := range s.planOf(l) {
			steps[x.Opens] = append(steps[x.Opens], stepOf(l.ID, x))
			if (catalog.Scenario{Name: x.Opens}).Lesson() == l.ID {
				own[x.Opens] = append(own[x.Opens], stepOf("", x))
			}
		}
	}
	for _, x := range s.words.Teach.Stages {
		steps[x.Opens] = append(steps[x.Opens], stepOf("", x))
	}
	plans := map[string]string{}
	for name, all := range steps {
		if all = append(all, own[name]...); name != "" && slices.ContainsFunc(all, func(x step) bool { return x.Hidden }) {
			plans[name] = string(asJSON(all))
		}
	}
	return plans
}

// StaticSearch returns the JSON with which a browser searches the site, with the base path in its links.
func (s *Server) StaticSearch(ctx context.Context) ([]byte, error) {
	bundle, err := pages.Find{Frame: pages.Frame{Words: s.words}}.Bundle(ctx, s.now().finder())
	if err != nil {
		return nil, err
	}
	based := func(html string) string { return string(sitelink.Prefix([]byte(html), s.base)) }
	for i, result := range bundle.Results {
		bundle.Results[i] = based(result)
	}
	for anchor, definition := range bundle.Definitions {
		bundle.Definitions[anchor] = based(definition)
	}
	bundle.Words.Suggestions = based(bundle.Words.Suggestions)
	return json.Marshal(bundle)
}
