// Package due suggests the secretary's next step, which F4 takes. It only reads a meeting.
//
// Its tests are those of package meeting, whose random meetings they need.
package due

import (
	"slices"

	"thuky/meeting"
)

// Duty is a type of next step that the program suggests to the secretary, such
// as naming the chair or opening a vote.
type Duty string

// The next steps that can be suggested, in the order in which they usually
// arise.
const (
	SetUp           Duty = "set-up" // review or enter the details that the meeting type proposes
	NamePlace       Duty = "place"
	NameChair       Duty = "chair"
	NameSecretary   Duty = "secretary"
	NameTellers     Duty = "tellers"
	NameCredentials Duty = "credentials"
	ReplaceTeller   Duty = "teller"
	ReplaceOfficer  Duty = "stand-in" // for a chair or a secretary who is away
	WritePledge     Duty = "pledge-text"
	PlanItem        Duty = "agenda"
	PrintPapers     Duty = "papers"
	BeginItem       Duty = "item"
	MarkAttendance  Duty = "attendance"
	CountHeads      Duty = "head-count"
	MeetQuorum      Duty = "quorum"
	PutMotion       Duty = "motion"
	EndSpeech       Duty = "speech-end"
	InviteSpeaker   Duty = "speech"
	HonourGuest     Duty = "guest"
	QueueSpeaker    Duty = "speaker"
	NoteItem        Duty = "note"
	NoteAction      Duty = "directive"
	AddElection     Duty = "election" // give the seats of the first election that the item offers
	PlaceElection   Duty = "election-item"
	Nominate        Duty = "nominee"
	CloseList       Duty = "list"
	OpenVote        Duty = "vote"
	DeclareElected  Duty = "unopposed"
	IssuePapers     Duty = "papers-out"
	CountVotes      Duty = "count"
	CompareCounts   Duty = "compare"
	DeclareResult   Duty = "result"
	SettleSeats     Duty = "settle"
	NameHeads       Duty = "heads"
	SignPledge      Duty = "pledge"
	MarkAbsent      Duty = "absent"
	CloseMeeting    Duty = "close"
	NameAddressee   Duty = "addressee"
	PrintNotice     Duty = "conclusions"
	PrintMinutes    Duty = "minutes"
	SignMinutes     Duty = "sign"
	HandOver        Duty = "hand-over"
)

// Step is a next step that the program suggests to the secretary. It holds the
// type of step and, if needed, its subject, such as an agenda item or a vote.
type Step struct {
	Duty     Duty
	Item     *meeting.Item
	Election *meeting.Election
	Round    *meeting.Round
	Speech   *meeting.Speech
	Officer  *meeting.Officer
	Motion   *meeting.Submission // a motion submitted for Item
	Topic    meeting.Topic       // set for SetUp
	Another  bool                // asks for further names or motions until there are no more
}

// Prepares reports whether this suggested step supplies a detail that is
// normally entered before the meeting begins.
func (d Step) Prepares() bool {
	preparing := []Duty{SetUp, NamePlace, NameChair, NameSecretary, NameTellers, WritePledge}
	return !d.Another && slices.Contains(preparing, d.Duty)
}

// Leaves reports whether this suggested step ends the agenda item in progress
// or leads to closing the meeting.
func (d Step) Leaves() bool {
	return slices.Contains([]Duty{BeginItem, MarkAbsent, CloseMeeting}, d.Duty)
}

// Steps returns the next steps to suggest to the secretary, the most urgent
// first. A user who skips a step is offered the next. The result is never
// empty. The parameter "unreviewed" lists the set-up topics of a new meeting,
// such as its agenda, that the user has not looked at yet.
func Steps(m *meeting.Meeting, unreviewed ...meeting.Topic) (steps []Step) {
	all := slices.Concat(
		preparationSteps(m, unreviewed),
		tellerReplacementSteps(m),
		currentSpeechSteps(m),
		openVoteSteps(m),
		attendanceSteps(m),
		absentOfficerSteps(m),
		runningItemSteps(m),
		nominationSteps(m),
		votingSteps(m),
		headsAndPledgeSteps(m, false),
		leftOverSteps(m),
		headsAndPledgeSteps(m, atEndOfAgenda(m)),
		movingOnSteps(m),
		afterMeetingSteps(m),
	)
	for _, d := range all {
		if !slices.Contains(steps, d) {
			steps = append(steps, d)
		}
	}
	return steps
}

