package meeting_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
)

// A class says what the next meeting does with a fact. See [meeting.Inheritance.Copy].
type class string

const (
	standing   class = "standing"   // it has the fact
	unfinished class = "unfinished" // it has the fact until that is dealt with
	likely     class = "likely"     // it proposes the fact
	ofOneDay   class = "of one day" // it never has the fact
)

// eventClasses lists each type of event under the most lasting class of fact that it can record.
var eventClasses = map[class]string{
	standing: `created info-changed phrases-set house-style-set defaults-marked minutes-style-set minutes-edited
		letterhead-amended phrases-amended unit-added unit-changed unit-removed roster-taken membership-changed
		member-unlisted participation-set groups-set attendance-counted quorum-basis-set votes-weighted
		motion-rule-set method-chosen criteria-set heads-announced cluster-heads-named confidentiality-set
		officer-added officer-changed officer-moved officer-removed`,
	unfinished: `directive-given directive-changed directive-done directive-struck task-given follow-ups-carried
		mentions-carried carried-revised action-ticked pledge-given item-set-aside item-skipped item-noted
		elections-postponed postponement-removed vacancy-noted motion-left motion-submitted`,
	likely: `agenda-planned agenda-left-open item-inserted item-changed item-moved item-removed outline-set
		programme-set business-placed consent-planned title-added title-changed title-removed proposed-elections-removed
		verb-chosen classified seats-changed guest-added guest-changed guest-moved guest-removed next-date-set`,
	ofOneDay: `adjourned amended amendment-noted answer-given candidate-withdrew card-voted casting-vote-allowed
		casting-vote-given ceremony-prepared chair-passed chair-taken change-explained consensus-asked count-reopened
		decision-changed decision-made decision-struck difference-settled events-joined holder-marked
		holding-given holding-withdrawn interest-declared interested-counted item-begun item-finished
		levels-decided lot-drawn majority-changed majority-chosen
		minutes-signed motion-corrected motion-divided motion-ended
		motion-reworded movers-corrected next-round-chosen nominated nominated-all nominations-closed
		nominations-reopened nominee-changed nominee-position-set nominee-removed nominee-ruled nominee-seconder-set
		nominees-grouped nominees-ordered
		paper-handed paper-mended paper-recounted paper-sealed papers-issued pledge-signed
		pledge-struck poll-cards-updated poll-demanded poll-totalled quorum-total-set recount-begun recount-ended redone
		registered registration-removed registration-ruled rest-calculated result-stated retimed
		reversal-moved revised round-declared round-opened round-settled round-voided scores-entered
		seat-declined seconding-noted signed-copy-kept signed-text-stored speech-added speech-begun
		file-attached attachment-changed attachment-moved attachment-removed
		address-marked award-motion-marked name-doubted name-line-answered paragraphs-answered pledge-witness-named
		speech-changed speech-ended speech-moved speech-noted speech-paused speech-queued speech-withdrawn
		stay-corrected substitute-named time-given totals-chosen totals-entered undone units-marked
		unopposed-declared vote-cast winners-dropped written-up`,
}

// fieldClasses lists the fields of Info and HouseStyle. The names in Addressee, Receiver and
// SignerLists are of one day.
var fieldClasses = map[class]string{
	standing: `Organisation City Superior Agency Symbol Receiver Addressee Proposal Authority Signatory
		Quorum Head Deputy
		Locale Settings Council Submitter Address Masthead DatedMinutes MastheadText Signers SignerLists LegalBasis
		Decider Company PageHeader PageFooter Terms`,
	likely:   `Title Year SchoolYear Place Start Pledge`,
	ofOneDay: `Number ProposalNumber ProposalDate Signer Notice Attached Conclusions`,
}

func wantOneClassEach(t *testing.T, table map[class]string, names []string) {
	t.Helper()
	listed := map[string]int{}
	for _, words := range table {
		for name := range strings.FieldsSeq(words) {
			listed[name]++
			if !slices.Contains(names, name) {
				t.Errorf("%s has a class, but does not exist", name)
			}
		}
	}

	for _, name := range slices.Compact(names) {
		if listed[name] != 1 {
			t.Errorf("%s has %d classes; decide what the next meeting does with it", name, listed[name])
		}
	}
}

func TestCopy_ClassifiesEveryEvent(t *testing.T) {
	var names []string
	for _, kind := range meeting.Kinds() {
		name, _, _ := strings.Cut(kind, "/")
		names = append(names, name)
	}
	wantOneClassEach(t, eventClasses, names)
}

