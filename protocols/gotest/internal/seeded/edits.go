package seeded

import "slices"

// edits keep every line's number.
func edits() []edit {
	return slices.Concat(scheduler(), randomness(), owners(), reports(), isolation(), gobShortcuts())
}

func scheduler() []edit {
	return []edit{
		{"runtime/proc.go", `const haveSysmon = GOARCH != "wasm"`, "const haveSysmon = false"},
		{"runtime/proc.go", "\tgoenvs()\n", "\tgoenvs(); seededInit()\n"},
		{"runtime/proc.go", "\t// wasm only:\n", "\tif seededIdle(pp, pollUntil) { goto top }\n"},
		{"runtime/proc.go", "func runqget(pp *p) (gp *g, inheritTime bool) {", "$0 seededShuffle(pp)"},
		{"runtime/select.go", "cheaprandn(uint32(norder + 1))", "seededBelow(uint32(norder + 1))"},
		{"runtime/debug.go", "func GOMAXPROCS(n int) int {", "$0 n = 0"},

		// Servers seed their generators from the clock, so no two readings may be equal.
		{"runtime/time_fake.go", "func time_now() (sec int64, nsec int32, mono int64) {", "$0 faketime += 1 + int64(seededBelow(2000))"},
		{"runtime/time_fake.go", "if !(fd == 1 || fd == 2) {", "if true {"}, // no playback headers

		{"runtime/mgc.go", "\nfunc GC() {", "$0 if seededAwaitGC() { return }"},
		{"runtime/mgc.go", "\tgo bgscavenge(c)\n", "\tc <- 1\n"},
		{"runtime/mgc.go", "\tif poolcleanup != nil {", "\tif false {"}, // refilling a pool can draw random numbers
	}
}

func randomness() []edit {
	return []edit{
		{"runtime/rand.go", "globalRand.state.Init(*seed)", "clear(seed[:]); $0"},
		{"runtime/rand.go", "\nfunc rand() uint64 {",
			"$0 if g := getg(); seeded.on && !seeded.collecting && g == g.m.curg && g.m.locks == 0 { return kernel.Program.Next() }"},
		{"crypto/internal/sysrand/rand.go", "\nfunc Read(b []byte) {",
			"$0 for i := range b { b[i] = byte(kernel.Program.Next()) }; if true { return }"},
	}
}

// owners keeps track of whose work a goroutine does, and which mutexes it holds.
func owners() []edit {
	return []edit{
		{"runtime/runtime2.go", "\tgoid         uint64\n", "\tgoid uint64; seeded kernel.Goroutine\n"},
		{"runtime/proc.go", "\tnewg.parentGoid = callergp.goid", "$0; newg.seeded = kernel.Goroutine{Owner: callergp.seeded.Owner}"},
		{"runtime/proc.go", "\nfunc execute(gp *g, inheritTime bool) {", "$0 kernel.Running, gp.seeded.ID, gp.seeded.Waited = &gp.seeded, gp.goid, 0"},
		{"runtime/proc.go", "\tif gp.lockedm != 0 {\n\t\t// Hands off own p", "\tif gp.seeded.Process.Dead() { goto top };$0"},
		{"time/sleep.go", "func AfterFunc(d Duration, f func()) *Timer {",
			"$0 owner, run := kernel.Running.Owner, f; f = func() { if kernel.Running.Owner = owner; !owner.Process.Dead() { run() } }"},

		{"sync/mutex.go", "type Mutex struct {", "$0 seeded kernel.Mutex"},
		{"sync/mutex.go", "\tm.mu.Lock()\n", "\tm.seeded.Locking(); m.mu.Lock(); m.seeded.Locked()\n"},
		{"sync/mutex.go", "\treturn m.mu.TryLock()\n", "\tif !m.mu.TryLock() { return false }; m.seeded.Locked(); return true\n"},
		{"sync/mutex.go", "\tm.mu.Unlock()\n", "\tm.seeded.Unlocking(); m.mu.Unlock()\n"},
		{"sync/rwmutex.go", "func (rw *RWMutex) RLock() {", "$0 rw.w.seeded.Locking()"},
	}
}

