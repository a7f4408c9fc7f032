package routes

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"

	"quorumlab/server/internal/build/picturezip"
)

// readThumbnails reads the thumbnails of protocols and lessons. A provisional build has none.
func (s *Server) readThumbnails() error {
	archive, err := s.Assets.Archive("thumbnails.zip")
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	pictures, err := picturezip.Open(archive)
	if err != nil {
		return fmt.Errorf("thumbnails.zip: %w", err)
	}
	s.thumbnails = make(map[string]string)
	for key := range pictures.Keys() {
		var thumbnail string
		data, err := pictures.Picture(key)
		if err == nil {
			err = json.Unmarshal(data, &thumbnail)
		}
		if err != nil {
			return fmt.Errorf("the thumbnail of %s: %w", key, err)
		}
		s.thumbnails[key] = thumbnail
	}
	return nil
}
