package raftkv

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// ErrNotLeader means that a request had no effect. After any other error, a write may still commit.
var ErrNotLeader = errors.New("not the leader")

// A Client makes one request at a time, and moves to the next server after an error.
type Client struct {
	HTTP    *http.Client
	Servers []string
	current int
}

// Get returns the value of a key.
func (c *Client) Get(key string) (string, error) { return c.call("GET", key, "") }

// Put sets the value of a key.
func (c *Client) Put(key, value string) error {
	_, err := c.call("PUT", key, value)
	return err
}

func (c *Client) call(method, key, value string) (string, error) {
	result, err := c.send(method, "http://"+c.Servers[c.current]+"/"+url.PathEscape(key), value)
	if err != nil {
		c.current = (c.current + 1) % len(c.Servers)
	}
	return result, err
}

func (c *Client) send(method, target, value string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 300*time.Millisecond)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, method, target, strings.NewReader(value))
	if err != nil {
		return "", err
	}
	response, err := c.HTTP.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	switch response.StatusCode {
	case http.StatusOK:
		return string(body), err
	case http.StatusMisdirectedRequest:
		return "", ErrNotLeader
	}
	return "", fmt.Errorf("%s: %s", response.Status, strings.TrimSpace(string(body)))
}
