package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/evanw/esbuild/pkg/api"

	"quorumlab/lessons"
	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/scenario"
	"quorumlab/server/assets/manifest"
	"quorumlab/server/catalog"
	"quorumlab/server/internal/content/evidence"
	"quorumlab/server/internal/pages/home"
	"quorumlab/server/lesson"
	"quorumlab/server/lesson/interview"
	"quorumlab/wasm/modules"
)

// A wanted figure is one that stands in a page, with what the element is told of it there.
type wanted struct {
	Key        string            `json:"key"`
	Module     string            `json:"module"`
	Text       string            `json:"text"`
	Attributes map[string]string `json:"attributes"`
	Legend     *legend           `json:"legend,omitempty"` // of a lesson's figure
}

// A legend has what a figure shows: of its run, until a reader is asked what comes, and of what can be done with one press.
type legend struct {
	Acts  []string `json:"acts,omitempty"`
	Until string   `json:"until,omitempty"`
}

// awaited tells whether a page needs the picture also where the engine is there at once, because the site is on the same machine:
// lessons tell by it what their marks mean. The player and a frame can do without.
func (f *wanted) awaited() bool {
	place, _, _ := strings.Cut(f.Key, " ")
	return place != catalog.InPlayer && place != catalog.InFrame
}

// firsts draws what stands in pages before figures are alive in them. The player's renderer draws it, in Node, on the engines
// of the modules that were built. What the last build has drawn from the same is taken from the cache.
// The result is an archive from which the server reads only the pictures that it shows.
func firsts(ctx context.Context, o options, built []output) (output, error) {
	figures, err := figures()
	if err != nil {
		return output{}, err
	}
	program, err := nodeProgram(o.web, "firsts")
	if err != nil {
		return output{}, err
	}
	cached := openPrerenderCache(filepath.Join(o.cache, "first-pictures.zip"), program, built)
	data, err := prerender(ctx, cached, program, figures, func(f *wanted) bool { return o.quality >= manifest.QualityRelease || f.awaited() })
	return hashed("firsts.zip", archiveType, data), err
}

// prerender returns a zip file with the pictures of the figures that are needed. The program draws those that are not cached.
func prerender(ctx context.Context, cached *prerenderCache, program []byte, figures []wanted, needed func(*wanted) bool) ([]byte, error) {
	var current []string               // the keys of all figures: a draft must not evict the pictures of a release
	shipped := make(map[string]string) // keys by figure
	var missing []wanted
	for _, f := range figures {
		key, err := cached.key(f)
		if err != nil {
			return nil, err
		}
		current = append(current, key)
		if !needed(&f) {
			continue
		}
		shipped[f.Key] = key
		if cached.pictures[key] == nil {
			missing = append(missing, f)
		}
	}
	if len(missing) > 0 {
		drawn, err := renderAll(ctx, program, missing)
		if err != nil {
			return nil, fmt.Errorf("prerendering figures: %w", err)
		}
		fresh := make(map[string]json.RawMessage, len(drawn))
		for name, picture := range drawn {
			fresh[shipped[name]] = picture
		}
		if err := errors.Join(cached.add(fresh), cached.save(current)); err != nil {
			return nil, err
		}
	}
	return cached.archive(shipped)
}

// nodeProgram bundles the program with that name in web/src/targets/build.
func nodeProgram(web, name string) ([]byte, error) {
	web, err := filepath.Abs(web)
	if err != nil {
		return nil, err
	}
	// A figure asks these for a protocol by their names; where they are, nobody asks here.
	urls := make(map[string]string)
	for _, name := range modules.Names() {
		urls[name] = ""
	}
	moduleURLs, err := json.Marshal(urls)
	if err != nil {
		return nil, err
	}
	moduleOf, err := json.Marshal(all.Families())
	if err != nil {
		return nil, err
	}
	program, err := esbuild(web, api.BuildOptions{
		EntryPoints: []string{"src/targets/build/" + name + ".ts"},
		Format:      api.FormatESModule,
		Platform:    api.PlatformNode,
		External:    []string{"canvas"},
		Define:      map[string]string{"__WASM_URLS__": string(moduleURLs), "__MODULE_OF__": strconv.Quote(string(moduleOf)), "__CONFIGURABLE__": configurable(), "__BUILD__": `""`, "__BRIDGE__": "0", "__WORKER_URL__": `""`, "self.origin": `"null"`},
	})
	if err != nil {
		return nil, err
	}
	script, ok := find(program, name+".js")
	if !ok {
		return nil, fmt.Errorf("the bundler did not produce %s.js", name)
	}
	return script.data, nil
}

