package program

import (
	"bytes"
	"errors"
	"fmt"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/server/catalog"
)

// An own is a user-defined protocol from another Go module, with its package's files.
type own struct {
	*engine.Protocol
	folder string // import path, such as "example.com/counter"
	files  fs.FS
	doc    string // source of the file with the package comment; "" if none

	displaces []catalog.Scenario // the figures of the built-in protocol that it replaces, if any
}

// locate finds the package that declares a protocol, with its scenarios and documentation.
func locate(p *engine.Protocol) (own, error) {
	o := own{Protocol: p, folder: packageOf(p)}
	if o.folder == "" {
		return o, fmt.Errorf("protocol %s: cannot find its package; declare the type of its Params, or of a message or command, in that package", p.Name)
	}
	out, err := goCommand("list", "-find", "-f", "{{.Dir}}", o.folder)
	if errors.Is(err, errNoGo) {
		return o, err
	} else if err != nil {
		return o, fmt.Errorf("protocol %s: cannot find its source files; run the program from its module's directory: %w", p.Name, err)
	}
	dir := strings.TrimSpace(out)
	o.files = os.DirFS(dir)
	o.doc, err = documentation(dir)
	return o, err
}

// packageOf returns the import path of a protocol's package, judging by its parameter, message and command types.
func packageOf(p *engine.Protocol) string {
	types := append([]any{p.Params}, p.Messages...)
	for _, r := range p.Roles {
		types = append(types, r.Commands...)
	}
	for _, t := range types {
		if t == nil {
			continue
		}
		if at := reflect.TypeOf(t).PkgPath(); at != "" && !strings.HasPrefix(at, "quorumlab/protocols/") {
			return at
		}
	}
	return ""
}

// documentation returns the source of the first file in dir that has a package comment.
func documentation(dir string) (string, error) {
	files, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil {
		return "", err
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			return "", err
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), file, text, parser.ParseComments|parser.PackageClauseOnly)
		if err != nil {
			return "", err
		}
		if !strings.HasSuffix(file, "_test.go") && strings.TrimSpace(parsed.Doc.Text()) != "" {
			return string(text), nil
		}
	}
	return "", nil
}

var errNoGo = errors.New("go command not found in PATH; it is needed to compile engines for the browser. Install it from https://go.dev/dl")

// goCommand runs the go command in the working directory and returns its standard output.
func goCommand(args ...string) (string, error) {
	cmd := exec.Command("go", args...)
	var out, errs bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &errs
	if err := explainMissingGo(cmd.Run()); err != nil {
		return "", fmt.Errorf("%w\n%s", err, strings.TrimSpace(errs.String()))
	}
	return out.String(), nil
}

// explainMissingGo replaces exec.ErrNotFound with errNoGo.
func explainMissingGo(err error) error {
	if errors.Is(err, exec.ErrNotFound) {
		return errNoGo
	}
	return err
}
