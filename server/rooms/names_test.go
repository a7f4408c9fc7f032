package rooms

import (
	"testing"

	"quorumlab/server/rooms/wire"
)

func TestANicknameThatLooksLikeTheTeachersIsRejected(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass, no, status := s.post("/rooms", wire.Opening{Name: "Ms Okafor", Scenario: sample})
	if status != 200 {
		t.Fatalf("%d %+v", status, no)
	}
	for _, name := range []string{
		"Ms Okaf\u0585r",               // Armenian
		"ms okaf\u0585r",               // the same in lower case
		"Ms Okaf\u0c66r",               // a Telugu digit
		"\uff2d\uff53 Okafor",          // fullwidth
		"Ms \U0001d40ekafor",           // mathematical
		"Ms Okafo\u13b1",               // Cherokee
		"M\u0455 \u041eka\u017for",     // Cyrillic, and a long s
		"Ms Okafor\ufe0f", "MS OKAFOR", // the room log detects these itself
	} {
		if no, status := s.join(pass.Code, name); status != 409 || no.Code != "taken" {
			t.Errorf("%s (%+q): %d %+v", name, name, status, no)
		}
	}
	for _, name := range []string{"Ian", "Lan", "Amina", "Нина", "नीना", "李娜", "Ọkáfọ̀r", "محمد", "Ana ❤️", "Student 1", "Student 11", "علی\u200cرضا", "ကျော်"} {
		s.joined(pass.Code, name)
	}
	if no, status := s.join(pass.Code, "Ms Okaf\u0585\u200dr"); status != 409 {
		t.Errorf("a lookalike with a joiner: %d %+v", status, no)
	}
	teacher := s.enter(pass)
	k := teacher.do(`"is":"name","p":2,"name":"L\u0430n","like":["x","y"]`)
	if no := teacher.hear("no"); no.K != k || no.Code != "taken" {
		t.Errorf("a new name that looks like another's: %s", no.text)
	}
}
