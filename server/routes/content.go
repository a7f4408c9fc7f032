package routes

import (
	"log/slog"
	"slices"
	"strings"
	"sync"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/content/shelf"
	"quorumlab/server/lesson"
)

// content is a snapshot of the lessons and scenarios that the site serves.
type content struct {
	shelf.Texts
	path    []catalog.Lesson // in course order
	finder  func() *catalog.Finder
	prepare func(*lesson.Lesson)
}

// now returns the current content. It changes only if there is a shelf of custom lessons.
func (s *Server) now() *content {
	if s.Shelf == nil {
		return &content{shelf.Texts{Catalog: s.Catalog, Lessons: s.Lessons}, s.path, s.finder, s.prepare}
	}
	texts := s.Shelf.Texts()
	if last := s.last.Load(); last != nil && last.of == texts {
		return last.content
	}
	path := pathOf(texts.Lessons)
	next := &content{*texts, path, sync.OnceValue(func() *catalog.Finder { return s.newFinder(path, texts.Catalog) }), s.prepare}
	for _, p := range texts.Problems {
		s.Log.Warn("skipping a lesson with errors", slog.String("why", p.Error()))
	}
	for _, p := range texts.Skipped {
		s.Log.Warn("not a lesson", slog.String("why", p.Error()))
	}
	s.last.Store(&cachedContent{texts, next})
	return next
}

// cachedContent is content together with the shelf's texts that it was built from.
type cachedContent struct {
	of *shelf.Texts
	*content
}

// lesson returns the lesson with that ID and language, prepared for use.
func (m *content) lesson(id, language string) (*lesson.Lesson, bool) {
	if m.Lessons == nil {
		return nil, false
	}
	l, ok := m.Lessons.Lesson(id, language)
	if ok {
		m.prepare(l)
	}
	return l, ok
}

// referred returns the lesson that from means by an ID, prepared for use.
func (m *content) referred(from *lesson.Lesson, id string) (*lesson.Lesson, bool) {
	if m.Lessons == nil {
		return nil, false
	}
	l, ok := m.Lessons.Referred(from, id)
	if ok {
		m.prepare(l)
	}
	return l, ok
}

func (s *Server) prepare(l *lesson.Lesson) {
	if s.Preparer != nil {
		s.Preparer(l)
	}
}

// problemsOf returns the errors that keep a custom lesson from being served.
func (m *content) problemsOf(id string) (found lesson.Problems) {
	for _, p := range slices.Concat(m.Problems, m.Skipped) {
		if strings.HasPrefix(p.File, id+"/") {
			found = append(found, p)
		}
	}
	return found
}
