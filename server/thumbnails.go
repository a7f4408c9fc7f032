package server

import (
	"archive/zip"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
)

// readThumbnails reads the thumbnails of protocols and lessons. A provisional build has none.
func (s *Server) readThumbnails() error {
	archive, err := s.Assets.Archive("thumbnails.zip")
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	s.thumbnails = make(map[string]string, len(archive.File))
	for _, entry := range archive.File {
		if s.thumbnails[entry.Name], err = decodeEntry[string](entry); err != nil {
			return fmt.Errorf("the thumbnail of %s: %w", entry.Name, err)
		}
	}
	return nil
}

// decodeEntry decodes a JSON file in an archive.
func decodeEntry[T any](entry *zip.File) (value T, err error) {
	r, err := entry.Open()
	if err != nil {
		return value, err
	}
	defer r.Close()
	err = json.NewDecoder(r).Decode(&value)
	return value, err
}