// figures are the home page's, all that can be played, alone or in the player, and those of lessons.
func figures() ([]wanted, error) {
	var library protocols.Library
	moduleOf := make(map[string]string)
	for _, e := range all.Playable() {
		moduleOf[e.Protocol.Name] = e.Module
		if err := library.AddProtocol(e.Protocol.Name); err != nil {
			return nil, err
		}
	}
	if err := library.AddLessons(lessons.Files); err != nil {
		return nil, err
	}
	var listed []wanted
	unlisted := make(map[string]string) // the scenarios of sandboxes and records, by name
	add := func(place string, attributes map[string]string) error {
		name := attributes["scenario"]
		text, ok := library.Text(name)
		if !ok {
			text, ok = unlisted[name]
		}
		if !ok {
			return fmt.Errorf("unknown scenario %q", name)
		}
		script, err := scenario.Parse(text, all.Protocol)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		module := all.ModuleFor(moduleOf[script.Cluster.Protocol.Name], text)
		key := catalog.FirstKey(place, name, attributes["at"], attributes["branch"])
		listed = append(listed, wanted{Key: key, Module: module, Text: text, Attributes: attributes})
		return nil
	}
	featured := map[string]string{"scenario": catalog.Featured, "at": catalog.FeaturedMoment, "more": "/play/" + catalog.Featured}
	if err := add(catalog.OnHome, featured); err != nil {
		return nil, err
	}
	for _, name := range library.Names() {
		player := map[string]string{"scenario": name, "controls": "full"}
		if protocol, short, _ := strings.Cut(name, "/"); slices.Contains(conformance.Names(protocols.Scenarios(protocol)), short) {
			player["data-checked"] = ""
		}
		if err := add(catalog.InPlayer, player); err != nil {
			return nil, err
		}
		if err := add(catalog.InFrame, map[string]string{"scenario": name}); err != nil {
			return nil, err
		}
	}
	for _, e := range all.Protocols() {
		sandbox, name := catalog.SandboxOf(e.Protocol), catalog.SandboxName(e.Protocol.Name)
		if sandbox == nil {
			continue
		}
		unlisted[name] = sandbox.Text
		if err := add(catalog.InPlayer, map[string]string{"scenario": name, "controls": "full", "sandbox": "", "at": sandbox.At}); err != nil {
			return nil, err
		}
		if err := add(catalog.InFrame, map[string]string{"scenario": name}); err != nil {
			return nil, err
		}
	}
	for _, e := range all.Protocols() {
		for _, c := range evidence.New(evidence.Basis{}, protocols.Scenarios(e.Protocol.Name)).Cases() {
			if c.Scenario == "" {
				continue // the library has it
			}
			name := e.Protocol.Name + "/" + c.Name
			unlisted[name] = c.Text
			if err := add(catalog.InPlayer, map[string]string{"scenario": name, "controls": "full", "data-checked": ""}); err != nil {
				return nil, err
			}
		}
	}
	for _, at := range []string{home.Opening, home.Pause} {
		if err := add(home.Place, home.Attributes(at)); err != nil {
			return nil, err
		}
	}
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		return nil, err
	}
	bank, err := interview.Load(lessons.Files)
	if err != nil {
		return nil, err
	}
	texts := course.Lessons()
	for _, q := range bank.Questions() {
		texts = append(texts, q.Parts)
	}
	for _, l := range texts {
		for _, f := range l.Figures() {
			if err := add(catalog.InLesson, f.Attributes(l.ID)); err != nil {
				return nil, err
			}
			shown := &legend{Until: l.Asks(f)}
			for _, a := range f.Acts {
				shown.Acts = append(shown.Acts, a.Do.String())
			}
			listed[len(listed)-1].Legend = shown
		}
	}
	return listed, nil
}
