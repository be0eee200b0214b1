package procedure_test

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/ledger/disclosure"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// A fieldGroup lists text fields of events that the [textPlaces] treat alike.
type fieldGroup struct {
	covered   string // the places that reach the fields
	exemption string // why the others need not
	fields    string
}

// The reasons that several groups share.
const (
	isOwnText     = "Renaming never changes the secretary's sentences. "
	isPublicName  = "A name alone is public, and is found and replaced in the row of its person. "
	isPublicText  = "It is public, so copying it discloses nothing. "
	isNoBusiness  = "Search lists people and business, and this is neither. "
	isCorrectable = "It is a statement of its moment, which only Correct this changes. "
)

// textFields puts every text field of every event in one group.
var textFields = []fieldGroup{
	{
		"search replace disclosure", isOwnText,
		`DecisionChanged.Text DecisionMade.Text EntryWording.Lines Fact.Text ItemNoted.Note NewAction.Text
		PlanRow.Offer ResultStated.Question Slot.Lines SpeechNoted.Note Submission.Question TextCorrection.Now`,
	},
	{
		"replace disclosure", isOwnText + "A vote is found as a decision, once it is declared.",
		`MotionReworded.Text RoundOpened.Question RoundOpenedFirst.Question RoundOpenedSecond.Question`,
	},
	{"replace", isOwnText + "It is found and guarded as the motion, once its amendment is carried.", `Motion.Reads`},
	{"disclosure", isOwnText + isCorrectable + isNoBusiness, `MotionEnded.Words Statement.Words`},
	{
		"search replace rename", "A name or a heading is too short to recognise in a copy. Its row is guarded by ID.",
		`MembershipChanged.Name NewAction.By NewAction.Owner NewItem.Name NewNominee.Name NewSpeech.Speaker
		NewElection.Name NewUnit.Name Person.Name Person.Office RosterUnit.Name`,
	},
	{"search replace", isOwnText + "Its row is guarded by ID.", `HeadingEdit.Name NewSpeech.Topic`},
	{
		"replace rename", isPublicName,
		`ChairPassed.Who ChairTaken.Who ActionChanged.With ActionGiven.With Heads.Signer Letterhead.Signer
		LotDrawn.By LotDrawn.Witnesses Motion.Mover Motion.Seconder MotionDivided.By MoversCorrected.Mover
		MoversCorrected.Seconder NewItem.Who NewRegistration.Name Party.Name PledgeSigned.By PledgeWitnessNamed.Who
		PollDemanded.By ProxyHolderPresenceMarked.Name RecountBegun.Teller RoundSettled.Witnesses TaskGiven.With`,
	},
	{"search replace rename", isPublicName, `NewNominee.By NomineeSeconderSet.Seconder TaskGiven.Owner`},
	{"search rename", isPublicName, `Candidate.Name Verdict.Elected`},
	{"rename", isPublicName, `NameResult.Name Verdict.Tied`},
	{"search", isPublicName + "A further edit of the minutes carries a corrected name to it.", `Fact.Owner`},
	{"search", isOwnText + isCorrectable + "Its row is guarded by ID.", `ElectionsPostponed.Reason`},
	{"search", isPublicText + "It is no name, and has a form of its own.", `Person.Honorific`},
	{
		"replace", isOwnText + isPublicText + isNoBusiness,
		`DetailLine.Value HeadingEdit.Label HouseStyle.MastheadText Info.City Info.Organisation Info.Place Info.Pledge
		Info.Title Letterhead.Agency Letterhead.Receiver Letterhead.Signatory Letterhead.Superior NewElection.Official
		Signer.Name Signer.Title Info.Attached Info.Notice Info.Submitter Letterhead.Addressee Letterhead.Proposal
		NomineePositionSet.Position`,
	},
	{
		"", "It is a setting or a detail of the whole meeting, with a form of its own. " + isPublicText + isNoBusiness,
		`Ceiling.Source ClosedSession.Ground ClosedSession.Outcome Company.Code Company.HeadOffice Criterion.Name
		Dated.Date Dated.Number Settings.Called Settings.DecidingBody Settings.MeetingNoun Settings.Member
		Group.Name Group.Words HeadCount.Group Heads.Date Heads.Number
		HouseStyle.Decider HouseStyle.LegalBasis HouseStyle.PageFooter HouseStyle.PageHeader Info.Deputy
		Info.Head Letterhead.Authority Letterhead.Number
		Letterhead.ProposalDate Letterhead.ProposalNumber Letterhead.Symbol MajorityChanged.Source MajorityChosen.Source
		NamedPerson.Excuse NewUnit.Formerly NextDate.Date NextDate.Time NextDate.Words NomineeGroup.Name
		OutlineItem.Label Participation.Excuse Participation.Group PhrasesSet.Phrases RosterUnit.Formerly Rule.Source
		ScoreHeadings.Given ScoreHeadings.Own ScoreHeadings.Total Term.New Term.Old VerbChosen.Verb`,
	},
	{
		"", "It is a reason or a remark, which the public view omits with its row. " + isCorrectable + isNoBusiness,
		`CandidateWithdrew.Reason ChangeExplained.Reason CountReopened.Reason DecisionStruck.Reason
		DifferenceSettled.Reason DifferenceSettled.Spoiled Draw.Purpose Holding.Instructions InfoChanged.Reason
		InterestDeclared.Nature ItemSetAside.Reason ItemSkipped.Reason LevelsDecided.Reason MembershipChanged.Reason
		NomineeChanged.Reason NomineeRuled.Reason PaperCorrected.Reason PaperCorrected.Spoiled
		PaperRecounted.Spoiled PaperSealed.Spoiled PledgeStruck.Reason RegistrationRuled.Reason Revised.Reason
		RoundDeclared.Reason RoundOpened.Reason RoundOpenedSecond.Reason RoundSettled.Reason RoundVoided.Reason
		SubstituteNamed.Authority`,
	},
	{
		"", "It belongs to signed minutes or to an earlier meeting, which no edit of this one may change.",
		`FormalCorrection.By FormalCorrection.Reason FormalCorrection.Text
		CarriedFollowUp.Origin CarriedFollowUp.With LetterheadCorrected.By
		LetterheadCorrected.Reason PhrasesCorrected.By PhrasesCorrected.Phrases PhrasesCorrected.Reason
		SignedTextStored.Text`,
	},
	{
		"", "It is a date, a number or a code, and not words.",
		`EventTimeEntered.Time Fact.Due MembershipChanged.Phone MotionLeft.Until NewAction.Due RosterUnit.Phone
		NameLineAnswered.Names ParagraphsAnswered.No ParagraphsAnswered.Yes
		File.Extension File.Portrait File.Sum Owner.Document
		SignedCopyKept.File SignedCopyKept.Sum SplicedEvent.Kind SplicedEvent.Seat TaskGiven.Due`,
	},
	{
		"", "It only points at other text, or follows from it.",
		`Change.Field Change.Now Change.Was ConsentPlanned.Motion Draw.Among EntryWording.Was Lot.Drawn
		RosterUnit.Bracket TextCorrection.Was Verdict.Problems Verdict.Title`,
	},
	{"", "It names a file, in a list of its own, and the minutes never print it. Its row is guarded by ID.", `Attachment.Title`},
	{"", "It is a draft that no document has until it is recorded as an action.", `Ceremony.Directions`},
}

