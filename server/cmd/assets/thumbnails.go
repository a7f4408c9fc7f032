package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"quorumlab/lessons"
	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/scenario"
	"quorumlab/server/catalog"
	"quorumlab/server/internal/content/shelf"
	"quorumlab/server/lesson"
)

// thumbnails draws the pictures on the galleries' cards, with web/src/targets/build/thumbnails.ts. The result is a zip file with one entry for
// each: its SVG, as a JSON string.
func thumbnails(ctx context.Context, o options, built []output) (output, error) {
	ofLessons, err := lessonThumbnails()
	if err != nil {
		return output{}, err
	}
	starter, err := starterThumbnail()
	if err != nil {
		return output{}, err
	}
	program, err := nodeProgram(o.web, "thumbnails")
	if err != nil {
		return output{}, err
	}
	cached := openPrerenderCache(filepath.Join(o.cache, "thumbnails.zip"), program, built)
	data, err := prerender(ctx, cached, program, append(slices.Concat(protocolThumbnails(), ofLessons), starter), func(*wanted) bool { return true })
	return hashed("thumbnails.zip", archiveType, data), err
}

// protocolThumbnails lists the sandbox of each protocol.
func protocolThumbnails() (listed []wanted) {
	for _, e := range all.Protocols() {
		if p := e.Protocol; p.Sandbox != nil {
			listed = append(listed, wanted{Key: catalog.ProtocolThumbnail(p.Name), Module: e.Module, Text: p.Sandbox.Scenario, Attributes: map[string]string{"sandbox": ""}})
		}
	}
	return listed
}

// lessonThumbnails lists the first figure of each lesson, skipping those that hide their faults behind a curtain. If the reader makes a
// prediction on the figure, the attribute "gate" is the last moment that may be shown.
func lessonThumbnails() (listed []wanted, err error) {
	var library protocols.Library
	if err := library.AddLessons(lessons.Files); err != nil {
		return nil, err
	}
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		return nil, err
	}
	for _, l := range course.Lessons() {
		figures := l.Figures()
		i := slices.IndexFunc(figures, func(f *lesson.Figure) bool { return f.Curtain == nil })
		if i < 0 {
			continue
		}
		attributes := figures[i].Attributes(l.ID)
		if slices.ContainsFunc(l.Predictions(), func(p *lesson.Predict) bool { return p.Figure.Source == figures[i].Name.Source }) {
			attributes["gate"] = l.Asks(figures[i])
		}
		text, _ := library.Text(attributes["scenario"])
		script, err := scenario.Parse(text, all.Protocol)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", attributes["scenario"], err)
		}
		listed = append(listed, wanted{Key: catalog.LessonThumbnail(l.ID), Module: all.ModuleFor(moduleOfProtocol(script.Cluster.Protocol.Name), text), Text: text, Attributes: attributes})
	}
	return listed, nil
}

// starterThumbnail returns the first figure of the lesson that `quorumlab lesson new` writes, for its link preview.
func starterThumbnail() (wanted, error) {
	dir, err := os.MkdirTemp("", "quorumlab-starter")
	if err != nil {
		return wanted{}, err
	}
	defer os.RemoveAll(dir)
	const id = "starter"
	if err := shelf.Begin(filepath.Join(dir, id)); err != nil {
		return wanted{}, err
	}
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		return wanted{}, err
	}
	course, problems := course.Join(os.DirFS(dir), func(string) bool { return false }, all.Protocol)
	l, ok := course.Lesson(id, lesson.English)
	if !ok {
		return wanted{}, fmt.Errorf("the starter lesson: %w", problems.Err())
	}
	f := l.Figures()[0]
	script, err := scenario.Parse(f.Text, all.Protocol)
	if err != nil {
		return wanted{}, fmt.Errorf("the starter lesson: %w", err)
	}
	return wanted{Key: catalog.FigureThumbnail(f.Text, f.From.Source), Module: all.ModuleFor(moduleOfProtocol(script.Cluster.Protocol.Name), f.Text), Text: f.Text, Attributes: f.Attributes(id)}, nil
}

// moduleOfProtocol returns the name of the WebAssembly module that runs a built-in protocol.
func moduleOfProtocol(name string) string {
	for _, e := range all.Playable() {
		if e.Protocol.Name == name {
			return e.Module
		}
	}
	return ""
}