// details holds the fields that fieldClasses lists.
type details struct {
	meeting.Info
	meeting.HouseStyle
}

func TestCopy_ClassifiesEveryField(t *testing.T) {
	var names []string
	for _, fields := range []reflect.Type{reflect.TypeFor[meeting.Info](), reflect.TypeFor[meeting.HouseStyle]()} {
		for _, field := range reflect.VisibleFields(fields) {
			if !field.Anonymous {
				names = append(names, field.Name)
			}
		}
	}
	wantOneClassEach(t, fieldClasses, names)
}

func TestCopy_TreatsEachFieldByItsClass(t *testing.T) {
	last := heldBoard(t, 0)
	was := reflect.ValueOf(details{last.Info, last.HouseStyle})
	for route, next := range nextByEveryRoute(t, last) {
		now := reflect.ValueOf(details{next.Info, next.HouseStyle})
		for field := range strings.FieldsSeq(fieldClasses[standing]) {
			old, kept := was.FieldByName(field), now.FieldByName(field)
			if old.IsZero() || !reflect.DeepEqual(old.Interface(), kept.Interface()) {
				t.Errorf("%s: %s was %v, and is %v", route, field, old, kept)
			}
		}
		for field := range strings.FieldsSeq(fieldClasses[ofOneDay]) {
			if old, kept := was.FieldByName(field), now.FieldByName(field); old.IsZero() || !kept.IsZero() {
				t.Errorf("%s: %s was %v, and is %v", route, field, old, kept)
			}
		}
	}
}

var boardStart = time.Date(2026, time.December, 8, 19, 0, 0, 0, time.UTC)

func idsWithPrefix(prefix string) func() meeting.ID {
	n := 0
	return func() meeting.ID { n++; return meeting.ID(fmt.Sprint(prefix, n)) }
}

func recordMeeting(t *testing.T, bodies ...meeting.Body) *meeting.Meeting {
	t.Helper()
	m := &meeting.Meeting{}
	recordIn(t, m, bodies...)
	return m
}

func recordIn(t *testing.T, m *meeting.Meeting, bodies ...meeting.Body) {
	t.Helper()
	for _, body := range bodies {
		step, err := m.Validate(body, boardStart, boardStart, meeting.SecretarySeat)
		if err == nil {
			err = m.ApplyValidated(step)
		}
		if err != nil {
			t.Fatalf("%s: %v", body.Kind(), err)
		}
	}
}

// kiteClubMeeting returns the event payloads that create a meeting of the standard type with the given key.
func kiteClubMeeting(key string, change func(*meeting.Setup)) []meeting.Body {
	kind := meeting.TemplateOf(key, meeting.EnglishTemplates())
	s := kind.For("Kite Club").Setup(2026, boardStart, idsWithPrefix("t"))
	change(&s)
	return meeting.NewMeetingEvents(s, meeting.ConciseMinutes, kind.Defaults(), meeting.BusinessPlaced{})
}

func boardMembers() []meeting.NewUnit {
	return []meeting.NewUnit{
		{ID: "ada", Name: "Ada Reed", Representative: meeting.Person{Office: "Chair"}},
		{ID: "ben", Name: "Ben Holt"},
		{ID: "cy", Name: "Cy Marsh"},
		{ID: "ed", Name: "Ed Lake"},
		{ID: "di", Name: "Di Frost"},
	}
}

// A dayFacts is a set of the facts of one day that heldBoard adds to a meeting.
type dayFacts int

const (
	withAbsence dayFacts = 1 << iota
	withPresenter
	withSigner
	withRecipient
	withMotionItem
	withMotionRow
	withReport
	withAllDayFacts = withReport<<1 - 1
)

// onlyWith returns list if day has fact, and otherwise nil.
func onlyWith[T any](day, fact dayFacts, list ...T) []T {
	if day&fact == 0 {
		return nil
	}
	return list
}

func fillBoardDetails(i *meeting.Info, day dayFacts) {
	i.Letterhead = meeting.Letterhead{
		Superior: "Kite League", Agency: "Kite Office", Symbol: "KC", Addressee: "The League", Proposal: "Awards",
		Authority: "For the board", Signatory: "Convener", Signer: "Flo Wren",
		Number: "7", ProposalNumber: "8", ProposalDate: "2026-12-09",
		Receiver: append(onlyWith(day, withRecipient, "- Mr Gus Pike", "Auditor OTTO VALE"), "The file"),
	}
	i.Addressee += strings.Join(onlyWith(day, withRecipient, "\nAuditor Otto Vale"), "")
	i.Quorum, i.Deputy, i.Council, i.Submitter = tally.Fraction{Num: 3, Den: 4}, "Second", meeting.NoCouncil, "Office"
	i.Place, i.City, i.Pledge = "The shed", "Windham", "We will fly."
	i.Notice, i.Attached, i.Conclusions.Number = "Examples", "A map", "9"
}

