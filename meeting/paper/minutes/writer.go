package minutes

import (
	"thuky/meeting"
	"thuky/meeting/paper/attendance"
	"thuky/meeting/paper/awards"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/paper/votes"
)

// A writer builds the minutes, or a document that is drawn from them.
type writer struct {
	*prose.Writer
	mode
	terms      *terms.Writer
	attendance *attendance.Writer
	votes      *votes.Writer
	awards     *awards.Writer

	annexes         []Entry                         // the annexes that the generated entries so far refer to
	decisionNumbers map[meeting.ID]int              // cache for decisionNumberInMinutes
	itemsByType     map[meeting.ItemType]meeting.ID // cache for itemAbout
	sharedChannel   meeting.Channel                 // the way in which everyone attended, if it is the same
	votesByItem     map[meeting.ID][]*meeting.Round // cache for votesUnder
	numberedView    *meeting.Meeting                // cache for numbered
	publicItems     func() []*meeting.Item          // returns the items of Public; forks share it
	editsByTime     []*meeting.Step                 // cache for editsBetween
	sinceRollCall   []attendanceStep                // cache for attendanceChangesSinceRollCall
	headingsApart   map[meeting.ID]bool             // the votes whose subheadings have passages of their own so far
	nonVoters       meeting.Turnout                 // the members without a vote, if M leaves them out
	omitsHeadings   bool                            // see generateAlone
	omitsWarnings   bool                            // see SectionsWithoutWarnings
	omitsOwners     bool                            // typed actions print without owners, which the notice lists apart
}

// A mode says which form of the minutes a writer produces.
type mode struct {
	onlyItems   bool // the details above the first agenda item are not needed; see ItemSections
	isMinutes   bool // the document is the minutes, which omit the tellers' entry mistakes
	forReading  bool // the minutes are shortened for reading aloud
	concise     bool // the minutes give outcomes, not steps
	forDisputes bool // the minutes print the record's words beside the secretary's; see UnabridgedMinutes
	isEarlier   bool // only the generated text is needed; see earlierMinutes
	citesList   bool // the document lists and numbers decisions as the meeting's own minutes do
	isNews      bool // the document is a news item, which reports resolutions in prose
}

// modeFor returns the mode of minutes in the given style.
func modeFor(style meeting.MinutesStyle) mode {
	return mode{isMinutes: true, concise: style == meeting.ConciseMinutes}
}

// newWriter returns a writer for a document of m that is not the minutes.
func newWriter(m *meeting.Meeting) *writer { return newWriterInMode(m, mode{}) }

// newMinutesWriter returns a writer for the minutes of m. style selects how
// detailed they are, such as concise or full.
func newMinutesWriter(m *meeting.Meeting, style meeting.MinutesStyle) *writer {
	return newWriterInMode(m, modeFor(style))
}

func newWriterInMode(m *meeting.Meeting, mode mode) *writer {
	w := &writer{mode: mode, sharedChannel: commonAttendanceChannel(m)}
	w.writeTo(prose.NewWriter(m))
	w.publicItems = func() []*meeting.Item { return w.Public().Items }
	if w.isMinutes {
		w.OmitsClockTimes = w.printsAsTyped()
	}
	if w.concise {
		w.OwnPhrases = concisePhrases[w.Lang()]
	}
	return w
}

// writeTo directs w, and the writers that it uses, to the document of p.
func (w *writer) writeTo(p *prose.Writer) {
	w.Writer, w.terms, w.attendance, w.awards = p, terms.NewWriter(p), attendance.NewWriter(p), awards.NewWriter(p)
	w.itemsByType, w.headingsApart = map[meeting.ItemType]meeting.ID{}, map[meeting.ID]bool{}
	w.votesByItem, w.sinceRollCall = map[meeting.ID][]*meeting.Round{}, nil
	w.votes = votes.NewWriter(p, votes.Options{
		Concise: w.concise, ForReading: w.forReading, OmitsCorrections: w.isMinutes, IsNews: w.isNews, Minutes: w,
		GivesEveryPost: w.citesList && !w.isMinutes,
	})
}

// fork returns a copy of w with an empty body. It reads m, which is the meeting
// of w or a filtered copy. Nothing that the copy writes affects w.
func (w *writer) fork(m *meeting.Meeting) *writer {
	fork := *w
	fork.writeTo(w.Fork(m))
	fork.votes.ContinueFrom(w.votes)
	return &fork
}

// itemAbout returns the cached result of [meeting.Meeting.ItemAbout], which every item asks for.
func (w *writer) itemAbout(itemType meeting.ItemType) meeting.ID {
	if _, known := w.itemsByType[itemType]; !known {
		w.itemsByType[itemType] = w.M.ItemAbout(itemType)
	}
	return w.itemsByType[itemType]
}

// itemAboutElection is like itemAbout for [meeting.Meeting.ItemAboutElection].
func (w *writer) itemAboutElection(itemType meeting.ItemType, e *meeting.Election) meeting.ID {
	if w.itemAbout(itemType) == "" {
		return ""
	}
	return w.M.ItemAboutElection(itemType, e)
}
