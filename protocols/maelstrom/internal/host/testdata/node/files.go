package main

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"strings"
	"syscall"
)

// useFiles does random things to files below the working directory, and prints each result in a form that is the same on any system.
func useFiles(seed uint64) {
	random := rand.New(rand.NewPCG(seed, 0))
	root := fmt.Sprint("files", seed)
	fmt.Println(os.Mkdir(root, 0o777))
	paths := strings.Fields("a b c d d/a d/b d/e d/e/a")
	path := func() string { return root + "/" + paths[random.IntN(len(paths))] }
	var open [3]*os.File
	for range 500 {
		slot := &open[random.IntN(len(open))]
		if *slot == nil || random.IntN(3) == 0 {
			changeNames(random, slot, path(), path())
		} else {
			changeContents(random, *slot)
		}
	}
	fmt.Println(os.RemoveAll(root))
	fmt.Println("done")
}

func changeNames(random *rand.Rand, slot **os.File, path, other string) {
	switch random.IntN(9) {
	case 0:
		show("mkdir "+path, nil, os.Mkdir(path, 0o777))
	case 1:
		show("remove "+path, nil, os.Remove(path))
	case 2:
		// Systems differ in which error they report when there are several.
		fmt.Println("rename", path, other, syscall.Rename(path, other) == nil)
	case 3:
		entries, err := os.ReadDir(path)
		show("list "+path, entries, err)
	case 4:
		text, err := os.ReadFile(path)
		show("contents "+path, string(text), err)
	default:
		flags := []int{os.O_RDONLY, os.O_WRONLY, os.O_RDWR, os.O_RDWR}[random.IntN(4)]
		flags |= []int{0, os.O_CREATE, os.O_CREATE | os.O_EXCL, os.O_CREATE | os.O_APPEND, os.O_CREATE | os.O_TRUNC}[random.IntN(5)]
		(*slot).Close()
		file, err := os.OpenFile(path, flags, 0o666)
		show("open "+path, nil, err)
		if info, err := file.Stat(); err == nil && info.IsDir() {
			file.Close()
			file = nil
		}
		*slot = file
	}
}

func changeContents(random *rand.Rand, file *os.File) {
	data, offset := fmt.Append(nil, random.IntN(1e6)), random.Int64N(20)
	switch random.IntN(8) {
	case 0:
		n, err := file.Write(data)
		show("write", n, err)
	case 1:
		n, err := file.WriteAt(data, offset)
		show("pwrite", n, err)
	case 2:
		n, err := file.Read(data)
		show("read", string(data[:n]), err)
	case 3:
		n, err := file.ReadAt(data, offset)
		show("pread", string(data[:n]), err)
	case 4:
		position, err := file.Seek(offset-5, []int{io.SeekStart, io.SeekCurrent, io.SeekEnd}[random.IntN(3)])
		show("seek", position, err)
	case 5:
		show("truncate", nil, file.Truncate(offset))
	case 6:
		show("sync", nil, file.Sync())
	case 7:
		info, err := file.Stat()
		show("size", info.Size(), err)
	}
}

func show(action string, result any, err error) {
	if errno, ok := errors.AsType[syscall.Errno](err); ok {
		fmt.Println(action, map[syscall.Errno]string{
			syscall.ENOENT: "ENOENT", syscall.EEXIST: "EEXIST", syscall.EISDIR: "EISDIR", syscall.ENOTDIR: "ENOTDIR",
			syscall.ENOTEMPTY: "ENOTEMPTY", syscall.EBADF: "EBADF", syscall.EINVAL: "EINVAL",
		}[errno])
		return
	}
	fmt.Printf("%s %q %v\n", action, fmt.Sprint(result), err)
}
