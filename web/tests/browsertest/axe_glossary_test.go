package browsertest

import (
	"slices"
	"strings"
	"testing"
)

// repeatedEntries lists the glossary's entries that have the same markup as an earlier one. Entries may differ in their IDs, link
// targets and words, but not in whether they have any.
const repeatedEntries = `(() => {
	const attribute = a => [a.name, ['id', 'href'].includes(a.name) ? a.value !== '' : a.value];
	const shape = n => n.localName ? [n.localName, [...n.attributes].map(attribute), [...n.childNodes].map(shape)] : /\S/.test(n.data);
	const entries = [...document.querySelectorAll('.ql-glossary dl > div')], shapes = entries.map(e => JSON.stringify(shape(e)));
	return entries.filter((_, i) => shapes.indexOf(shapes[i]) < i);
})()`

// withoutRepeatedEntries runs check while the glossary has only one entry of each shape. Axe takes seconds for all of them.
func (p *tab) withoutRepeatedEntries(check func()) {
	p.Helper()
	p.run(`window.repeated = ` + repeatedEntries + `.map(entry => ({entry, mark: new Comment()}));
		for (const {entry, mark} of repeated) entry.replaceWith(mark)`)
	check()
	p.run(`for (const {entry, mark} of repeated) mark.replaceWith(entry)`)
}

func TestAxeStillFindsAFaultInOneGlossaryEntry(t *testing.T) {
	t.Parallel()
	p := open(t, "/glossary", desktop)
	const entries = `document.querySelectorAll('.ql-glossary dl > div').length`
	all := get[int](p, entries)
	p.run(`const [unnamed, faint] = ` + repeatedEntries + `.slice(-2);
		unnamed.querySelector('dfn').textContent = '';
		faint.querySelector('.definition').style.opacity = 0.2`)
	get[int](p, axeSource(t)+`;0`)
	p.withoutRepeatedEntries(func() {
		if left := get[int](p, entries); left > all/2 {
			t.Errorf("%d of %d entries are left", left, all)
		}
		found := p.axe(`{type: 'rule', values: ['link-name', 'color-contrast']}`)
		for _, rule := range []string{"link-name", "color-contrast"} {
			if !slices.ContainsFunc(found, func(f string) bool { return strings.HasPrefix(f, rule) }) {
				t.Errorf("%s is not among %q", rule, found)
			}
		}
	})
	if got := get[int](p, entries); got != all {
		t.Errorf("%d of %d entries are back", got, all)
	}
}
