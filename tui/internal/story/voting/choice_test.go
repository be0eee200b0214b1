package voting_test

import (
	"bytes"
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// aboutPeople matches the words that a choice between options must not have.
var aboutPeople = regexp.MustCompile(`(?i)\b(elect(ed|ions?)|seats?|nomin\w+|awards?|candidates?|winners|` +
	`congratulations)\b|đề cử|ứng cử|ứng viên|trúng cử|bầu cử|chỉ tiêu|danh hiệu|cá nhân|đồng chí|đề nghị tặng|chúc mừng`)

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

// withOptions types each option on a line of its own.
func withOptions(s *story.Story, options ...string) *story.Story {
	for i, option := range options {
		if i > 0 {
			s.Press("enter")
		}
		s.Type(option)
	}
	return s
}

// choosing returns a meeting of five that has saved a choice under the given heading, with the proposed answers.
func choosing(t *testing.T, l lang.Lang, meetingType, heading string, options ...string) *story.Story {
	t.Helper()
	s := meetingOfFive(t, l, meetingType, heading).Choose(text.ChoiceAdd).Press("enter")
	return withOptions(s, options...).Press("f4")
}

// wantOptions fails the test unless the last choice has the given options.
func wantOptions(s *story.Story, want ...string) {
	s.T.Helper()
	m := s.M()
	got := meeting.Names(m.Candidates(m.Elections[len(m.Elections)-1]))
	s.Assert(slices.Equal(got, want), "the options are %q", got)
}

// wantOpenVote fails the test unless the last vote is open, by the given method.
func wantOpenVote(s *story.Story, method meeting.Method) {
	s.T.Helper()
	rounds := s.M().Rounds
	s.Assert(len(rounds) > 0, "no vote has opened")
	last := rounds[len(rounds)-1]
	s.Assert(last.State == meeting.Open && last.Method == method, "the vote is %s, by %s", last.State, last.Method)
}

// pressScanning presses keys. After each, it fails the test if the screen or the slide speaks of people.
func pressScanning(t *testing.T, s *story.Story, keys ...string) {
	t.Helper()
	for _, key := range keys {
		storytest.CheckNoMatch(t, aboutPeople, "the screen after "+key, s.Press(key).Screen())
		slide, _ := s.App.RoomPicture()
		storytest.CheckNoMatch(t, aboutPeople, "the slide after "+key, slide.String())
	}
}

// scanScreens is like pressScanning for each screen in turn. It returns to the screen that it left.
func scanScreens(t *testing.T, s *story.Story) {
	t.Helper()
	for _, screen := range []int{ui.AgendaScreen, ui.NominationsScreen, ui.DecisionsScreen, ui.VoteScreen} {
		pressScanning(t, s, story.Show(screen))
	}
}

// scanDocuments fails the test if any document of m speaks of people.
func scanDocuments(t *testing.T, m *meeting.Meeting) {
	t.Helper()
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(m) {
			storytest.CheckNoMatch(t, aboutPeople, kind.Name, storytest.PlainText(d))
		}
	}
}

func TestChoice_OfThreeTakesTenKeys(t *testing.T) {
	t.Parallel()
	for name, open := range map[string]func(*story.Story){
		"menu":   func(s *story.Story) { s.Find("choose between"); s.Press("Roofer", "enter") },
		"motion": func(s *story.Story) { s.Press("f5").Want("Ctrl+T options"); s.Press("Roofer", "ctrl+t") },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := meetingOfFive(t, lang.English, "board", "Roof")
			before := s.Presses
			open(s)
			withOptions(s, "Baird & Sons, Inc.", "3-day repair", "Cancel it.").Press("f4")
			withOptions(s, "3", "1", "1").Press("f4", "enter")

			s.Assert(s.Presses-before <= 10, "the choice took %d keys", s.Presses-before)
			wantOptions(s, "Baird & Sons, Inc.", "3-day repair", "Cancel it.")
			s.WantMinutes("Roofer", "Show of hands.", "Baird & Sons, Inc. was chosen.")
			motion := s.Press("f5").LineWith("▸ Motion")
			s.Assert(!strings.Contains(motion, "Roofer"), "the question returns as a motion")
		})
	}
}