// fieldMarker is the text that a test puts in one field of a stored event.
const fieldMarker = "Quillon Zebedee"

// textPlaces holds the four places that list the texts of a meeting. Each function reports whether
// its place reaches the fieldMarker in m.
var textPlaces = map[string]func(*testing.T, *meeting.Meeting) bool{
	"search":     func(_ *testing.T, m *meeting.Meeting) bool { return len(story.Find(m, fieldMarker)) > 0 },
	"replace":    isReplaced,
	"rename":     isRenamed,
	"disclosure": isGuardedFromDisclosure,
}

// isReplaced reports whether Replace all offers to change the marker.
func isReplaced(t *testing.T, m *meeting.Meeting) bool {
	t.Helper()
	s := story.OpenIn(t, lang.English, story.Created(1))
	var events []meeting.Event
	for _, step := range m.Trail() {
		events = append(events, step.Event)
	}
	s.Backend.Records[story.MeetingID] = events
	s.Advance(m.Head().At.Sub(s.Now()))
	s.Restart(onBoard)
	s.GoTo(ui.MinutesScreen).Press("ctrl+n", "ctrl+f", fieldMarker, "tab", "x", "ctrl+a")
	return strings.Contains(s.Screen(), "What will change")
}

// isRenamed reports whether the correction of a name would reach the marker.
func isRenamed(_ *testing.T, m *meeting.Meeting) bool {
	guest := meeting.Guest{ID: "namesake", Person: meeting.Person{Name: fieldMarker}}
	draft := revise.New(m, "")
	draft.Entries = append(draft.Entries, meeting.Entry{Body: meeting.GuestAdded{Guest: guest}})
	return draft.Rename(revise.Rename{Old: fieldMarker, New: "x"})
}

