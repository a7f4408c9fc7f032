package interview

import (
	"strings"
	"testing"
	"testing/fstest"
)

const question = `---
asked:    "Who leads?"
topic:    Consensus
order:    1
protocol: raft
show:     Mark it
catches:  Nobody.
answer:   "**n1** does."
next:
  - ask:     And then?
    catches: Nothing.
    answer:  Somebody else.
    run:     raft/leader-crash
    at:      513ms
lessons:  [elections]
---
` + "```figure\nname: five\ntitle: Five\nalt: Five servers.\n```\n"

func load(files map[string]string) (*Bank, error) {
	m := fstest.MapFS{"interview/five.txt": &fstest.MapFile{Data: []byte("cluster raft\n")}}
	for name, text := range files {
		m[name] = &fstest.MapFile{Data: []byte(text)}
	}
	return Load(m)
}

func TestQuestionsAreGroupedByTopicAndOrdered(t *testing.T) {
	of := func(order, topic string) string {
		return strings.NewReplacer("order:    1", "order: "+order, "Consensus", topic).Replace(question)
	}
	b, err := load(map[string]string{"interview/b.md": of("3", "Failures"), "interview/a.md": of("2", "Consensus"), "interview/z.md": of("1", "Consensus"), "elections/lesson.md": "no question"})
	if err != nil {
		t.Fatal(err)
	}
	topics := b.Topics()
	if len(topics) != 2 || topics[0].Title != "Consensus" || len(topics[0].Questions) != 2 || topics[0].Questions[0].ID != "z" || topics[1].Questions[0].ID != "b" {
		t.Errorf("got %+v", topics)
	}
	a, _ := b.Question("a")
	if before, after := b.Around(a); before.ID != "z" || after.ID != "b" {
		t.Errorf("a is between %s and %s", before.ID, after.ID)
	}
	if _, ok := b.Question("c"); ok {
		t.Error("c was found")
	}
}

func TestAnInvalidQuestionIsReportedWithItsLineNumber(t *testing.T) {
	for _, c := range []struct{ old, new, want string }{
		{"topic:    Consensus\n", "", `interview/a.md:2: missing key "topic"`},
		{"catches:  Nobody.", "traps: Nobody.", `interview/a.md:7: unknown key "traps"; expected one of asked, topic, `},
		{"order:    1", "order: first", `interview/a.md:4: expected a whole number, not "first"`},
		{"name: five", "name: six", "interview/a.md:18: cannot read six.txt"},
	} {
		_, err := load(map[string]string{"interview/a.md": strings.Replace(question, c.old, c.new, 1)})
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q for %q: got %v, want %s", c.new, c.old, err, c.want)
		}
	}
	if _, err := load(map[string]string{"interview/a.md": question, "interview/b.md": question}); err == nil || !strings.Contains(err.Error(), "interview/b.md:2: order: this position is already used by a") {
		t.Errorf("duplicate order: got %v", err)
	}
}
