package lesson

import "github.com/alecthomas/chroma/v3"

// pseudocode is the language of a code block that states a protocol's rule.
const pseudocode = "pseudocode"

// pseudocodeLexer marks comments, and the keyword that begins a statement.
func pseudocodeLexer() chroma.Lexer {
	return chroma.MustNewLexer(&chroma.Config{Name: pseudocode, EnsureNL: true}, func() chroma.Rules {
		return chroma.Rules{
			"root": {
				{Pattern: `(#|//)[^\n]*`, Type: chroma.Comment},
				{Pattern: `(?<=^ *|: +)(on|every|when|if|else if|elif|else|for each|for|while|repeat|until|wait|return)\b(?! *=)`, Type: chroma.Keyword},
				{Pattern: `\w+|\s|.`, Type: chroma.Text},
			},
		}
	})
}
