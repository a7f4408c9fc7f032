package routes

import "quorumlab/server/internal/pages"

// assetURL returns the URL of a file that every build of the site has. If the file is missing, the page fails with the reason in the log.
func (s *Server) assetURL(name string) string {
	url, err := s.Assets.URL(name)
	if err != nil {
		panic(err)
	}
	return url
}

// withStyles adds the style sheet of that name to a page.
func (s *Server) withStyles(f pages.Frame, name string) pages.Frame {
	f.Styles = append(f.Styles, s.assetURL(name+".css"))
	return f
}

// withBundle adds the style sheet and the script of that name to a page.
func (s *Server) withBundle(f pages.Frame, name string) pages.Frame {
	f.Scripts = append(f.Scripts, s.assetURL(name+".js"))
	return s.withStyles(f, name)
}
