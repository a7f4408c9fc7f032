package admin

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"

	"quorumlab/server/internal/storage/disk"
)

// Call sends a request, and decodes its answer.
func Call[A any](ctx context.Context, a Access, verb string, r Request) (answer A, err error) {
	response, err := a.post(ctx, verb, r)
	if err != nil {
		return answer, err
	}
	defer response.Body.Close()
	err = json.NewDecoder(response.Body).Decode(&answer)
	return answer, err
}

func (a Access) post(ctx context.Context, verb string, r Request) (*http.Response, error) {
	if a.Address == "" {
		return nil, fmt.Errorf("%w with an --admin-addr", ErrNoServer)
	}
	body, err := json.Marshal(r)
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+a.Address+"/admin/"+verb, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Authorization", "Bearer "+a.Secret)
	direct := &http.Transport{DisableKeepAlives: true} // no proxy or redirect gets the secret
	response, err := direct.RoundTrip(request)
	if failure, ok := errors.AsType[*net.OpError](err); ok && failure.Op == "dial" {
		return nil, ErrNoServer
	}
	if err != nil || response.StatusCode == http.StatusOK {
		return response, err
	}
	defer response.Body.Close()
	if response.StatusCode == http.StatusForbidden { // the file is a killed server's, and another one has its address
		return nil, ErrNoServer
	}
	reason, err := io.ReadAll(io.LimitReader(response.Body, requestMax))
	return nil, errors.Join(errors.New(strings.TrimSpace(string(reason))), err)
}

// SaveBackup writes a backup to a new file that only its owner can read, and returns its size. The file appears once it is complete. It
// gives up before it would take the space that the store needs.
func (a Access) SaveBackup(ctx context.Context, name string) (int64, error) {
	if _, err := os.Lstat(name); err == nil {
		return 0, fmt.Errorf("%s already exists; give the name of a new file", name)
	}
	partial, err := os.CreateTemp(filepath.Dir(name), ".quorumlab-backup-")
	if err != nil {
		return 0, fmt.Errorf("cannot create %s: %w", name, errors.Unwrap(err))
	}
	defer os.Remove(partial.Name())
	defer partial.Close()
	response, err := a.post(ctx, "backup", Request{})
	if err != nil {
		return 0, err
	}
	defer response.Body.Close()
	size, err := io.Copy(disk.Sparing(partial, a.Dir), response.Body)
	if reason := response.Trailer.Get(failureTrailer); reason != "" {
		err = errors.New(reason)
	}
	if err := errors.Join(err, partial.Sync(), partial.Close()); err != nil {
		return 0, fmt.Errorf("no backup was saved: %w", err)
	}
	return size, os.Rename(partial.Name(), name)
}
