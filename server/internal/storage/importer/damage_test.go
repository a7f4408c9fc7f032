package importer

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/server/internal/storage/natsfiles"
	"quorumlab/server/rooms/journal"
)

var trials = flag.Int("trials", 40, "how many ways to damage each store")

// spoil damages a file, and says how. It never cuts between two lines of an inventory, which would leave an intact, earlier one.
func spoil(t *testing.T, rng *rand.Rand, name string, data []byte) string {
	data = slices.Clone(data)
	at := rng.IntN(len(data))
	if rng.IntN(3) == 0 { // the last writes are the most exposed
		at = max(0, len(data)-1-rng.IntN(300))
	}
	sector := data[at:min(len(data), at+512)]
	how := []string{"flip", "flip", "zero", "garble", "zero the end of", "cut", "remove"}[rng.IntN(7)]
	if how == "remove" && filepath.Base(name) == "index.db" { // without an inventory, that would leave no trace of any damage
		how, at = "zero the end of", 0
	}
	switch how {
	case "flip":
		data[at] ^= 1 << rng.IntN(8)
	case "zero":
		clear(sector)
	case "garble":
		for i := range sector {
			sector[i] = byte(rng.Uint32())
		}
	case "zero the end of":
		clear(data[at:])
	case "cut":
		if data[at] == '\n' {
			at = max(0, at-1)
		}
		data = data[:at]
	}
	must(t, os.WriteFile(name, data, 0o600))
	if how == "remove" {
		must(t, os.Remove(name))
	}
	return fmt.Sprintf("%s %s at %d", how, name[strings.LastIndex(name, "/001/")+5:], at)
}

// markedLost reports whether imported contents tell that a record is missing.
func (c contents) markedLost(key string) bool {
	if student, _, isText := strings.Cut(key, ".text."); isText && c[student+".record"] == lost {
		return true
	}
	if room, seq, _ := strings.Cut(strings.TrimPrefix(key, "log/"), "/"); strings.HasPrefix(key, "log/") {
		for n, _ := strconv.Atoi(seq); n > 0; n-- {
			if c[fmt.Sprint("log/", room, "/", n)] == lost {
				return true
			}
		}
	}
	return c[key] == lost
}

func TestRandomDamageNeverBringsBackWhatWasReplacedOrDeleted(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"stopped", "killed", "backup", "early", "repaired"} {
		t.Run(name, func(t *testing.T) {
			dir, written := unpack(t, name)
			names, err := filepath.Glob(filepath.Join(dir, streams, "[QK]*/msgs/*"))
			must(t, err)
			inventory := filepath.Join(dir, "inventory")
			files := map[string][]byte{}
			for _, file := range append(names, inventory) {
				if data, _ := os.ReadFile(file); len(data) > 0 {
					files[file] = data
				}
			}
			j := open(t, journal.Config{Dir: t.TempDir()})
			refused, kept := 0, 0
			for seed := range *trials {
				rng := rand.New(rand.NewPCG(uint64(seed), 0))
				targets := slices.Sorted(maps.Keys(files))
				rng.Shuffle(len(targets), func(a, b int) { targets[a], targets[b] = targets[b], targets[a] })
				targets = targets[:1+rng.IntN(2)]
				if seed%4 == 0 && files[inventory] != nil {
					targets = slices.Compact([]string{targets[0], inventory})
				}
				var faults []string
				for _, file := range targets {
					faults = append(faults, spoil(t, rng, file, files[file]))
				}
				store, err := natsfiles.Open(dir)
				must(t, err)
				got, damage := preview(t, j, store)
				if len(store.Risks) > 0 && !slices.Contains(targets, inventory) {
					refused++
				}
				if wrong := compare(got, written, store, damage); wrong != "" && len(store.Risks) == 0 {
					t.Errorf("seed %d, %q: %s\n%q", seed, faults, wrong, store.Damage)
				}
				for key, body := range got {
					if body == written[key] {
						kept++
					}
				}
				for _, file := range targets {
					must(t, os.WriteFile(file, files[file], 0o600))
				}
			}
			t.Logf("%d of %d need consent for other files than the inventory; %d%% of records are kept", refused, *trials, 100*kept/len(written) / *trials)
			if refused > *trials/3 || kept < len(written)**trials*2/3 {
				t.Error("that is too cautious")
			}
		})
	}
}

// compare returns what is wrong with an import that needs no consent, or "".
func compare(got, written contents, store *natsfiles.Store, damage []string) string {
	for key, body := range got {
		unreachable := strings.Contains(key, ".text.") && got.markedLost(key)
		if body != lost && body != written[key] && !unreachable {
			return fmt.Sprintf("%s is %.20q, but was last %.20q", key, body, written[key])
		}
	}
	for key, body := range written {
		switch {
		case got[key] == body:
		case len(store.Damage)+len(damage) == 0:
			return key + " is missing, and the files count as sound"
		case !got.markedLost(key) && len(store.Unnamed) == 0:
			return key + " is missing, and nothing says so"
		}
	}
	return ""
}