// stepList collects suggested steps, the most urgent first.
type stepList []Step

// addIf appends d to the list if isDue is true.
func (l *stepList) addIf(isDue bool, d Step) {
	if isDue {
		*l = append(*l, d)
	}
}

// isItemTypeDue reports whether it is time for business of the given
// type. That is so while an agenda item of such a type is in progress. If the
// agenda has such an item, it is so again at the end of the agenda, so that
// unfinished business is suggested before the meeting closes.
func isItemTypeDue(m *meeting.Meeting, itemType meeting.ItemType) bool {
	return m.IsItemTypeRunning(itemType) || (atEndOfAgenda(m) && hasUnskippedItemOfType(m, itemType))
}

// atEndOfAgenda reports whether the meeting is running and no item is still
// waiting to begin.
func atEndOfAgenda(m *meeting.Meeting) bool {
	return m.Phase() == meeting.Running && m.NextItem() == nil
}

// hasUnskippedItemOfType reports whether the agenda has an item of the given
// type that was not skipped.
func hasUnskippedItemOfType(m *meeting.Meeting, itemType meeting.ItemType) bool {
	return slices.ContainsFunc(m.Items, func(it *meeting.Item) bool { return m.ItemHas(it, itemType) && !it.Skipped })
}

// movingOnSteps returns the steps that begin the next agenda item or lead to
// closing the meeting.
func movingOnSteps(m *meeting.Meeting) (steps stepList) {
	next := m.NextItem()
	rollCallEnds := atEndOfAgenda(m) && m.Present() > 0 && !m.HeadCount().ReplacesRollCall()
	steps.addIf(m.Phase() != meeting.Ended && next != nil, Step{Duty: BeginItem, Item: next})
	steps.addIf(rollCallEnds && len(m.UnaccountedMembers()) > 0, Step{Duty: MarkAbsent})
	steps.addIf(m.Phase() == meeting.Running, Step{Duty: CloseMeeting})
	return steps
}

// afterMeetingSteps returns the steps that follow the close of the meeting.
func afterMeetingSteps(m *meeting.Meeting) (steps stepList) {
	steps.addIf(m.Finishing() && m.IssuesNotice() && hasConclusions(m), Step{Duty: PrintNotice})
	steps.addIf(m.Finishing() && m.LacksProposalAddressee(), Step{Duty: NameAddressee})
	steps.addIf(m.Finishing(), Step{Duty: PrintMinutes})
	steps.addIf(m.Finishing(), Step{Duty: SignMinutes})
	steps.addIf(m.Phase() == meeting.Ended && !m.Finishing(), Step{Duty: HandOver})
	return steps
}

// hasConclusions reports whether there is anything to put in the notice that
// announces the meeting's conclusions.
func hasConclusions(m *meeting.Meeting) bool {
	return slices.ContainsFunc(m.Decisions, func(d *meeting.Decision) bool {
		return d.Struck == "" && !m.Procedural(d)
	}) ||
		slices.ContainsFunc(m.Actions, func(a *meeting.Action) bool { return a.Own() || !a.Done }) ||
		slices.ContainsFunc(m.Items, func(it *meeting.Item) bool {
			return it.Type == meeting.Directing && m.HasTypedText(it)
		})
}

// preparationSteps returns the steps that prepare the meeting. Some can still be
// taken until the minutes are signed. unreviewed lists the set-up topics that
// the user has not looked at yet.
func preparationSteps(m *meeting.Meeting, unreviewed []meeting.Topic) (steps stepList) {
	review := func(topic meeting.Topic, done bool) {
		steps.addIf(isPlanned(m) && slices.Contains(unreviewed, topic) && !done, Step{Duty: SetUp, Topic: topic})
	}
	review(meeting.AskMembers, len(m.Units) > 0 || m.HeadCount().ReplacesRollCall())
	steps.addIf(canEnterDetails(m) && m.Info.Place == "", Step{Duty: NamePlace})
	steps.addIf(canEnterDetails(m) && len(m.With(meeting.Chair)) == 0, Step{Duty: NameChair})
	steps.addIf(canEnterDetails(m) && len(m.With(meeting.Secretary)) == 0, Step{Duty: NameSecretary})
	steps.addIf(awaitsPledgeText(m), Step{Duty: WritePledge})
	steps = append(steps, tellerNamingSteps(m)...)
	review(meeting.AskPeople, len(m.Guests) > 0 || !m.ExpectsGuests())
	review(meeting.AskAgenda, false)
	review(meeting.AskBallots, false)
	review(meeting.AskPapers, false)
	steps.addIf(isPlanned(m) && m.NextItem() == nil, Step{Duty: PlanItem})
	// Printing is not recorded, so a user who has printed skips this step.
	steps.addIf(isPlanned(m) && m.NextItem() != nil && !m.IsEnteredAfterMeeting(), Step{Duty: PrintPapers})
	return steps
}