func boardStyle(day dayFacts) meeting.HouseStyle {
	return meeting.HouseStyle{
		Address: meeting.Comrades, Masthead: meeting.PlainMasthead, DatedMinutes: true, MastheadText: []string{"Aloft"},
		LegalBasis: []string{"Rule 4"}, Decider: "The League", Company: meeting.Company{HeadOffice: "1 Hill Road"},
		PageHeader: []string{"Kites"}, PageFooter: []string{"Est. 1990"},
		Terms: []meeting.Term{{Old: "meeting", New: "sitting"}},
	}.WithSignerList("minutes", []meeting.Signer{
		{Title: "Witness", Name: strings.Join(onlyWith(day, withSigner, "Hal Moss"), "")},
	})
}

// heldBoard returns a board meeting that has standing, unfinished and likely facts, and those of day.
func heldBoard(t *testing.T, day dayFacts) *meeting.Meeting {
	t.Helper()
	item := func(id meeting.ID, name string) meeting.NewItem {
		who := strings.Join(onlyWith(day, withPresenter, "Ed Lake"), "")
		return meeting.NewItem{ID: id, Name: name, Type: meeting.Other, Who: who}
	}
	m := recordMeeting(t, kiteClubMeeting("board", func(s *meeting.Setup) {
		fillBoardDetails(&s.Info, day)
		s.Units, s.Guests = boardMembers(), []meeting.Guest{{ID: "otto", Person: meeting.Person{Name: "Otto Vale"}}}
		s.Officers = []meeting.Officer{
			{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: "Ada Reed"}},
			{ID: "clerk", Role: meeting.Secretary, Person: meeting.Person{Name: "Ben Holt"}},
		}
	})...)

	agenda := []meeting.NewItem{item("field", "Field"), item("staff", "Staff"), item("roof", "That the roof be mended")}
	lines := slices.Concat([]string{"Bring boots."}, onlyWith(day, withPresenter, "Led by Otto Vale"),
		onlyWith(day, withMotionRow, "That the gate be sold."))
	rows := append(onlyWith(day, withMotionRow,
		meeting.PlanRow{Type: meeting.Moving, Offer: "That the gate be sold", Item: "field"}),
		meeting.PlanRow{Type: meeting.Moving, Offer: "That the roof be mended", Item: "roof"})
	staff := meeting.PersonParticipation{ID: "di", Group: "Staff", NoVote: true}
	recordIn(t, m,
		meeting.AgendaPlanned{Items: append(agenda, onlyWith(day, withMotionItem, item("mow", "That we mow"))...)},
		meeting.ProgrammeSet{Items: []meeting.ItemSlot{{Item: "field", Lines: lines}}},
		meeting.BusinessPlaced{Rows: rows, Replace: true},
		meeting.HouseStyleSet{HouseStyle: boardStyle(day)},
		meeting.ParticipationSet{People: []meeting.PersonParticipation{staff}},
		meeting.CriteriaSet{Criteria: []meeting.Criterion{{ID: "lift", Name: "Lift"}}},
		meeting.ConfidentialitySet{Item: "staff", Confidential: true},
		meeting.UnitsMarked{Units: []meeting.ID{"ada", "ben", "cy", "ed"}, Status: meeting.Present},
	)

	holdBoard(t, m, day)
	return m
}

func holdBoard(t *testing.T, m *meeting.Meeting, day dayFacts) {
	t.Helper()
	on := func(fact dayFacts, bodies ...meeting.Body) { recordIn(t, m, onlyWith(day, fact, bodies...)...) }
	on(withAbsence, meeting.UnitsMarked{Units: []meeting.ID{"cy"}, Status: meeting.Excused})
	recordIn(t, m, meeting.ItemBegun{Item: "field"})
	score := meeting.Score{Unit: "ada", Criterion: "lift", Stage: meeting.SelfScored, Points: new(meeting.Points(9))}
	on(withReport, meeting.ItemNoted{Item: "field", Note: "Wet."},
		meeting.ScoresEntered{Scores: []meeting.Score{score}})

	rule := m.LikelyMotionRule()
	rule.Method = meeting.Consensus
	recordIn(t, m, meeting.RoundOpened{ID: "vote", Question: "That the gate be sold", Rule: &rule},
		meeting.ConsensusAsked{Round: "vote", Agreed: true})
	declared, err := m.Declare(m.Round("vote"), "")
	if err != nil {
		t.Fatal(err)
	}
	recordIn(t, m, declared, meeting.ActionGiven{ID: "task", Text: "Buy string"},
		meeting.ItemSetAside{Item: "roof", Disposal: meeting.ItemPostponed})

	on(withMotionItem, meeting.ItemBegun{Item: "mow"})
	recordIn(t, m, meeting.Closed{})
}

