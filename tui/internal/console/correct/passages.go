package correct

import (
	"strings"
	"sync"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A fact adds the answers that correct something which a passage of the minutes reports.
type fact func(*answers)

// factsByKind returns the facts of each kind of generated passage, the likeliest first. A kind is the
// start of a [meeting.EntryKey], and the longest one applies. Any other passage reports no fact.
//
// Names, details and reasons can occur in any passage; see [answers.addPassage].
func factsByKind() map[meeting.EntryKey][]fact {
	var (
		subject = (*answers).addSubjectOfKey // the vote, election, item or person whose ID the key has
		times   = (*answers).addDateAndTimes
		quorum  = (*answers).addQuorum
		marks   = (*answers).addAttendance

		members = []fact{
			marks, (*answers).addStaysAtCursor, (*answers).addMissingMember, quorum, (*answers).addCurrentHeads,
			(*answers).addMembers,
		}
		officers = []fact{(*answers).addOfficersInLine, (*answers).addOfficerList, (*answers).addCurrentHeads}
		guests   = []fact{(*answers).addGuests, ordinary(text.GroupsName, attendance.AttendeeGroupsForm)}
		joining  = []fact{entriesOf[meeting.MembershipChanged], subject}
	)

	return map[meeting.EntryKey][]fact{
		// The letterhead and the head.
		entrykey.Superior:   {detail(text.NewSuperior, text.SuperiorField)},
		entrykey.Number:     {(*answers).addNumber, detail(text.NewSymbol, text.SymbolField)},
		entrykey.Letterhead: {detail(text.NewOrganisation, text.OrganisationField)},
		entrykey.PlaceDate:  {times},
		entrykey.Title:      {(*answers).addTitleAnswer, times},
		entrykey.Company:    {(*answers).addCompany},
		entrykey.Held:       {times},
		entrykey.Opening:    {times},
		entrykey.StartTime:  {times},
		entrykey.Place:      {detail(text.NewPlace, text.PlaceField)},

		// People.
		entrykey.Attendance:     members,
		entrykey.Participants:   members,
		entrykey.Remarks:        members,
		entrykey.HeadCount:      members,
		entrykey.PresentListing: members,
		entrykey.RollCall:       members,
		entrykey.Quorum:         {quorum, marks},
		entrykey.QuorumChange:   {quorum, (*answers).addQuorumChanges, marks},
		entrykey.Proxies:        {entriesOf[meeting.HoldingGiven], (*answers).addAllProxies},
		entrykey.Guests:         guests,
		entrykey.Groups:         guests,
		entrykey.Chairs:         officers,
		entrykey.Credentials:    officers,
		entrykey.Secretaries:    officers,
		entrykey.Tellers:        officers,
		entrykey.TellerNames:    officers,
		entrykey.Handovers:      {entriesOf[meeting.ChairTaken], entriesOf[meeting.ChairPassed]},
		entrykey.Handover:       {entriesOf[meeting.ChairTaken], entriesOf[meeting.ChairPassed]},
		entrykey.Interest:       {entriesOf[meeting.InterestDeclared]},

		meeting.EntryKey(meeting.Admitted): joining,
		meeting.EntryKey(meeting.CoOpted):  joining,
		meeting.EntryKey(meeting.Joined):   joining,
		meeting.EntryKey(meeting.Resigned): joining,

		// The agenda.
		entrykey.Heading + "/item": {subject},
		entrykey.Presenter:         {wholeLine(subject)},
		entrykey.ClosedSession:     {subject},
		entrykey.ItemOrder:         {subject},
		entrykey.ItemTimes:         {subject},
		entrykey.Skipped:           {entriesOf[meeting.ItemSkipped], entriesOf[meeting.ItemSetAside], subject},
		entrykey.AgendaListing:     {(*answers).addItems},
		entrykey.NotReached:        {(*answers).addItems},
		entrykey.Speech:            {subject},

		// Votes and elections.
		entrykey.Motion:          {subject},
		entrykey.Ballot:          {subject},
		entrykey.Vote:            {subject},
		entrykey.Unvoted:         {subject},
		entrykey.ChangedResult:   {(*answers).addReasonsInLine, subject},
		entrykey.CorrectedCount:  {(*answers).addReasonsInLine, subject},
		entrykey.ElectionHeading: {subject},
		entrykey.Nominations:     {subject},
		entrykey.Postponed:       {subject},
		entrykey.Vacancy:         {entriesOf[meeting.VacancyNoted], subject},
		entrykey.Offices:         {(*answers).addElections},
		entrykey.Register:        {(*answers).addElections},
		entrykey.ElectedListing:  {(*answers).addVotes},
		entrykey.Scores:          {(*answers).addScores},

		// Decisions and actions.
		entrykey.Decision:          {subject},
		entrykey.ListedDecision:    {subject},
		entrykey.DecisionsListing:  {(*answers).addVotes, entriesOf[meeting.DecisionMade]},
		entrykey.Action:            {subject},
		entrykey.CarriedAction:     {wholeLine(subject)},
		entrykey.Actions:           {(*answers).addActions},
		entrykey.ActionsListing:    {(*answers).addActions},
		entrykey.PledgeCommitments: {(*answers).addActions},
		entrykey.PledgeSigners:     {(*answers).addSigners, (*answers).addPledge},

		// The end.
		entrykey.NextDate:    {wholeLine((*answers).addNextDate)},
		entrykey.Attachments: {ordinary(text.AttachedName, minutes.AttachmentsForm)},
		entrykey.ClosingTime: {(*answers).addClosingTime, times},
		entrykey.Signatures:  {(*answers).addOfficersInLine, ordinary(text.SignersName, setup.SignersForm)},
		entrykey.Recipients:  {detail(text.NewReceivers, text.RecipientsField)},
	}
}

// passageFacts caches [factsByKind], because the footer asks after every key.
var passageFacts = sync.OnceValue(factsByKind)

// HasFacts reports whether the passage of the minutes with the given key prints something that can be
// corrected in the record.
func HasFacts(key meeting.EntryKey) bool { return factsOf(key) != nil }

// factsOf returns the facts of the passage with the given key, or nil if it has none. An annex, and the
// present text below an outdated edit, have the facts of the passage to which they belong.
func factsOf(key meeting.EntryKey) []fact {
	kind := strings.TrimPrefix(strings.TrimPrefix(string(key), meeting.PresentPassagePrefix), entrykey.Annex+"/")
	for end := len(kind); end > 0; end = strings.LastIndex(kind[:end], "/") {
		if facts, ok := passageFacts()[meeting.EntryKey(kind[:end])]; ok {
			return facts
		}
	}
	return nil
}

// detail returns the fact for one field of the meeting's details.
func detail(label lang.Text, field text.FieldID) fact {
	return func(a *answers) { a.addDetail(label, field) }
}

// wholeLine returns f as the fact that leads wherever the cursor is in its line.
func wholeLine(f fact) fact {
	return func(a *answers) { a.holding(func() { f(a) }, a.cursor.line) }
}

// ordinary returns the fact that the form of a command edits until the minutes are signed.
func ordinary(command *text.Command, form func(*ui.Context) dialog.Dialog) fact {
	return func(a *answers) { a.addOrdinary(command.Label, func() dialog.Dialog { return form(a.Context) }) }
}

// entriesOf is the fact for the entries of type B. If the passage's key has the ID that some of them
// mention, it is the fact for only those.
func entriesOf[B meeting.Body](a *answers) {
	isOwn := func(e meeting.Entry) bool { return revise.Is[B](e) && a.isAboutKey(e) }
	if a.draft.First(isOwn) < 0 {
		isOwn = revise.Is[B]
	}
	a.addEntries(isOwn)
}