func TestChoice_TieAndRunOffNeverSpeakOfPeople(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		lang                 lang.Lang
		meetingType, heading string
		options, minutes     []string
	}{
		{lang.English, "board", "Picnic", []string{"12 June", "19 June", "26 June"}, []string{
			"Show of hands.", "12 June and 19 June tied with 2 votes each.", "Show of hands, round 2.",
			"12 June was chosen.",
		}},
		{lang.Vietnamese, "giao-ban", "Nơi tham quan", []string{"TP. Huế", "Đà Nẵng", "Hạ Long"}, []string{
			"biểu quyết giơ tay, chọn 01 trong 03 phương án.",
			"Có 02 phương án bằng nhau (cùng được 02 ý kiến đồng ý): TP. Huế; Đà Nẵng.",
			"biểu quyết giơ tay lần 2, chọn 01 trong 02 phương án.", "chọn phương án: TP. Huế.",
		}},
	} {
		for name, size := range map[string][2]int{"narrow": {80, 24}, "wide": {160, 45}, "mirrored": {100, 30}} {
			t.Run(c.meetingType+"/"+name, func(t *testing.T) {
				t.Parallel()
				s := meetingOfFive(t, c.lang, c.meetingType, c.heading)
				s.Resize(size[0], size[1])
				if name == "mirrored" {
					s.UseOneScreen()
				}

				s.Choose(text.ChoiceAdd)
				pressScanning(t, s, "enter", c.options[0], "enter", c.options[1], "enter", c.options[2], "tab", "tab",
					text.MostVotes[c.lang], "f4", "2", "enter", "2", "enter", "1", "f4", "ctrl+y")
				scanScreens(t, s)
				pressScanning(t, s, "f4", "enter", "f4", "3", "enter", "2", "f4", "ctrl+y")
				scanScreens(t, s)
				pressScanning(t, s, "f8", "enter")

				scanDocuments(t, s.M())
				storytest.WantInDocument(t, paper.Minutes(s.M()), c.minutes...)
				printed := storytest.PlainText(paper.Minutes(s.M()))
				s.Assert(strings.Count(printed, c.heading) == 1, "the question is not given once in\n%s", printed)
			})
		}
	}
}

func TestChoice_CorrectionsNeverSpeakOfPeople(t *testing.T) {
	t.Parallel()
	for _, answer := range []string{"how many", "pass mark", "list of options", "the question", "19 June"} {
		s := choosing(t, lang.English, "board", "Picnic", "12 June", "19 June")
		s.Press("3", "enter", "2", "f4", "ctrl+y").Choose(text.CorrectThis).Want("The list of options")
		pressScanning(t, s, "home", answer, "enter")
	}
}

func TestChoice_HeadingProposesBallot(t *testing.T) {
	t.Parallel()
	for l, c := range map[lang.Lang]struct{ meetingType, heading, result string }{
		lang.English:    {"board", "Ballot on the site", "Orchard was chosen."},
		lang.Vietnamese: {"giao-ban", "Bỏ phiếu kín chọn sách", "chọn phương án: Orchard."},
	} {
		t.Run(c.meetingType, func(t *testing.T) {
			t.Parallel()
			s := choosing(t, l, c.meetingType, c.heading, "Orchard", "Pond")
			pressScanning(t, s, "f4")
			wantOpenVote(s, meeting.SecretPapers)
			pressScanning(t, s, "1", "enter", "1", "enter", "2", "enter", "1", "enter", "2", "enter", "f4", "ctrl+y")
			pressScanning(t, s, "f8", "enter")

			scanDocuments(t, s.M())
			storytest.WantInDocument(t, paper.Minutes(s.M()), c.result)
		})
	}
}

