// Package gradebookpage renders the frame of a class's page for its teacher, which web/src/pages/gradebook fills.
package gradebookpage

// The page's title and description, which are the same for every class.
const (
	Title       = "Gradebook"
	Description = "A class's roster, meetings and homework, for its teacher."
)