// canEnterDetails reports whether it is a suitable time to ask for general
// details for the minutes: before the meeting, or between its close and the
// signing. A meeting without an agenda asks nothing beforehand.
func canEnterDetails(m *meeting.Meeting) bool {
	return (isPlanned(m) && !m.HasOpenAgenda()) || m.Finishing()
}

// awaitsPledgeText reports whether the agenda has a pledge whose text should be
// entered now.
func awaitsPledgeText(m *meeting.Meeting) bool {
	planned := canEnterDetails(m) && hasUnskippedItemOfType(m, meeting.Pledging)
	return m.Info.Pledge == "" && (planned || isItemTypeDue(m, meeting.Pledging))
}

// tellerNamingSteps returns the steps that name the tellers. They are due under
// the agenda item for tellers. If there is none but the rules need them, they are due before
// the meeting.
func tellerNamingSteps(m *meeting.Meeting) (steps stepList) {
	namedInAdvance := isPlanned(m) && !hasUnskippedItemOfType(m, meeting.Tellers) && m.NeedsTellers()
	if !namedInAdvance && !m.IsItemTypeRunning(meeting.Tellers) {
		return nil
	}
	steps.addIf(m.LacksTellers(), Step{Duty: NameTellers})
	steps.addIf(tellerJustNamed(m) != nil, Step{Duty: NameTellers, Officer: tellerJustNamed(m), Another: true})
	return steps
}

// tellerReplacementSteps returns the steps that replace a teller who is absent
// or is a candidate.
func tellerReplacementSteps(m *meeting.Meeting) (steps stepList) {
	absent := absentTeller(m)
	steps.addIf(absent != nil && m.IsItemTypeRunning(meeting.Tellers), Step{Duty: ReplaceTeller, Officer: absent})
	candidate, election := m.TellerWhoIsCandidate()
	steps.addIf(candidate != nil && m.IsItemTypeRunning(meeting.Tellers, meeting.Balloting),
		Step{Duty: ReplaceTeller, Officer: candidate, Election: election})
	return steps
}

// tellerJustNamed returns the teller (a person who counts votes) whom the last
// event appointed, or nil if that event did something else. The user may want
// to appoint more tellers next.
func tellerJustNamed(m *meeting.Meeting) *meeting.Officer {
	if n := len(m.Officers); n > 0 && lastEventKindExceptEdits(m) == (meeting.OfficerAdded{}).Kind() {
		if o := m.Officers[n-1]; o.Role == meeting.HeadTeller || o.Role == meeting.Teller {
			return &o
		}
	}
	return nil
}

// lastEventKindExceptEdits returns the type of the last event that is not an
// edit of the minutes.
func lastEventKindExceptEdits(m *meeting.Meeting) string {
	for _, s := range slices.Backward(m.Trail()) {
		if _, isEdit := s.Body.(meeting.MinutesEdited); !isEdit {
			return s.Event.Kind
		}
	}
	return ""
}

// absentTeller returns a teller who is marked as absent or excused, or nil if
// there is none.
func absentTeller(m *meeting.Meeting) *meeting.Officer {
	for _, o := range m.With(meeting.HeadTeller, meeting.Teller) {
		if m.IsOfficerAway(o) {
			return &o
		}
	}
	return nil
}

// currentSpeechSteps returns the steps for the speech in progress, if there is one.
func currentSpeechSteps(m *meeting.Meeting) (steps stepList) {
	speech := m.Speaking()
	if speech == nil {
		return nil
	}
	// Suggest this while the room view still shows the speaker.
	steps.addIf(awaitsAction(m), Step{Duty: NoteAction, Item: m.RunningItem()})
	return append(steps, Step{Duty: EndSpeech, Speech: speech})
}

