package procedure_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/desk/newmeeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// listedMembers is the length of the member list in meetingOfType. No other number
// in its minutes has these digits.
const listedMembers = 19

// meetingOfType returns the events with which the program creates a meeting of the
// given type, with a list of members.
func meetingOfType(kind meeting.Template, style meeting.MinutesStyle) []meeting.Body {
	last := 0
	plan := newmeeting.FromTemplate(kind, nil, story.StartTime.Add(-48*time.Hour), func() meeting.ID {
		last++
		return meeting.ID(fmt.Sprint("t", last))
	})
	setup := plan.Setup("Lakeside", story.StartTime.Year())
	for i := range listedMembers {
		setup.Units = append(setup.Units, meeting.NewUnit{ID: story.MemberID(i), Name: fmt.Sprintf("Ann %c", 'A'+i)})
	}
	return meeting.NewMeetingEvents(setup, style, plan.Settings...)
}

// openingEvents returns the events that open the meeting which created sets up, live or as a
// write-up. Fifteen of its members are present, and the others are absent.
func openingEvents(created []meeting.Body, writeUp bool) []meeting.Body {
	setup, bodies := created[0].(meeting.Created).Setup, slices.Clone(created)
	if writeUp {
		bodies = append(bodies, meeting.EventToMarkEnteredAfterMeeting(setup.Info))
	}
	var members []meeting.ID
	for _, u := range setup.Units {
		members = append(members, u.ID)
	}
	return append(bodies, meeting.ItemBegun{Item: setup.Items[0].ID},
		meeting.UnitsMarked{Units: members[:15], Status: meeting.Present},
		meeting.UnitsMarked{Units: members[15:], Status: meeting.Absent})
}

func standardType(l meeting.Language, key string) meeting.Template {
	return meeting.TemplateOf(key, meeting.TemplatesOf(l, nil))
}

// wantPrinted checks the minutes of the story's meeting for each text. A text that
// starts with "!" must be missing.
func wantPrinted(t *testing.T, s *story.Story, texts ...string) {
	t.Helper()
	minutes := storytest.MinutesAsMarkdown(t, s.M())
	for _, want := range texts {
		if text, missing := strings.CutPrefix(want, "!"); strings.Contains(minutes, text) == missing {
			t.Errorf("want %q in:\n%s", want, minutes)
		}
	}
}

var unconfirmedClaim = regexp.MustCompile(`(?i)\b19\b|%|\d/\d+ |quorum|túc số|điều kiện tiến hành|số cần có mặt|` +
	`secret ballot|papers? |show of hands|phiếu kín|giơ tay|phát ra|thu về|attached|kèm theo|(có|không) lý do`)

func TestMinutes_StateNoDefaultThatWasNotConfirmed(t *testing.T) {
	t.Parallel()
	for _, language := range meeting.Languages() {
		for _, kind := range meeting.TemplatesOf(language, nil) {
			for i, style := range slices.Repeat(meeting.MinutesStyles(), 2) {
				writeUp := i >= 2
				m := holdWithoutConfirming(t, openingEvents(meetingOfType(kind, style), writeUp))
				minutes := storytest.MinutesAsMarkdown(t, m)
				if claims := unconfirmedClaim.FindAllString(minutes, -1); claims != nil {
					t.Errorf("%s %s, %s, write-up %t: %q in:\n%s", language, kind.Key, style, writeUp, claims, minutes)
				}
			}
		}
	}
}