func TestChoice_ParentItemProposesBallot(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.English, "board", "1. Aa", "2. By secret ballot", "2.1 Site", "3. Bb")
	h.Begin(1, 3).Open().Choose(text.ChoiceAdd).WantRow("Method", "secret ballot")
}

func TestChoice_WeightedFormShowsThePoll(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, storytest.OwnersWithWholeProxy()).Choose(text.ChoiceAdd)
	s.WantRow("Method", "poll")
	wantOpenVote(withOptions(s.Press("Roofer", "enter"), "Lark", "Keystone").Press("f4"), meeting.Poll)
}

func TestChoice_AmericanRuleIsConvertedForHands(t *testing.T) {
	t.Parallel()
	american := func(s *meeting.Setup) {
		s.Info.Locale.Language = meeting.America
		s.Units = []meeting.NewUnit{
			{ID: story.MemberID(1), Name: "Ada Reed"}, {ID: story.MemberID(2), Name: "Ben Holt"},
		}
	}
	s := storytest.PasteAgendaFor(t, lang.English, "board", american, "1. Aa", "2. Roof", "3. Bb").Begin(1, 2).Open()
	withOptions(s.Choose(text.ChoiceAdd).Press("enter"), "Lark", "Keystone").Press("f4")
	wantOpenVote(s, meeting.ShowOfHands)
	s.Press("2", "enter", "0", "f4", "ctrl+y").WantMinutes("Lark was chosen.")
}

func TestChoice_LaterElectionKeepsItsMethod(t *testing.T) {
	t.Parallel()
	s := choosing(t, lang.English, "board", "Picnic", "12 June", "19 June").Press("3", "enter", "2", "f4", "ctrl+y")
	s.Choose(text.ElectionAdd).WantRow("Method", "secret ballot")
	s.Press("Treasurer", "f4", "cy", "enter", "di", "enter", "f4", "f4").Want("● secret ballot", "2 candidates, 1 seat")
}

func TestChoice_LeftUnsavedReturnsTheMotion(t *testing.T) {
	t.Parallel()
	s := meetingOfFive(t, lang.English, "board", "Roof").Press("f5", "That the roof be mended", "enter", "cy", "enter")
	s.WantNoEvents(func() { s.Press("ctrl+t", "Lark", "esc", "esc") })
	s.WantRow("Motion", "That the roof be mended")
	s.Want("Cy Marsh")
}

func TestChoice_FormSurvivesRestart(t *testing.T) {
	t.Parallel()
	for name, open := range map[string]func(*story.Story) *story.Story{
		"menu":   func(s *story.Story) *story.Story { s.Find("choose between"); return s.Press("Roofer", "enter") },
		"motion": func(s *story.Story) *story.Story { return s.Press("f5", "Roofer", "ctrl+t") },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := withOptions(open(meetingOfFive(t, lang.English, "board", "Roof")), "Lark", "Key")
			s.Restart(func(o *tui.Options) { o.Lang = lang.English })
			wantOptions(s.Press("stone", "f4"), "Lark", "Keystone")
			s.Assert(s.M().Elections[0].Name == "Roofer", "the question is %q", s.M().Elections[0].Name)

			s.Press("3", "enter").Restart(func(o *tui.Options) { o.Lang = lang.English })
			s.Press("2", "f4", "ctrl+y").WantMinutes("Lark was chosen.")
		})
	}
}

func TestChoice_RefusesOneOptionOrRepeat(t *testing.T) {
	t.Parallel()
	s := choosing(t, lang.English, "board", "Roof", "Lark")
	s.Want(text.ChoiceNeedsTwo[lang.English])
	s.WantNoEvents(func() { s.Press("enter", "Lark", "f4") })
	wantOptions(s.Press(" Two", "f4"), "Lark", "Lark Two")
}

func TestChoice_PastedLinesStayAsTyped(t *testing.T) {
	t.Parallel()
	s := meetingOfFive(t, lang.English, "board", "Site").Choose(text.ChoiceAdd).Press("enter")
	s.Paste("Marsh Lane, by the gate\nCy Marsh\n\nNone of these\n7.30 pm\n1. Pond\n")
	wantOptions(s.Press("f4"), "Marsh Lane, by the gate", "Cy Marsh", "None of these", "7.30 pm", "1. Pond")
}

