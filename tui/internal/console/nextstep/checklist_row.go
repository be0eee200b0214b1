package nextstep

import "thuky/meeting"

// A ChecklistRow is a type of row in the checklist.
type ChecklistRow string

// The types of row in the checklist. Skipped rows are stored under these strings, so they must stay the same
// if a label is reworded.
const (
	AddressRow         ChecklistRow = "Form of address"
	AgendaRow          ChecklistRow = "Agenda"
	AwardRow           ChecklistRow = "Award"
	ChairRow           ChecklistRow = "Chair"
	DirectionsRow      ChecklistRow = "Expected actions"
	ElectionRow        ChecklistRow = "Election"
	GuestsRow          ChecklistRow = "Guests"
	HeadRow            ChecklistRow = "This year's leaders"
	LastGuestRow       ChecklistRow = "Guest last time"
	LastMotionRow      ChecklistRow = "Bring back?"
	LetterheadRow      ChecklistRow = "Meeting details"
	MembersRow         ChecklistRow = "Members"
	NextHeadsRow       ChecklistRow = "Next year's leaders"
	OpeningRow         ChecklistRow = "Open the meeting"
	PledgeRow          ChecklistRow = "Pledge"
	ProjectorRow       ChecklistRow = "Projector"
	QuorumRow          ChecklistRow = "Quorum"
	ReportRow          ChecklistRow = "Report"
	RepresentativesRow ChecklistRow = "Representatives"
	ScoresRow          ChecklistRow = "Scores"
	SecretaryRow       ChecklistRow = "Secretary"
	TellersRow         ChecklistRow = "Tellers"
	TimeAndPlaceRow    ChecklistRow = "Time and place"
	UnplacedRow        ChecklistRow = "Not on the agenda"
)

// ID identifies the row of type r for subject, such as an election. subject is empty if r occurs only once.
func (r ChecklistRow) ID(subject meeting.ID) meeting.ID { return meeting.ID(r) + subject }