// isGuardedFromDisclosure reports whether the marker is found if the whole agenda is confidential,
// and the secretary then types it under a public item.
func isGuardedFromDisclosure(_ *testing.T, m *meeting.Meeting) bool {
	for _, it := range m.Items {
		storytest.TryToRecord(m, meeting.ConfidentialitySet{Item: it.ID, Confidential: true})
	}
	public := meeting.NewItem{ID: "open", Name: "Open", Type: meeting.Other}
	storytest.TryToRecord(m, meeting.ItemInserted{NewItem: public})

	after := m.AsOf(m.Head().Seq)
	edit := storytest.TypedText("open", fieldMarker)
	edit.Entries[0].Key, edit.Orders[0].Keys[0] = meeting.TypedTextKey("copy"), meeting.TypedTextKey("copy")
	storytest.TryToRecord(after, edit)
	return disclosure.Between(m, after) != nil
}

// visitTexts calls visit with each text in v, and the name of its field, such as "Person.Name". It
// also visits the texts that v could have, with an invalid value.
func visitTexts(
	v reflect.Value, typ reflect.Type, field string, outer []reflect.Type, visit func(string, reflect.Value),
) {
	switch kind := typ.Kind(); {
	case typ == reflect.TypeFor[string]():
		visit(field, v)
	case kind == reflect.Pointer && v.IsValid():
		visitTexts(v.Elem(), typ.Elem(), field, outer, visit)
	case kind == reflect.Slice && v.IsValid() && v.Len() > 0:
		visitTexts(v.Index(0), typ.Elem(), field, outer, visit)
	case kind == reflect.Pointer, kind == reflect.Slice, kind == reflect.Map:
		visitTexts(reflect.Value{}, typ.Elem(), field, outer, visit)
	case kind == reflect.Struct && !slices.Contains(outer, typ):
		for f := range typ.Fields() {
			var value reflect.Value
			if v.IsValid() {
				value = v.FieldByIndex(f.Index)
			}
			if f.IsExported() {
				visitTexts(value, f.Type, typ.Name()+"."+f.Name, append(slices.Clip(outer), typ), visit)
			}
		}
	}
}

// A storedText is a use of a text field, in the last of some stored events.
type storedText []meeting.Event

