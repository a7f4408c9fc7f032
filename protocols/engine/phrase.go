package engine

// A Phrase is what the messages of one kind are called on a stage, in place of their name and label.
type Phrase struct {
	Kind    string // "Vote"
	Text    string // "Yes"; a % stands for the message's label
	Refusal string // replaces Text for a message with the intent [No]; may be empty
}
