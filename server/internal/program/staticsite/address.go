package staticsite

import (
	"cmp"
	"fmt"
	"net/url"
	"path"
	"strings"

	server "quorumlab/server/routes"
)

// unknownOrigin stands for the host in embed code when --url has none. The page replaces it with its own origin.
const unknownOrigin = "https://your-site.example"

// An Address is where an export will be published.
type Address struct {
	Origin string // such as "https://you.github.io"; "" if unknown
	Base   string // such as "/course"; "" for the root
}

// ParseAddress parses an http or https URL, a path, or "" for the root of an unknown host.
func ParseAddress(text string) (Address, error) {
	u, err := url.Parse(text)
	isURL := err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Host != "" && u.User == nil
	isPath := err == nil && u.Scheme == "" && u.Host == "" && (text == "" || strings.HasPrefix(text, "/"))
	if !isURL && !isPath || u.RawQuery != "" || u.Fragment != "" {
		return Address{}, fmt.Errorf("%q: expected a URL such as https://you.github.io/course or a path such as /course, with no query, fragment or user", text)
	}
	var a Address
	if a.Base, err = server.Path(text); err != nil {
		return Address{}, err
	}
	if a.Base != "" && path.Clean(a.Base) != a.Base {
		return Address{}, fmt.Errorf("%q: the path cannot contain . or .. as a segment", text)
	}
	if isURL {
		a.Origin = u.Scheme + "://" + u.Host
	}
	return a, nil
}

// URL returns the address without a final slash, with a placeholder for an unknown origin.
func (a Address) URL() string { return cmp.Or(a.Origin, unknownOrigin) + a.Base }
