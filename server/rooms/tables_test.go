package rooms

import (
	"fmt"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/play/roleplay"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/internal/deals"
	"quorumlab/server/rooms/wire"
)

const splitting = `"is":"tables","do":"twophase","limit":4`

// seated opens a room whose only guest plays seat 0 of table 1.
func (s *site) seated() (pass wire.Pass, host, player *client) {
	s.t.Helper()
	pass, host, player = s.playing(sample)
	host.must(splitting)
	player.has(len(host.log))
	return pass, host, player
}

// turn returns the question that table 1 waits for after some more answers.
func (c *client) turn(more ...roleplay.Answer) *roleplay.Turn {
	c.t.Helper()
	deal := deals.Copy(c.room.Tables().All[0].Deal)
	deal.Answers = append(deal.Answers, more...)
	game, err := roleplay.Play(all.Protocol("twophase"), deal)
	if err != nil {
		c.t.Fatal(err)
	}
	return game.Turn()
}

func (c *client) atTable(format string, args ...any) string {
	return fmt.Sprintf(`"table":1,"of":%d,`, c.room.Tables().All[0].Of) + fmt.Sprintf(format, args...)
}

func (c *client) choice(q, seat int, option string) string {
	return c.atTable(`"is":"choice","q":%d,"seat":%d,"do":%q`, q, seat, option)
}

// refuses sends an entry that the server has to keep out of the log.
func (c *client) refuses(entry string, code roomlog.Reason, cause string) {
	c.t.Helper()
	if no := c.verdicts(c.do(entry))[c.k]; no.Code != string(code) || !strings.Contains(no.Say, cause) || c.logged(c.k) {
		c.t.Errorf("%s: got %s (logged: %v), want %s with %q", entry, no.text, c.logged(c.k), code, cause)
	}
}

func TestAnEntryThatDoesNotFitTheRoundIsRefusedWithItsCause(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass, host, player := s.seated()
	s.joined(pass.Code, "Chi") // takes seat 1
	q, again := player.turn().Q, fmt.Sprintf(`"is":"tables","of":%d,`, player.room.Tables().N)
	for entry, cause := range map[string]string{
		again + `"do":"nonsense","limit":4`:       "unknown protocol",
		again + `"do":"mutex","limit":4`:          "mutex has no nodes to play",
		again + `"do":"twophase","limit":3`:       "has 4 seats, not 3",
		player.atTable(`"is":"deal","round":3`):   "rounds 0 to 2, not 3",
		again + `"do":"saga","limit":4,"round":3`: "rounds 0 to 2, not 3",
		player.choice(q+1, 0, "yes"):              "not the open one",
		player.choice(q, 1, ""):                   "not the open one",
		player.choice(q, 0, "maybe"):              "yes, no",
	} {
		player.refuses(entry, roomlog.Malformed, cause)
	}
	if no := host.verdicts(host.do(player.choice(q, 0, "")))[host.k]; no.Code != string(roomlog.NoRight) {
		t.Errorf("the teacher skipped a player at once: %s", no.text)
	}
	for turn := player.turn(); turn != nil && turn.Seat == 0; turn = player.turn() {
		player.must(player.choice(turn.Q, 0, turn.Own))
	}
	player.must(player.atTable(`"is":"deal","round":2`))
}

func TestAPipelinedChoiceIsCheckedAgainstTheOneBefore(t *testing.T) {
	t.Parallel()
	_, _, player := open(t, nil).seated()
	first := player.turn()
	second := player.turn(roleplay.Answer{Q: first.Q, Option: "yes"})
	k := player.do(player.choice(first.Q, 0, "yes"))
	tap := player.do(player.choice(first.Q, 0, "no"))
	player.do(player.choice(second.Q, 0, second.Own))
	if no := player.verdicts(k); len(no) != 1 || no[tap].Code != string(roomlog.Stale) || player.logged(tap) {
		t.Errorf("want only the second tap refused, as stale, and not logged; got %+v", no)
	}
}

func TestAChoiceThatIsResentToAnotherServerIsADuplicate(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	pass, _, _ := a.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample, V: roomlog.PlayingVersion})
	first := a.enter(pass)
	first.must(splitting + `,"free":true`)
	entry := first.choice(first.turn().Q, 0, "yes")
	first.must(entry)

	second := b.enter(pass)
	second.has(len(first.log))
	second.k = first.k - 1
	second.do(entry)
	if no := second.hear("no"); no.Code != string(roomlog.Duplicate) {
		t.Errorf("got %s", no.text)
	}
	second.refuses(second.choice(second.turn().Q, 0, "maybe"), roomlog.Malformed, "maybe")
	second.must(second.choice(second.turn().Q, 0, ""))
}

func TestAServerDoesNotJudgeTheQuestionsOfAnotherBuild(t *testing.T) {
	t.Parallel()
	old, upgraded := pairOf(t, "one", "two")
	pass, _, _ := old.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample, V: roomlog.PlayingVersion})
	player := upgraded.enter(pass)
	player.must(splitting + `,"free":true`)
	player.must(player.choice(player.turn().Q, 0, "renamed"))
}