// attendanceSteps returns the steps that record who is present.
func attendanceSteps(m *meeting.Meeting) (steps stepList) {
	steps.addIf(m.NeedsHeadCount(), Step{Duty: CountHeads})
	steps.addIf(isTakingAttendance(m), Step{Duty: MarkAttendance})
	return steps
}

// runningItemSteps returns the steps that record the speakers and speeches of the
// running agenda item.
func runningItemSteps(m *meeting.Meeting) (steps stepList) {
	running, floorIsFree := m.RunningItem(), m.Speaking() == nil
	queued := slices.IndexFunc(m.Speeches, func(s *meeting.Speech) bool { return s.State() == meeting.SpeechQueuedUp })
	awaitsGuest := running != nil && !m.HasSpeech(running) && len(m.GuestsFor(running)) > 0
	if queued >= 0 && m.Phase() == meeting.Running && floorIsFree {
		steps = append(steps, Step{Duty: InviteSpeaker, Speech: m.Speeches[queued]})
	}
	steps.addIf(awaitsGuest && floorIsFree, Step{Duty: HonourGuest, Item: running})
	steps.addIf(awaitsFirstSpeaker(m, running), Step{Duty: QueueSpeaker, Item: running})
	if m.IsItemTypeRunning(meeting.LastTime) {
		steps.addIf(m.Quorum().WasFoundLacking(), Step{Duty: MeetQuorum, Item: running})
		steps.addIf(!m.HasDecisionOrText(running), Step{Duty: NoteItem, Item: running})
	}
	steps.addIf(awaitsAction(m) && floorIsFree, Step{Duty: NoteAction, Item: running})
	return steps
}

// headsAndPledgeSteps returns the steps that name next year's leaders and sign
// the pledge. Unless isLastChance is true, they must belong to the running item.
func headsAndPledgeSteps(m *meeting.Meeting, isLastChance bool) (steps stepList) {
	timeToName := m.IsItemTypeRunning(meeting.NewHeads) || (isLastChance && hasUnskippedItemOfType(m, meeting.NewHeads))
	wasSkipped := m.HasItemOfType(meeting.Pledging) && !hasUnskippedItemOfType(m, meeting.Pledging)
	// Once a signature is recorded, the missing ones wait for the last chance.
	timeToSign := (m.IsItemTypeRunning(meeting.Pledging) && m.Signed() == 0) || (isLastChance && !wasSkipped)
	// The words may be only on paper.
	hasPledge := m.Info.Pledge != "" || (m.IsItemTypeRunning(meeting.Pledging) && m.Signed() == 0)
	steps.addIf(timeToName && m.Heads == nil && !m.ElectsHead(), Step{Duty: NameHeads})
	steps.addIf(timeToSign && hasPledge && len(m.Unsigned()) > 0, Step{Duty: SignPledge})
	return steps
}

// isTakingAttendance reports whether attendance is still being taken. The
// meeting must be in progress, and some members must still be expected in
// person. In addition, either the first roll call has not ended or nobody has
// come. A meeting without an agenda has no roll call, so only the latter counts.
func isTakingAttendance(m *meeting.Meeting) bool {
	if m.Phase() != meeting.Running || m.HeadCount().ReplacesRollCall() {
		return false
	}
	inRollCall := !m.HasOpenAgenda() && m.RollCalled().IsZero()
	return (m.Came() == 0 || inRollCall) && len(m.ExpectedMembers()) > 0
}

// awaitsFirstSpeaker reports whether the running item, which may be nil, is a
// discussion that needs speakers and has no speech, motion or text yet.
func awaitsFirstSpeaker(m *meeting.Meeting, running *meeting.Item) bool {
	if !m.IsItemTypeRunning(meeting.Discussion) || !m.ExpectsSpeakers() {
		return false
	}
	return !m.HasSpeech(running) && len(running.Submissions) == 0 && !m.HasTypedText(running)
}

// awaitsAction reports whether the running item is for a leader's instructions,
// and either needs a first action from a form or has prepared ones waiting.
func awaitsAction(m *meeting.Meeting) bool {
	if !m.IsItemTypeRunning(meeting.Directing) {
		return false
	}
	it := m.RunningItem()
	return len(m.Ceremony.Directions) > 0 || (!m.TakesDirections(it) && !hasAssignedAction(m, it))
}

// hasAssignedAction reports whether an action (work for someone to do) was
// assigned during the agenda item.
func hasAssignedAction(m *meeting.Meeting, it *meeting.Item) bool {
	return slices.ContainsFunc(m.Actions, func(a *meeting.Action) bool { return a.Item == it.ID })
}

