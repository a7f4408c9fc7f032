// Package simtest runs ordinary Go code on a simulated network, under crashes and network partitions, in go test.
//
// The code keeps its goroutines, package time, net/http and its libraries. It only has to take a listener and a dial function from
// its [Node]:
//
//	func TestCheckout(t *testing.T) {
//		simtest.Run(t, simtest.Options{}, func(c *simtest.Cluster) {
//			c.Server("bank", func(n *simtest.Node) { http.Serve(n.Listen(80), newBank(n)) })
//			c.Server("shop", func(n *simtest.Node) { http.Serve(n.Listen(80), newShop(n.HTTPClient())) })
//			c.Client("customer", buy)
//			c.RandomFaults(10 * time.Second)
//		})
//	}
//
// A test that exercised nothing fails as not checked. A failure prints the [Cluster.Do] lines that it needs, for a regression test.
//
// Every failure is saved in the folder simtest-failures as a recording, which Quorumlab's player steps through. A seed chooses the
// faults, but doesn't fix Go's scheduler: it repeats exactly only with [Options.Exact], and only for an unchanged test binary.
//
// The guide, web/docs/users/simtest.md, has a complete example, the flags and the limits. The rest of this comment has the details
// that a test rarely depends on.
//
// # The network
//
// As in TCP, a partition delays bytes and never leaves a gap. Lost data is retransmitted after 200 ms, or 1 s while connecting, and the
// wait doubles each time. A Read sometimes returns only part of what has arrived. There are no acknowledgments, so Accept does not wait
// for the whole handshake, and there is no backpressure until a connection has 16 MiB unread.
//
// As on Linux, the peers of a killed process get what it had written and then io.EOF, or a reset if it left data unread. New
// connections are refused. Keepalives are Go's defaults, and can't be configured: an idle connection is reset 15 s after its peer has
// rebooted, and times out after 150 s without a response.
//
// Name lookups are refused through net.DefaultResolver, unless the test has set its Dial.
//
// # Crashes
//
// A random crash lands just before or after a Save, just after a message is sent, or at any time. Each place in the code that saves gets
// the same share, however rarely it runs. One crash in five is silent, and some hit a server again while it recovers. A server that
// saves nothing while it runs crashes alone, since it may need its peers to recover. A scripted crash at a Save first restarts a host
// that is down.
//
// A crashed host's log.Fatal is ignored. If one of its goroutines panics or exits in another way, the seed reruns with their network
// calls blocked, and is aborted if that doesn't help.
//
// A crashed goroutine runs past a Save that has no effect. A seed that then fails reruns with that Save ending its goroutine, and passes
// if either run does. An assertion that fails whenever a goroutine ends there is skipped, and so are those that its t.Error or return
// hides; -v counts such runs as having checked nothing. So use defer for a shared lock, WaitGroup or gauge around a Save.
//
// # Reruns
//
// The faults of a regression test are found by rerunning the failure without the others, for up to 20 s. Unless their heading names a
// seed, one of the usual seeds fails with them. A panic that follows a timer may be recorded up to 100 ms early.
//
// A seed that reruns in exact mode because of a mutex is aborted as a deadlock if a goroutine still waits a minute after the end. Exact
// mode needs the go command, and caches compiled code in quorumlab/simtest in the user's cache folder. In that mode, files that the test
// writes have simulated timestamps, and all others are dated 2000-01-01.
//
// With -simtest.inprocess, package-level variables keep their values between attempts, no seed is rerun in another way, and a panic in a
// goroutine that the test started ends the process before a new recording is saved.
package simtest
