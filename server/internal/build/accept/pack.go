package accept

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"

	"github.com/andybalholm/brotli"
)

// Pack compresses an answer on its way out, in an encoding other than Identity. level is brotli's, 0 to 11.
func Pack(body []byte, encoding string, level int) []byte {
	var b bytes.Buffer
	var z io.WriteCloser
	switch encoding {
	case "br":
		z = brotli.NewWriterLevel(&b, level)
	case "gzip":
		z = gzip.NewWriter(&b)
	default:
		panic("accept: no such encoding: " + encoding)
	}
	if _, err := z.Write(body); err != nil {
		panic(fmt.Sprintf("accept: compressing into memory: %v", err))
	}
	if err := z.Close(); err != nil {
		panic(fmt.Sprintf("accept: compressing into memory: %v", err))
	}
	return b.Bytes()
}