func TestChoice_OfSeveralOptionsSaysHowMany(t *testing.T) {
	t.Parallel()
	s := meetingOfFive(t, lang.English, "board", "Trees").Choose(text.ChoiceAdd).Press("enter")
	withOptions(s, "Ash", "Oak", "Yew").Answer(text.ChoiceSeats, "2")
	pressScanning(t, s, "f4", "4", "enter", "0", "enter", "0", "f4", "ctrl+y")
	pressScanning(t, s, "f4", "leave", "enter", "f4", "ctrl+y")
	s.WantMinutes("Show of hands to choose 2 options.", "Ash was chosen.", "No further option was chosen.")
	scanDocuments(t, s.M())
}

func TestChoice_RewordedResultKeepsHerWords(t *testing.T) {
	t.Parallel()
	m := choosing(t, lang.English, "board", "Roof", "Lark", "Keystone").Press("3", "enter", "2", "f4", "ctrl+y").M()
	reworded := meeting.EntryEdit{
		Key:   meeting.VoteKey(m.Rounds[0].ID),
		Was:   []string{"Show of hands for 1 choice. Votes: Lark 3, Keystone 2.", "**Lark was chosen.**"},
		Lines: []string{"The Board preferred Lark."},
	}
	h := (&storytest.Sitting{T: t, M: m}).Record(meeting.MinutesEdited{Entries: []meeting.EntryEdit{reworded}})

	s := h.Open()
	s.WantMinutes("The Board preferred Lark.")
	storytest.WantNotInMinutes(s, "Show of hands", "was chosen")
}

func TestChoice_OnTypedPageOpensAtOnce(t *testing.T) {
	t.Parallel()
	s := storytest.TypeOnEmptyPage(t, lang.English, "Present: Ada Reed, Ben Holt, Cy Marsh", "1. Picnic")
	withOptions(s.Press("f5", "Date", "ctrl+t"), "12 June", "19 June").Press("f4")
	s.Want("Show of hands.")
	s.Press("2", "enter", "1", "f4", "enter")
	storytest.WantInDocument(t, paper.Minutes(storytest.LastMeeting(s)), "12 June was chosen.")
}

func TestChoice_AgreedOptionClaimsNoHands(t *testing.T) {
	t.Parallel()
	s := choosing(t, lang.English, "board", "Colour", "Red", "Blue")
	pressScanning(t, s, "=", "f4", "enter")
	s.WantMinutes("Options: Red and Blue.", "Red was chosen by agreement.")
	storytest.WantNotInMinutes(s, "hands")
}

func TestChoice_WithoutMajorityIsLeftOpen(t *testing.T) {
	t.Parallel()
	for l, c := range map[lang.Lang]struct{ meetingType, none, open string }{
		lang.English:    {"board", "No option was chosen.", "The question was left open."},
		lang.Vietnamese: {"giao-ban", "Chưa chọn được phương án nào.", "không chọn phương án nào."},
	} {
		t.Run(c.meetingType, func(t *testing.T) {
			t.Parallel()
			s := meetingOfFive(t, l, c.meetingType, "Logo").Choose(text.ChoiceAdd)
			pressScanning(t, withOptions(s.Press("enter"), "Aa", "Bb"), "tab", "tab", "2/3", "f4",
				"3", "enter", "2", "f4", "ctrl+y")
			storytest.WantInDocument(t, paper.Minutes(s.M()), c.none)

			pressScanning(t, s, "f4", text.ForChoice(text.Ways[meeting.LeaveOpen])[l], "enter", "f4", "ctrl+y")
			scanScreens(t, s)
			s.WantMinutes(c.open)
			scanDocuments(t, s.M())
		})
	}
}

