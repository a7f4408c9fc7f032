package recorded

import (
	"os"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/mutex"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

const header = `recording 1
name TestPay
seed 1
mode default
consistency linearizable
server bank
server idle
client shop
1us start bank
2us start shop
`

func play(t *testing.T, text string) *scenario.Result {
	t.Helper()
	script, err := scenario.Parse(text, Lookup(nil))
	if err != nil {
		t.Fatal(err)
	}
	result, err := scenario.Run(script)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func expectWhy(t *testing.T, text, want string) {
	t.Helper()
	w, got := play(t, text).Main().Recording().Head(), ""
	for _, reason := range engine.AnswerOf(w.Protocol(), w.Snapshot(nil)).Why {
		got += "\n" + reason.Text
	}
	if !strings.Contains(got, want) {
		t.Errorf("got%s\nwant%s", got, want)
	}
}

const doubleCharge = header + `1s fault partition bank | shop
1.1s wake shop
  send m1 bank request Charge "order 7"
1.15s fault cut idle bank
1.2s lose m1 partition
1.3s fault heal
1.4s wake shop
  log "timed out"
1.5s wake shop
  send m2 bank request Charge "order 7"
1.6s receive bank m2
1.7s retransmit shop m1
  send m3 bank request Charge "order 7"
1.8s receive bank m3
`

func TestWhyLeadsFromADoubleChargeToTheAbandonedRequest(t *testing.T) {
	expectWhy(t, doubleCharge+"fail twice\n2s end\n", `
The network splits: bank | shop.
shop sends Charge to bank: order 7
shop's Charge to bank is lost (network partition): order 7
shop logs: timed out
shop sends Charge to bank again, as a new request: order 7
bank receives Charge from shop: order 7
shop's TCP retransmits Charge to bank, first sent at 1.100s: order 7
bank receives Charge from shop again, in the copy sent at 1.100s: order 7
bank fails: twice`)
	expectWhy(t, doubleCharge+"2s test\nfail twice\n2s end\n", `
Possibly related: bank receives Charge from shop again, in the copy sent at 1.100s: order 7
The test fails: twice`)
}

func TestWhyFindsARetryThatChangedItsID(t *testing.T) {
	retry := func(detail string) string {
		return strings.Replace(doubleCharge, `m2 bank request Charge "order 7"`, `m2 bank request Charge "`+detail+`"`, 1) +
			"fail \"order 7 twice\"\n2s end\n"
	}
	expectWhy(t, retry("order 7 key=b"), `
shop sends Charge to bank again, with different contents: order 7 key=b
bank receives Charge from shop: order 7 key=b`)
	expectWhy(t, retry("ORDER 7"), "shop sends Charge to bank again, but with ORDER instead of order\n")
	expectWhy(t, retry("order 8"), `
shop's Charge to bank is lost (network partition): order 7
bank receives Charge from shop, first sent at 1.100s: order 7`)
}

func TestWhyCountsTheSendersRepeatedLogUpToItsRetry(t *testing.T) {
	const timeout = "log \"timed out\"\n"
	for between, want := range map[string]string{
		"1.42s wake shop\n" + timeout:                                 " (and again at 1.420s)",
		"1.42s wake shop\n" + timeout + "1.44s wake shop\n" + timeout: " (and 2 more times by 1.440s)",
		"1.42s wake bank\n" + timeout:                                 "",
		"1.42s wake shop\nlog refused\n":                              "",
	} {
		text := strings.NewReplacer("1.5s", between+"1.5s", "1.6s", "1.55s wake shop\n"+timeout+"1.6s").Replace(doubleCharge)
		expectWhy(t, text+"fail twice\n2s end\n", "\nshop logs: timed out"+want+"\n")
	}
}

func TestRequestsWithIncompleteExcerptsAreNotCalledCopies(t *testing.T) {
	for _, detail := range []string{"", "8 bytes", "1 byte", "Data=(12 bytes)", "a long prefix…", "order …"} {
		expectWhy(t, strings.ReplaceAll(doubleCharge, "order 7", detail)+"fail twice\n2s end\n",
			"shop sends another Charge to bank; the recording can't tell whether it is a retry.\n")
	}
}

func TestAResponseOnAClosedConnectionIsNotReceived(t *testing.T) {
	output := play(t, header+"1s wake bank\nsend m1 shop response OK\n2s refuse shop m1\nsend m2 bank reset reset\n3s end\n").Output()
	if !strings.Contains(output, "shop never sees OK from bank, because it has closed that connection") {
		t.Error(output)
	}
}

const forgotten = header + `1s wake bank
  show latest "tx1 committed"
1.5s wake bank
  log "tx12 aborted"
2s fault crash bank
3s fault restart bank
  send m1 shop response Outcome aborted
4s receive shop m1
  fail "tx1 aborted"
4s end
`

func TestWhyHasTheSendersCrashAndWhatMentionsTheSameID(t *testing.T) {
	expectWhy(t, forgotten, "\nbank: latest = tx1 committed\nbank crashes.\nbank restarts.\nshop receives Outcome from bank: aborted")
}

func TestWhySaysAtWhichSaveAHostCrashedAndIgnoresRepairs(t *testing.T) {
	const crash = "1s wake bank\nlog \"about to crash, just before Save(\\\"bob\\\")\"\n1.1s fault crash bank\n"
	expectWhy(t, header+crash+"2s fault set loss=0%\n3s fault restart bank\nfail torn\n3s end\n",
		"\nbank crashes, just before Save(\"bob\").\nbank restarts.\nbank fails: torn")
	expectWhy(t, header+crash+"2s fault restart bank\n3s fault crash bank\n4s fault restart bank\nfail torn\n4s end\n", "\nbank crashes.\n")
}

func TestAKilledProcessesDataIsStillRetransmitted(t *testing.T) {
	output := play(t, header+"1s wake bank\nsend m1 shop response OK\n1.1s lose m1 loss\n1.15s fault crash bank\n"+
		"1.2s retransmit bank m1\nsend m2 shop response OK\n1.3s receive shop m2\n2s end\n").Output()
	if !strings.Contains(output, "bank's TCP retransmits OK to shop") || !strings.Contains(output, "shop receives OK from bank, first sent at 1.000s") {
		t.Error(output)
	}
}

func TestAStaleReadIsToldInTheRecordingsOwnWords(t *testing.T) {
	text, err := os.ReadFile("../internal/recording/testdata/every-step.txt")
	if err != nil {
		t.Fatal(err)
	}
	expectWhy(t, string(text), "\nalice's write of x = c1 is acknowledged by kv1.\nBob_2's write of x = 2 is acknowledged by kv1.\nkv1 crashes.\nn1: state = Leader\nkv1 restarts.")
	output := play(t, string(text)).Output()
	for _, want := range []string{
		"kv1 logs: stored <b>c1</b> for n2 and ^1, 100% done\n", "n1 receives Replicate from kv1: x=c1\n", "alice wakes with no known cause",
	} {
		if !strings.Contains(output, want) {
			t.Errorf("%q is missing from\n%s", want, output)
		}
	}
}

func TestTheStageHasOnlyUsedLinksAndFieldsLastUntilACrash(t *testing.T) {
	run := play(t, forgotten).Main().Recording()
	var values []string
	for second := range engine.Time(4) {
		w, err := run.Seek(run.CountAt(second * engine.Time(engine.Second)))
		if err != nil {
			t.Fatal(err)
		}
		scene := engine.DrawScene(w.Protocol(), w.Snapshot(nil))
		if len(scene.Cards) != 3 || len(scene.Links) != 1 {
			t.Fatalf("%d cards and %d links", len(scene.Cards), len(scene.Links))
		}
		values = append(values, scene.Cards[0].Widgets[0].Lines[0].Cells[0].Text)
	}
	if !slices.Equal(values, []string{"", "tx1 committed", "", ""}) {
		t.Errorf("the card shows %q", values)
	}
	if err := run.Act(sim.Heal{}); err != sim.ErrReadOnly {
		t.Errorf("an action gives %v", err)
	}
}

func TestNarrationSaysWhereAStepIsCutShort(t *testing.T) {
	output := play(t, header+strings.Repeat("log "+strings.Repeat("x", 16_000)+"\n", 5)+"1s end\n").Output()
	if !strings.Contains(output, "too long to show; see line 10 of the recording") {
		t.Errorf("it ends with %s", output[len(output)-200:])
	}
}

func TestAUsersProtocolMayBeNamedRecorded(t *testing.T) {
	own := mutex.Protocol
	own.Name = Module
	lookup := Lookup(func(string) *engine.Protocol { return &own })
	if s, err := scenario.Parse("cluster recorded\nheal\n", lookup); err != nil || s.Cluster.Protocol != &own {
		t.Errorf("its scenario gives %v", err)
	}
	if s, err := scenario.Parse(forgotten, lookup); err != nil || s.String() != forgotten {
		t.Errorf("a recording gives %v", err)
	}
}
