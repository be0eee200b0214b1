package paper

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// Kind describes one type of document, such as the minutes or a ballot paper. A
// meeting may have several documents of one type.
type Kind struct {
	Name  string                            // identifies the type in commands and settings
	Build func(*meeting.Meeting) []Document // returns the meeting's documents of this type
	Lack  Lack                              // the reason why Build may return nothing
	Asked bool                              // written only if it is requested by name
}

// Lack is the reason why a type of document, such as the minutes or ballot
// papers, cannot be produced for a meeting.
type Lack int

// The reasons why a meeting has no document of some type.
const (
	Nothing         Lack = iota // the document always exists
	NoPile                      // no ballot papers were entered one by one
	NoBallot                    // no secret ballot has ended
	NoElection                  // no election or award is decided by secret ballot
	NoProposed                  // nobody is proposed for an award
	NoPledge                    // the pledge has no text
	NoAction                    // there are no actions to follow up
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
	var kinds []Kind
	for _, r := range table() {
		kinds = append(kinds, r.kind())
	}
	return kinds
}

// KindNamed returns the type of document with the given [Kind.Name], which must be one of [Kinds].
func KindNamed(name string) Kind { return rowNamed(name).kind() }

// AppliesTo reports whether documents of type k are relevant to m, which means
// that m has or plans the business that they report. Such a document may still
// have no content.
func (k Kind) AppliesTo(m *meeting.Meeting) bool {
	plans := func(match func(*meeting.Election) bool) bool {
		return m.Phase() != meeting.Ended && slices.ContainsFunc(m.ElectionsInUse(), match)
	}
	planned := true
	switch k.Lack {
	case NoCongress:
		planned = m.Info.Settings.Congress()
	case NoPile:
		planned = plans(func(e *meeting.Election) bool { return e.Rule.Method == meeting.SecretPapers })
	case NoBallot, NoElection:
		planned = plans(func(e *meeting.Election) bool { return e.Rule.Method.Secret() })
	case NoProposed:
		planned = plans(func(e *meeting.Election) bool {
			return e.IsAward() && !e.GivesEveryCandidateAGrade()
		})
	case NoPledge:
		planned = plansItem(m, meeting.Pledging)
	case NoAction:
		planned = m.Phase() != meeting.Ended && plansItem(m, meeting.Directing)
	case NoScores:
		planned = plansItem(m, meeting.Scores)
	case NoWeights:
		planned = m.IsWeighted()
	case NoClosedSession:
		return hasConfidentialDocuments(m)
	case NoRegister:
		planned = false
	}
	return planned || len(k.Build(m)) > 0
}

// IsNeededBy reports whether the meeting m needs documents of type k. They must
// apply to the meeting, and not be extras that few meetings use. Forms for
// counting by hand are needed only if the tellers report totals instead of
// entering each ballot paper.
func (k Kind) IsNeededBy(m *meeting.Meeting) bool { return !k.isExtraFor(m) && k.AppliesTo(m) }

// isExtraFor reports whether m does without documents of type k, even if it has any.
func (k Kind) isExtraFor(m *meeting.Meeting) bool {
	neededIf := rowNamed(k.Name).neededIf
	return neededIf != nil && !neededIf(m)
}

// SignerChoices returns the options for who signs documents of type k, with the
// default first. It returns nil if they are not signed, or if they always have
// the signers of another document. For example, the list of proposed awards has
// those of the award proposal.
func (k Kind) SignerChoices() []meeting.Signers {
	return slices.Clone(rowNamed(k.Name).signers)
}

// ByHand reports whether the named type of document is a form to fill in by
// hand during the meeting. A blank form is useless once the meeting has closed.
func ByHand(kind string) bool {
	return rowNamed(kind).byHand
}

// Copies returns how many copies to print of the named type of document: one
// for each member and guest if it is a handout, and otherwise one. A file of
// ballot papers already contains as many as are needed.
func Copies(m *meeting.Meeting, kind string) int {
	if rowNamed(kind).handedOut {
		return max(1, len(m.Units)+len(m.Guests))
	}
	return 1
}

// Title returns the name under which screens list the named type of document or [Bundle].
// It returns the zero Text if there is no such type.
func Title(kind string) lang.Text { return cmp.Or(rowNamed(kind).title, bundleRows[kind].title) }

// FileName returns the file name of the named type of document, without an
// extension, or its usual start if a meeting has several such files. It returns
// the zero Text if there is no such type.
func FileName(kind string) lang.Text {
	return lang.Text(cmp.Or(rowNamed(kind).file, bundleRows[kind].file))
}
