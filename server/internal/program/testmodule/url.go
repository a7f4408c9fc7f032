package testmodule

import (
	"errors"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

var (
	scpForm  = regexp.MustCompile(`^([\w.-]+)@([\w.-]+):(.+)$`) // git@host:path
	bareForm = regexp.MustCompile(`^[\w-]+(\.[\w-]+)+/.`)       // host/path, as in go.mod

	dottedHost = regexp.MustCompile(`^[a-z0-9-]+(\.[a-z0-9-]+)+$`)
	repoPath   = regexp.MustCompile(`^~?[\w.-]+(/~?[\w.-]+)*$`)
	refName    = regexp.MustCompile(`^\w[\w./+-]*$`)
)

// knownHosts are those whose layout Go knows. It refuses the suffix .git there, and needs it everywhere else.
var knownHosts = []string{"github.com", "bitbucket.org"}

func looksLikeURL(text string) bool {
	return strings.Contains(text, "://") || scpForm.MatchString(text) || bareForm.MatchString(text)
}

// parseRemote parses a Git URL with an optional @REF. Its errors quote nothing, because any part of a malformed URL may be a password.
func parseRemote(text string) (*remote, error) {
	scp := scpForm.FindStringSubmatch(text)
	switch {
	case scp != nil:
		text = "ssh://" + scp[1] + "@" + scp[2] + "/" + strings.TrimPrefix(scp[3], "/")
	case !strings.Contains(text, "://"):
		text = "https://" + text
	}
	u, err := url.Parse(text)
	if err != nil {
		return nil, errors.New("the Git URL is malformed; write it as https://HOST/PATH or git@HOST:PATH, and percent-encode any password")
	}
	path, ref, hasRef := strings.Cut(u.Path, "@")
	u.Path, u.RawPath = strings.TrimRight(path, "/"), ""
	r := &remote{host: strings.ToLower(u.Hostname()), repo: strings.TrimSuffix(strings.Trim(path, "/"), ".git"), ref: ref}
	if err := r.check(u, hasRef); err != nil {
		return nil, err
	}
	r.url = u.String()
	r.secrets = removeCredentials(u)
	r.shown = u.String()
	if scp != nil { // unlike in ssh://, its path may be relative to the home folder
		scpPath, _, _ := strings.Cut(scp[3], "@")
		r.url = scp[1] + "@" + scp[2] + ":" + scpPath
		r.shown = r.url
	}
	r.isPlainHTTPS = u.Scheme == "https" && u.Port() == ""
	return r, nil
}

// check returns an error unless Go can name the repository at u.
func (r *remote) check(u *url.URL, hasRef bool) error {
	isPage := slices.Contains(knownHosts, r.host) && strings.Count(r.repo, "/") != 1
	switch {
	case !slices.Contains([]string{"https", "http", "ssh", "git+ssh", "git"}, u.Scheme):
		return errors.New("the Git URL has an unknown scheme; use https:// or ssh://")
	case !dottedHost.MatchString(r.host):
		return errors.New("the Git URL's host is not a full name with a dot, which Go needs; give that name, or the path of a clone")
	case u.RawQuery != "" || u.Fragment != "" || isPage:
		return errors.New("the URL is not that of a repository; give the one that git clone takes, and a branch as URL@BRANCH")
	case !repoPath.MatchString(r.repo):
		return errors.New("the Git URL's path is empty, or has a character that Go does not allow; check it, or give the path of a clone")
	case hasRef && !refName.MatchString(r.ref):
		return errors.New("the text after @ is not a branch, tag or commit; omit it for the default branch")
	}
	return nil
}

// removeCredentials returns them, in each form in which a program might print them. An SSH user is none, but an HTTP user may
// be a token.
func removeCredentials(u *url.URL) (secrets []string) {
	if u.User == nil {
		return nil
	}
	isSSH := strings.HasSuffix(u.Scheme, "ssh")
	encodedUser, encodedPassword, _ := strings.Cut(u.User.String(), ":")
	password, _ := u.User.Password()
	if password != "" {
		secrets = append(secrets, encodedPassword, password)
	}
	if isSSH {
		u.User = url.User(u.User.Username())
		return secrets
	}
	if encodedUser != "" {
		secrets = append(secrets, encodedUser+"@", encodedUser+":", u.User.Username()+"@", u.User.Username()+":")
	}
	u.User = nil
	return secrets
}