// holdWithoutConfirming takes every item of the opened meeting, with a motion and
// a winner of each election where the rules allow them, and closes it.
func holdWithoutConfirming(t *testing.T, opened []meeting.Body) *meeting.Meeting {
	t.Helper()
	events, err := meeting.Begin(opened, story.StartTime, meeting.SecretarySeat)
	if err != nil {
		t.Fatal(err)
	}
	m, err := meeting.Fold(events)
	if err != nil {
		t.Fatal(err)
	}
	for _, it := range m.Items[1:] {
		storytest.TryToRecord(m, meeting.ItemBegun{Item: it.ID})
	}
	storytest.TryToRecord(m, meeting.ResultStated{
		ID: "motion", Question: "Buy a kettle", Word: meeting.WordAgreed,
	})
	for i, election := range m.Elections {
		nominee := meeting.NewNominee{ID: election.ID + "-n", Unit: story.MemberID(i)}
		storytest.TryToRecord(m, meeting.Nominated{Election: election.ID, NewNominee: nominee},
			meeting.NominationsClosed{Election: election.ID},
			meeting.ResultStated{ID: election.ID + "-r", Election: election.ID, Winners: []meeting.ID{nominee.ID}})
	}
	storytest.TryToRecord(m, meeting.Closed{Draft: true})
	if m.Phase() != meeting.Ended {
		t.Fatal("the meeting did not close")
	}
	return m
}

// enteredList marks the member list as one that the secretary entered.
var enteredList = meeting.DefaultsMarked{Confirmed: []meeting.Default{meeting.DefaultTotal}}

func openBoard(t *testing.T, l meeting.Language, writeUp bool) *story.Story {
	t.Helper()
	created := meetingOfType(standardType(l, "board"), meeting.ConciseMinutes)
	return story.OpenIn(t, lang.English, openingEvents(created, writeUp))
}

func focusField(s *story.Story, label lang.Text, l lang.Lang) {
	s.T.Helper()
	for presses := 0; !strings.Contains(s.Screen(), "▸ "+label[l]); presses++ {
		s.Assert(presses < 40, "there is no field %q", label[l])
		s.Press("tab")
	}
}

func TestQuorum_IsPrintedOnceConfirmed(t *testing.T) {
	created := append(meetingOfType(standardType(meeting.Britain, "board"), meeting.ConciseMinutes), enteredList)
	s := story.OpenIn(t, lang.English, openingEvents(created, false))
	s.Find("meeting's details")
	s.Press("Special meeting", "ctrl+s")
	wantPrinted(t, s, "Special meeting", "Present (15 of 19 members):", "!uorum")

	s.Find("meeting's details")
	focusField(s, text.NewQuorum, lang.English)
	s.Want("This is a proposal.")
	s.Press("ctrl+s")
	wantPrinted(t, s, "Present (15 of 19 members; quorum 10)")
	s.Press("ctrl+z")
	wantPrinted(t, s, "!uorum")
}

func TestQuorum_EnteredFigureIsPrinted(t *testing.T) {
	for _, language := range []meeting.Language{meeting.Britain, meeting.America} {
		s := openBoard(t, language, true)
		s.Find("meeting's details")
		focusField(s, text.NewQuorum, lang.English)
		s.Press("5", "ctrl+s")
		s.Show(ui.AgendaScreen).Press("down", "enter")
		wantPrinted(t, s, "Present (15; quorum 5)", "A quorum was present.", "!of 19")
	}
}

func TestQuorum_CountedVoteReliesOnItInOlderRecord(t *testing.T) {
	created := meetingOfType(meeting.Templates()[0], meeting.ConciseMinutes)
	for i, b := range created {
		if marks, ok := b.(meeting.DefaultsMarked); ok {
			marks.Explicit = false
			created[i] = marks
		}
	}

	s := story.Open(t, openingEvents(created, false))
	s.Press("f5", "Mua máy", "ctrl+s")
	s.CountHands("15")
	s.Show(ui.AgendaScreen).Press("down", "enter")
	wantPrinted(t, s, "15/19 đơn vị", "Hội nghị đủ điều kiện tiến hành.", "!2/3", "!kèm theo")
	s.Assert(s.M().Footing(meeting.DefaultQuorum, "") == meeting.ReliedOn, "the vote did not rely on the quorum")
	s.Find("ghi bien ban kiem phieu, danh sach")
	s.Press("right", "enter")
	wantPrinted(t, s, "Tài liệu kèm theo: Danh sách đại biểu.")
}

