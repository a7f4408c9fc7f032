package testmodule

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A remote is a Git repository.
type remote struct {
	host, repo   string // repo has no suffix .git
	ref          string // "" for the default branch
	isPlainHTTPS bool   // whether it is where Go looks, given only the module path

	url     string   // with any credentials: it goes to git, and nowhere else
	shown   string   // without them
	secrets []string // what to remove from the output of git and go
}

func (r *remote) modulePath() string {
	if slices.Contains(knownHosts, r.host) {
		return r.host + "/" + r.repo
	}
	return r.host + "/" + r.repo + ".git"
}

// goURL returns the URL that Go derives from the module path.
func (r *remote) goURL() string { return "https://" + r.host + "/" + r.repo }

func (r *remote) locate(ctx context.Context, t tool) (library, error) {
	lib, err := r.download(ctx, t)
	if err == nil {
		return lib, nil
	}
	text := err.Error()
	for _, secret := range r.secrets {
		text = strings.ReplaceAll(text, secret, "***")
	}
	return library{}, errors.New(text)
}

// download fetches the module from the URL as it was given. A module path has no scheme, user or port, so Git is told to rewrite
// the URL that Go asks for.
func (r *remote) download(ctx context.Context, t tool) (library, error) {
	t = t.with("GIT_TERMINAL_PROMPT=0") // as Go does
	// Git rewrites a URL only once, so the user's own rules have to be applied first.
	actual, err := t.run(ctx, "git", "ls-remote", "--get-url", r.url)
	if err != nil {
		return library{}, err
	}
	commit, err := r.findCommit(ctx, t)
	if err != nil {
		return library{}, err
	}
	t = t.with(gitSetting("url."+strings.TrimSpace(actual)+".insteadOf", r.goURL())...)
	return pinned{r.modulePath(), commit}.locate(ctx, t)
}

var commitOrPseudoVersion = regexp.MustCompile(`^(v.+-)?[0-9a-f]{7,64}$`)

// findCommit resolves the ref. Go could, but it refuses a branch with a slash, and takes one named "latest" for a query.
func (r *remote) findCommit(ctx context.Context, t tool) (string, error) {
	ref := cmp.Or(r.ref, "HEAD")
	candidates := []string{"refs/tags/" + ref + "^{}", "refs/tags/" + ref, "refs/heads/" + ref, ref}
	out, err := t.run(ctx, "git", append([]string{"ls-remote", r.url}, candidates...)...)
	if err != nil {
		return "", fmt.Errorf("cannot read the repository %s: %w\n"+
			"Check that git clone can read it without a password prompt, or give the path of a clone instead", r.shown, err)
	}
	commits := map[string]string{}
	for line := range strings.Lines(out) {
		commit, name, _ := strings.Cut(strings.TrimSpace(line), "\t")
		commits[name] = commit
	}
	for _, name := range candidates {
		if commits[name] != "" {
			return commits[name], nil
		}
	}
	if commitOrPseudoVersion.MatchString(ref) {
		return ref, nil
	}
	if r.ref == "" {
		return "", fmt.Errorf("%s has no default branch; name one as URL@BRANCH", r.shown)
	}
	return "", fmt.Errorf("%s has no branch or tag %q; omit @%[2]s for the default branch", r.shown, ref)
}

// gitSetting returns the environment that adds one setting to those that the process's environment gives Git.
func gitSetting(key, value string) []string {
	count, _ := strconv.Atoi(os.Getenv("GIT_CONFIG_COUNT")) // 0 if it is unset
	return []string{
		fmt.Sprintf("GIT_CONFIG_COUNT=%d", count+1),
		fmt.Sprintf("GIT_CONFIG_KEY_%d=%s", count, key),
		fmt.Sprintf("GIT_CONFIG_VALUE_%d=%s", count, value),
	}
}

func (r *remote) notes() []string {
	note := "If the repository is private, each machine that runs the tests needs Git access to it,\n" +
		"and " + r.modulePath() + " in GOPRIVATE."
	if !r.isPlainHTTPS {
		note += " Go tries HTTPS. To make it use your URL, run\n" +
			fmt.Sprintf("    git config --global url.%s.insteadOf %s", r.shown, r.goURL())
	}
	return []string{note}
}
