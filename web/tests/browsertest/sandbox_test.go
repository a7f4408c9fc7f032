package browsertest

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"testing"
)

// sandboxed serves the site as if in an iframe with these sandbox permissions, and returns its URL.
func sandboxed(t *testing.T, allows string) string {
	t.Helper()
	to, err := url.Parse(site)
	if err != nil {
		t.Fatal(err)
	}
	proxy := httputil.NewSingleHostReverseProxy(to)
	proxy.ModifyResponse = func(r *http.Response) error {
		r.Header.Add("Content-Security-Policy", "sandbox "+allows)
		return nil
	}
	server := httptest.NewServer(proxy)
	t.Cleanup(server.Close)
	return server.URL
}

func TestASandboxedFigureNamesTheMissingPermission(t *testing.T) {
	t.Parallel()
	s := desktop
	s.allow = " "
	p := openAt(t, sandboxed(t, "allow-scripts")+"/embed/mutex/contention", s)
	p.until("a notice names the missing permission", `$('.notice')?.innerText.includes('needs both allow-scripts and allow-same-origin')`)
	p = openAt(t, guest(t, crash, http.Header{"Content-Security-Policy": {"sandbox allow-scripts"}}), s)
	p.until("the element on another site shows the same notice", `$('.notice')?.innerText.includes('needs both allow-scripts and allow-same-origin')`)
}

func TestFormsWorkInASandboxWithoutAllowForms(t *testing.T) {
	t.Parallel()
	s := desktop
	s.allow = "can escape its sandboxing" // Chromium's warning about this pair of permissions on a same-origin page
	p := openAt(t, sandboxed(t, "allow-scripts allow-same-origin")+"/embed/mutex/contention", s)
	p.until("the figure is live", alive)
	p.run(`$('.cluster .field').focus()`)
	p.press("1", "s")
	p.until("the form is open", `$('.ql-menu form button')?.checkVisibility()`)
	p.moved("submitting the form", func() { p.click(`$('.ql-menu form button')`) })
}
