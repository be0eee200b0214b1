package console_test

import (
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/widget/dialog"
)

// The tests in the files correct_printed_* start from closed minutes that print a fact of every kind.

// A closedMeeting is a Vietnamese conference of seven units, or an English council of seven people. Its
// screens are in English.
type closedMeeting struct {
	*story.Story
	l lang.Lang
}

// attendees holds those who attend for the seven members, in each language.
var attendees = []lang.Text{
	{"Lê Văn Mẫu", "Ada Reed"},
	{"Tô Thị Bút", "Ben Holt"},
	{"Hà Văn Đếm", "Cy Marsh"},
	{"Vũ Thị Thử", "Di Frost"},
	{"Đỗ Văn Giả", "Ed Lake"},
	{"Ngô Thị Phỏng", "Flo Wren"},
	{"Lý Văn Tưởng", "Gus Pike"},
}

// inBothMeetings runs test for the conference and for the council.
func inBothMeetings(t *testing.T, test func(*testing.T, lang.Lang)) {
	t.Helper()
	t.Parallel()
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		t.Run(l.String(), func(t *testing.T) { test(t, l) })
	}
}

func printedSetup(l lang.Lang) meeting.Created {
	c := story.Conference(7)
	c.Info.Place, c.Info.Settings.Every = "Red Barn", meeting.Yearly
	for i := range c.Units {
		c.Units[i].Representative = meeting.Person{Name: attendees[i][l], Office: "Chuyên viên"}
	}
	c.Units[0].Name, c.Units[0].Representative.Office = "Vụ Mây", "Vụ trưởng"
	chair := meeting.Person{Name: attendees[0][l], Office: "Vụ trưởng Vụ Mây"}

	if l == lang.English {
		c.Info.Locale, c.Info.Settings.Persons, c.Info.Title = englishInVietnam, true, "Annual meeting"
		for i := range c.Units {
			c.Units[i].Name, c.Units[i].Representative = attendees[i][l], meeting.Person{}
		}
		c.Units[0].Representative.Office, chair.Office = "Warden", "Warden"
	}

	c.Guests = []meeting.Guest{{ID: "g1", Person: meeting.Person{Name: "Ivy Guest", Office: "Surveyor"}}}
	c.Officers = []meeting.Officer{
		{ID: "o1", Role: meeting.Chair, Person: chair},
		{ID: "o2", Role: meeting.Secretary, Person: meeting.Person{Name: "Kit Quill"}},
		{ID: "o3", Role: meeting.HeadTeller, Person: meeting.Person{Name: attendees[2][l]}},
	}
	c.Items[1].Who = chair.String()
	c.Items = slices.Insert(c.Items, 4,
		meeting.NewItem{ID: "staff", Name: "Staffing", Type: meeting.Other},
		meeting.NewItem{ID: "pond", Name: "The pond", Type: meeting.Other},
		meeting.NewItem{ID: "pledge", Name: "The pledge", Type: meeting.Pledging})
	c.Elections[1].From, c.Elections[1].Name = "", "Silver Kite"
	return c
}

