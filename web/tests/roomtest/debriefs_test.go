package roomtest

import (
	"bytes"
	"encoding/json"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/all/core"
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roleplay"
	"quorumlab/web/tests/internal/testkit"
)

type viewedDebrief struct {
	Seat    int
	Debrief *roleplay.Debrief
}

// playAtRandom finishes a round with some players, who leave the protocol's path now and then.
func playAtRandom(t *testing.T, p *engine.Protocol, round, players int, random *rand.Rand) *roleplay.Game {
	deal := roleplay.Deal{Round: round, Seed: random.Uint64()}
	for seat := range players {
		deal.Players = append(deal.Players, roleplay.Player{Seat: seat})
	}
	for {
		game, err := roleplay.Play(p, deal)
		if err != nil {
			t.Fatal(err)
		}
		turn := game.Turn()
		if turn == nil {
			return game
		}
		option := turn.Own
		if random.IntN(2) == 0 {
			option = turn.Offers[random.IntN(len(turn.Offers))].Option
		}
		deal.Answers = append(deal.Answers, roleplay.Answer{Q: turn.Q, Option: option})
	}
}

// sampleDebriefs returns debriefs of every round, for a player and for a spectator, and a file that has them as a page gets them.
func sampleDebriefs(t *testing.T) (all []viewedDebrief, file string) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, p := range registry.Engines(core.Protocols()) {
		if p.Roleplay == nil {
			continue
		}
		for round := range p.Roleplay.Rounds {
			for i := range 8 {
				game := playAtRandom(t, p, round, 1+i%len(p.Roleplay.Seats), random)
				all = append(all, viewedDebrief{0, game.Debrief(0)}, viewedDebrief{-1, game.Debrief(-1)})
			}
		}
	}
	text, err := json.Marshal(all)
	if err != nil {
		t.Fatal(err)
	}
	text = regexp.MustCompile(`"\w+":`).ReplaceAllFunc(text, bytes.ToLower)
	file = filepath.Join(t.TempDir(), "debriefs.json")
	if err := os.WriteFile(file, bytes.ReplaceAll(text, []byte(":null"), []byte(":[]")), 0o600); err != nil {
		t.Fatal(err)
	}
	return all, file
}

// isDecisive reports whether step i explains a debrief's headline, or in a safe round its first lesson.
func (v viewedDebrief) isDecisive(i int) bool {
	d, step := v.Debrief, v.Debrief.Steps[i]
	switch {
	case strings.HasPrefix(d.Title, "You") && step.Seat != v.Seat:
		return false
	case d.Verdict == roleplay.Violated:
		return step.Kind == roleplay.BlamedStep
	case d.Verdict == roleplay.Lucky:
		return step.Kind == roleplay.LuckyStep
	case len(d.Lessons) > 0 && d.Lessons[0].Kind == roleplay.AvoidedLesson:
		return strings.Contains(d.Lessons[0].Lead, " "+strconv.Itoa(i+1)+" ")
	}
	return step.Kind == roleplay.SafeStep
}

func TestWhatAPlayerIsShownOfARound(t *testing.T) {
	debriefs, file := sampleDebriefs(t)
	var got struct {
		Keys    [][]int
		Notices map[string]string
	}
	if err := json.Unmarshal(testkit.Node(t, "debriefs.ts", file), &got); err != nil {
		t.Fatal(err)
	}
	t.Run("a debrief leads with five steps, including the decisive choice", func(t *testing.T) {
		shortened := map[roleplay.Verdict]bool{}
		for i, v := range debriefs {
			key, steps := got.Keys[i], v.Debrief.Steps
			if len(key) != min(5, len(steps)) || !slices.IsSorted(key) || !slices.ContainsFunc(key, v.isDecisive) {
				t.Errorf("%q leads with steps %v of %+v", v.Debrief.Title, key, steps)
			}
			if len(key) < len(steps) {
				shortened[v.Debrief.Verdict] = true
			}
		}
		if len(shortened) != 3 {
			t.Errorf("want a long debrief of each verdict, got %v", shortened)
		}
	})
	t.Run("a player is told what the protocol chose for them, and why", func(t *testing.T) {
		const chose = "The protocol chose “Wait” for you: "
		for name, want := range map[string]string{
			"otherDeals":    chose + "your time ran out.",
			"rewound":       chose + "your teacher moved the table on.",
			"several":       chose + "you were offline. Your messages list 1 earlier choice that it made.",
			"olderLog":      chose + "you didn’t answer in time.",
			"limit":         chose + "a limit.",
			"answeredSince": "",
		} {
			if got := got.Notices[name]; got != want {
				t.Errorf("%s: got %q, want %q", name, got, want)
			}
		}
	})
}
