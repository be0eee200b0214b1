package paper

import (
	"slices"

	"thuky/meeting"
)

// Kind describes one type of document, such as the minutes or a ballot paper. A
// meeting may have several documents of one type.
type Kind struct {
	Name  string                            // identifies the type in commands and settings
	Build func(*meeting.Meeting) []Document // returns the meeting's documents of this type
	Lack  Lack                              // the reason why Build may return nothing
	Asked bool                              // written only if it is requested by name

	byHand    bool // filled in by hand; see ByHand
	handedOut bool // printed for everyone invited; see Copies
}

// Lack is the reason why a type of document, such as the minutes or ballot
// papers, cannot be produced for a meeting.
type Lack int

// The reasons why a meeting has no document of some type.
const (
	Nothing         Lack = iota // the document always exists
	NoPile                      // no ballot papers were entered one by one
	NoBallot                    // no secret ballot has ended
	NoTitle                     // no election or award is decided by secret ballot
	NoProposed                  // nobody is proposed for an award
	NoPledge                    // the pledge has no text
	NoDirective                 // there are no actions to follow up
	NoUnits                     // there are no members
	NoRegister                  // nobody has registered for an award
	NoItems                     // there is no agenda
	NoScores                    // nobody has a score
	NoDecision                  // nothing was decided
	NotHeld                     // the meeting has not begun
	NoDraft                     // the meeting has not begun, or its minutes are signed
	NoCongress                  // the meeting is not a congress, or it has no attendance or decisions yet
	NoClosedSession             // no agenda item is confidential
	NoWeights                   // votes are not weighted, or the list gives none
)

// Kinds returns every type of document. Those that are signed at the end of the
// meeting come first. All but [ConfidentialKind] are built from
// [meeting.Meeting.Public].
func Kinds() []Kind {
	public := makeDocumentsOmitConfidential([]Kind{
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
		{Name: "registration", Build: RegistrationList, Lack: NoWeights},
		{Name: "cards", Build: VotingCards, Lack: NoWeights, byHand: true},
		{Name: "register", Build: Register, Lack: NoRegister},
		{Name: "scores", Build: Scores, Lack: NoScores},
		{Name: "programme", Build: Programme, Lack: NoItems, handedOut: true},
		{Name: "runsheet", Build: RunSheet, Lack: NoItems},
		{Name: "tally", Build: TallySheets, Lack: NoTitle, byHand: true},
		{Name: "blank-count", Build: BlankCounts, Lack: NoTitle, byHand: true},
		{Name: "draft", Build: Draft, Lack: NoDraft, Asked: true},
		{Name: "invitation", Build: Invitation, Lack: NoItems, Asked: true, handedOut: true},
		{Name: "proxy", Build: ProxyForm, Lack: NoWeights, Asked: true, byHand: true, handedOut: true},
		{Name: "name-plates", Build: NamePlates, Lack: NoUnits, Asked: true},
		{Name: "conclusions", Build: Conclusions, Lack: NoDecision, Asked: true},
		{Name: "extract", Build: Extracts, Lack: NoDecision, Asked: true},
		{Name: "news", Build: News, Lack: NotHeld, Asked: true},
		{Name: "full-record", Build: UnabridgedMinutes, Lack: NotHeld, Asked: true},
		{Name: "reading", Build: Reading, Lack: NotHeld, Asked: true},
	})
	return append(public,
		Kind{Name: ConfidentialKind, Build: ConfidentialDocuments, Lack: NoClosedSession, Asked: true})
}

