package guest

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/tetratelabs/wazero/api"

	"quorumlab/protocols/maelstrom/internal/host/memfs"
)

const (
	wasiModule  = "wasi_snapshot_preview1"
	buildAdvice = "build it for WASI preview 1, with GOOS=wasip1 GOARCH=wasm or --target wasm32-wasip1"
)

// A function is one of WASI's.
type function struct {
	signature string // its parameters, a colon and its results: i is i32, and I is i64
	call      func(*Guest, params) memfs.Errno
}

// functions has what is implemented. The rest of WASI (sockets, links, signals) returns ENOSYS.
func functions() map[string]function {
	return map[string]function{
		"args_get":                {"ii:i", (*Guest).argsGet},
		"args_sizes_get":          {"ii:i", (*Guest).argsSizesGet},
		"environ_get":             {"ii:i", (*Guest).environGet},
		"environ_sizes_get":       {"ii:i", (*Guest).environSizesGet},
		"proc_exit":               {"i:", (*Guest).procExit},
		"random_get":              {"ii:i", (*Guest).randomGet},
		"clock_res_get":           {"ii:i", (*Guest).clockResGet},
		"clock_time_get":          {"iIi:i", (*Guest).clockTimeGet},
		"sched_yield":             {":i", (*Guest).schedYield},
		"poll_oneoff":             {"iiii:i", (*Guest).pollOneoff},
		"fd_advise":               {"iIIi:i", onDescriptor((*Guest).fdNothing)},
		"fd_allocate":             {"iII:i", onDescriptor((*Guest).fdAllocate)},
		"fd_close":                {"i:i", onDescriptor((*Guest).fdClose)},
		"fd_datasync":             {"i:i", onDescriptor((*Guest).fdNothing)},
		"fd_fdstat_get":           {"ii:i", onDescriptor((*Guest).fdFdstatGet)},
		"fd_fdstat_set_flags":     {"ii:i", onDescriptor((*Guest).fdFdstatSetFlags)},
		"fd_filestat_get":         {"ii:i", onDescriptor((*Guest).fdFilestatGet)},
		"fd_filestat_set_size":    {"iI:i", onDescriptor((*Guest).fdFilestatSetSize)},
		"fd_filestat_set_times":   {"iIIi:i", onDescriptor((*Guest).fdFilestatSetTimes)},
		"fd_pread":                {"iiiIi:i", onDescriptor((*Guest).fdPread)},
		"fd_prestat_dir_name":     {"iii:i", onDescriptor((*Guest).fdPrestatDirName)},
		"fd_prestat_get":          {"ii:i", onDescriptor((*Guest).fdPrestatGet)},
		"fd_pwrite":               {"iiiIi:i", onDescriptor((*Guest).fdPwrite)},
		"fd_read":                 {"iiii:i", onDescriptor((*Guest).fdRead)},
		"fd_readdir":              {"iiiIi:i", onDescriptor((*Guest).fdReaddir)},
		"fd_renumber":             {"ii:i", onDescriptor((*Guest).fdRenumber)},
		"fd_seek":                 {"iIii:i", onDescriptor((*Guest).fdSeek)},
		"fd_sync":                 {"i:i", onDescriptor((*Guest).fdNothing)},
		"fd_tell":                 {"ii:i", onDescriptor((*Guest).fdTell)},
		"fd_write":                {"iiii:i", onDescriptor((*Guest).fdWrite)},
		"path_create_directory":   {"iii:i", onPath(1, (*Guest).pathCreateDirectory)},
		"path_filestat_get":       {"iiiii:i", onPath(2, (*Guest).pathFilestatGet)},
		"path_filestat_set_times": {"iiiiIIi:i", onPath(2, (*Guest).pathFilestatSetTimes)},
		"path_open":               {"iiiiiIIii:i", onPath(2, (*Guest).pathOpen)},
		"path_readlink":           {"iiiiii:i", onPath(1, (*Guest).pathReadlink)},
		"path_remove_directory":   {"iii:i", onPath(1, (*Guest).pathRemoveDirectory)},
		"path_rename":             {"iiiiii:i", onPath(1, (*Guest).pathRename)},
		"path_unlink_file":        {"iii:i", onPath(1, (*Guest).pathUnlinkFile)},
	}
}

// link supplies the module's imports, and checks that it is a WASI command.
func (m *Machine) link() error {
	host, implemented := m.runtime.NewHostModuleBuilder(wasiModule), functions()
	for _, imported := range m.module.ImportedFunctions() {
		module, name, _ := imported.Import()
		if module != wasiModule {
			return fmt.Errorf("it imports %q from %q, which is not part of WASI preview 1; %s", name, module, buildAdvice)
		}
		signature := letters(imported.ParamTypes()) + ":" + letters(imported.ResultTypes())
		f, ok := implemented[name]
		if !ok {
			f = function{letters(imported.ParamTypes()) + ":i", func(*Guest, params) memfs.Errno { return memfs.ErrNoSys }}
		}
		if signature != f.signature {
			return fmt.Errorf("it imports %q with other types than WASI preview 1 has; %s", name, buildAdvice)
		}
		host.NewFunctionBuilder().WithGoFunction(m.adapt(f), imported.ParamTypes(), imported.ResultTypes()).Export(name)
	}
	if err := m.checkCommand(); err != nil {
		return err
	}
	_, err := host.Instantiate(context.Background())
	return err
}

func (m *Machine) checkCommand() error {
	start, memory := m.module.ExportedFunctions()["_start"], m.module.ExportedMemories()["memory"]
	switch {
	case len(m.module.ImportedMemories()) > 0:
		return errors.New("it imports its memory; " + buildAdvice)
	case start == nil || len(start.ParamTypes()) > 0:
		return errors.New("it exports no function _start, so it is not a program; " + buildAdvice)
	case memory == nil:
		return errors.New("it exports no memory; " + buildAdvice)
	case uint64(memory.Min())*pageSize > guestMemoryLimit:
		return fmt.Errorf("it starts with more than the %d MiB of memory that a node may have", guestMemoryLimit>>20)
	}
	return nil
}

func letters(types []api.ValueType) string {
	var s strings.Builder
	for _, t := range types {
		switch t {
		case api.ValueTypeI32:
			s.WriteByte('i')
		case api.ValueTypeI64:
			s.WriteByte('I')
		default:
			s.WriteByte('?')
		}
	}
	return s.String()
}

func (m *Machine) adapt(f function) api.GoFunc {
	return func(_ context.Context, stack []uint64) {
		stack[0] = uint64(f.call(m.running, stack))
	}
}

// params are the parameters of a call. The upper half of an i32 is undefined.
type params []uint64

func (p params) u32(i int) uint64 { return uint64(uint32(p[i])) }
func (p params) i64(i int) int64  { return int64(p[i]) }
