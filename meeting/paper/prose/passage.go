package prose

// A Passage is a type of generated text. Concise minutes and their tellers' reports generate
// only the types in this list, other than Detail. Everything else in them is the secretary's
// text. A new fact belongs in the full record, as a Detail.
type Passage int

// The closed list of passages.
const (
	Detail Passage = iota // steps, times and arithmetic, which only the full record has
	Head
	Attendance
	Item // its heading and presenter
	Speech
	Action
	Motion // or an amendment, with or without a debate
	NamedVotes
	ElectionHeading
	Tellers
	Nominations
	Rule
	Ballot
	Tie
	Result
	Scores
	Pledge
	Conclusion
	Note // a fact without which the other passages would mislead
	Close
	TellersReport // its members and seats
)
