package routes

import (
	"net/url"
	"regexp"
	"strings"
)

// Some chat apps, PDF readers and slide programs escape a link's # as %23, sometimes twice. In a query only the fragment of a link
// to a moment matches, because a value may contain a # itself.
var (
	hashInPath  = regexp.MustCompile(`#|%(?:25)*23`)
	hashInQuery = regexp.MustCompile(`%(?:25)*23[0-9]{1,4}\.[\w-]`)
)

// unsharped returns the URL with its escaped # restored, or false if it has none. Leading slashes are collapsed so that the result
// cannot redirect to another site.
func unsharped(u *url.URL) (string, bool) {
	if at := hashInPath.FindStringIndex(u.Path); at != nil {
		to := url.URL{Path: "/" + strings.TrimLeft(u.Path[:at[0]], `/\`), RawQuery: u.RawQuery, Fragment: u.Path[at[1]:]}
		return to.String(), true
	}
	if at := hashInQuery.FindStringIndex(u.RawQuery); at != nil {
		query, rest := u.RawQuery[:at[0]], u.RawQuery[at[0]:]
		fragment, err := url.QueryUnescape(rest)
		if err != nil {
			return "", false
		}
		to := url.URL{Path: u.Path, RawQuery: query, Fragment: fragment[hashInPath.FindStringIndex(fragment)[1]:]}
		return to.String(), true
	}
	return "", false
}