// AppliesTo reports whether documents of type k are relevant to m, which means
// that m has or plans the business that they report. Such a document may still
// have no content.
func (k Kind) AppliesTo(m *meeting.Meeting) bool {
	hasItem := func(part meeting.Part) bool {
		return slices.ContainsFunc(m.Items, func(it *meeting.Item) bool { return it.Part == part && !it.Skipped })
	}
	plans := func(match func(*meeting.Title) bool) bool {
		return m.Phase() != meeting.Ended && slices.ContainsFunc(m.Titles, match)
	}
	planned := true
	switch k.Lack {
	case NoCongress:
		planned = m.Info.Form.Congress()
	case NoPile:
		planned = plans(func(t *meeting.Title) bool { return t.Rule.Method == meeting.SecretPapers })
	case NoBallot, NoTitle:
		planned = plans(func(t *meeting.Title) bool { return t.Rule.Method.Secret() })
	case NoProposed:
		planned = plans(func(t *meeting.Title) bool {
			return t.Office == meeting.Award && !t.GivesEveryCandidateAGrade()
		})
	case NoPledge:
		planned = hasItem(meeting.Pledging)
	case NoDirective:
		planned = m.Phase() != meeting.Ended && hasItem(meeting.Directing)
	case NoScores:
		planned = hasItem(meeting.Scores)
	case NoWeights:
		planned = m.IsWeighted()
	case NoRegister, NoClosedSession:
		planned = false
	}
	return planned || len(k.Build(m)) > 0
}

// IsNeededBy reports whether the meeting m needs documents of type k. They must
// apply to the meeting, and not be extras that few meetings use. Forms for
// counting by hand are needed only if the tellers report totals instead of
// entering each ballot paper.
func (k Kind) IsNeededBy(m *meeting.Meeting) bool {
	switch k.Name {
	case "log", "name-plates", "extract", "news", "reading":
		return false
	case "signin": // the registration list replaces it
		return !m.IsWeighted() && k.AppliesTo(m)
	case "tally", "blank-count":
		return slices.ContainsFunc(m.Titles, func(t *meeting.Title) bool {
			return t.Rule.Method == meeting.SecretTotals
		})
	}
	return k.AppliesTo(m)
}

// SignerChoices returns the options for who signs documents of type k, with the
// default first. It returns nil if they are not signed, or if they always have
// the signers of another document. For example, the list of proposed awards has
// those of the award proposal.
func (k Kind) SignerChoices() []meeting.Signers {
	switch k.Name {
	case "count":
		return []meeting.Signers{
			meeting.UsualSigners, meeting.ListedSign, meeting.HeadTellerSigns, meeting.HeadTellerAndChairSign,
		}
	case "minutes": // a meeting that only holds a ballot may have no separate tellers' report
		return slices.DeleteFunc(meeting.SignerChoices(), func(s meeting.Signers) bool {
			return s == meeting.HeadTellerSigns
		})
	case "resolution", "delegates", "proposal", "pledge", "follow-ups", "signin", "register", "scores",
		"invitation", "conclusions", "extract":
		return []meeting.Signers{
			meeting.UsualSigners, meeting.ListedSign, meeting.ChairSigns, meeting.SecretarySigns, meeting.HeadSigns,
			meeting.SecretaryAndChairSign, meeting.AllMembersSign,
		}
	}
	return nil
}

// ByHand reports whether the named type of document is a form to fill in by
// hand during the meeting. A blank form is useless once the meeting has closed.
func ByHand(kind string) bool {
	return slices.ContainsFunc(Kinds(), func(k Kind) bool { return k.Name == kind && k.byHand })
}

// Copies returns how many copies to print of the named type of document: one
// for each member and guest if it is a handout, and otherwise one. A file of
// ballot papers already contains as many as are needed.
func Copies(m *meeting.Meeting, kind string) int {
	if slices.ContainsFunc(Kinds(), func(k Kind) bool { return k.Name == kind && k.handedOut }) {
		return max(1, len(m.Units)+len(m.Guests))
	}
	return 1
}

// makeDocumentsOmitConfidential changes each of documentTypes, in place, so that
// its documents omit the content of confidential agenda items. See
// [meeting.Meeting.Public].
func makeDocumentsOmitConfidential(documentTypes []Kind) []Kind {
	for i, k := range documentTypes {
		documentTypes[i].Build = func(m *meeting.Meeting) []Document { return k.Build(m.Public()) }
	}
	return documentTypes
}
