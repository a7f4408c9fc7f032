package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"errors"
	"io/fs"
	"strings"
	"time"
)

// archiveDir is the directory into which an archive unpacks.
const archiveDir = "quorumlab/"

// modTime is the fixed modification time of all files, which makes archives reproducible. It is the earliest date that zip supports.
var modTime = time.Date(1980, time.January, 1, 0, 0, 0, 0, time.UTC)

// An archiveFile is a file in an archive.
type archiveFile struct {
	name string
	data []byte
	mode fs.FileMode
}

// archiveName returns the name of a platform's archive: "quorumlab-2027-01-04-499ff31e-linux-amd64.tar.gz".
func archiveName(release, platform string) string {
	ext := ".tar.gz"
	if strings.HasPrefix(platform, "windows/") {
		ext = ".zip"
	}
	return "quorumlab-" + release + "-" + strings.ReplaceAll(platform, "/", "-") + ext
}

func tarArchive(files []archiveFile) ([]byte, error) {
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	t := tar.NewWriter(z)
	for _, f := range files {
		header := &tar.Header{Name: archiveDir + f.name, Mode: int64(f.mode), Size: int64(len(f.data)), ModTime: modTime, Format: tar.FormatUSTAR}
		if err := t.WriteHeader(header); err != nil {
			return nil, err
		}
		if _, err := t.Write(f.data); err != nil {
			return nil, err
		}
	}
	err := errors.Join(t.Close(), z.Close())
	return b.Bytes(), err
}

func zipArchive(files []archiveFile) ([]byte, error) {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for _, f := range files {
		header := &zip.FileHeader{Name: archiveDir + f.name, Method: zip.Deflate, Modified: modTime}
		header.SetMode(f.mode)
		w, err := z.CreateHeader(header)
		if err != nil {
			return nil, err
		}
		if _, err := w.Write(f.data); err != nil {
			return nil, err
		}
	}
	err := z.Close()
	return b.Bytes(), err
}
