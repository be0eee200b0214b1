package console_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A printedFact is a stored value, the words before it in the minutes, and its correction.
type printedFact struct{ before, old, now string }

func printedFacts(l lang.Lang) []printedFact {
	facts := []printedFact{
		{"", "Red Barn", "Old Hall"},
		{"", "Ivy Guest", "Ivy Gest"},
		{"", "Surveyor", "Engineer"},
		{"", "Kit Quill", "Kit Quell"},
		{"", "Sam Standin", "Sam Standen"},
		{"", "Pam Proxy", "Pat Proxy"},
		{"", "Olga Relief", "Olga Reliev"},
		{"", "Nia Next", "Mia Next"},
		{"", "77/QĐ", "78/QĐ"},
		{"", "flooding", "illness"},
		{"", "landlord", "tenant"},
		{"", "drainage", "sewers"},
		{"", "frozen over", "drained dry"},
		{"", "desks", "tables"},
		{"", "fence", "gates"},
		{"", "the band", "the choir"},
		{"", "Staffing", "Payroll"},
		{"", "Silver Kite", "Golden Kite"},
		{"", "harvest", "midsummer"},
	}
	if l == lang.English {
		return append(facts, printedFact{"", "Ada Reed", "Ada Reid"},
			printedFact{"", "Flo Wren", "Flo Wran"}, printedFact{"", "Annual meeting", "Spring moot"})
	}
	return append(facts, printedFact{"", "Lê Văn Mẫu", "Lê Văn Mậu"}, printedFact{"", "TƯ PHÁP", "MÂY GIÓ"})
}

// wantFocusOn fails the test unless the focused field of a form has words.
func (s closedMeeting) wantFocusOn(words string) {
	s.T.Helper()
	form := dialog.FormIn(s.App.Controls().Dialog())
	s.Assert(form != nil, "no form is open")
	_, field := form.Focused()
	s.Assert(strings.Contains(field.Value, words), "the focus is not on %q", words)
}

func TestPrintedFact_IsCorrectedInEveryDocument(t *testing.T) {
	inBothMeetings(t, func(t *testing.T, l lang.Lang) {
		for _, f := range seeded.Sample(printedFacts(l)) {
			t.Run(f.old, func(t *testing.T) {
				s := openClosed(t, l)
				before := s.documents()
				s.find(f.before+f.old).Press("ctrl+e", "enter")
				s.wantFocusOn(f.old)
				s.fill(f.old, f.now)
				s.save()
				s.wantNowhere(f.old)
				s.Assert(strings.Contains(s.documents(), f.now), "no document has %q", f.now)

				s.Press("ctrl+z")
				s.Assert(s.documents() == before, "one undo did not restore the documents")
				s.Press("ctrl+y")
				s.wantNowhere(f.old)
			})
		}
	})
}

func TestOffice_FollowsToMemberAndPresenter(t *testing.T) {
	inBothMeetings(t, func(t *testing.T, l lang.Lang) {
		old, now := lang.Text{"Vụ trưởng", "Warden"}[l], lang.Text{"Phó Vụ trưởng", "Reeve"}[l]
		for _, row := range []string{"chair", printedSetup(l).Units[0].Name} {
			s := openClosed(t, l)
			before := s.M()
			s.find("Red Barn").Press("ctrl+e", "something else", "enter", row, "enter", "position", "enter")
			s.fill(old, now)
			s.Resize(120, 50)
			s.Press("f4").Want("What will change", "In the list of members",
				"Báo cáo tổng kết: "+attendees[0][l]+", "+now)
			s.WantNot("Ada Reed: Ada Reed")
			s.save()

			m, full := s.M(), now+lang.Text{" Vụ Mây", ""}[l]
			got := []string{m.Units[0].Representative.Office, m.Officers[0].Person.Office, m.Items[1].Who}
			s.Assert(slices.Equal(got, []string{now, full, attendees[0][l] + ", " + full}), "the offices are %q", got)
			wantSameDocuments(t, s.Press("ctrl+z").M(), before)
		}
	})
}

func TestOffice_IsCorrectedAlthoughItHasMembersName(t *testing.T) {
	t.Parallel()
	unit := meeting.UnitChanged{NewUnit: printedSetup(lang.Vietnamese).Units[1]}
	unit.Name, unit.Representative.Office = "Thanh tra", "Chánh Thanh tra"
	withOffices := meeting.MinutesStyleSet{Style: meeting.FullRecord}
	s := openClosed(t, lang.Vietnamese, unit, withOffices, meeting.Closed{Draft: true})
	s.find("Chánh Thanh tra").Press("ctrl+e", "enter", "Phó Chánh Thanh tra")
	s.save()

	u := s.M().Units[1]
	s.Assert(u.Name == "Thanh tra" && u.Attendee().Office == "Phó Chánh Thanh tra", "got %s, %s", u.Name, u.Attendee())
}

func TestOffice_PreviewShowsOldNameWithOldOffice(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.find("Red Barn").Press("ctrl+e", "something else", "enter", "Ada Reed", "enter", "position", "enter")
	s.fill("Warden", "Reeve")
	s.fill("Ada Reed", "Ada Read")
	s.Resize(120, 70)
	s.Press("f4").Want("- Ada Reed: Warden", "+ Ada Read: Reeve")
}

