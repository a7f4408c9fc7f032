package zookeeper

import "strings"

// pathProblem says why a path is invalid, or returns "". The rules are those of PathUtils.validatePath.
func pathProblem(path string) string {
	if path == "/" {
		return ""
	}
	if !strings.HasPrefix(path, "/") || strings.HasSuffix(path, "/") {
		return "a path must start with a slash and must not end with one"
	}
	for _, name := range strings.Split(path[1:], "/") {
		switch name {
		case "":
			return "a znode name cannot be empty"
		case ".", "..":
			return "relative paths are not allowed"
		}
	}
	for _, r := range path {
		// Java sees a character above U+FFFF as two surrogates, which are invalid too.
		if r <= 0x1f || 0x7f <= r && r <= 0x9f || 0xd800 <= r && r <= 0xf8ff || r >= 0xfff0 {
			return "it contains an invalid character"
		}
	}
	return ""
}