// nominationSteps returns the steps for the nominations that precede every vote of the
// running item: those that it lists, and those for a combined ballot paper.
func nominationSteps(m *meeting.Meeting) (steps stepList) {
	for _, b := range m.RunningBusiness(meeting.Nomination) {
		steps = append(steps, stepsToNominate(m, b)...)
	}
	for _, b := range m.DueVotes() {
		if e := m.Election(b.Election); e != nil && m.UsesCombinedPaper(e) {
			steps = append(steps, stepsToNominate(m, b)...)
		}
	}
	return steps
}

// stepsToNominate returns the steps that take and close the nominations for the election of
// b. If that election is only offered, a single step adds it.
func stepsToNominate(m *meeting.Meeting, b meeting.PlanRow) (steps stepList) {
	e := m.Election(b.Election)
	switch {
	case e == nil:
		return stepList{{Duty: AddElection, Item: m.Item(b.Item)}}
	case e.Closed || e.From != "" || m.IsPostponedOrSkipped(e):
		return nil
	}
	named := m.HasListToClose(e)
	steps.addIf(b.Item != "" || wasReopened(e) || m.IsAddedToPage(e), Step{Duty: Nominate, Election: e, Another: named})
	steps.addIf(named, Step{Duty: CloseList, Election: e})
	return steps
}

// wasReopened reports whether the nominations for e have ever been reopened.
func wasReopened(e *meeting.Election) bool {
	return slices.ContainsFunc(e.ListChanges, func(change meeting.ListChange) bool {
		_, reopened := change.Body.(meeting.NominationsReopened)
		return reopened
	})
}

// electionSteps returns the steps of the elections and awards whose turn has come. One
// election ends before the next begins.
func electionSteps(m *meeting.Meeting) (steps stepList) {
	for _, b := range m.DueVotes() {
		steps = append(steps, stepsToElect(m, b)...)
	}
	return steps
}

// stepsToElect returns the remaining steps of the vote b, from its nominations to its seats.
// A secret ballot that lacks its tellers is preceded by the step that names them.
func stepsToElect(m *meeting.Meeting, b meeting.PlanRow) stepList {
	steps, e := stepsToNominate(m, b), m.Election(b.Election)
	if e == nil || m.IsPostponedOrSkipped(e) || !m.IsReadyToDecide(e) {
		return steps
	}
	switch last := m.LastRound(e); {
	case last != nil && last.ChosenForNext != nil && len(m.NextChoices(e).Methods) > 0: // a further round follows
	case last != nil && !last.Renominates():
		return append(steps, Step{Duty: SettleSeats, Election: e, Round: last})
	case m.CanDeclareUnopposed(e) && m.SheetOf(e) == nil:
		return append(steps, Step{Duty: DeclareElected, Election: e})
	}
	steps.addIf(e.Rule.Method.Secret() && m.AwaitsTellers(), Step{Duty: NameTellers, Election: e})
	return append(steps, Step{Duty: OpenVote, Election: e})
}

// openVoteSteps returns the next step of each open vote. The latest vote comes
// first, because it interrupts the others.
func openVoteSteps(m *meeting.Meeting) (steps stepList) {
	for _, r := range slices.Backward(m.Piles()) {
		step := nextRequiredStep(r)
		steps.addIf(step != DeclareResult || !m.IsAnnouncedLater(r), Step{Duty: step, Round: m.Round(r.ID)})
	}
	return steps
}

// nextRequiredStep returns what the secretary must do next in the open vote r.
func nextRequiredStep(r *meeting.Round) Duty {
	switch {
	case r.Reopened != nil: // it had been declared, even if some entries are missing
		return DeclareResult
	case r.Method.Secret() && (r.Issued == nil || *r.Issued == 0):
		return IssuePapers
	case len(r.Differences()) > 0:
		return CompareCounts
	case r.AwaitsEntries():
		return CountVotes
	}
	return DeclareResult
}

// votingSteps returns the steps that put motions and elections to the vote.
func votingSteps(m *meeting.Meeting) (steps stepList) {
	running := m.RunningItem()
	votes := slices.Concat(voidedMotionSteps(m), motionSteps(m, running), electionSteps(m))
	steps.addIf(m.LacksCredentialsPanel(running), Step{Duty: NameCredentials})
	return append(steps, unlessInquorate(m, votes)...)
}

