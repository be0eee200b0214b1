package voting_test

import (
	"errors"
	"regexp"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// aboutPeople matches the words that a choice between options must not have.
var aboutPeople = regexp.MustCompile(`(?i)\b(elect(ed|ions?)|seats?|nomin\w+|awards?|candidates?|congratulations)\b|` +
	`đề cử|ứng cử|trúng cử|\d người|cá nhân|đồng chí|đề nghị|tặng|chúc mừng`)

// meetingOfFive returns a meeting in its second item, which has the given heading.
func meetingOfFive(t *testing.T, l lang.Lang, meetingType, question string) *story.Story {
	t.Helper()
	addPeople := func(s *meeting.Setup) {
		for i, name := range []string{"Ada Reed", "Ben Holt", "Cy Marsh", "Di Frost", "Ed Lake"} {
			s.Units = append(s.Units, meeting.NewUnit{ID: story.MemberID(i + 1), Name: name})
		}
	}
	teller := meeting.Officer{ID: "teller", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Flo Wren"}}
	s := storytest.PasteAgendaFor(t, l, meetingType, addPeople, "1. Aa", "2. "+question, "3. Bb").Begin(1, 2).
		Record(meeting.OfficerAdded{Officer: teller}).Open()
	s.Restart(func(o *tui.Options) { o.Lang = l })
	return s
}

// atOptions returns a meeting of five, in the box for the options of a new choice under its second item.
func atOptions(t *testing.T, l lang.Lang, meetingType, question string) *story.Story {
	t.Helper()
	return meetingOfFive(t, l, meetingType, question).Choose(text.ChoiceAdd).Press(question, "f4", "f4")
}

// addOptions types each option, and confirms it if it waits.
func addOptions(s *story.Story, options ...string) *story.Story {
	for _, option := range options {
		s.Press(option, "enter")
		if strings.Contains(s.Footer(), "Ctrl+Y") {
			s.WantNot("would nominate", "sẽ đề cử")
			s.Press("ctrl+y")
		}
	}
	return s
}

// wantSlide fails the test unless the room's slide has the given words, and none about people.
func wantSlide(t *testing.T, s *story.Story, words string) {
	t.Helper()
	slide, _ := s.App.RoomPicture()
	storytest.WantText(t, slide.String(), words)
	storytest.CheckNoMatch(t, aboutPeople, "the slide", slide.String())
}

func TestChoice_TieAndRunOffFromAgendaToPDF(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		lang                      lang.Lang
		meetingType, question     string
		options                   []string
		list, tie, banner, result string
	}{
		{
			lang.English, "board", "Site for the compost bays",
			[]string{"North corner", "Behind the shed, and the pond", "Orchard"},
			"of 3 options", "1 option still to choose", "Chosen", "North corner was chosen.",
		},
		{
			lang.Vietnamese, "giao-ban", "Sách giáo khoa Toán 6",
			[]string{"Cánh buồm xanh", "Nhịp cầu số", "Chân mây"},
			"trong 03 phương án", "Còn chọn 1 phương án", "Được chọn", "chọn Sách giáo khoa Toán 6: Cánh buồm xanh.",
		},
	} {
		t.Run(c.meetingType, func(t *testing.T) {
			t.Parallel()
			s := atOptions(t, c.lang, c.meetingType, c.question)
			s.Want(text.Capitalise(text.OptionAdd[c.lang]) + ": ")
			s.WantNot(text.PickNone[c.lang])
			wantSlide(t, s, c.question)
			wantSlide(t, addOptions(s, c.options...).Press("f4"), c.list)

			s.Press("f4", "f4").EnterPapers("1", "1", "2", "2", "3")
			wantSlide(t, s.Declare(), c.tie)
			s.Press("f4", "enter", "f4").EnterPapers("1", "1", "2", "2", "1")
			wantSlide(t, s.Declare(), c.banner)

			m := s.Press("f8", "enter").M()
			for _, kind := range paper.Kinds() {
				for _, d := range kind.Build(m) {
					storytest.CheckNoMatch(t, aboutPeople, kind.Name, storytest.PlainText(d))
				}
			}
			storytest.WantInDocument(t, paper.Minutes(m), c.result, c.options[1])
			if printed, ok := storytest.PDFText(t, paper.Minutes(m)); ok {
				storytest.WantText(t, printed, strings.ReplaceAll(c.result, " ", ""))
			}
		})
	}
}

func TestChoice_ByHandsIsNeitherProposedNorRepeated(t *testing.T) {
	t.Parallel()
	s := addOptions(atOptions(t, lang.Vietnamese, "year-end", "Mẫu huy hiệu"), "Hoa sen", "Cánh diều")
	s.Press("f4", "f4", "right", "f4", "4", "enter", "1", "f4", "enter", "f8", "enter")
	storytest.WantFinalDocuments(t, s.M(), []string{"chọn Mẫu huy hiệu: Hoa sen."}, "TỜ TRÌNH", "đề nghị")

	storytest.CreateNext(s, lang.Vietnamese, "")
	next := storytest.LastMeeting(s)
	s.Assert(next.Info.Year == 2021 && len(next.Titles) == 0, "%d has %d votes", next.Info.Year, len(next.Titles))
}

func TestChoice_RankedResultElectsNobody(t *testing.T) {
	t.Parallel()
	h := &storytest.Sitting{T: t, M: addOptions(atOptions(t, lang.English, "board", "Kite"), "Blue", "Red",
		"Green").M()}
	choice := h.Election(1).NewTitle
	profile, _ := meeting.ProfileNamed("Instant run-off", nil)
	h.Record(meeting.TitleChanged{NewTitle: profile.On(choice)}, meeting.NominationsClosed{Title: choice.ID})

	s := h.Open().Press("f4", "f4")
	s.Press("1 2", "enter", "1 3", "enter", "2 1", "enter", "2 3", "enter", "3 1", "enter").Declare()
	printed := storytest.PlainText(paper.Minutes(s.M()))
	storytest.WantText(t, printed, "Chosen at stage 2")
	storytest.CheckNoMatch(t, aboutPeople, "the minutes", printed)
}

func TestChoice_KeepsLinesWholeAndRemarksOut(t *testing.T) {
	t.Parallel()
	s := atOptions(t, lang.English, "board", "Site")
	s.Paste("Marsh Lane, by the gate\nReed bed\nNo\n7.30 pm\n1.12A1\n")
	s.Press("f4", "no more", "enter").Want(text.OptionWaits[lang.English])

	names := meeting.Names(s.M().Candidates(s.M().Titles[0]))
	s.Assert(strings.Join(names, "|") == "Marsh Lane, by the gate|Reed bed|No|7.30 pm|12A1", "the options are %q",
		names)
}

func TestChoice_TypeFieldConvertsPlannedElection(t *testing.T) {
	t.Parallel()
	s := storytest.PasteAgenda(t, lang.English, "board", "1. Aa", "2. Election of a mascot").Begin(1, 2).Open()
	s.Choose(text.TitleEdit)
	storytest.Choose(s, "Type", text.Offices[text.ChoiceType][lang.English])
	s.Assert(s.Press("f4").M().Titles[0].IsChoice(), "the vote is not a choice")

	renamed := s.Choose(text.TitleEdit).Press("ctrl+a", "Mascot of the year", "f4").M().Titles[0]
	s.Assert(renamed.IsChoice() && renamed.Name == "Mascot of the year", "the vote became %+v", renamed.NewTitle)
}

func TestChoice_IsNoSourceOfCandidates(t *testing.T) {
	t.Parallel()
	m := atOptions(t, lang.English, "board", "Site").M()
	award := meeting.NewTitle{ID: "award", Name: "Cup", Rule: m.Titles[0].Rule, From: m.Titles[0].ID}
	_, err := m.NextSteps([]meeting.Body{meeting.TitleAdded{NewTitle: award}}, m.Head().At, meeting.SecretarySeat)
	if !errors.Is(err, meeting.ErrWrongMethod) {
		t.Errorf("adding the award returns %v", err)
	}
}

func TestChoice_MenuSearchForPlaceFindsDetailsFirst(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.Vietnamese, story.Created(5))
	s.Press("f2", "địa điểm", "enter").Want("Ngày giờ họp")
}