func copyMeeting(t *testing.T, last *meeting.Meeting, o meeting.CopyOptions) *meeting.Meeting {
	t.Helper()
	o.NewID = idsWithPrefix("n")
	o.Actions = last.ActionsToCarry(o.NewID)
	next, err := meeting.Inheritance{Last: last}.Copy(o)
	if err != nil {
		t.Fatal(err)
	}
	return recordMeeting(t, next.Bodies...)
}

// nextByEveryRoute returns the meeting after last for each way in which the program copies one.
func nextByEveryRoute(t *testing.T, last *meeting.Meeting) map[string]*meeting.Meeting {
	t.Helper()
	own := func(members []meeting.NewUnit) meeting.CopyOptions {
		return meeting.CopyOptions{InSeries: true, Own: kiteClubMeeting("board", func(s *meeting.Setup) {
			s.Units, s.Items = members, []meeting.NewItem{{ID: "own", Name: "Staff", Type: meeting.Other}}
		})}
	}
	return map[string]*meeting.Meeting{
		"scheduled":    copyMeeting(t, last, meeting.CopyOptions{}),
		"command line": copyMeeting(t, last, meeting.CopyOptions{Review: meeting.Unreviewed}),
		"at once":      copyMeeting(t, last, meeting.CopyOptions{Review: meeting.HeadingsOnly}),
		"own agenda":   copyMeeting(t, last, own(nil)),
		"own members":  copyMeeting(t, last, own(boardMembers())),
	}
}

// documentsOnceHeld takes every item of m, and returns its documents.
func documentsOnceHeld(t *testing.T, m *meeting.Meeting) (documents []paper.Document) {
	t.Helper()
	for m.NextItem() != nil {
		recordIn(t, m, meeting.ItemBegun{Item: m.NextItem().ID})
	}
	recordIn(t, m, meeting.Closed{})
	for _, kind := range paper.Kinds() {
		documents = append(documents, kind.Build(m)...)
	}
	return documents
}

func TestCopy_IgnoresFactsOfOneDay(t *testing.T) {
	want := map[string][]paper.Document{}
	for route, next := range nextByEveryRoute(t, heldBoard(t, 0)) {
		want[route] = documentsOnceHeld(t, next)
	}

	days := []dayFacts{withAllDayFacts}
	for fact := withAbsence; fact < withAllDayFacts; fact <<= 1 {
		days = append(days, fact, withAllDayFacts&^fact)
	}
	for _, day := range seeded.Sample(days) {
		for route, next := range nextByEveryRoute(t, heldBoard(t, day)) {
			if got := documentsOnceHeld(t, next); len(got) == 0 || !reflect.DeepEqual(got, want[route]) {
				t.Fatalf("%s, with the facts %b:\n%v\nwant\n%v", route, day, got, want[route])
			}
		}
	}
}

func TestCopy_KeepsStandingAndUnfinishedFacts(t *testing.T) {
	for route, m := range nextByEveryRoute(t, heldBoard(t, withAllDayFacts)) {
		isPostponed := func(it *meeting.Item) bool { return m.Proposed(it) == "That the roof be mended" }
		for fact, isKept := range map[string]bool{
			"addressee":    m.Info.Addressee == "The League",
			"recipient":    slices.Equal(m.Info.Receiver, []string{"The file"}),
			"members":      len(m.Units) == 5 && m.Units[0].Representative.Office == "Chair",
			"chair":        len(m.With(meeting.Chair)) == 1,
			"non-voter":    m.Participation("di") == meeting.Participation{Group: "Staff", NoVote: true},
			"criteria":     len(m.Criteria) == 1,
			"method":       m.MotionRule != nil && m.MotionRule.Method == meeting.Consensus,
			"action":       len(m.Carried()) == 1,
			"motion":       slices.ContainsFunc(m.Items, isPostponed),
			"confidential": m.HasClosedSession(),
		} {
			if !isKept {
				t.Errorf("%s loses the fact %q", route, fact)
			}
		}
	}
}