// printedBusiness returns the events of each agenda item in turn.
func printedBusiness(l lang.Lang) [][]meeting.Body {
	member := func(n int) string { return printedSetup(l).Units[n-1].Name }
	rollCall := []meeting.Body{
		meeting.ItemBegun{Item: story.ItemID(1)},
		storytest.MarkPresent(6),
		meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(7)}, Status: meeting.Excused},
		participationOf(7, meeting.Participation{Excuse: "flooding"}),
		meeting.SubstituteNamed{Unit: story.MemberID(5), Person: meeting.Person{Name: "Sam Standin"}},
	}
	report := []meeting.Body{
		meeting.ItemBegun{Item: story.ItemID(2)},
		meeting.SpeechQueued{ID: "s1", Speaker: "Ivy Guest", Topic: "drainage"},
		meeting.SpeechBegun{Speech: "s1"},
		meeting.SpeechEnded{Speech: "s1"},
		storytest.TypedText(story.ItemID(2), "The roof has nine holes, and needs salt+sand."),
		meeting.InterestDeclared{Unit: story.MemberID(4), Item: story.ItemID(2), Nature: "landlord"},
	}
	motion := []meeting.Body{
		meeting.ItemBegun{Item: story.ItemID(3)},
		meeting.RoundOpened{
			ID: "m1", Question: "Buy desks", Rule: story.HandsRule(), Mover: member(2),
		},
		meeting.TotalsEntered{
			Round: "m1", Totals: tally.Totals{Returned: 6, Valid: 6, Names: []tally.Votes{{Agree: 4, Disagree: 2}}},
		},
		meeting.RoundDeclared{Round: "m1"},
		meeting.DecisionMade{ID: "dec", Text: "Paint the fence"},
		meeting.ActionGiven{ID: "d1", Text: "Book the band", Owner: member(6)},
		meeting.ChairTaken{Who: "Olga Relief"},
	}

	ballots := plainEntries().ballots()
	ballots = ballots[:slices.IndexFunc(ballots, func(b meeting.Body) bool {
		return meeting.FieldID(b, meeting.ElectionField) == story.GovernmentAward
	})]
	heads := meeting.Heads{ID: "heads", Year: 2021, Head: meeting.Person{Name: "Nia Next"}, Number: "77/QĐ"}
	return [][]meeting.Body{
		rollCall, report, motion,
		slices.Concat([]meeting.Body{meeting.ItemBegun{Item: story.ItemID(4)}}, ballots,
			[]meeting.Body{meeting.VacancyNoted{Election: story.GovernmentAward, NobodyStood: true}}),
		{
			meeting.ItemBegun{Item: "staff"},
			meeting.ConfidentialitySet{Item: "staff", Confidential: true},
			meeting.ResultStated{
				ID: "m2", Question: "Pay " + storytest.SecretMarker,
				Word: meeting.WordAgreed,
			},
		},
		{
			meeting.ItemBegun{Item: "pledge"},
			meeting.ItemSkipped{Item: "pond", Reason: "frozen over"},
			meeting.PledgeSigned{Units: storytest.MarkPresent(6).Units},
		},
		{
			meeting.ItemBegun{Item: story.ItemID(5)},
			meeting.HeadsAnnounced{Heads: heads},
			storytest.Proxy(7, meeting.Party{Name: "Pam Proxy"}),
			meeting.NextDateSet{Words: "at harvest"},
			meeting.Closed{Draft: true},
		},
	}
}

// openClosed starts the program on the closed meeting in the language l, after any further events.
// If those end with a closing, it replaces the usual one.
func openClosed(t *testing.T, l lang.Lang, more ...meeting.Body) closedMeeting {
	t.Helper()
	r := recorder{t, &meeting.Meeting{}, story.StartTime.Add(-time.Hour)}
	r.add(printedSetup(l), storytest.ConciseFromStart)
	r.add(plainEntries().scores()...)
	if l == lang.Vietnamese {
		r.add(meeting.ClusterHeadsNamed{Head: r.m.Officers[0].Person})
	}
	items := printedBusiness(l)
	last := len(items) - 1
	if len(more) > 0 && more[len(more)-1].Kind() == (meeting.Closed{Draft: true}).Kind() {
		items[last] = items[last][:len(items[last])-1]
	}
	for i, business := range append(items, more) {
		r.at = story.StartTime.Add(time.Duration(i) * 5 * time.Minute)
		r.add(business...)
	}

	var events []meeting.Event
	for _, step := range r.m.Trail() {
		events = append(events, step.Event)
	}
	s := &story.Story{T: t, Backend: story.NewBackend(), Clock: &story.Clock{}}
	fixture.Must(t, s.Backend.Import(story.MeetingID, events))
	s.WaitMinutes(60)
	s.Restart(withEnglishScreens)
	return closedMeeting{s, l}
}

