// Package entrykey declares the keys of the passages that the minutes generate. They are values of
// [thuky/meeting.EntryKey], which events store, so they never change.
//
// The passage about a change of membership has its [thuky/meeting.Passage] as its prefix.
//
// The tests are in meeting/paper/internal/papertest and tui/internal/console.
package entrykey

// The keys of the letterhead, and of the passages above the agenda.
const (
	Superior     = "letterhead/superior"
	Number       = "letterhead/number"
	Letterhead   = "head/letterhead" // the organisation's row; omitting it omits the whole letterhead
	Masthead     = "head/masthead"
	PlaceDate    = "head/place-date"
	Title        = "heading/head"
	Company      = "head/company"
	Held         = "head/held" // the date of an English page
	Opening      = "head/opening"
	StartTime    = "head/time"
	Place        = "head/place"
	Participants = "head/participants"
	Attendance   = "head/attendance"
	Remarks      = "head/remarks" // the remarks on attendance
	Quorum       = "head/quorum"
	Proxies      = "head/proxies"
	Guests       = "head/guests"
	Groups       = "head/groups"
	Chairs       = "head/chairs"
	Handovers    = "head/handovers"
	Secretaries  = "head/secretaries"
	Credentials  = "head/credentials"
	Tellers      = "head/tellers"
	Proceedings  = "head/course" // the heading above the items of Vietnamese minutes
)

// The keys of the passages that occur at most once under the agenda.
const (
	RollCallResult    = "roll-call/result"
	TellerNames       = "tellers/names"
	Register          = "register/totals"
	Scores            = "scores/ranking"
	PledgeCommitments = "pledge/commitments"
	PledgeSigners     = "pledge/signers"
	NotReached        = "other/not-reached"
	AgendaListing     = "listing/agenda"
	PresentListing    = "listing/present"
	ElectedListing    = "listing/elected"
	DecisionsListing  = "listing/decisions"
	ActionsListing    = "listing/actions"
)

// The keys of the passages at the end.
const (
	NextDate    = "end/next-date"
	Attachments = "end/attachments"
	ClosingTime = "end/time"
	Corrections = "end/corrections" // the heading above the corrections
	Signatures  = "end/signatures"
	Recipients  = "end/recipients"
)

// The prefixes of the passages that can occur many times. A slash and an ID, index or name
// follow, as in "vote/r1".
const (
	Heading         = "heading"
	Presenter       = "presenter"
	ClosedSession   = "closed"
	ItemOrder       = "order"
	ItemTimes       = "times"
	Skipped         = "skipped"
	Speech          = "speech"
	RollCall        = "roll-call"
	HeadCount       = "head-count"
	QuorumChange    = "quorum"
	Handover        = "chair"
	Interest        = "interest"
	Motion          = "motion"
	Unvoted         = "unvoted"
	ElectionHeading = "subheading"
	Nominations     = "nominations"
	Ballot          = "ballot"
	Vote            = "vote"
	Postponed       = "postponed"
	Vacancy         = "vacancy"
	Offices         = "offices"
	ChangedResult   = "changed"
	CorrectedCount  = "corrected"
	Correction      = "correction" // of signed minutes
	Decision        = "decision"
	ListedDecision  = "listed"
	Action          = "action"
	Actions         = "actions" // a list of actions
	CarriedAction   = "carried"
	CarriedFrom     = "carried-from"
	Annex           = "annex" // followed by the key of the passage that refers to the annex
)

// All returns every key and prefix in this package.
func All() []string {
	return []string{
		Superior, Number, Letterhead, Masthead, PlaceDate, Title, Company, Held, Opening, StartTime, Place,
		Participants, Attendance, Remarks, Quorum, Proxies, Guests, Groups, Chairs, Handovers, Secretaries,
		Credentials, Tellers, Proceedings,

		RollCallResult, TellerNames, Register, Scores, PledgeCommitments, PledgeSigners, NotReached,
		AgendaListing, PresentListing, ElectedListing, DecisionsListing, ActionsListing,

		NextDate, Attachments, ClosingTime, Corrections, Signatures, Recipients,

		Heading, Presenter, ClosedSession, ItemOrder, ItemTimes, Skipped, Speech, RollCall, HeadCount,
		QuorumChange, Handover, Interest, Motion, Unvoted, ElectionHeading, Nominations, Ballot, Vote, Postponed,
		Vacancy, Offices, ChangedResult, CorrectedCount, Correction, Decision, ListedDecision, Action, Actions,
		CarriedAction, CarriedFrom, Annex,
	}
}