// reports tells the hooks what the program prints, and how it ends.
func reports() []edit {
	return []edit{
		{"os/file.go", "func (f *File) Write(b []byte) (n int, err error) {",
			"$0 if kernel.Print != nil && f != nil && (f.pfd.Sysfd == 1 || f.pfd.Sysfd == 2) { kernel.Print(b); return len(b), nil }"},
		{"os/proc.go", "\truntime_beforeExit(code)\n", "\tif kernel.Exit != nil { kernel.Exit(code) };$0"},
		{"testing/testing.go", "func (c *common) Fail() {", "$0 if kernel.Fail != nil { kernel.Fail() }"},
		{"runtime/panic.go", "func gopanic(e any) {", "$0 if s := kernel.Running.Server; s != nil { kernel.Running.Panicked = s }"},
		{"runtime/panic.go", "func startpanic_m() bool {", "$0 seededDie()"},
		{"runtime/signal_unix.go", "func sighandler(sig uint32, info *siginfo, ctxt unsafe.Pointer, gp *g) {",
			"$0 if sig == _SIGXCPU { sig = _SIGQUIT }"},
	}
}

// isolation keeps an ordinary program from reaching the network, starting a process, or waiting for a signal. It is no sandbox.
func isolation() []edit {
	return []edit{
		{"syscall/syscall_unix.go", "func Socket(domain, typ, proto int) (fd int, err error) {", "$0 if true { return -1, EPERM }"},
		{"syscall/exec_unix.go", "func forkExec(argv0 string, argv []string, attr *ProcAttr) (pid int, err error) {",
			"$0 if true { return 0, EPERM }"},
		{"os/signal/signal.go", "func Notify(c chan<- os.Signal, sig ...os.Signal) {", "$0 if true { return }"},
		{"net/dial.go", "func (d *Dialer) DialContext(ctx context.Context, network, address string) (Conn, error) {",
			"$0 if kernel.Dial != nil { c, err := kernel.Dial(address); conn, _ := c.(Conn); return conn, err }"},
		{"net/dial.go", "func (lc *ListenConfig) Listen(ctx context.Context, network, address string) (Listener, error) {",
			"$0 if kernel.Listen != nil { l, err := kernel.Listen(address); listener, _ := l.(Listener); return listener, err }"},
	}
}

// gobShortcuts calls gob.go.txt.
func gobShortcuts() []edit {
	return []edit{
		{"encoding/gob/decoder.go", "type Decoder struct {", "$0 schema *seededSchema; unfinished int"},
		{"encoding/gob/decoder.go", "dec.wireType = make(map[typeId]*wireType)",
			"dec.schema, dec.wireType = seededEmptySchema, seededEmptySchema.wireTypes"},
		{"encoding/gob/decoder.go", "\twire := new(wireType)",
			"\tunread := dec.buf.Bytes(); if dec.seededFollow(id, unread) { dec.buf.Drop(len(unread)); return };$0"},
		{"encoding/gob/decoder.go", "dec.wireType[id] = wire", "dec.seededDefine(id, wire, unread)"},
		{"encoding/gob/decoder.go", "\tdec.err = nil\n", "\tdec.unfinished++;$0"},
		{"encoding/gob/decoder.go", "dec.decodeValue(id, v)", "$0; if dec.err == nil { dec.unfinished-- }"},
		{"encoding/gob/decode.go", "dec.err = dec.getDecEnginePtr(wireId, ut)", "dec.err = dec.seededEngine(wireId, ut)"},
		{"encoding/gob/decode.go", "dec.decodeStruct(*enginePtr, value)", "state.$0"}, // the Decoder that runs it, whichever compiled it

		{"encoding/gob/type.go", "type typeInfo struct {", "$0 definition []byte"},
		{"encoding/gob/encoder.go", "enc.encode(state.b, reflect.ValueOf(info.wire), wireTypeUserInfo)", "enc.seededDescribe(state.b, info)"},
		{"encoding/gob/encode.go", "encSliceHelper[t.Elem().Kind()]", "seededLogHelper(t.Elem(), $0)"},
	}
}
