package pages

// AssignmentLinkWords say why an assignment's link doesn't open.
type AssignmentLinkWords struct {
	Gone, GoneText string
	Down, DownText string
}

func englishAssignmentLink() AssignmentLinkWords {
	return AssignmentLinkWords{
		Gone:     "Assignment not found",
		GoneText: "Check that you have the whole link. If you do, the assignment has expired or has been deleted. Ask your teacher.",
		Down:     "The assignment can't be opened right now",
		DownText: "The server can't reach its storage. Reload this page in a minute.",
	}
}
