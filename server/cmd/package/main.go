// Command package builds the release archives and a file of their checksums. Each platform's archive holds the self-contained binary
// and the licenses of its dependencies. `make package` runs it after building the site. The output is reproducible for a given commit,
// toolchain and site.
package main

import (
	"bytes"
	"crypto/sha256"
	"debug/buildinfo"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/server/assets"
	"quorumlab/server/internal/build/licenses"
	"quorumlab/server/internal/build/version"
)

// platforms are the supported platforms. All of them are built by default.
var platforms = []string{"darwin/amd64", "darwin/arm64", "linux/amd64", "linux/arm64", "windows/amd64", "windows/arm64"}

// mainPackage is the import path of the binary.
const mainPackage = "quorumlab/server/cmd/quorumlab"

// sumsFile lists the checksum of each archive, in the format of `sha256sum --check`.
const sumsFile = "SHA256SUMS"

func main() {
	out := flag.String("out", "build/package", "the output `directory`")
	flag.Usage = func() {
		fmt.Fprintln(os.Stderr, "usage: package [-out DIR] [OS/ARCH]…")
		flag.PrintDefaults()
	}
	flag.Parse()
	if err := build(*out, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "package:", err)
		os.Exit(1)
	}
}

// build writes the archives for the wanted platforms (all, if empty), and then their checksums.
func build(out string, wanted []string) error {
	if len(wanted) == 0 {
		wanted = platforms
	}
	for _, p := range wanted {
		if !slices.Contains(platforms, p) {
			return fmt.Errorf("unknown platform %q; use one of %s", p, strings.Join(platforms, ", "))
		}
	}
	components, err := shippedComponents()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(out, 0o755); err != nil {
		return err
	}
	release := version.OfCheckout(".", os.Stderr)
	var sums strings.Builder
	for _, p := range wanted {
		data, err := archive(release, p, components)
		if err != nil {
			return fmt.Errorf("%s: %w", p, err)
		}
		name := archiveName(release, p)
		if err := os.WriteFile(filepath.Join(out, name), data, 0o644); err != nil {
			return err
		}
		fmt.Fprintf(&sums, "%x  %s\n", sha256.Sum256(data), name)
		fmt.Printf("%s  %.1f MB\n", filepath.Join(out, name), float64(len(data))/1e6)
	}
	return os.WriteFile(filepath.Join(out, sumsFile), []byte(sums.String()), 0o644)
}

// shippedComponents returns the third-party components in the binary and its embedded site.
func shippedComponents() ([]licenses.Component, error) {
	site, err := assets.Embedded()
	if err != nil {
		return nil, err
	}
	data, err := site.Data(licenses.FileName)
	if err != nil {
		return nil, err
	}
	return licenses.Parse(data)
}

// archive builds the binary for a platform and returns its archive.
func archive(release, platform string, components []licenses.Component) ([]byte, error) {
	windows := strings.HasPrefix(platform, "windows/")
	dir, err := os.MkdirTemp("", "quorumlab-package-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	name := "quorumlab"
	if windows {
		name += ".exe"
	}
	program := filepath.Join(dir, name)
	cmd := exec.Command("go", "build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w "+version.LinkerFlag(release), "-o", program, mainPackage)
	cmd.Env = buildEnv(platform)
	if text, err := cmd.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("%w\n%s", err, text)
	}
	if err := checkLicenses(program, components); err != nil {
		return nil, err
	}
	data, err := os.ReadFile(program)
	if err != nil {
		return nil, err
	}
	var texts bytes.Buffer
	if err := licenses.Print(&texts, components); err != nil {
		return nil, err
	}
	files := []archiveFile{{name, data, 0o755}, {"LICENSES.txt", texts.Bytes(), 0o644}}
	if windows {
		return zipArchive(files)
	}
	return tarArchive(files)
}

// buildEnv returns the environment for cross-compiling to a platform.
func buildEnv(platform string) []string {
	goos, goarch, _ := strings.Cut(platform, "/")
	return append(os.Environ(), "GOOS="+goos, "GOARCH="+goarch, "CGO_ENABLED=0")
}

// checkLicenses verifies that components includes every module linked into the binary.
func checkLicenses(program string, components []licenses.Component) error {
	info, err := buildinfo.ReadFile(program)
	if err != nil {
		return err
	}
	var missing []error
	for _, m := range info.Deps {
		if !slices.ContainsFunc(components, func(c licenses.Component) bool { return c.Name == m.Path && c.Version == m.Version }) {
			missing = append(missing, fmt.Errorf("%s %s is linked into the binary but missing from the license list", m.Path, m.Version))
		}
	}
	return errors.Join(missing...)
}
