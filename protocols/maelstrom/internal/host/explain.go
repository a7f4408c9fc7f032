package host

import (
	"bytes"
	"debug/elf"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
)

// explain turns the system's error for a command that did not start into one that says what to try. The system's own is often
// misleading: a missing interpreter and a missing working directory are both "no such file or directory".
func (c Command) explain(err error) error {
	if cause, ok := errors.AsType[*fs.PathError](err); ok {
		err = cause.Err
	}
	if _, dirErr := os.Stat(c.Dir); c.Dir != "" && dirErr != nil {
		return fmt.Errorf("its working directory is not usable: %w", dirErr)
	}
	info, statErr := os.Stat(c.Path)
	switch {
	case errors.Is(statErr, fs.ErrNotExist):
		return errors.New("there is no such file; check the path, and build the program first")
	case statErr != nil:
		return err
	case info.IsDir():
		return errors.New("it is a folder; name the program in it")
	case !info.Mode().IsRegular():
		return errors.New("it is not a regular file")
	}
	head := readHead(c.Path)
	switch {
	case bytes.HasPrefix(head, []byte("\x00asm")):
		return errors.New("it is a WebAssembly module, which runs only in virtual time and needs a name that ends in .wasm")
	case runtime.GOOS == "windows":
		return fmt.Errorf("%w; Windows starts only its own programs, so start a script from a .bat file", err)
	case info.Mode()&0o111 == 0:
		return fmt.Errorf("it is not executable; try chmod +x %s", c.Path)
	case bytes.HasPrefix(head, []byte("#!")):
		return explainShebang(head, err)
	case errors.Is(err, fs.ErrNotExist):
		return errors.New("the dynamic loader that it names is missing; build it again on this machine")
	case errors.Is(err, fs.ErrPermission):
		return fmt.Errorf("%w; check the file's owner, and that its file system is not mounted noexec", err)
	}
	return explainFormat(c.Path, head, err)
}

// readHead returns the start of a file, or nothing if it can't be read.
func readHead(path string) []byte {
	f, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer f.Close()
	head := make([]byte, 256)
	n, _ := io.ReadFull(f, head) // a short file is no error here
	return head[:n]
}

// mayBeShellScript reports whether a file is text without a #! line, and its name suggests no other language.
func mayBeShellScript(path string) bool {
	head, extension := readHead(path), filepath.Ext(path)
	isText := len(head) > 0 && !bytes.Contains(head, []byte{0}) && !bytes.Contains(head, []byte("#!"))
	return isText && (extension == "" || extension == ".sh")
}

func explainShebang(head []byte, err error) error {
	line, _, _ := strings.Cut(string(head[len("#!"):]), "\n")
	words := strings.Fields(line)
	switch {
	case len(words) == 0:
		return errors.New("its #! line names no interpreter")
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("its #! line names the interpreter %q, which does not exist; install it, or change the line", words[0])
	}
	return fmt.Errorf("its #! line names the interpreter %q: %w", words[0], err)
}

// checkShebang refuses a script whose #! line ends in CRLF. With "#!/usr/bin/env python3" the system would start it, and env would
// then fail with a message in which the carriage return is invisible.
func (c Command) checkShebang() error {
	if info, err := os.Stat(c.Path); err != nil || !info.Mode().IsRegular() || runtime.GOOS == "windows" {
		return nil
	}
	line, _, _ := bytes.Cut(readHead(c.Path), []byte("\n"))
	if bytes.HasPrefix(line, []byte("#!")) && bytes.HasSuffix(line, []byte("\r")) {
		return errors.New("its #! line ends in a carriage return (CRLF); save the file with Unix line endings")
	}
	return nil
}

func explainFormat(path string, head []byte, err error) error {
	platform := platformOf(path, head)
	wrongFormat := errors.Is(err, syscall.ENOEXEC) || strings.Contains(err.Error(), "CPU type") // the second is macOS's EBADARCH
	switch {
	case !wrongFormat:
		return err
	case platform != "":
		return fmt.Errorf("it was built for %s, and can't run on this machine (%s/%s); build it again here",
			platform, runtime.GOOS, runtime.GOARCH)
	case bytes.HasPrefix(head, []byte("\xef\xbb\xbf#!")):
		return errors.New("a byte order mark precedes its #! line; save the file as UTF-8 without one")
	}
	return errors.New("it is not a compiled program, and has no #! line; start a script with one, such as #!/usr/bin/env python3")
}

// platformOf names the platform of an executable, or returns "".
func platformOf(path string, head []byte) string {
	if f, err := elf.Open(path); err == nil {
		defer f.Close()
		return "Linux or BSD on " + strings.ToLower(strings.TrimPrefix(f.Machine.String(), "EM_"))
	}
	switch {
	case bytes.HasPrefix(head, []byte("MZ")):
		return "Windows"
	case bytes.HasPrefix(head, []byte("\xcf\xfa\xed\xfe")), bytes.HasPrefix(head, []byte("\xca\xfe\xba\xbe\x00\x00\x00\x02")):
		return "macOS"
	}
	return ""
}