func TestOffice_LeavesAnotherOfficeAndOtherPeople(t *testing.T) {
	t.Parallel()
	item := meeting.ItemChanged{NewItem: printedSetup(lang.English).Items[1]}
	item.Who = "Ada Reed, Warden of Trees; Ben Holt, Warden"
	s := openClosed(t, lang.English, item)
	s.find("Ada Reed").Press("ctrl+e", "enter")
	s.fill("Warden", "Reeve")
	s.save()
	s.Assert(s.M().Items[1].Who == item.Who, "the presenters are %q", s.M().Items[1].Who)
	s.Assert(s.M().Officers[0].Person.Office == "Reeve", "the chair keeps the old office")
}

func TestYear_IsCorrectedWhereItPrints(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.Vietnamese)
	s.find("2021").Press("ctrl+e", "enter")
	s.fill("2020", "2019")
	s.Press("f4").Want("The programme, the invitation and your own")
	s.save()
	s.wantNowhere("năm 2021")
	s.Assert(s.M().Heads.Year == 2020, "the heads are for %d", s.M().Heads.Year)
}

func TestYear_FollowsCorrectedTitle(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.Vietnamese)
	s.find("thi đua năm 2020").Press("ctrl+e", "enter")
	s.fill("năm 2020", "năm 2019")
	s.save()
	s.wantNowhere("năm 2021")
}

func TestQuorum_IsCorrectedAfterClose(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.find("quorum 5").Press("ctrl+e", "enter")
	s.fill("2/3", "1/2")
	s.save()
	m := s.M()
	s.Assert(m.Info.Quorum == tally.Fraction{Num: 1, Den: 2} && m.QuorumChanges == nil,
		"the quorum is %v", m.Info.Quorum)
}

func TestLeadingUnit_IsCorrectedAfterClose(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.Vietnamese)
	s.find("Trưởng Cụm").Press("ctrl+e", "enter")
	s.fill("Lê Văn Mẫu", "Tô Thị Bút")
	s.save()
	m := s.M()
	s.Assert(m.ClusterHeads.Head.Name == "Tô Thị Bút", "the head is %v", m.ClusterHeads.Head)
	s.Assert(m.Officers[0].Person.Name == "Lê Văn Mẫu", "the chair was replaced too")
}

// closedCommittee returns a committee of five that has closed after the given business.
func closedCommittee(t *testing.T, business ...meeting.Body) closedMeeting {
	t.Helper()
	s := story.OpenIn(t, lang.English, append(story.Committee(5), business...))
	for _, r := range s.M().OpenRounds() {
		declared, err := s.M().Declare(r, "")
		fixture.Must(t, err)
		s.Backend.Record(t, story.MeetingID, s.Clock, declared)
	}
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.Closed{Draft: true})
	s.Restart(withEnglishScreens)
	return closedMeeting{s, lang.English}
}

func TestMember_ListedByMistakeIsRemoved(t *testing.T) {
	t.Parallel()
	noVote := meeting.PersonParticipation{ID: story.MemberID(5), NoVote: true}
	s := closedCommittee(t, meeting.ParticipationSet{People: []meeting.PersonParticipation{noVote}},
		meeting.PledgeSigned{Units: storytest.MarkPresent(5).Units})
	s.find("Joan Whitby").Press("ctrl+e", "not a member", "enter").Want("What will change")
	s.save()
	s.wantNowhere("Joan Whitby")
}

func TestMember_LosesVoteAfterClose(t *testing.T) {
	t.Parallel()
	s := closedCommittee(t)
	s.find("Joan Whitby").Press("ctrl+e", "their vote", "enter", "tab", "right")
	s.save()
	s.Assert(s.M().Participation(story.MemberID(5)).NoVote, "the member still has a vote")
}

func TestMisfit_NamesItsVote(t *testing.T) {
	t.Parallel()
	business := []meeting.Body{storytest.RoofMotion(meeting.RollCallVote, false)}
	for _, member := range storytest.MarkPresent(5).Units {
		business = append(business, meeting.VoteCast{Round: "r1", Unit: member, Marks: story.Marks("a")})
	}
	s := closedCommittee(t, business...)
	s.find("Joan Whitby").Press("ctrl+e", "not a member", "enter").Want("the vote on “" + storytest.Roof)
	s.WantNot("Not found")

	s.Press("strike it", "enter")
	s.save()
	s.wantNowhere("Joan Whitby")
}

func TestForgottenAward_NeedsNoReopening(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	closed := s.M().ClosedAt
	s.find("Paint the fence").Press("ctrl+e", "forgot", "enter").Find("add an election")
	s.Press("Best Kite", "enter", "1", "f4", "f4", "Flo Wren", "enter")
	for range 8 {
		if strings.Contains(s.Screen(), "Ballot paper 1") {
			s.EnterPapers("1", "1", "1", "1", "1", "1")
		}
		if !strings.Contains(s.Screen(), "What will change") {
			s.Press("f4")
		}
	}
	s.Want("What will change")
	s.save()

	s.wantOnce("was added to the record")
	s.Assert(s.M().ClosedAt.Equal(closed), "the closing moved")
}

func TestReopening_CanKeepFirstClosingTime(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	first := s.M().ClosedAt.Truncate(time.Minute)
	s.Choose(text.ReopenMeeting)
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.DecisionMade{ID: "late", Text: "Thank the cook"})
	s.Restart(withEnglishScreens)

	s.Press("f8").Want("It first closed at 14:30")
	s.Press("ctrl+e")
	s.save()
	s.Assert(s.M().ClosedAt.Truncate(time.Minute).Equal(first), "the meeting closed at %v", s.M().ClosedAt)
	s.wantOnce("Thank the cook")
}
