package routes

import (
	"cmp"
	"fmt"
	"io"
	"mime"
	"net/http"
	"regexp"

	"quorumlab/server/lesson"
)

// attachmentPolicy keeps a file that is opened on its own, such as an SVG, from running scripts or sharing the site's origin.
const attachmentPolicy = "sandbox; default-src 'none'; style-src 'unsafe-inline'; img-src data:; font-src data:"

var attachmentPath = regexp.MustCompile(`^/lessons/[^/]+/files/`)

// attachment serves a file that a custom lesson refers to. Only images get their own media type, so no file can be loaded as a
// script or a style sheet, and everything but a raster image is a download.
func (s *Server) attachment(w http.ResponseWriter, r *http.Request) {
	if s.Shelf == nil {
		s.notFound(w, r)
		return
	}
	id, name := r.PathValue("id"), r.PathValue("name")
	file, err := s.Shelf.Attachment(id, name)
	if err != nil && s.AuthorKey.Opens(id, r.URL.Query().Get("key")) {
		file, err = s.Shelf.HeldAttachment(id, name)
	}
	if err != nil {
		http.Error(w, "file not found in this lesson", http.StatusNotFound)
		return
	}
	defer file.Close()
	info, err := file.Stat()
	content, seeks := file.(io.ReadSeeker)
	if err != nil || !seeks || !info.Mode().IsRegular() || info.Size() > lesson.AttachmentMax {
		http.Error(w, "cannot read this file", http.StatusNotFound)
		return
	}
	h, kind := w.Header(), lesson.ImageType(name)
	h.Set("Content-Type", cmp.Or(kind, "application/octet-stream"))
	h.Set("Content-Security-Policy", attachmentPolicy)
	h.Set("Cache-Control", "no-cache")
	h.Set("ETag", fmt.Sprintf(`"%x-%x"`, info.Size(), info.ModTime().UnixNano()))
	if kind == "" || kind == "image/svg+xml" {
		h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": info.Name()}))
	}
	http.ServeContent(w, r, "", info.ModTime(), content)
}