// find puts the editor's cursor after the first match of words.
func (s closedMeeting) find(words string) closedMeeting {
	s.T.Helper()
	if !s.App.Controls().IsInEditor() {
		s.GoTo(ui.MinutesScreen).Press("ctrl+n")
	}
	s.Press("ctrl+home", "ctrl+f").Paste(words)
	s.WantNot("not found")
	s.Press("esc")
	return s
}

// typeOver finds the words old after the words before, and types now in their place.
func (s closedMeeting) typeOver(before, old, now string) closedMeeting {
	s.T.Helper()
	s.find(before + old).Press(slices.Repeat([]string{"backspace"}, utf8.RuneCountInString(old))...).Type(now)
	return s
}

// fill replaces old by now in the field of the open form that has it.
func (s closedMeeting) fill(old, now string) {
	s.T.Helper()
	form := dialog.FormIn(s.App.Controls().Dialog())
	s.Assert(form != nil && strings.Contains(form.AllText(), old), "no form shows %q", old)
	for range 20 {
		if _, field := form.Focused(); strings.Contains(field.Value, old) {
			s.Press("ctrl+a").Type(strings.Replace(field.Value, old, now, 1))
			return
		}
		s.Press("tab")
	}
	s.Assert(false, "Tab does not reach %q", old)
}

// save submits the open form or preview, and any that follows it. It fails the test unless the record
// grows in a single write, which a crash cannot divide.
func (s closedMeeting) save() {
	s.T.Helper()
	sizes := []int{s.Backend.EventCount()}
	for range 4 {
		if strings.Contains(s.Screen(), "Why did the declared") {
			s.Type(reasonGiven)
		}
		key := "f4"
		if strings.Contains(s.Screen(), "press Ctrl+Y to keep it") { // a new spelling of a known name
			key = "ctrl+y"
		}

		s.HoldCommands()
		s.Press(key)
		for s.RunNextHeld() {
			sizes = append(sizes, s.Backend.EventCount())
		}
		s.ReleaseCommands()
		if s.Backend.EventCount() > sizes[0] {
			break
		}
	}
	sizes = slices.Compact(append(sizes, s.Backend.EventCount()))
	s.Assert(len(sizes) == 2, "the record grew through the sizes %v", sizes)
}

// documents returns the lines of the named documents or, without names, of all that report the meeting.
func (s closedMeeting) documents(kinds ...string) string {
	prepared := []string{"invitation", "programme"}
	return strings.Join(slices.DeleteFunc(linesOfDocuments(s.M()), func(line string) bool {
		kind, _, _ := strings.Cut(line, ":")
		if kinds == nil {
			return slices.Contains(prepared, kind)
		}
		return !slices.Contains(kinds, kind)
	}), "\n")
}

// wantNowhere fails the test if a document that reports the meeting has words.
func (s closedMeeting) wantNowhere(words string) {
	s.T.Helper()
	for line := range strings.Lines(s.documents()) {
		s.Assert(!strings.Contains(line, words), "%q remains in %s", words, line)
	}
}

// wantOnce fails the test unless the minutes have words exactly once.
func (s closedMeeting) wantOnce(words string) {
	s.T.Helper()
	printed := plainText(paper.Minutes(s.M()))
	s.Assert(strings.Count(printed, words) == 1, "the minutes should have %q once:\n%s", words, printed)
}

// comparisons returns the differences from the record that exporting and signing list.
func (s closedMeeting) comparisons() []minutes.EditedResult {
	return minutes.EditedResults(s.App.Controls().Frame(), s.M(), minutes.AllDocuments())
}

// answers returns the rows of the open list, or nil if none is open.
func (s closedMeeting) answers() []dialog.Option {
	if list, ok := s.App.Controls().Dialog().(*dialog.Pick); ok {
		return list.Listed()
	}
	return nil
}
