package meeting

// The tests in this package cannot import packages due and search, which import it. The external
// tests in readers_test.go therefore set these variables.
var (
	// DueSteps returns the results of due.Steps.
	DueSteps func(m *Meeting) []DueStep
	// Find returns the search.Findings that match a query, the best first.
	Find func(m *Meeting, query string) []Found
)

// A DueStep is a due.Step, with the results of its method Leaves and of due.ItemToResume.
type DueStep struct {
	Duty            string
	Item, Resumes   *Item
	Election        *Election
	Round           *Round
	Speech          *Speech
	Motion          *Submission
	Another, Leaves bool
}

// Found is a search.Finding.
type Found struct {
	Kind, Name, About string
	ID                ID
	Year              int
	Outcome           Outcome
}
