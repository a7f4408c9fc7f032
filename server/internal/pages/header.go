package pages

import "cmp"

// HeaderWords is the text of the site's header and of a system's title row. If it is the zero value, pages use the text
// in [English].
type HeaderWords struct {
	Learn, Join string
	SearchSite  string // the accessible name of the search form
	Theme       string // the theme switch in the phone's menu
	Tabs        string // the accessible name of a system's tabs
}

func englishHeader() HeaderWords {
	return HeaderWords{Learn: "Learn", Join: "Join", SearchSite: "Whole site", Theme: "Theme", Tabs: "This system"}
}

func (f Frame) headerWords() HeaderWords { return cmp.Or(f.Words.Header, englishHeader()) }
