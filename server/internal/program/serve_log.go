package program

import (
	"flag"
	"fmt"
	"io"
	"log/slog"
)

// logOptions are the flags that configure the server's log.
type logOptions struct{ level, format string }

func (o *logOptions) flags(f *flag.FlagSet) {
	f.StringVar(&o.level, "log-level", "info", "debug|info|warn|error")
	f.StringVar(&o.format, "log-format", "text", "text|json")
}

// logger returns a logger that writes to w, or an error that names the invalid flag.
func (o *logOptions) logger(w io.Writer) (*slog.Logger, error) {
	levels := map[string]slog.Level{"debug": slog.LevelDebug, "info": slog.LevelInfo, "warn": slog.LevelWarn, "error": slog.LevelError}
	level, ok := levels[o.level]
	if !ok {
		return nil, fmt.Errorf("--log-level %q: expected debug, info, warn or error", o.level)
	}
	options := &slog.HandlerOptions{Level: level}
	switch o.format {
	case "text":
		return slog.New(slog.NewTextHandler(w, options)), nil
	case "json":
		return slog.New(slog.NewJSONHandler(w, options)), nil
	}
	return nil, fmt.Errorf("--log-format %q: expected text or json", o.format)
}
