package security

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// files is the file storage service. Each user can write to the directory named after it, and the gateway to sysx.
type files struct {
	service
	files []File // persisted
}

// A File records the last write to a file.
type File struct {
	Name string
	For  engine.NodeID // the user who named it as output; 0 for the gateway's own writes
}

const onDiskFiles = "files"

// The gateway's directory and its billing file.
const (
	home  = "sysx"
	bills = home + "/bill"
)

func (s *files) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		s.start(e, out)
		s.files = []File{{Name: bills}, {Name: statistics}}
		e.Disk.Get(onDiskFiles, &s.files)
		return
	case Leak:
		s.leak(in, out)
		return
	}
	r, l := s.ready(in, out)
	if r == nil {
		return
	}
	w, user := &r.Order, r.Terms.User
	switch own := folder(w.File) == user.String(); {
	case !own && (!w.Own || folder(w.File) != home):
		s.reject(l, Forbidden{w.File + " does not belong to " + user.String()}, out)
	default:
		if w.Does == write {
			s.write(w, user, out)
		}
		s.respond(l, OK{}, out)
	}
}

func folder(file string) string {
	name, _, _ := strings.Cut(file, "/")
	return name
}

func (s *files) write(w *Order, user engine.NodeID, out *engine.Out) {
	f := File{Name: w.File}
	if w.Named {
		f.For = user
		out.Observe(Named{user, w.File})
		if folder(w.File) != user.String() {
			out.Remember(fileOverwritten, w.File, 0)
		}
	}
	if i := slices.IndexFunc(s.files, func(old File) bool { return old.Name == f.Name }); i >= 0 {
		s.files[i] = f
	} else {
		s.files = append(s.files[:len(s.files):len(s.files)], f)
	}
	out.Persist(onDiskFiles, s.files)
	if w.Named {
		out.Note("% writes % at %’s request.", s.ID, w.File, user)
	} else {
		out.Note("% writes %.", s.ID, w.File)
	}
}
