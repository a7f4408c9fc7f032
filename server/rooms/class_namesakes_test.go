package rooms

import (
	"testing"
	"time"

	"quorumlab/server/internal/coursework/classes"
)

func TestANameThatIsTypedDifferentlyIsListedButNeverMerged(t *testing.T) {
	t.Parallel()
	c, _, wait := timedClass(t)
	for _, name := range []string{"Chloé O’Brien", "Ana Lima", "Ana Lim"} {
		c.join(name)
	}
	for _, name := range []string{"chloe obrien", "Lima, Ana", "AnaLim"} {
		wait(time.Minute)
		c.join(name)
	}
	var listed []string
	all := c.overview()
	for _, request := range all.Requests {
		listed = append(listed, request.Name)
	}
	wantJSON(t, "the students, and those to decide about", []any{len(all.Students), listed}, `[6,["chloe obrien","Lima, Ana","AnaLim"]]`)
}

func TestNamesakesAreToldApartByTheirDigitsAndWork(t *testing.T) {
	t.Parallel()
	c, _, wait := timedClass(t)
	id, first := c.assign(), c.join("Ana Lima")
	wait(time.Minute)
	second := c.join("Ana Lima")
	c.do("admit", classes.Request{Student: second.row})
	c.work("draft", id, first, "private")
	at := c.work("hand-in", id, second, "work").Receipt.At
	wait(time.Minute)
	phone := c.join("Ana Lima")
	if asked := c.overview().Requests; len(asked) != 1 || asked[0].Student != phone.row || asked[0].Namesake != "" {
		t.Fatalf("with two namesakes, the requests are %s", jsonOf(asked))
	}
	handIns := func(d device) []classes.HandIn {
		return asMember[classes.HandIns](c, c.Key, "hand-ins", classes.Request{Student: d.row}).Homework
	}
	wantJSON(t, "their work", []any{handIns(first), handIns(second)}, jsonOf([][]classes.HandIn{{}, {{Title: "Echo", At: at}}}))

	digits := func(d device) string { return asMember[classes.Status](c, d.key, "status", classes.Request{}).Digits }
	merged := c.do("merge", classes.Request{Student: phone.row, Into: second.row}).Students[1]
	wantJSON(t, "the second Ana's devices", merged.Devices, jsonOf([]string{digits(second), digits(phone)}))
}