func TestChoice_TieTakesNewOptionsAsList(t *testing.T) {
	t.Parallel()
	s := choosing(t, lang.English, "board", "Roof", "Lark", "Keystone").Press("2", "enter", "2", "f4", "ctrl+y")
	s.WantNoEvents(func() { pressScanning(t, s, "f4", "add an option", "enter", "esc") })

	pressScanning(t, s, "f4", "add an option", "enter", "Baird & Sons, Inc.", "f4", "f4")
	wantOptions(s, "Lark", "Keystone", "Baird & Sons, Inc.")
	pressScanning(t, s, "1", "enter", "1", "enter", "3", "f4", "ctrl+y")
	s.WantMinutes("Baird & Sons, Inc. was chosen.")
	scanDocuments(t, s.M())
}

func TestChoice_ByHandsIsNeitherScoredNorProposedNorRepeated(t *testing.T) {
	t.Parallel()
	s := meetingOfFive(t, lang.Vietnamese, "year-end", "Mẫu huy hiệu").Choose(text.ChoiceAdd).Press("enter")
	withOptions(s, "Lark & Sons, Inc.", "Cánh diều").Press("tab", "tab", "nhiều phiếu nhất", "f4")
	s.Press("2", "enter", "2", "f4", "ctrl+y", "f4").WantNot("điểm cao hơn")
	m := s.M()
	s.Assert(m.About(meeting.Scores), "the meeting has no scores")
	s.Assert(!slices.Contains(m.NextChoices(m.Elections[0]).Ways, meeting.HigherScore),
		"the tie offers the higher score")

	s.Press("enter", "f4", "4", "enter", "1", "f4", "ctrl+y", "f8", "enter")
	storytest.WantFinalDocuments(t, s.M(), []string{"Sons, Inc."}, "TỜ TRÌNH", "đề nghị", "Inc..")

	storytest.CreateNext(s, lang.Vietnamese, "")
	next := storytest.LastMeeting(s)
	s.Assert(next.Info.Year == 2021 && len(next.Elections) == 0, "%d has %d votes", next.Info.Year, len(next.Elections))
}

func TestChoice_PreparedOptionsAreEditedAsList(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.English, "board", "1. Aa", "2. Roof", "3. Bb")
	s := withOptions(h.Open().SelectItem(1).Choose(text.ChoiceAdd).Press("enter"), "Lark", "Keystone").Press("f4")
	s.Assert(len(s.M().Rounds) == 0 && !s.M().Elections[0].Closed, "the choice is not only prepared")

	s = (&storytest.Sitting{T: t, M: s.M()}).Begin(1, 2).Open()
	pressScanning(t, s, "f4", "ctrl+a", "Lark", "enter", "Valley Roofing Co.", "f4", "f4")
	wantOptions(s, "Lark", "Valley Roofing Co.")
	wantOpenVote(s, meeting.ShowOfHands)
}

func TestChoice_PreparedOptionsWaitForTheirItem(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.English, "board", "1. Aa", "2. Roof", "3. Bb")
	s := withOptions(h.Open().SelectItem(1).Choose(text.ChoiceAdd).Press("enter"), "Lark", "Keystone").Press("f4")
	h = (&storytest.Sitting{T: t, M: s.M()}).Begin(1)

	storytest.WantText(t, storytest.MinutesAsMarkdown(t, h.M), "!Lark")
	storytest.WantText(t, storytest.MinutesAsMarkdown(t, h.Copy().Record(meeting.Closed{Draft: true}).M), "!Lark")
	storytest.WantText(t, storytest.MinutesAsMarkdown(t, h.Begin(2).M), "Lark and Keystone")
}

// storedMeeting opens the record in the given file, which has an event on each line.
func storedMeeting(t *testing.T, file string) *story.Story {
	t.Helper()
	var events []meeting.Event
	for line := range bytes.Lines(fixture.Read(t, file)) {
		e, err := meeting.DecodeEvent(bytes.TrimSpace(line))
		fixture.Must(t, err)
		events = append(events, e)
	}
	m, err := meeting.Fold(events)
	fixture.Must(t, err)
	return (&storytest.Sitting{T: t, M: m}).Open()
}

