// Package studentpage renders a class's page for a student. Its script, web/src/entry/student.ts, has the student's key and fills it.
package studentpage

// The page's title and description, until its script knows the class.
const (
	Title       = "Your class"
	Description = "Your homework and grades, and the way into your class’s meetings."
)

const noScript = "Turn on JavaScript to see your homework and grades."