// withMarker returns the meeting of x with the marker in field, or nil if that cannot be replayed.
func (x storedText) withMarker(field string) *meeting.Meeting {
	last := x[len(x)-1]
	body, _ := meeting.DecodeBody(last) // storedTexts has decoded it
	v := reflect.New(reflect.TypeOf(body)).Elem()
	v.Set(reflect.ValueOf(body))
	isMarked := false
	visitTexts(v, v.Type(), "", nil, func(name string, text reflect.Value) {
		if name == field && text.CanSet() && text.String() != "" && !isMarked {
			text.SetString(fieldMarker)
			isMarked = true
		}
	})

	m := &meeting.Meeting{}
	for _, e := range x[:len(x)-1] {
		_ = m.Apply(e) // the tests of package meeting replay these records
	}
	body = v.Interface().(meeting.Body)
	last.Kind = body.Kind()
	last.Body, _ = meeting.EncodeBody(body) // Apply refuses it after an error
	if m.Apply(last.Seal(m.Head())) != nil {
		return nil
	}
	return m
}

// storedTexts returns every text field of every event, with its uses in the stored records. Every
// version of every event has such a record, so a new field cannot avoid it.
func storedTexts(t *testing.T) map[string][]storedText {
	t.Helper()
	files, err := filepath.Glob("../../../../meeting/testdata/*.jsonl")
	if err != nil || len(files) == 0 {
		t.Fatalf("no stored records: %v", err)
	}

	uses := map[string][]storedText{}
	for _, file := range files {
		raw, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}

		var events []meeting.Event
		for line := range bytes.Lines(raw) {
			e, err := meeting.DecodeEvent(bytes.TrimSuffix(line, []byte("\n")))
			body, bodyErr := meeting.DecodeBody(e)
			if err != nil || bodyErr != nil {
				t.Fatalf("%s: %v, %v", file, err, bodyErr)
			}

			events = append(events, e)
			visitTexts(reflect.ValueOf(body), reflect.TypeOf(body), "", nil, func(field string, v reflect.Value) {
				switch {
				case v.IsValid() && v.String() != "":
					uses[field] = append(uses[field], slices.Clip(events))
				case uses[field] == nil:
					uses[field] = nil
				}
			})
		}
	}
	return uses
}

// reachesField reports whether the named place reaches field in any of its uses.
func reachesField(t *testing.T, place, field string, uses []storedText) bool {
	t.Helper()
	const mostPerEvent = 5
	tried := map[string]int{}
	return slices.ContainsFunc(uses, func(x storedText) bool {
		kind, _, _ := strings.Cut(x[len(x)-1].Kind, "/")
		tried[kind]++
		if tried[kind] > mostPerEvent {
			return false
		}
		m := x.withMarker(field)
		return m != nil && textPlaces[place](t, m)
	})
}

func TestTextPlaces_CoverOrExemptEveryField(t *testing.T) {
	t.Parallel()
	uses, listed := storedTexts(t), map[string]int{}
	for _, group := range textFields {
		for field := range strings.FieldsSeq(group.fields) {
			listed[field]++
			if _, exists := uses[field]; !exists {
				t.Errorf("%s is listed, but no event has it", field)
			}
		}
		isEverywhere := len(strings.Fields(group.covered)) == len(textPlaces)
		if isEverywhere != (group.exemption == "") {
			t.Errorf("the group of %s needs a reason if, and only if, a place lacks it", group.fields)
		}
	}

	for _, field := range slices.Sorted(maps.Keys(uses)) {
		if listed[field] != 1 {
			t.Errorf("%s is in %d groups of textFields; decide what each place does with it", field, listed[field])
		}
	}
}

func TestTextPlaces_ReachTheFieldsThatTheyCover(t *testing.T) {
	t.Parallel()
	uses := storedTexts(t)
	var claims [][2]string
	for _, group := range textFields {
		for field := range strings.FieldsSeq(group.fields) {
			for place := range strings.FieldsSeq(group.covered) {
				claims = append(claims, [2]string{place, field})
			}
		}
	}

	for _, claim := range seeded.Sample(claims) {
		place, field := claim[0], claim[1]
		if uses[field] != nil && !reachesField(t, place, field, uses[field]) { // no stored record fills some fields
			t.Errorf("%s does not reach %s", place, field)
		}
	}
}
