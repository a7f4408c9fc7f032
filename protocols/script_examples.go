package protocols

import "embed"

// ScriptExamples has the example programs in Python, script/examples/*.py. They are embedded here so that a server can have them
// without the evaluator.
//
//go:embed script/examples/*.py
var ScriptExamples embed.FS