func TestAbsence_LacksReasonOnlyIfSecretarySaysSo(t *testing.T) {
	created := meetingOfType(standardType(meeting.Vietnam, "giao-ban"), meeting.ConciseMinutes)
	s := story.Open(t, openingEvents(created, false))
	s.Show(ui.AttendanceScreen).Press("end", "enter", "vang khong ly do")
	s.Press("enter")
	wantPrinted(t, s, "Vắng mặt: Ann P; Ann Q; Ann R.", "Vắng không lý do: Ann S.")
}

func TestTotals_MayLeaveOutPapersAndMethod(t *testing.T) {
	bodies := openingEvents(meetingOfType(standardType(meeting.Britain, "annual"), meeting.ConciseMinutes), true)
	chair := bodies[0].(meeting.Created).Elections[0]
	chair.Rule.Method = meeting.SecretTotals
	bodies = append(bodies, meeting.ElectionChanged{NewElection: chair},
		meeting.Nominated{Election: chair.ID, ID: "a", Unit: story.MemberID(0)},
		meeting.Nominated{Election: chair.ID, ID: "b", Unit: story.MemberID(1)},
		meeting.NominationsClosed{Election: chair.ID}, meeting.RoundOpened{ID: "r", Election: chair.ID})
	for _, c := range []struct {
		issued   []string
		returned string
		want     []string
	}{
		{nil, "", []string{"Vote for 1 seat. Votes: Ann A 9, Ann B 4.", "!aper", "!ecret", "!ttached"}},
		{[]string{"tab", "right"}, "", []string{"Secret ballot for 1 seat. Votes:", "!aper"}},
		{[]string{"14"}, "", []string{"Secret ballot for 1 seat. Papers issued: 14. Votes:"}},
		{nil, "13", []string{"Papers returned 13, valid 13", "!issued"}},
		{[]string{"13"}, "13", []string{"Ballot papers: 13."}},
	} {
		s := story.OpenIn(t, lang.English, bodies).Show(ui.VoteScreen).Press("enter", "enter")
		s.Press(c.issued...).Press("ctrl+s", "enter")
		s.Fill(c.returned, story.Keep, story.Keep, story.Keep, "9", "4")
		s.Declare()
		s.Assert(s.M().Round("r").State == meeting.Declared, "the vote was not declared")
		wantPrinted(t, s, c.want...)
	}
}