func TestChoice_StoredWithOpenNominationsIsFinished(t *testing.T) {
	t.Parallel()
	s := storedMeeting(t, "testdata/choice-with-open-nominations.jsonl")
	scanScreens(t, s)
	pressScanning(t, s, "f4", "enter", "Lark", "f4", "f4")
	wantOptions(s, "Keystone", "Valley Roofing Co.", "Lark")

	s.EnterPapers("1", "2", "2", "2", "3")
	s.Declare().WantMinutes("Secret ballot.", "Valley Roofing Co. was chosen.")
}

func TestChoice_StoredBeforeItsMeetingIsFinished(t *testing.T) {
	t.Parallel()
	m := storedMeeting(t, "../../../../meeting/testdata/every-choice.jsonl").M()
	h := &storytest.Sitting{T: t, M: m}
	s := h.Record(meeting.ItemBegun{Item: m.Items[0].ID}, storytest.MarkPresent(len(m.Units))).Open()
	s.GoTo(ui.NominationsScreen).Press("left").Sign("+").Press("enter", "Bờ ao", "enter", "Cổng làng", "f4", "f4")
	wantOptions(s, "Góc vườn phía bắc", "Bờ ao", "Cổng làng")

	s.EnterPapers("1", "1", "1", "2", "3")
	s.Declare().WantMinutes("chọn phương án: Góc vườn phía bắc (03 phiếu, 60%).")
}

func TestChoice_RankedResultElectsNobody(t *testing.T) {
	t.Parallel()
	m := choosing(t, lang.English, "board", "Ballot on the kite", "Blue", "Red", "Green").M()
	h := &storytest.Sitting{T: t, M: m}
	rule, _ := meeting.FindRule("Instant run-off", nil)
	h.Record(meeting.ElectionChanged{NewElection: rule.On(h.Election(1).NewElection)})

	s := h.Open().Press("f4", "f4")
	s.Press("1 2", "enter", "1 3", "enter", "2 1", "enter", "2 3", "enter", "3 1", "enter").Declare()
	printed := storytest.PlainText(paper.Minutes(s.M()))
	storytest.WantText(t, printed, "Chosen at stage 2")
	storytest.CheckNoMatch(t, aboutPeople, "the minutes", printed)
}

func TestChoice_TypeFieldConvertsPlannedElection(t *testing.T) {
	t.Parallel()
	s := storytest.PasteAgenda(t, lang.English, "board", "1. Aa", "2. Election of a mascot").Begin(1, 2).Open()
	s.Choose(text.ElectionEdit)
	storytest.Choose(s, "Type", text.Offices[text.ChoiceType][lang.English])
	s.Assert(s.Press("f4").M().Elections[0].IsChoice(), "the vote is not a choice")

	s.Choose(text.AdHoc(text.ForChoice(text.ElectionEdit.Label)))
	renamed := s.Press("ctrl+a", "Mascot of the year", "f4").M().Elections[0]
	s.Assert(renamed.IsChoice() && renamed.Name == "Mascot of the year", "the vote became %+v", renamed.NewElection)
}

func TestChoice_IsNoSourceOfCandidates(t *testing.T) {
	t.Parallel()
	m := choosing(t, lang.English, "board", "Site", "Orchard", "Pond").M()
	award := meeting.NewElection{ID: "award", Name: "Cup", Rule: m.Elections[0].Rule, From: m.Elections[0].ID}
	_, _, err := m.ValidateAll([]meeting.Body{meeting.ElectionAdded{NewElection: award}}, m.Head().At,
		meeting.SecretarySeat)
	if !errors.Is(err, meeting.ErrWrongMethod) {
		t.Errorf("adding the award returns %v", err)
	}
}

func TestChoice_MenuSearchForPlaceFindsDetailsFirst(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.Vietnamese, story.Created(5))
	s.Press("f2", "địa điểm", "enter").Want("Ngày giờ họp")
}
