// Package crosstest tests the site in Firefox and in WebKit, Safari's engine. It covers what can differ from Chromium, in which
// browsertest tests everything else. It needs the output of `make site`, and Debian's firefox-esr, webkit2gtk-driver and xvfb.
// If a program is missing, its tests are skipped, except in CI, where they fail.
package crosstest
