package simtest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
)

func holdMutexAcrossIO(_ *Cluster, n *Node) {
	var mu sync.Mutex
	for range 2 {
		go func() { mu.Lock(); defer mu.Unlock(); post(n, "http://bank/") }()
	}
}

func spin(*Cluster, *Node) {
	for end := time.Now().Add(time.Second); time.Now().Before(end); {
	}
}

func panicLater(*Cluster, *Node) { time.AfterFunc(time.Second, func() { panic("later") }) }

// quoteSource replaces the places in this file with their lines of code, in braces.
func quoteSource(t *testing.T, text string) string {
	source, err := os.ReadFile("badinput_test.go")
	if err != nil {
		t.Fatal(err)
	}
	return regexp.MustCompile(`badinput_test\.go:\d+`).ReplaceAllStringFunc(text, func(place string) string {
		line, _ := strconv.Atoi(place[strings.Index(place, ":")+1:])
		return "{" + strings.Split(string(source), "\n")[line-1] + "}"
	})
}

func TestBadInputEndsWithAnExplanationAndARecording(t *testing.T) {
	t.Parallel()
	outside := make(chan int)
	silent := httptest.NewUnstartedServer(nil).Listener
	defer silent.Close()
	do := func(line string) func(*Cluster, *Node) { return func(c *Cluster, _ *Node) { c.Do(line) } }
	var cases sync.WaitGroup // they mostly wait, so they all run at once
	defer cases.Wait()
	for name, c := range map[string]struct {
		act  func(*Cluster, *Node)
		want string
	}{
		"mutex":     {holdMutexAcrossIO, `^run aborted: {.*mu.Lock.*}: .*mutex\n.*may be correct.*\n.*Options.Exact`},
		"busy loop": {spin, `^run aborted: {.*Before.end.*}: .*no progress for 10 s`},
		"real socket": {func(*Cluster, *Node) { c, _ := net.Dial("tcp", silent.Addr().String()); io.ReadAll(c) },
			`^run aborted: {.*net.Dial.*}: .*real socket.*\n.*DialContext`},
		"real HTTP": {func(*Cluster, *Node) { http.Get("http://" + silent.Addr().String()) },
			`^run aborted: {.*http.Get.*}: .*real socket`},
		"outside channel": {func(*Cluster, *Node) { <-outside },
			`^run aborted: {.*<-outside.*}: .*from outside the run`},
		"panic in a goroutine": {panicLater, `^fatal error: {func panicLater.*}: panic: later\ngoroutine .*\n.*panicLater`},
		"panic in main": {func(*Cluster, *Node) { panic("now") },
			`^fatal error: {.*"now".*}: panic: now\n.*TestBadInput`},
		"panic in a handler": {func(c *Cluster, n *Node) {
			slog.SetDefault(slog.New(slog.DiscardHandler))
			serve(c, "web", func(*Node, *http.Request) string { panic("handler") })
			post(n, "http://web/")
		}, `^fatal error: {.*serve.*}: panic: handler\n`},
		"exit":      {func(*Cluster, *Node) { os.Exit(0) }, `^fatal error: .*exit status 0.*os.Exit`},
		"log.Fatal": {func(*Cluster, *Node) { log.Fatal("no config") }, `^fatal error: {.*log.Fatal.*}: log.Fatal: .*no config`},
		"exit after a crash": {func(c *Cluster, n *Node) {
			c.Do("crash shop")
			log.New(os.Stderr, "", 0).Fatal(post(n, "http://bank/"))
		},
			`^run aborted: a crashed host ended the test process`},
		"later panic of a crashed host": {func(c *Cluster, _ *Node) { c.Do("crash shop"); go func() { time.Sleep(time.Second); panic("old") }() },
			`^run aborted: a crashed host ended the test process\n.*\npanic: old`},
		"later panic of a running host": {func(c *Cluster, _ *Node) { c.Do("crash bank"); go func() { time.Sleep(time.Second); panic("new") }() },
			`^fatal error: .*panic: new`},
		"exit that may be anyone's": {func(c *Cluster, _ *Node) { c.Do("crash bank"); time.Sleep(time.Second); os.Exit(3) },
			`^run aborted: a crashed host or a running one ended the test process \(exit status 3\)`},
		"save point of a restart": {do("restart bank after-save=k"), `{.*c.Do.*}: .*expected crash HOST .*before-save=KEY`},
		"misspelled save point":   {do("crash bank beforesave=k"), `{.*c.Do.*}: .*unexpected option beforesave; .*before-save=KEY`},
		"negative skip":           {do("crash bank after-save=k skip=-1"), `{.*c.Do.*}: .*number of saves from 0`},
		"panic in a shutdown hook": {func(c *Cluster, n *Node) {
			context.AfterFunc(n.Context(), func() { panic("hook") })
			c.Do("crash shop")
		},
			`^run aborted: a crashed host ended the test process\n.*\npanic: hook`},
		"panic after another's crash": {func(c *Cluster, _ *Node) { c.Do("crash bank"); go panic("mine") }, `^fatal error: .*mine`},
		"unknown host":                {do("crash bnak"), `^run aborted: {.*c.Do.*}: .*unknown host bnak; the hosts are bank, shop`},
		"unknown action":              {do("crsh bank"), `{.*c.Do.*}: .*expected one of crash, restart, partition`},
		"empty action":                {do(""), `{.*c.Do.*}: .*expected one of crash`},
		"still running":               {do("restart bank"), `{.*c.Do.*}: .*crash it first`},
		"pause":                       {do("pause bank"), `{.*c.Do.*}: .*pause is not supported`},
		"skew":                        {do("skew bank offset=1s"), `{.*c.Do.*}: .*skew is not supported`},
		"unknown URL": {func(_ *Cluster, n *Node) { n.HTTPClient().Get("http://bnak/") },
			`{.*Get.*}: shop cannot dial "bnak:80": unknown host bnak; the hosts are bank, shop`},
		"no port": {func(_ *Cluster, n *Node) { n.DialContext(n.Context(), "tcp", "bank") },
			`{.*DialContext.*}: .*such as bank:80`},
		"UDP": {func(_ *Cluster, n *Node) { n.DialContext(n.Context(), "udp", "bank:53") },
			`{.*DialContext.*}: .*"udp" is not supported`},
		"duplicate host": {func(c *Cluster, _ *Node) { c.Client("bank", func(*Node) {}) },
			`{.*c.Client.*}: duplicate host bank; the names in use are bank, shop`},
		"too many hosts": {func(c *Cluster, _ *Node) {
			for i := range 49 {
				c.Client(fmt.Sprint("user", i), func(*Node) {})
			}
		}, `cannot add user48: a run can have at most 50 hosts`},
		"port in use": {func(_ *Cluster, n *Node) { n.Listen(80); n.Listen(80) },
			`{.*Listen.*}: shop cannot listen on port 80: it is in use`},
		"duration without a unit": {func(c *Cluster, _ *Node) { c.RandomFaults(10) },
			`{.*RandomFaults.*}: .*10ns.* is too short`},
		"no success": {func(_ *Cluster, n *Node) { n.Write("x", "1", func() error { return errors.New("no leader") }) },
			`^not checked: no recorded operation succeeded.*no leader`},
	} {
		cases.Go(func() {
			t.Run(name, func(t *testing.T) {
				r := recorder(t, Options{}, afterRequest(c.act))(1)
				v := r.Check()
				if got := quoteSource(t, v.Title+": "+v.Text+"\n"+v.Detail); !regexp.MustCompile(c.want).MatchString(got) {
					t.Errorf("got %s\nwant %s", got, c.want)
				}
				if len(r.Messages) < 4 || r.Messages[3].Detail != "hello" {
					t.Errorf("the recording lacks what happened first:\n%s", r)
				}
			})
		})
	}
}

func TestAnErrorThroughTestingTFailsTheRun(t *testing.T) {
	cases := []struct {
		act  func()
		want string
	}{
		{func() { go func() { t.Error("from a goroutine") }() }, "from a goroutine"},
		{func() { t.Fatal("fatal") }, "fatal"},
		{func() { t.Error("the error"); t.Log("done") }, "the error"},
		{func() { t.Cleanup(func() { t.Error("missing call") }) }, "missing call"},
		{func() { t.Cleanup(func() { panic("in a cleanup") }) }, "panic: in a cleanup"},
		{func() { stop := make(chan int); t.Cleanup(func() { close(stop) }) }, "use defer inside"},
		{t.SkipNow, "call t.Skip before Run"},
	}
	run := recorder(t, Options{}, func(c *Cluster) {
		afterRequest(func(*Cluster, *Node) {})(c)
		cases[c.world.Seed].act()
	})
	for seed, c := range cases {
		if v := run(uint64(seed)).Check(); !strings.Contains(v.Text+v.Detail, c.want) {
			t.Errorf("got %+v, want %s", v, c.want)
		}
	}
}
