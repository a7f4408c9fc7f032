package devserver

import (
	"context"
	"errors"
	"iter"
	"slices"

	"quorumlab/server/assets/manifest"
)

// stale lists what is older than the sources. Only a step that has succeeded removes its entry.
type stale struct {
	frontEnd  bool
	modules   []string
	templates bool
	server    bool
	finished  bool
}

func (s *stale) add(changed parts, modules []string) {
	s.frontEnd = s.frontEnd || changed.has(frontEnd)
	s.templates = s.templates || changed.has(templates)
	s.server = s.server || changed.has(serverCode)
	s.finished = true
	if changed.has(engines) {
		s.modules = modules
	}
}

// modules returns all modules, in their default order.
func (s *session) modules() []string { return slices.Concat(s.FirstModules, s.LaterModules) }

// round brings the site up to date. Canceling round stops the builders, but never a switch to what they have built,
// which only the end of the session interrupts.
func (s *session) round(ctx, round context.Context) error {
	steps := []func(ctx, round context.Context) error{
		s.updateFrontEnd,
		s.updateWantedModules,
		s.updateServer,
		s.updateOtherModules,
		s.finish,
	}
	for _, step := range steps {
		if err := round.Err(); err != nil {
			return err
		}
		if err := step(ctx, round); err != nil {
			return err
		}
	}
	return nil
}

func (s *session) updateFrontEnd(ctx, _ context.Context) error {
	if !s.stale.frontEnd {
		return nil
	}
	draft, err := s.Builder.Draft(s.site.dir)
	if err != nil {
		return err
	}
	previous := s.site.builds
	s.site.draft, s.site.showsDraft = draft, true
	if err := s.publish(ctx, previous); err != nil {
		return err
	}
	s.stale.frontEnd = false
	s.reloadPages()
	return nil
}

// updateWantedModules compiles the modules that pages have downloaded. It takes one at a time, so that nothing competes
// with the first.
func (s *session) updateWantedModules(ctx, round context.Context) error {
	for _, name := range s.proxy.wanted.list() {
		if !slices.Contains(s.stale.modules, name) {
			continue
		}
		if err := s.compileModules(ctx, round, slices.Values([]string{name})); err != nil {
			return err
		}
	}
	return nil
}

func (s *session) updateOtherModules(ctx, round context.Context) error {
	return s.compileModules(ctx, round, s.wantedFirst(slices.Clone(s.stale.modules)))
}

// wantedFirst yields the names in order, except that one which a page asks for meanwhile comes next.
func (s *session) wantedFirst(names []string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for len(names) > 0 {
			next := names[0]
			wanted := s.proxy.wanted.list()
			if i := slices.IndexFunc(wanted, func(name string) bool { return slices.Contains(names, name) }); i >= 0 {
				next = wanted[i]
			}
			names = without(names, next)
			if !yield(next) {
				return
			}
		}
	}
}

func (s *session) compileModules(ctx, round context.Context, names iter.Seq[string]) error {
	return s.Builder.Modules(round, names, func(name string, module []byte) error {
		replaced, err := s.site.deliver(name, module)
		if err != nil {
			return err
		}
		s.stale.modules = without(s.stale.modules, name)
		if !replaced {
			return nil
		}
		return s.showModule(ctx, name)
	})
}

// showModule makes pages use a module that has just been replaced.
func (s *session) showModule(ctx context.Context, name string) error {
	inUse := slices.Contains(s.proxy.wanted.list(), name)
	if s.site.showsDraft && !inUse {
		return nil // a draft's page gets the new module if it ever asks for it
	}
	previous := s.site.builds
	s.site.showsDraft = true
	if err := s.publish(ctx, previous); err != nil {
		return err
	}
	s.reloadPages()
	if inUse {
		s.say("Pages have the new %s module. Rooms keep their engines, so open a new room when the build ends.", name)
	}
	return nil
}

func (s *session) updateServer(ctx, round context.Context) error {
	if !s.stale.server {
		return nil
	}
	program, err := s.compileServer(round, s.stale.templates)
	if err != nil {
		return err
	}
	if program != s.server.program {
		if err := s.replaceServer(ctx, program, s.site.builds); err != nil {
			return err
		}
	}
	s.stale.server, s.stale.templates = false, false
	return nil
}

func (s *session) finish(ctx, round context.Context) error {
	if !s.stale.finished {
		return nil
	}
	err := s.Builder.Finish(round, s.site.dir, s.edited, func(dist string, m *manifest.Manifest) error {
		previous := s.site.builds
		if err := s.site.addFinished(dist, m); err != nil {
			return err
		}
		if err := s.showFinished(ctx, previous); err != nil {
			return err
		}
		if previous.finished == nil {
			s.announceRooms(ctx)
		}
		return nil
	})
	if err != nil {
		return err
	}
	s.stale.finished = false
	s.say("The whole site is up to date. Edit a file to rebuild it.")
	return s.site.prune(s.server.program)
}

// showFinished switches to the finished build that the site has just been given.
func (s *session) showFinished(ctx context.Context, previous builds) error {
	if previous.finished == nil {
		return s.publish(ctx, previous)
	}
	differs := func(name string) bool {
		was, _ := previous.finished.File(name)
		is, _ := s.site.finished.File(name)
		return was.Path != is.Path
	}
	show := s.publish
	if differs("worker.js") { // it names every module, and rooms take their engines when the server starts
		show = func(ctx context.Context, previous builds) error {
			return s.replaceServer(ctx, s.server.program, previous)
		}
	}
	pagesLoseFiles := !previous.showsDraft && differs("quorum-lab.js")
	if err := show(ctx, previous); err != nil {
		return err
	}
	if pagesLoseFiles {
		s.reloadPages()
	}
	return nil
}

// publish makes the server serve the site's builds. If it cannot, the site goes back to the previous ones.
func (s *session) publish(ctx context.Context, previous builds) error {
	err := s.load(ctx)
	if err == nil {
		return nil
	}
	s.site.builds = previous
	return errors.Join(err, s.load(ctx))
}

// load writes the site's manifest, and waits until the server has loaded it.
func (s *session) load(ctx context.Context) error {
	changed, err := s.site.write(s.site.builds)
	if err != nil || !changed {
		return err
	}
	return s.server.awaitLoad(ctx)
}

func (s *session) reloadPages() {
	s.proxy.wanted.clear() // open pages are about to ask again
	s.proxy.pages.update(func(v *versions) { v.Files++ })
}

func without(names []string, name string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(other string) bool { return other == name })
}
