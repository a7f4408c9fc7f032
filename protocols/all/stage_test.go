package all

import (
	"io/fs"
	"testing"

	"quorumlab/protocols"
	"quorumlab/protocols/internal/stagetest"
)

// scenarioTexts returns a protocol's scenarios by file name.
func scenarioTexts(t *testing.T, protocol string) map[string]string {
	t.Helper()
	files, texts := protocols.Scenarios(protocol), map[string]string{}
	names, err := fs.Glob(files, "scenarios/*.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		text, err := fs.ReadFile(files, name)
		if err != nil {
			t.Fatal(err)
		}
		texts[name] = string(text)
	}
	return texts
}

func TestStagesAreStableAndLinkTheRolesThatTalk(t *testing.T) {
	for _, e := range Protocols() {
		p := e.Protocol
		if p.Stage == nil {
			continue
		}
		t.Run(p.Name, func(t *testing.T) {
			t.Parallel()
			texts := scenarioTexts(t, p.Name)
			if p.Sandbox != nil {
				texts["sandbox"] = p.Sandbox.Scenario + "run " + (p.Sandbox.Warmup + p.Sandbox.Settle).String() + "\n"
			}
			stagetest.CheckStage(t, p, texts)
		})
	}
}

func TestSandboxesWorkWithEverySetting(t *testing.T) {
	for _, e := range Protocols() {
		t.Run(e.Protocol.Name, func(t *testing.T) {
			t.Parallel()
			if e.Protocol.Sandbox == nil {
				t.Fatal("the protocol has no sandbox")
			}
			stagetest.CheckSandbox(t, e.Protocol)
		})
	}
}
