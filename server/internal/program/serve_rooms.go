package program

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/server/assets"
	"quorumlab/server/internal/storage/admin"
	"quorumlab/server/rooms"
	"quorumlab/server/rooms/journal"
)

// roomOptions holds the flags that configure shared rooms.
type roomOptions struct {
	data    string
	logs    journal.Config
	openKey string
	keep    time.Duration
	proxies []netip.Prefix

	keepWork time.Duration // 0 for the default

	adminSecret      string // not a flag
	dropUnusedBuilds bool   // not a flag: it is set for a live site
}

func (o *roomOptions) flags(f *flag.FlagSet) {
	f.StringVar(&o.data, "data", "", "DIR")
	f.StringVar(&o.logs.URL, "nats", "", "")
	f.StringVar(&o.logs.Creds, "nats-creds", "", "FILE")
	f.StringVar(&o.logs.CA, "nats-ca", "", "FILE")
	f.StringVar(&o.logs.Cert, "nats-cert", "", "FILE")
	f.StringVar(&o.logs.Key, "nats-key", "", "FILE")
	f.IntVar(&o.logs.Replicas, "replicas", 1, "1|3|5")
	f.StringVar(&o.openKey, "open-key", "", "")
	f.DurationVar(&o.keep, "keep", rooms.KeepUsual, "")
	f.Func("keep-work", "", o.setKeepWork)
	f.Func("trusted-proxy", "", o.trust)
}

// setKeepWork parses --keep-work: a number of days, or a duration as for --keep.
func (o *roomOptions) setKeepWork(text string) error {
	const day = 24 * time.Hour
	keep, err := time.ParseDuration(text)
	if days, errDays := strconv.ParseUint(strings.TrimSuffix(text, "d"), 10, 16); errDays == nil {
		keep, err = time.Duration(days)*day, nil
	}
	if err != nil || keep < day || keep > 3650*day {
		return errors.New("expected 1 to 3650 days, such as 365d")
	}
	o.keepWork = keep
	return nil
}

// trust parses a --trusted-proxy value: an IP address or a CIDR range.
func (o *roomOptions) trust(text string) error {
	p, err := netip.ParsePrefix(text)
	if a, single := netip.ParseAddr(text); single == nil {
		p, err = a.Prefix(a.BitLen())
	}
	if err != nil {
		return errors.New("expected an IP address or CIDR range, such as 10.0.0.0/8")
	}
	o.proxies = append(o.proxies, p)
	return nil
}

func (o *roomOptions) check() error {
	switch {
	case o.keep < time.Hour:
		return fmt.Errorf("--keep %v: expected a duration of 1h or more", o.keep)
	case o.logs.Replicas != 1 && o.logs.Replicas != 3 && o.logs.Replicas != 5:
		return fmt.Errorf("--replicas %d: expected 1, 3 or 5", o.logs.Replicas)
	case o.logs.URL == "" && (o.logs.Replicas > 1 || o.logs.Creds+o.logs.CA+o.logs.Cert+o.logs.Key != ""):
		return errors.New("--replicas, --nats-creds, --nats-ca, --nats-cert and --nats-key require --nats URL")
	case (o.logs.Cert == "") != (o.logs.Key == ""):
		return errors.New("--nats-cert and --nats-key must be used together")
	}
	return nil
}

// open starts the room service, and logs the data directory if storage is local.
func (o *roomOptions) open(files *assets.Assets, protocol func(string) *engine.Protocol, shareModule func(names []string) bool, url string, log *slog.Logger) (*rooms.Rooms, error) {
	o.logs.Log = log
	if o.logs.URL == "" {
		dir, err := prepareData(o.data)
		if err != nil {
			return nil, err
		}
		o.logs.Dir = dir
		log.Info("storing rooms", slog.String("data", dir))
	}
	return rooms.New(rooms.Config{
		Journal: o.logs, Protocol: protocol, Together: shareModule, Engines: files, Unpack: rooms.Unpacking(assets.Unpack), URL: url, Log: log,
		Proxies: o.proxies, OpenKey: o.openKey, Keep: o.keep, DropUnusedBuilds: o.dropUnusedBuilds,
		KeepWork: o.keepWork, AdminSecret: o.adminSecret,
	}), nil
}

// prepareData creates the data directory and checks that it is writable, so that a bad one fails at startup.
func prepareData(dir string) (string, error) {
	dir, err := dataDir(dir)
	if err != nil {
		return "", err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", fmt.Errorf("--data: %w", err)
	}
	probe, err := os.CreateTemp(dir, ".probe-")
	if err != nil {
		return "", fmt.Errorf("--data: the directory is not writable: %w", err)
	}
	return dir, errors.Join(probe.Close(), os.Remove(probe.Name()))
}

// dataDir returns the directory that --data names, or the default one.
func dataDir(flag string) (string, error) {
	if flag != "" {
		return flag, nil
	}
	usual, err := userData()
	if err != nil {
		return "", fmt.Errorf("cannot find a default data directory; set one with --data DIR: %w", err)
	}
	return filepath.Join(usual, "quorumlab"), nil
}

// publishAccess tells `quorumlab admin` how to reach this server, if it has a data directory. listener is nil without an admin address.
func (o *roomOptions) publishAccess(site string, listener net.Listener, log *slog.Logger) (withdraw func()) {
	dir := cmp.Or(o.logs.Dir, o.data)
	if dir == "" {
		return func() {}
	}
	access := admin.Access{Secret: o.adminSecret, Site: site}
	if listener != nil {
		access.Address = reachable(listener.Addr())
	}
	return access.Publish(dir, log)
}

// userData returns the user's data directory.
func userData() (string, error) {
	if dir := os.Getenv("XDG_DATA_HOME"); filepath.IsAbs(dir) {
		return dir, nil
	}
	if runtime.GOOS == "darwin" || runtime.GOOS == "windows" {
		return os.UserConfigDir()
	}
	home, err := os.UserHomeDir()
	return filepath.Join(home, ".local", "share"), err
}
