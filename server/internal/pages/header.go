package pages

// HeaderWords is the text of the site's header and of a system's title row.
type HeaderWords struct {
	Learn, Join string
	SearchSite  string // the accessible name of the search form
	Theme       string // the theme switch in the phone's menu
	Tabs        string // the accessible name of a system's tabs
}

func englishHeader() HeaderWords {
	return HeaderWords{Learn: "Learn", Join: "Join", SearchSite: "Whole site", Theme: "Theme", Tabs: "This system"}
}
