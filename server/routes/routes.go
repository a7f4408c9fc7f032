package routes

import (
	"net/http"
	"slices"
	"strings"

	"github.com/prometheus/client_golang/prometheus/promhttp"

	"quorumlab/server/assets"
	"quorumlab/server/rooms"
)

// routes is the site: every address that anybody may ask for. A list has no slash at its end; with one it is asked for again
// without.
func (s *Server) routes() *http.ServeMux {
	mux := http.NewServeMux()
	s.route(mux)
	return mux
}

func (s *Server) route(mux rooms.Router) {
	mux.Handle("/", s.reading(s.notFound))
	mux.Handle("/{$}", s.reading(s.home))
	mux.Handle("/lessons", s.reading(s.lessons))
	mux.Handle("/play", s.reading(s.list))
	mux.Handle("/map", s.reading(s.chart))
	mux.Handle("/find", s.reading(s.find))
	mux.Handle("/glossary", s.reading(s.glossary))
	mux.Handle("/play/{protocol}", s.reading(s.catalogue))
	mux.Handle("/play/{scenario...}", s.reading(s.play))
	mux.Handle("/lessons/{id}", s.reading(s.lesson))
	mux.Handle("/lessons/{id}/{language}", s.reading(s.lesson))
	mux.Handle("/lessons/{id}/files/{name...}", s.allow(s.attachment, http.MethodGet, http.MethodHead))
	mux.Handle("/design", s.reading(s.design))
	mux.Handle("/roles", s.reading(s.games))
	mux.Handle("/roles/{protocol}", s.reading(s.game))
	mux.Handle("/labs", s.reading(s.labIndex))
	mux.Handle("/labs/new", s.reading(s.freeLab))
	mux.Handle("/labs/{id}", s.reading(s.lab))
	s.routeManual(mux)
	mux.Handle("/interview", s.reading(s.interview))
	mux.Handle("/interview/practice", s.reading(s.practice))
	mux.Handle("/interview/{id}", s.reading(s.question))

	mux.Handle("/embed", s.reading(s.embedding))
	mux.Handle("/embed/{scenario...}", s.reading(s.embed))
	mux.Handle("/protocols", s.reading(http.RedirectHandler("/play", http.StatusMovedPermanently).ServeHTTP))
	mux.Handle("/protocols/{protocol}", s.reading(s.reference))
	mux.Handle("/protocols/{protocol}/scenarios", s.reading(s.scenariosTab))
	mux.Handle("/evidence", s.reading(s.evidenceIndex))
	mux.Handle("/evidence/{protocol}", s.reading(s.evidence))
	mux.Handle("/about", s.reading(s.about))
	mux.Handle("/syllabus", s.reading(s.syllabus))
	mux.Handle("/teach", s.reading(s.desk))
	mux.Handle("/setup", s.reading(s.setupGuide))
	mux.Handle("/teach/{id}", s.reading(s.teachLesson))
	if s.Static {
		mux.Handle("/room", s.reading(s.noRooms))
		mux.Handle("/room/{code}", s.reading(s.noRooms))
	} else {
		mux.Handle("/room", s.reading(s.door))
		mux.Handle("/room/{code}", s.reading(s.room))
		mux.Handle("/room/{code}/screen", s.reading(s.screen))
		mux.Handle("/room/{code}/results", s.reading(s.roomResults))
		mux.Handle("/classes/{id}", s.reading(s.gradebook))
		mux.Handle("/assignments/{id}/results", s.reading(s.assignmentResults))
		mux.Handle("/assignments", s.reading(s.assignForm))
		mux.Handle("/assignments/{$}", s.reading(http.RedirectHandler("/assignments", http.StatusMovedPermanently).ServeHTTP))
		mux.Handle("/assignments/address", s.reading(s.publicAddress))
		mux.Handle("/room/{code}/qr.svg", s.reading(s.picture))
		mux.Handle("/classes/{id}/home", s.reading(s.studentHome))
		for _, pattern := range []string{"/answers", "/answers/{id}"} {
			mux.Handle(pattern, s.allow(s.answers, http.MethodGet, http.MethodHead, http.MethodPost))
		}
	}
	for _, list := range []string{"/lessons", "/labs", "/design", "/roles", "/interview", "/play", "/map", "/find", "/glossary", "/protocols", "/evidence", "/embed", "/about", "/syllabus", "/teach", "/setup", "/room"} {
		mux.Handle(list+"/{$}", s.reading(http.RedirectHandler(list, http.StatusMovedPermanently).ServeHTTP))
	}
	mux.Handle("/scenarios/all.json", s.reading(s.allScenarios))
	mux.Handle("/scenarios/{file...}", s.reading(s.scenarioFile))
	mux.Handle("/assets/{path...}", s.reading(s.asset))
	mux.Handle("/preview/{page...}", s.reading(s.preview))
	mux.Handle("/element.js", s.reading(s.element))
	mux.Handle("/robots.txt", s.reading(s.robots))
	mux.Handle("/sitemap.xml", s.reading(s.sitemap))
	mux.Handle("/favicon.ico", s.reading(s.favicon))
	mux.Handle("/healthz", s.reading(s.healthz))
	mux.Handle("/readyz", s.reading(s.readyz))
	if s.Rooms != nil {
		s.Rooms.Route(mux)
		s.Rooms.RouteAssignments(mux, s.material)
		mux.Handle("/assignments/{id}", s.reading(s.assignmentLink))
		mux.Handle("/assignments/material/{kind}/{name}", s.allow(s.materialFile, http.MethodGet, http.MethodHead, http.MethodPost))
	} else if s.Assets.Provisional() {
		mux.HandleFunc("POST /rooms", refuseRooms)
		mux.HandleFunc("POST /rooms/", refuseRooms)
	}
}

