// Package paper says what each document of a meeting says. It builds a neutral Document from a meeting; Kinds has a row for each
// kind of paper.
//
// It decides nothing: who won, what is vacant and to which item something belongs, it asks the meeting. It does not know how a
// Document looks in DOCX, Markdown or on screen, nor any file or clock.
package paper

import (
	"slices"

	"thuky/meeting"
)

// Kind is a kind of paper: its name in commands and settings, what makes the documents of it, and what a meeting lacks that
// has none. Of some a meeting has several.
type Kind struct {
	Name  string
	Build func(*meeting.Meeting) []Document
	Lack  Lack
	Asked bool // written only where it is asked for by its name

	byHand    bool // see ByHand
	handedOut bool // see Copies
}

// Lack is what a meeting has not where there is nothing of a kind of paper.
type Lack int

// What may be lacking.
const (
	Nothing     Lack = iota // there is always such a paper
	NoPile                  // no secret ballot was entered paper by paper
	NoBallot                // no secret ballot has ended
	NoTitle                 // no title is voted on by secret ballot
	NoProposed              // nobody is proposed for an award
	NoPledge                // the pledge has no text
	NoDirective             // there is nothing to follow up
	NoUnits                 // there are no units
	NoRegister              // nothing is registered for
	NoItems                 // there is no agenda
	NoScores                // nobody is scored
	NoDecision              // nothing was decided
	NotHeld                 // it has not begun
	NoDraft                 // it has not begun, or its minutes are signed
	NoCongress              // it is no đại hội, or nobody has come and nothing is decided yet
)

// Kinds lists the kinds of papers, those that are signed at the end of the meeting first.
func Kinds() []Kind {
	return []Kind{
		{Name: "minutes", Build: func(m *meeting.Meeting) []Document { return []Document{Minutes(m)} }},
		{Name: "resolution", Build: Resolution, Lack: NoCongress},
		{Name: "delegates", Build: Delegates, Lack: NoCongress},
		{Name: "log", Build: Logs, Lack: NoPile},
		{Name: "count", Build: Counts, Lack: NoBallot},
		{Name: "ballot", Build: Ballots, Lack: NoTitle, byHand: true},
		{Name: "proposal", Build: Proposal, Lack: NoProposed},
		{Name: "list", Build: AwardList, Lack: NoProposed},
		{Name: "pledge", Build: Pledge, Lack: NoPledge},
		{Name: "follow-ups", Build: FollowUps, Lack: NoDirective},
		{Name: "signin", Build: SignIn, Lack: NoUnits, byHand: true},
		{Name: "register", Build: Register, Lack: NoRegister},
		{Name: "scores", Build: Scores, Lack: NoScores},
		{Name: "programme", Build: Programme, Lack: NoItems, handedOut: true},
		{Name: "runsheet", Build: RunSheet, Lack: NoItems},
		{Name: "tally", Build: TallySheets, Lack: NoTitle, byHand: true},
		{Name: "blank-count", Build: BlankCounts, Lack: NoTitle, byHand: true},
		{Name: "draft", Build: Draft, Lack: NoDraft, Asked: true},
		{Name: "invitation", Build: Invitation, Lack: NoItems, Asked: true, handedOut: true},
		{Name: "name-plates", Build: NamePlates, Lack: NoUnits, Asked: true},
		{Name: "conclusions", Build: Conclusions, Lack: NoDecision, Asked: true},
		{Name: "extract", Build: Extracts, Lack: NoDecision, Asked: true},
		{Name: "news", Build: News, Lack: NotHeld, Asked: true},
		{Name: "reading", Build: Reading, Lack: NotHeld, Asked: true},
	}
}

// ByHand reports whether a kind of paper is one to be filled in by hand while the meeting lasts: once it is over, an empty
// one is of no use.
func ByHand(kind string) bool {
	return slices.ContainsFunc(Kinds(), func(k Kind) bool { return k.Name == kind && k.byHand })
}

// Copies is how many of a kind of paper are printed: of what is handed out one for everybody invited. Ballot papers are in their file as
// often as they are needed.
func Copies(m *meeting.Meeting, kind string) int {
	if slices.ContainsFunc(Kinds(), func(k Kind) bool { return k.Name == kind && k.handedOut }) {
		return max(1, len(m.Units)+len(m.Guests))
	}
	return 1
}
