package routes

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// promises maps each claim in the lists of web/docs/users/teaching.md, by its first words, to the tests that verify it:
// with test clients if the server enforces the claim, and with the page's own code if a page does.
var promises = map[string]string{
	"Answers are hidden":  "TestAnswersCountUpToTheClosingAndNobodySeesThemBefore",
	"Permissions":         "TestTheServerEnforcesOnlyMeWhateverAClientSends TestALockedKindOfActionIsRejectedForAllButTheTeacher TestTheTeacherHandsControlToOneSeveralOrAllAndTakesItBack",
	"Control delivery":    "TestWhoIsAwayFor20SecondsIsAwayInTheLogAndWhoAnswersNoPingIsDropped TestOnlyMeRevokesEveryoneElsesControlOfTheRun",
	"Poll":                "TestAnAnswerThatIsNoneIsRefusedAndSoIsTheTwentyFirst",
	"Network vs. clients": "TestATeamCannotExceedItsNetworkBudgetWithConcurrentActions",
	"Challenge":           "TestTheTeacherSeesHowFarEverybodyIsAndOpensAnAttempt TestASolutionOutlastsLaterAttemptsAndARestart",
	"Bring everyone here": "TestACodeLeadsToThePageThatShowsTheRoomNow",
	"End meeting":         "TestARoomThatHasEndedStillGivesItsLog TestAMeetingEndsWithoutItsTeacherAndKeepsItsRoomUntilItIsSaved",
	"Switch device":       "TestATransferCodeWorksOnceAndRevokesTheOldPass",
	"Reconnect a student": "TestAStudentWhoLostTheirDeviceRejoinsWithACodeFromTheTeacher",
	"Remove from room":    "TestARemovedParticipantHasNoAccessWithAnyPass TestLockingARoomDisconnectsScreensThatUsedItsCodeExceptTheTeachers",
	"Unique nicknames":    "TestANicknameThatLooksLikeTheTeachersIsRejected",

	"A phone sleeps":            "TestAPageReconnectsAfterSleepAndDiscardsStaleActions",
	"A phone loses Wi-Fi":       "TestWhoWasCutOffIsInStepAgainAndWhatHeDidMeanwhileCounts",
	"The server stops":          "TestWhatIsDoneWhileTheServerIsAwayIsDoneOnceWhenItIsBack",
	"The server’s writes stall": "TestStalledWritesAreReportedAndActionsApplyAfterward",
	"The server’s disk is full": "TestOnAFullDiskWhatIsNewIsRefusedUntilThereIsSpace",
	"A device gets out of sync": "TestTheFiguresOfARoomShowTheSameRun TestAScreenThatStillDiffersHasAReportThatIsJudgedNatively TestWhoseHashFewerHaveIsTold",

	"An action takes effect":          "TestKilledAtAnyMomentNoActThatSomebodySawIsLostAndNoneCountsTwice",
	"Rooms survive a server restart":  "TestWhoHasAnsweredAndTriedIsKnownAgainAfterARestart TestRoomsAndAClassOutliveFaultsOfServersAndOfPostgreSQL",
	"A room is deleted":               "TestARoomIsKeptForAWeekAfterItsLastVisitorAndThenGone",
	"After a room ends":               "TestABrowserKeepsTheRunsOfTheLastFiveRoomsThatHaveEnded",
	"There are no accounts, cookies":  "TestNoRoomResponseSetsACookie TestAPassOpensItsOwnRoomAlone TestNoPageNamesAnotherSite",
	"Only teachers can read":          "TestAnAnonymousPollsResultsDontDependOnWhoAnsweredWhat",
	"An assignment stores":            "TestOnlyItsTeacherAndItsAuthorReachASubmission TestAnAssignmentOutlivesIdleRoomsAndIsPurgedAWeekOfUptimeAfterItsDate",
	"To delete a student’s data":      "TestDeletingAStudentPurgesOnlyTheirData TestOnlyItsTeacherAndItsAuthorReachASubmission",
	"“Record names with answers”":     "TestANamedPollRefusesAClientThatShowedNoNotice TestAnAnonymousPollsResultsDontDependOnWhoAnsweredWhat",
	"Written answers go only":         "TestWrittenAnswersReachTheLogOnlyWhenPublished",
	"Nicknames don’t have to be real": "TestTheTeacherHandsControlToOneSeveralOrAllAndTakesItBack",
}

func TestEachClaimInTheTeachersManualHasATest(t *testing.T) {
	tests := map[string]bool{}
	for _, pattern := range []string{"../rooms/*/*_test.go", "../internal/*/*_test.go", "../servertest/*/*_test.go", "../*/*_test.go", "../../protocols/play/roomlog/*_test.go", "../../web/tests/*/*_test.go", "*_test.go"} {
		files, err := filepath.Glob(pattern)
		if err != nil || len(files) == 0 {
			t.Fatalf("%s: %v", pattern, err)
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			for line := range strings.Lines(string(text)) {
				if name, ok := strings.CutPrefix(line, "func "); ok {
					name, _, _ = strings.Cut(name, "(")
					tests[name] = true
				}
			}
		}
	}
	manual, err := os.ReadFile("../../web/docs/users/teaching.md")
	if err != nil {
		t.Fatal(err)
	}
	var says []string
	for line := range strings.Lines(string(manual)) {
		if claim, ok := strings.CutPrefix(line, "- "); ok {
			says = append(says, strings.ReplaceAll(claim, "**", ""))
		}
	}
	held := map[string]bool{}
	for _, text := range says {
		found := false
		for promise, names := range promises {
			if !strings.HasPrefix(text, promise) {
				continue
			}
			found, held[promise] = true, true
			for _, name := range strings.Fields(names) {
				if !tests[name] {
					t.Errorf("%s: there is no %s", promise, name)
				}
			}
		}
		if !found {
			t.Errorf("no test covers this claim: %s", text)
		}
	}
	for promise := range promises {
		if !held[promise] {
			t.Errorf("the manual no longer says %q", promise)
		}
	}
}
