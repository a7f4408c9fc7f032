package engine

import (
	"fmt"
	"strings"
	"testing"
)

// rowsText prints each row as "name|bar" and each cell as "at:text/epoch/mark".
func rowsText(rows []*Row) string {
	var lines []string
	for _, r := range rows {
		line := fmt.Sprintf("%s|%d", r.Name, r.Bar)
		for _, c := range r.Cells {
			line += fmt.Sprintf(" %d:%s/%d/%s", c.At, c.Text, c.Epoch, c.Mark)
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "; ")
}

func TestRowsAreDerivedFromAWidget(t *testing.T) {
	entry := func(i int) Cell { return Cell{Text: Sprint("e%", i), Epoch: 7} }
	chip := func(i int) Chip {
		return Chip{Text: Sprint("c%", i), Epoch: 2, Mark: map[int]Mark{3: Committed, 8: Missing}[i]}
	}
	for _, c := range []struct {
		name, want string
		draw       func(*Card)
	}{
		{"facts are one row", "|0 1:a/0/doubt 2:b/3/", func(c *Card) {
			c.Fact("value", "a").Mark = Doubtful
			c.Fact("version", "b").Epoch = 3
		}},
		{"a table keeps the lines that it has no room for", "|0 1:x/0/ 2:1/0/; |0 1:y/0/", func(c *Card) {
			w := c.Table(1)
			w.Row("x", "1")
			w.Row("y")
		}},
		{"blocks keep their names", "chunk|0 1:a/0/", func(c *Card) { c.Blocks(2, 4).Line("chunk").Cell("a") }},
		{"a queue", "|0 1:job/0/", func(c *Card) { c.Queue(4).Cell("job") }},
		{"an empty log", "|0", func(c *Card) { c.Log(1, "offset").Entries("log", 0, 0, entry) }},
		{"logs count from their first entry", "a|4 3:e2/7/ 4:e3/7/ 5:e4/7/; b|1 1:e1/7/", func(c *Card) {
			w := c.Log(2, "offset")
			w.Entries("a", 0, 5, entry).Bar = 4
			w.Entries("b", 1, 2, entry).Bar = 2
		}},
		{"entries are escaped", `|0 1:a\n/0/`, func(c *Card) {
			c.Log(1, "offset").Entries("log", 0, 1, func(int) Cell { return Cell{Text: "a\n"} })
		}},
		{"a grid keeps indexes and gaps", "a|3 3:c3/2/committed 7:c7/2/ 9:c9/2/; b|0 3:c3/2/committed", func(c *Card) {
			w := c.NumberedGrid(2, "index", 4)
			w.Keep = 3
			w.Numbered("a", 3, 10, chip).Bar = 4
			w.Numbered("b", 3, 4, chip)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			card, v := new(Card), new(View)
			c.draw(card)
			w := card.Widgets[0]
			w.Panel, w.PanelTail = "data", 3
			v.Row("other")
			if got := rowsText(v.Widget(w)); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
			if got := v.pic.Rows[1].Panel; got != "data" {
				t.Errorf("the row is in panel %q, want data", got)
			}
			if rows := (&View{brief: true}).Widget(w); rows != nil {
				t.Errorf("a brief view has the rows %q", rowsText(rows))
			}
		})
	}
}

func TestAPanelReadsOnlyTheTailOfALongLog(t *testing.T) {
	w, read := new(Card).Log(1, "offset"), 0
	w.Entries("log", 0, 1000, func(int) Cell { read++; return Cell{} })
	if cells := new(View).Widget(w)[0].Cells; read != 24 || cells[0].At != 977 {
		t.Errorf("read %d entries from column %d, want 24 from 977", read, cells[0].At)
	}
}