func TestCopy_RecordsLikelyPeopleOnlyIfNobodyIsAsked(t *testing.T) {
	for route, m := range nextByEveryRoute(t, heldBoard(t, 0)) {
		want, hasSecretary := route == "command line", len(m.With(meeting.Secretary)) > 0
		if len(m.Guests) > 0 || hasSecretary != want || (m.Info.Pledge != "") != want {
			t.Errorf("%s has %v, %v and the pledge %q", route, m.Guests, m.Officers, m.Info.Pledge)
		}
	}
}

func TestCopy_KeepsRulesWithinTheirSeries(t *testing.T) {
	own := kiteClubMeeting("annual", func(*meeting.Setup) {})
	m := copyMeeting(t, heldBoard(t, 0), meeting.CopyOptions{Own: own})

	isOwnQuorum := m.Info.QuorumRule() == own[0].(meeting.Created).Info.QuorumRule()
	if !isOwnQuorum || m.MotionRule != nil || m.Participation("di") != (meeting.Participation{Group: "Staff"}) {
		t.Errorf("the AGM has %v, %v and %v", m.Info.QuorumRule(), m.MotionRule, m.Participation("di"))
	}
}

func TestNextTitle_MovesOnlyTheLastMeetingsOwnDate(t *testing.T) {
	for title, want := range map[string]string{
		"Kế hoạch số 12 ngày 15/3/2026":           "Kế hoạch số 12 ngày 15/3/2026",
		"Năm 2026, theo ngày 5 tháng 12 năm 2026": "Năm 2027, theo ngày 5 tháng 12 năm 2026",
		"Họp ngày 08/12/2026":                     "Họp ngày 12/01/2027",
		"Họp ngày 8 tháng 12 năm 2026":            "Họp ngày 12 tháng 1 năm 2027",
		"Board, 8th December":                     "Board, 12 January",
		"Board, December 8, 2026":                 "Board, January 12, 2027",
		"Board, 8th of December":                  "Board, 12 January",
		"Storm of the 15th of March 2026":         "Storm of the 15th of March 2026",
		"Theo ngày 15 tháng 3, năm 2026":          "Theo ngày 15 tháng 3, năm 2026",
		"Họp ngày 8 tháng 12/2026":                "Họp ngày 12 tháng 1/2027",
		"Bão 15 tháng 3 năm 2026":                 "Bão 15 tháng 3 năm 2026",
		"Họp 8 tháng 12 năm 2026":                 "Họp 12 tháng 1 năm 2027",
		"Board 2026-12-08":                        "Board 2027-01-12",
		"December 2026: storm of 3 December 2026": "January 2027: storm of 3 December 2026",
	} {
		last := recordMeeting(t, kiteClubMeeting("board", func(s *meeting.Setup) { s.Info.Title = title })...)
		if got := (meeting.Inheritance{Last: last}).NextTitle(); got != want {
			t.Errorf("%q becomes %q, want %q", title, got, want)
		}
	}
}

func TestCopy_KeepsTheWordsOfPostponedBusiness(t *testing.T) {
	const motion = "That Ben Holt be repaid for December 2026"
	for _, title := range []string{"Expenses of 2026", "Staff"} { // the own agenda has only the second
		last := recordMeeting(t, kiteClubMeeting("board", func(s *meeting.Setup) { s.Units = boardMembers() })...)
		agenda := []meeting.NewItem{
			{ID: "field", Name: "Field", Type: meeting.Other}, {ID: "pay", Name: title, Type: meeting.Other},
		}
		row := meeting.PlanRow{Type: meeting.Moving, Offer: motion, Item: "pay"}
		recordIn(t, last, meeting.AgendaPlanned{Items: agenda},
			meeting.ProgrammeSet{Items: []meeting.ItemSlot{{Item: "pay", Lines: []string{motion}}}},
			meeting.BusinessPlaced{Rows: []meeting.PlanRow{row}, Replace: true}, meeting.ItemBegun{Item: "field"},
			meeting.ItemSetAside{Item: "pay", Disposal: meeting.ItemPostponed}, meeting.Closed{})

		for route, m := range nextByEveryRoute(t, last) {
			it := m.Items[len(m.Items)-1]
			if it.Name != title || !slices.Equal(m.PlannedMotions(it), []string{motion}) {
				t.Errorf("%s: %q becomes %q, with the motions %q", route, title, it.Name, m.PlannedMotions(it))
			}
			if route == "scheduled" && !slices.Equal(it.Slot.Lines, []string{motion}) {
				t.Errorf("%q has the lines %q", title, it.Slot.Lines)
			}
		}
	}
}