// openTotals opens a written-up meeting on an open election with two candidates. The
// tellers' totals decide it by the most votes among the valid ballot papers, and
// nobody said how many were issued.
func openTotals(t *testing.T, kind meeting.Template, style meeting.MinutesStyle) *story.Story {
	t.Helper()
	bodies := openingEvents(meetingOfType(kind, style), true)
	election := bodies[0].(meeting.Created).Elections[0]
	election.Rule.Method, election.Rule.Base, election.Rule.Threshold = meeting.SecretTotals, tally.Valid,
		tally.Fraction{Den: 1}
	election.Rule.Quota, election.Rule.Marks, election.Rule.Strict = 1, 1, true
	teller := meeting.Officer{ID: "teller", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Tess"}}
	bodies = append(bodies, meeting.ElectionChanged{NewElection: election}, meeting.OfficerAdded{Officer: teller},
		meeting.Nominated{Election: election.ID, ID: "a", Unit: story.MemberID(0)},
		meeting.Nominated{Election: election.ID, ID: "b", Unit: story.MemberID(1)},
		meeting.NominationsClosed{Election: election.ID}, meeting.RoundOpened{ID: "r", Election: election.ID})
	return story.OpenIn(t, lang.English, bodies).Show(ui.VoteScreen).Press("enter", "enter", "ctrl+s")
}

// assumedFigure matches the figures that follow from 15 ballot papers, with 9 and 4
// votes in favour, and the claim that the ballot was secret.
var assumedFigure = regexp.MustCompile(`(?i)\d%|4 \| 11\b|11 against|15 (valid|paper|phiếu)|(valid|hợp lệ):? 15|9/15|` +
	`secret ballot|phiếu kín`)

func TestTotals_GiveNoFigureThatFollowsFromAssumedPapers(t *testing.T) {
	for _, kind := range []meeting.Template{standardType(meeting.Britain, "annual"), meeting.Templates()[0]} {
		for _, style := range meeting.MinutesStyles() {
			s := openTotals(t, kind, style).Press("enter")
			s.Fill("", story.Keep, story.Keep, story.Keep, "9", "4")
			s.Declare()
			s.Assert(s.M().Round("r").State == meeting.Declared, "the vote was not declared")
			slide, _ := s.Press("space").App.RoomPicture()
			s.Assert(slide.State == "result" && !strings.Contains(slide.String(), "15"), "the room sees:\n%s", slide)
			for _, documents := range paper.Kinds() {
				for _, d := range documents.Build(s.M()) {
					content := storytest.MarkdownText(t, d)
					if found := assumedFigure.FindAllString(content, -1); found != nil {
						t.Errorf("%s, %s: %q in:\n%s", kind.Key, style, found, content)
					}
				}
			}
		}
	}
}

func TestTotals_CalculateNoVotesFromAssumedPapers(t *testing.T) {
	s := openTotals(t, standardType(meeting.Britain, "annual"), meeting.ConciseMinutes).Press("enter")
	s.Fill("", story.Keep, story.Keep, story.Keep, "* 6", "4")
	s.Want("The votes for cannot be calculated")
}

func TestWinnersOnly_GiveNoAssumedPapersIssued(t *testing.T) {
	m := openTotals(t, standardType(meeting.Britain, "annual"), meeting.ConciseMinutes).M()
	storytest.TryToRecord(m, meeting.ResultStated{Round: "r", Winners: []meeting.ID{"a"}})
	if minutes := storytest.MinutesAsMarkdown(t, m); m.Round("r").Stated == nil || strings.Contains(minutes, "issued") {
		t.Errorf("want only the winner in:\n%s", minutes)
	}
}

func TestQuorum_ConfirmedTwoThirdsIsPrintedInFullRecord(t *testing.T) {
	bodies := openingEvents(meetingOfType(meeting.Templates()[0], meeting.FullRecord), false)
	s := story.Open(t, append(bodies, meeting.DefaultsMarked{Confirmed: []meeting.Default{meeting.DefaultQuorum}}))
	s.Show(ui.AgendaScreen).Press("down", "enter")
	wantPrinted(t, s, "từ 2/3 tổng số")
}

func TestFullRecord_NamesLeaderOfItemOnlyOnceConfirmed(t *testing.T) {
	bodies := openingEvents(meetingOfType(meeting.Templates()[0], meeting.FullRecord), false)
	wantPrinted(t, story.Open(t, bodies), "!hụ trách")
	item := bodies[0].(meeting.Created).Items[0]
	item.Who = "Chị Hạnh"
	wantPrinted(t, story.Open(t, append(bodies, meeting.ItemChanged{NewItem: item})), "hụ trách: Chị Hạnh")
}

func TestDetails_SayThatNewNameMakesCouncil(t *testing.T) {
	created := meetingOfType(standardType(meeting.Vietnam, "giao-ban"), meeting.ConciseMinutes)
	s := story.OpenIn(t, lang.English, created)
	s.Find(text.InfoName.Label[lang.English])
	s.Press("tab", "ctrl+u", "Hội đồng trường")
	s.Want("The documents will be those of")
}

func TestReplaceAgenda_ProposesElectionsOfTypeForItemThatNamesNone(t *testing.T) {
	s := story.OpenIn(t, lang.English, meetingOfType(standardType(meeting.Britain, "annual"), meeting.ConciseMinutes))
	s.Show(ui.AgendaScreen).Paste("1. Welcome\n2. Election of officers\n3. Close")
	m := s.Press("enter", "f4", "3", "f4").M()
	s.Assert(len(m.Items) == 3 && len(m.Elections) == 5, "got %+v, %+v", m.Items, m.Elections)
}

func TestAddChair_ProposesNobodyIfListNamesNoChair(t *testing.T) {
	bodies := story.WithSetup(meetingOfType(standardType(meeting.Britain, "board"), meeting.ConciseMinutes),
		func(s *meeting.Setup) { s.Info.Place, s.Units[0].Representative.Office = "The Hall", "Treasurer" })
	s := story.OpenIn(t, lang.English, bodies).Press("f4")
	s.Want("Add Chair")
	s.Press("f4")
	s.Assert(len(s.M().Officers) == 0, "F4 appointed %+v", s.M().Officers)
}

func TestMinutes_PrintWhatWasEnteredAboutVotes(t *testing.T) {
	board := func(l meeting.Language) []meeting.Body {
		return openingEvents(meetingOfType(standardType(l, "board"), meeting.ConciseMinutes), false)
	}
	t.Run("unanimous special resolution", func(t *testing.T) {
		s := story.OpenIn(t, lang.English, board(meeting.Britain)).Press("f5", "That the articles be changed")
		focusField(s, text.MajorityLabel, lang.English)
		for presses := 0; !strings.Contains(s.Screen(), "Special resolution"); presses++ {
			s.Assert(presses < 20, "there is no special resolution")
			s.Press("right")
		}
		s.Press("ctrl+s")
		s.CountHands("15")
		wantPrinted(t, s, "Put as a special resolution. Carried unanimously (15 votes). Needed: at least")
	})
	t.Run("mover of a consent agenda", func(t *testing.T) {
		bodies, rule := board(meeting.America), meeting.MotionRule()
		rule.Method = meeting.Consensus
		item := bodies[0].(meeting.Created).Items[0].ID
		for _, id := range []meeting.ID{"a", "b"} {
			submission := meeting.Submission{ID: id, Question: "That " + string(id) + " be bought", Rule: rule}
			bodies = append(bodies, meeting.MotionSubmitted{Item: item, Submission: submission})
		}
		s := story.OpenIn(t, lang.English, append(bodies, meeting.RoundOpened{
			ID: "r", Question: "Both", Rule: &rule, Together: []meeting.ID{"a", "b"},
			Mover: "Ann B", Seconder: "Ann C",
		}))
		wantPrinted(t, s, "Ann B, seconded by Ann C, moved the following as a consent agenda:")
	})
	t.Run("return to an earlier rule", func(t *testing.T) {
		bodies := story.WithSetup(meetingOfType(standardType(meeting.Britain, "annual"), meeting.ConciseMinutes),
			func(s *meeting.Setup) { s.Elections[1].Rule.Threshold.Num, s.Elections[1].Rule.Threshold.Den = 2, 3 })
		m := story.OpenIn(t, lang.English, openingEvents(bodies, false)).M()
		for _, election := range m.Elections[:3] {
			storytest.HoldElection(m, election)
		}
		want := "the candidates with the most votes were chosen"
		if minutes := storytest.MinutesAsMarkdown(t, m); !strings.Contains(minutes, want) {
			t.Errorf("want %q in:\n%s", want, minutes)
		}
	})
}

func TestClosedSession_StartsAtTimeGivenForIt(t *testing.T) {
	s := openBoard(t, meeting.Britain, true)
	s.Find(text.ConfidentialName.Label[lang.English])
	s.Press("ctrl+s", "ctrl+t", "enter", "9:30", "enter")
	wantPrinted(t, s, "Taken in closed session from 9.30 am.")
}