// unlessInquorate returns steps if the meeting may vote. Without a quorum, only nominations
// remain, and a single step that deals with the quorum replaces the votes.
func unlessInquorate(m *meeting.Meeting, steps stepList) stepList {
	if len(steps) == 0 || !m.Quorum().IsKnownNotMet() {
		return steps
	}
	possible := slices.DeleteFunc(slices.Clone(steps), func(d Step) bool {
		return d.Duty != Nominate && d.Duty != CloseList
	})
	// Unmarked members may be absent.
	attendanceStarted := m.Counted(meeting.Unmarked) < len(m.Units) || len(m.HeadCounts) > 0
	possible.addIf(len(possible) < len(steps) && attendanceStarted, Step{Duty: MeetQuorum, Item: m.RunningItem()})
	return possible
}

// voidedMotionSteps returns the steps that put a motion again after its result
// was declared void.
func voidedMotionSteps(m *meeting.Meeting) (steps stepList) {
	for _, r := range m.VoidedMotions() {
		steps = append(steps, Step{Duty: PutMotion, Item: m.Item(r.Item), Round: r})
	}
	return steps
}

// motionSteps returns the steps that put the submitted motions whose turn has
// come, and then the next row of the running item. running may be nil.
func motionSteps(m *meeting.Meeting, running *meeting.Item) (steps stepList) {
	for _, it := range m.Items {
		if len(it.Submissions) == 0 || len(it.Spans) == 0 || it.Skipped {
			continue
		}
		if m.Phase() == meeting.Running && (it == m.CurrentItem() || atEndOfAgenda(m)) {
			for _, s := range m.Waiting(it) {
				steps = append(steps, Step{Duty: PutMotion, Item: it, Motion: s})
			}
		}
	}
	if needsMotion(m, running) {
		steps = append(steps, Step{Duty: PutMotion, Item: running, Another: m.AwaitsFurtherMotions(running)})
	}
	return steps
}

// needsMotion reports whether the item, which may be nil, has a motion to put.
func needsMotion(m *meeting.Meeting, it *meeting.Item) bool { return len(m.WaitingMotions(it)) > 0 }

// leftOverSteps returns the steps of the unfinished elections, once
// the meeting is about to close. An election without an item needs one first.
func leftOverSteps(m *meeting.Meeting) (all stepList) {
	for _, vote := range m.LeftOverVotes() {
		steps := stepsToElect(m, vote)
		if len(steps) > 0 && m.StoresPlan() && slices.Contains(m.Unplaced(), vote) {
			steps = stepList{{Duty: PlaceElection, Election: m.Election(vote.Election)}}
		}
		all = append(all, steps...)
	}
	return unlessInquorate(m, all)
}

// ItemToResume returns the agenda item that must begin again before the suggested step d, so
// that the minutes report an unfinished election under its own item. It returns nil if d can
// be taken under the current item.
func ItemToResume(m *meeting.Meeting, d Step) *meeting.Item {
	concernsElection := d.Election != nil || d.Duty == AddElection
	if !concernsElection || !slices.Contains(leftOverSteps(m), d) {
		return nil
	}
	it := d.Item
	if d.Election != nil {
		it = itemOfVote(m, d.Election)
	}
	if it == nil || it == m.CurrentItem() || it.Skipped || m.IsOmittedFromMinutes(it) {
		return nil
	}
	return it
}

func isPlanned(m *meeting.Meeting) bool { return m.Phase() == meeting.Planned }

// absentOfficerSteps returns the steps that name somebody in place of a chair or a secretary
// who is away.
func absentOfficerSteps(m *meeting.Meeting) (steps stepList) {
	if m.Phase() != meeting.Running && !m.Finishing() {
		return nil
	}
	for _, o := range m.With(meeting.Chair, meeting.Secretary) {
		steps.addIf(m.IsOfficerAway(o), Step{Duty: ReplaceOfficer, Officer: &o})
	}
	return steps
}

// itemOfVote returns the item under which the plan has the vote on e, or nil if there is none.
func itemOfVote(m *meeting.Meeting, e *meeting.Election) *meeting.Item {
	for _, row := range m.Plan() {
		if row.Type == meeting.Balloting && row.Election == e.ID {
			return m.Item(row.Item)
		}
	}
	return nil
}
