package clonetest

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"debug/buildinfo"
	"encoding/hex"
	"flag"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/server/internal/build/version"
)

var every = flag.Bool("every", false, "also package the program for another platform, and follow make run to its end")

// foreign is the platform that -every cross-compiles for.
const foreign = "windows/amd64"

func TestAnArchiveHasASelfContainedProgram(t *testing.T) {
	prereq.Require(t, prereq.Site)
	own, out := runtime.GOOS+"/"+runtime.GOARCH, t.TempDir()
	command{root(t), nil}.must(t, "go", "run", "./server/cmd/package", "-out", out, own)
	checkSums(t, out, 1)

	release := version.OfCheckout(root(t), t.Output())
	files := unpacked(t, filepath.Join(out, "quorumlab-"+release+"-"+runtime.GOOS+"-"+runtime.GOARCH+".tar.gz"))
	program := filepath.Join(t.TempDir(), "quorumlab")
	if err := os.WriteFile(program, files["quorumlab/quorumlab"], 0o755); err != nil {
		t.Fatal(err)
	}
	checkServesSite(t, program, release)
}

func TestAnArchiveForAnotherPlatformHasEveryDependencyLicense(t *testing.T) {
	if !*every {
		t.Skip("cross-compiling takes minutes; make sweep runs this test")
	}
	prereq.Require(t, prereq.Site)
	out := t.TempDir()
	command{root(t), nil}.must(t, "go", "run", "./server/cmd/package", "-out", out, foreign)
	checkSums(t, out, 1)
	files := unpacked(t, filepath.Join(out, "quorumlab-"+version.OfCheckout(root(t), t.Output())+"-windows-amd64.zip"))
	info, err := buildinfo.Read(bytes.NewReader(files["quorumlab/quorumlab.exe"]))
	if err != nil || len(files) != 2 {
		t.Fatalf("%s: expected a program and licenses, got %d files, %v", foreign, len(files), err)
	}
	for _, m := range info.Deps {
		if !strings.Contains(string(files["quorumlab/LICENSES.txt"]), "\n"+m.Path+" "+m.Version+"\n") {
			t.Errorf("%s: no license for %s %s", foreign, m.Path, m.Version)
		}
	}
}

// checkSums verifies the archives against SHA256SUMS.
func checkSums(t *testing.T, dir string, archives int) {
	t.Helper()
	sums, err := os.ReadFile(filepath.Join(dir, "SHA256SUMS"))
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(strings.TrimSpace(string(sums)), "\n")
	if len(lines) != archives {
		t.Errorf("want checksums of %d archives, got\n%s", archives, sums)
	}
	for _, line := range lines {
		sum, name, _ := strings.Cut(line, "  ")
		data, err := os.ReadFile(filepath.Join(dir, name))
		if got := sha256.Sum256(data); err != nil || hex.EncodeToString(got[:]) != sum {
			t.Errorf("%s: got %x, %v, want %s", name, got, err, sum)
		}
	}
}

// unpacked returns the files in an archive, by name.
func unpacked(t *testing.T, archive string) map[string][]byte {
	t.Helper()
	files := map[string][]byte{}
	add := func(name string, r io.Reader) {
		data, err := io.ReadAll(r)
		if err != nil {
			t.Fatalf("%s: %s: %v", archive, name, err)
		}
		files[name] = data
	}
	if strings.HasSuffix(archive, ".zip") {
		z, err := zip.OpenReader(archive)
		if err != nil {
			t.Fatal(err)
		}
		defer z.Close()
		for _, f := range z.File {
			r, err := f.Open()
			if err != nil {
				t.Fatal(err)
			}
			add(f.Name, r)
		}
		return files
	}
	f, err := os.Open(archive)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	z, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	for r := tar.NewReader(z); ; {
		head, err := r.Next()
		if err == io.EOF {
			return files
		}
		if err != nil {
			t.Fatal(err)
		}
		if strings.HasSuffix(head.Name, "quorumlab") && head.FileInfo().Mode().Perm() != 0o755 {
			t.Errorf("%s is not executable: %v", head.Name, head.FileInfo().Mode())
		}
		add(head.Name, r)
	}
}
