package main

// A shared value is a Go declaration that TypeScript gets as a constant. See [model.literal] for what it can be.
type shared struct {
	name           string // in TypeScript
	folder, goName string
	flags          string // of a pattern, besides those that it has in Go
}

const (
	allFolder         = "protocols/all"
	roomlogFolder     = "protocols/play/roomlog"
	routesFolder      = "server/routes"
	assignmentsFolder = "server/internal/coursework/assignments"
	classesFolder     = "server/internal/coursework/classes"
)

// sharedFiles lists the shared values, by their file in tsFolder. The bundler never splits a file, so values that are
// loaded at different times need different files: a lesson page loads all of modules.ts at first.
var sharedFiles = map[string][]shared{
	"modules.ts": {
		{name: "scripted", folder: "protocols/scenario", goName: "Scripted"},
		{name: "own", folder: "server/assets", goName: "Own"},
		{name: "recorded", folder: "protocols/recorded", goName: "Module"},
		{name: "systemRaft", folder: allFolder, goName: "SystemRaftModule"},
		{name: "ignoredInNames", folder: allFolder, goName: "ignoredInNames", flags: "g"},
		{name: "etcdPart", folder: allFolder, goName: "etcdPart"},
	},
	"stage-names.ts": {
		{name: "legendName", folder: "server/lesson/lessontest", goName: "legendName"},
		{name: "timersName", folder: "server/lesson/lessontest", goName: "timersName"},
		{name: "namedLineKinds", folder: "server/lesson/lessontest", goName: "namedLineKinds"},
	},
	"../words/room-end.ts": {
		{name: "plainEnd", folder: "server/rooms/wire", goName: "PlainEnd"},
	},
	"query-patterns.ts": {
		{name: "momentText", folder: routesFolder, goName: "momentText"},
		{name: "numberText", folder: routesFolder, goName: "numberText"},
		{name: "themeText", folder: routesFolder, goName: "themeText"},
		{name: "clocksText", folder: routesFolder, goName: "clocksText"},
		{name: "wordsText", folder: routesFolder, goName: "wordsText"},
		{name: "speedText", folder: routesFolder, goName: "speedText"},
		{name: "sentenceEnd", folder: routesFolder, goName: "sentenceEnd"},
	},
	"room-pages.ts": {
		{name: "pagePath", folder: "server/rooms", goName: "pagePath"},
	},
	"room-rules.ts": {
		{name: "playingVersion", folder: roomlogFolder, goName: "PlayingVersion"},
		{name: "canWatch", folder: roomlogFolder, goName: "CanWatch"},
		{name: "canAct", folder: roomlogFolder, goName: "CanAct"},
		{name: "canDrive", folder: roomlogFolder, goName: "CanDrive"},
		{name: "canTeach", folder: roomlogFolder, goName: "CanTeach"},
		{name: "canOwn", folder: roomlogFolder, goName: "CanOwn"},
		{name: "nameMax", folder: roomlogFolder, goName: "NameMax"},
		{name: "questionMax", folder: roomlogFolder, goName: "QuestionMax"},
		{name: "listMax", folder: roomlogFolder, goName: "listMax"},
		{name: "smallMax", folder: roomlogFolder, goName: "smallMax"},
		{name: "spansMax", folder: roomlogFolder, goName: "SpansMax"},
		{name: "spanMsMax", folder: roomlogFolder, goName: "SpanMsMax"},
		{name: "scenarioMax", folder: "server/rooms/wire", goName: "ScenarioMax"},
	},
	"text-limits.ts": {
		{name: "scenarioTextMax", folder: "protocols/scenario", goName: "TextMax"},
		{name: "recordingMax", folder: "protocols/internal/recording", goName: "BytesMax"},
	},
	"coursework-limits.ts": {
		{name: "textMax", folder: assignmentsFolder, goName: "TextMax"},
		{name: "commentMax", folder: classesFolder, goName: "CommentMax"},
		{name: "scoresMax", folder: classesFolder, goName: "scoresMax"},
	},
}
