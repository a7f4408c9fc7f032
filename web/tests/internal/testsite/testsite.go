// Package testsite serves a site with a test's own content.
package testsite

import (
	"context"
	"log/slog"
	"net"

	"quorumlab/server/assets"
	server "quorumlab/server/routes"
)

// Serve serves a site on a free port, with the embedded assets and no log. It returns the URL and a function that stops the server.
func Serve(c server.Config) (site string, stop func() error, err error) {
	c.Log = slog.New(slog.DiscardHandler)
	c.Assets, err = assets.Embedded()
	if err != nil {
		return "", nil, err
	}
	s, err := server.New(c)
	if err != nil {
		return "", nil, err
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- s.Run(ctx, listener, nil) }()
	return "http://" + listener.Addr().String(), func() error { cancel(); return <-ended }, nil
}
