package pages

func englishEmbed() EmbedWords {
	return EmbedWords{
		Short:       "Embed",
		Run:         "Embed this run",
		Title:       "{protocol}: {scenario}",
		Which:       "What to embed",
		ThisMoment:  "This moment, including your actions",
		FromStart:   "The scenario from the start",
		TooLong:     "This run is too long to fit in a link, so the code below embeds the original scenario. Share the file instead.",
		More:        "Embedding options and Content Security Policy",
		Heading:     "Embed a figure",
		Description: "Embed a live cluster in any web page with two lines of HTML. Covers sandboxes, Markdown, VitePress, iframes, colors and Content Security Policy.",
		Lede:        "You can embed a live figure in any web page: a blog post, course notes or a local HTML file. Paste the code where you want the figure to appear.",

		Tag:      "HTML",
		TagAbout: "The figure becomes part of your page and fills the available width. Include the script once, however many figures the page has.",
		TagText:  []string{"Figures need Safari or iOS 16.4, Firefox 121, Chrome 111 or later. Older browsers show a notice above the figure.", "The element takes these attributes:"},
		Attributes: []Told{
			{"scenario", "The scenario to run, named as in its page’s URL: `raft/leader-crash`."},
			{"sandbox", "A system’s sandbox to run in place of a scenario, named as in its page’s URL: `kafka`."},
			{"show", "The parts to show, from `counters stage incidents settings code spacetime faults`. See the next section."},
			{"at", "The time to start at: `513ms`, or `381.25ms#2` for the second event at that time."},
			{"seed", "Overrides the random seed, which gives a different run of the same scenario."},
			{"nodes", "Overrides the number of nodes, within the protocol’s limits."},
			{"settings", "Overrides settings in the scenario’s `cluster` line: `acks=all brokers=5`. The labels on a sandbox’s controls work too."},
			{"clocks", "`vector` or `lamport`: labels the events in the space-time diagram with logical clocks. Readers can change this."},
			{"theme", "`light` or `dark`. By default, the figure is dark when the surrounding text is light."},
			{"compact", "A figure about 340 px high, with only the cluster, the latest event and one row of controls. Suits slides and narrow columns."},
			{"run", "A recorded run: the part after # in a link to a moment. Embed, in the player’s Share menu, fills it in for you."},
			{"more", "The URL of the figure’s link to the full player. By default, it leads to this site."},
			{"open-part", "The open part of a system of several engines: `log`. The figure updates it when the reader opens or closes one."},
			{"selected-box", "The box to outline in a system of several engines: `log`."},
		},
		OwnText:  []string{"To run your own scenario, omit the name and put the scenario text inside the element:"},
		OwnLines: "Element with an inline scenario",

		Parts:        "Parts to show",
		WithSettings: "From the start, with the current settings",
		PartNames:    []Told{{"counters", "Counters"}, {"stage", "Stage"}, {"incidents", "Incidents"}, {"settings", "Settings"}, {"code", "Code"}},

		Whole:      "Sandboxes",
		WholeAbout: "Give your readers a system’s sandbox, with its incidents and settings. It fits a column of text or a phone. It is 696 px high, and grows if it needs more.",
		WholeLines: "HTML for a sandbox",
		WholeText:  []string{"`show` lists the parts that you want. A sandbox has the first four by default."},
		PartTerms: []Told{
			{"counters", "The numbers above the stage, such as acknowledged and lost writes."},
			{"stage", "The picture of the cluster."},
			{"incidents", "Buttons that cause a fault or repair it. When an incident has played out, a card explains the result."},
			{"settings", "The system’s main settings. A change reruns the same incidents."},
			{"code", "The scenario’s text, and the Python program if there is one."},
			{"spacetime", "The stage with its space-time diagram."},
			{"faults", "Buttons to crash a node or cut the network, in any scenario."},
		},
		WholeAfter: []string{
			"`show` also works with `scenario` and with your own text. A Python program has no incidents or settings. Every figure has the narration and the playback controls, and waits for the reader to press Play or an incident.",
			"On a sandbox’s page, the Embed dialog writes this code for you, with the settings that you have chosen.",
		},

		Markdown:      "Markdown",
		MarkdownAbout: "For site generators that pass HTML through. Hugo does so only with its renderer’s unsafe option. Leave a blank line before and after each block.",
		MarkdownLines: "Markdown for the custom element",
		FencedText:    []string{"To run your own scenario or Python program, put it in a fenced code block inside the element. The blank lines around the block are required:"},
		FencedLines:   "Markdown with a Python program",

		VitePress:            "VitePress",
		VitePressAbout:       "A script tag in a page fails the build. Load the script in the site’s configuration, and tell Vue about the element:",
		VitePressConfigLines: "VitePress configuration",
		VitePressPage:        "Then use the element in any page, as in Markdown but without the script:",
		VitePressLines:       "Markdown for a VitePress page",

		Frame:      "Iframe",
		FrameAbout: "For pages that don’t allow third-party scripts. The figure fits the iframe’s height: a tall cluster is scaled down, and views that don’t fit together become tabs.",
		FrameText:  []string{"The iframe takes the same options in its URL:"},
		Query: []Told{
			{"?at=513ms", "The time to start at."},
			{"?seed=9  ?nodes=7", "Override the random seed and the number of nodes. Join several parameters with `&`."},
			{"?show=stage+code", "The parts to show."},
			{"?settings=acks%3Dall", "Override settings."},
			{"?theme=dark", "Overrides the reader’s system theme. An iframe can’t detect whether your page is dark."},
			{"?compact", "The compact figure. Use it with `height=\"360\"`."},
			{"#1.…", "A recorded run, as in a link to a moment."},
		},
		Sandbox: []string{
			"The iframe doesn’t need a `sandbox` attribute: it has a different origin, so it can’t access your page. If you add one, include `allow-scripts allow-same-origin`, plus `allow-popups` for the link to the player.",
		},

		Policy:           "Content Security Policy",
		PolicyAbout:      "Skip this section if your page doesn’t set a policy.",
		PolicyTag:        []string{"For the custom element:"},
		TagLines:         "HTML for the custom element",
		FrameLines:       "HTML for the iframe",
		ColourLines:      "CSS for the colors",
		PolicyTagLines:   "Policy for the custom element",
		PolicyFrame:      []string{"For the iframe:"},
		PolicyFrameLines: "Policy for the iframe",
		PolicyWhy: []string{
			"You don’t need `unsafe-inline`, `unsafe-eval`, `wasm-unsafe-eval`, `blob:` or `connect-src`. Browsers don’t start cross-origin workers, so the engines run in a hidden iframe from this site, under its own policy. Your page doesn’t have to allow WebAssembly. The iframe can’t access your page; the two only exchange messages.",
			"Without `font-src`, the figure falls back to the reader’s installed fonts and the browser reports the blocked fonts in its console. Pages that require Trusted Types or cross-origin isolation need no further changes.",
		},

		Colours:      "Colors",
		ColoursAbout: "Set these custom properties on the element in your style sheet.",
		ColoursText: []string{
			"Use these properties to match the figure to your page. You can override any of them, but we recommend keeping the colors for terms and epochs, which were chosen so that color-blind readers can tell consecutive ones apart.",
			"To prevent layout shift while the script loads, give `quorum-lab:not(:defined)` the rules `display: block` and `min-height: 636px` (`696px` for a sandbox or any figure with `show`, and `340px` for a compact one). Slide frameworks such as reveal.js compute their layout only once, so in slides apply the rules to `quorum-lab` itself.",
		},

		Keeps: "Your readers’ privacy",
		KeepsText: []string{
			"The figure sets no cookies, stores nothing and makes no requests to third-party sites. What readers do in it stays in their browser. As with any hosted file, this site’s server sees each reader’s IP address and, unless your referrer policy hides it, the referring site.",
		},
	}
}
