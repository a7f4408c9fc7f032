package consul

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/models/consul"
	"quorumlab/protocols/realtest/internal/runner"
)

// lockRetryTime is DefaultLockRetryTime of Consul's Go client.
const lockRetryTime = 5 * time.Second

// A lock is one instance's claim on a key.
type lock struct {
	local       agent
	path        string
	wait, delay time.Duration
	session     string
}

// lock executes a consul.Lock: it retries until it has the lock, and then monitors it.
func (d *driver) lock(i *instance, key string, done func(any)) {
	switch {
	case i.alive.Err() != nil:
		done(fleet.NoAnswer{})
		return
	case i.holds(key):
		done(consul.Locked{})
		return
	}
	p := d.params()
	l := &lock{local: i.local, path: "kv/" + url.PathEscape(key), wait: d.run.Wall(p.Wait), delay: d.run.Wall(p.LockDelay)}
	for err := l.acquire(); err != nil; err = l.acquire() {
		d.run.Logf("%v did not acquire %s: %v", i.node.ID(), key, err)
		if !runner.Sleep(l.local.ctx, lockRetryTime) {
			done(nil)
			return
		}
	}
	i.setHolds(key, true)
	done(consul.Locked{})
	err := l.monitor()
	i.setHolds(key, false)
	d.run.Logf("%v lost %s: %v", i.node.ID(), key, err)
}

func (i *instance) holds(key string) bool {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.locks[key]
}

func (i *instance) setHolds(key string, holds bool) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.locks[key] = holds
}

// acquire waits until the key is free, and tries once to acquire it.
func (l *lock) acquire() error {
	if l.session == "" {
		var created struct{ ID string }
		if err := l.local.put("session/create", map[string]string{"LockDelay": l.delay.String()}, &created); err != nil {
			return err
		}
		l.session = created.ID
	}
	if err := l.await(func(holder string) bool { return holder == "" || holder == l.session }); err != nil {
		return err
	}
	var acquired bool
	err := l.local.put(l.path+"?acquire="+l.session, nil, &acquired)
	switch {
	case err != nil && strings.Contains(err.Error(), "invalid session"):
		l.session = ""
	case err == nil && !acquired:
		return errors.New("the key is held, or its lock-delay has not expired")
	}
	return err
}

// monitor blocks while the session holds the key, and returns why it can't be relied on any more.
func (l *lock) monitor() error {
	if err := l.await(func(holder string) bool { return holder != l.session }); err != nil {
		return err
	}
	return errors.New("its session no longer holds the key")
}

// await repeats a blocking query until the session that holds the key, or "", satisfies a condition.
func (l *lock) await(condition func(holder string) bool) error {
	for index := uint64(0); ; {
		var pairs []struct{ Session string }
		next, err := l.local.get(fmt.Sprintf("%s?consistent&index=%d&wait=%v", l.path, index, l.wait), &pairs)
		var status *statusError
		if missing := errors.As(err, &status) && status.code == http.StatusNotFound; err != nil && !missing {
			return err
		}
		holder := ""
		if len(pairs) > 0 {
			holder = pairs[0].Session
		}
		if condition(holder) {
			return nil
		}
		index = next
	}
}
