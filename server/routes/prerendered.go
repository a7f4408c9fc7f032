package routes

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"

	"quorumlab/server/internal/build/picturezip"
	"quorumlab/server/internal/pages"
)

// openPrerendered sets s.first, which finds the prerendered figure that a page shows until its engine runs. Together they take 110
// MB, so they stay compressed in firsts.zip until a page needs one. A provisional build has only firsts.json.
func (s *Server) openPrerendered() error {
	archive, err := s.Assets.Archive("firsts.zip")
	if errors.Is(err, fs.ErrNotExist) {
		var all pages.Firsts
		s.first = func(key string) (pages.First, bool) {
			first, ok := all[key]
			return first, ok
		}
		return s.readJSON("firsts.json", &all)
	} else if err != nil {
		return err
	}
	pictures, err := picturezip.Open(archive)
	if err != nil {
		return fmt.Errorf("firsts.zip: %w", err)
	}
	s.first = func(key string) (first pages.First, ok bool) {
		picture, err := pictures.Picture(key)
		if err == nil {
			err = json.Unmarshal(picture, &first)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // the page works without it
			s.Log.Error("cannot read a prerendered figure", slog.String("key", key), slog.Any("error", err))
		}
		return first, err == nil
	}
	return nil
}