// adminRoutes are for operators, on an address of their own that no reader reaches. Health is answered here too: this
// address is the last to close.
func (s *Server) adminRoutes() *http.ServeMux {
	mux := http.NewServeMux()
	mux.Handle("/", s.reading(func(w http.ResponseWriter, r *http.Request) {
		http.Error(w, "not found; this address serves /metrics, /healthz and /readyz", http.StatusNotFound)
	}))
	mux.Handle("/metrics", s.reading(promhttp.HandlerFor(s.metrics.registry, promhttp.HandlerOpts{}).ServeHTTP))
	if s.Rooms != nil {
		mux.Handle("/admin/", s.Rooms.AdminHandler())
	}
	mux.Handle("/healthz", s.reading(s.healthz))
	mux.Handle("/readyz", s.reading(s.readyz))
	return mux
}

// reading is a route that is only read. Other methods are told so.
func (s *Server) reading(h http.HandlerFunc) http.Handler {
	return s.allow(func(w http.ResponseWriter, r *http.Request) {
		if to, ok := unsharped(r.URL); ok {
			http.Redirect(w, r, to, http.StatusFound)
			return
		}
		h(w, r)
	}, http.MethodGet, http.MethodHead)
}

func (s *Server) allow(h http.HandlerFunc, methods ...string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !slices.Contains(methods, r.Method) {
			w.Header().Set("Allow", strings.Join(methods, ", "))
			s.methodNotAllowed(w, r, methods)
			return
		}
		h(w, r)
	})
}

// asset answers with a file of the build. Its scripts know each by its path, but for the module that only this site has.
func (s *Server) asset(w http.ResponseWriter, r *http.Request) {
	path := r.PathValue("path")
	if !s.Assets.Serve(w, r, path) && (path != assets.Own+".wasm" || !s.Assets.ServeNamed(w, r, path)) {
		http.Error(w, "file not found in this build", http.StatusNotFound)
	}
}

// element is the script that a page anywhere names, at an address that stays. It loads what our own pages load.
func (s *Server) element(w http.ResponseWriter, r *http.Request) {
	if !s.Assets.ServeNamed(w, r, "element.js") {
		http.Error(w, "file not found in this build", http.StatusNotFound)
	}
}

// favicon serves the site's icon at the path that browsers request for documents without an icon link, such as plain text.
// It is the SVG that pages link to: browsers go by the content type, not by the extension.
func (s *Server) favicon(w http.ResponseWriter, r *http.Request) {
	if !s.Assets.ServeNamed(w, r, "favicon.svg") {
		http.Error(w, "file not found in this build", http.StatusNotFound)
	}
}
