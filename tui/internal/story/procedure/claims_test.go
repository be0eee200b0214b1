package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/agendaedit"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// The stories in this file check that a default or a guess does not become a fact of the minutes.

// followStepsTo presses F4 until the screen shows words.
func followStepsTo(s *story.Story, words string) {
	s.T.Helper()
	for presses := 0; !strings.Contains(s.Screen(), words); presses++ {
		s.Assert(presses < 12, "F4 never leads to %q", words)
		s.Press("f4")
	}
}

func TestConsentVote_SpaceChangesTick(t *testing.T) {
	t.Parallel()
	b := planConsentBoard(t, lang.English).putConsent()
	storytest.FocusField(b.Story, "Item 2.2")
	b.Press("space")
	b.enterResult("carried")

	b.wantDecided("Items covered: Hall lease.", "Hall lease; To")
}

func TestConsentVote_ExportSaysThatRewordingQuotesSecret(t *testing.T) {
	t.Parallel()
	b := planBoard(t, lang.English, usualPeople,
		"1. Pond", "2. Consent agenda", "2.1 Hall lease", "2.2 Personnel", "2.2.1 Quillon severance", "3. Roof")
	b.SelectItem(1).Press("f5", "ctrl+a", "enter")
	b.begin(0)
	b.putConsent().enterResult("carried")
	b.retypeInMinutes("Items ", "covered", "taken")
	b.WantMinutes("Items taken", "Quillon")

	b.record(meeting.ConfidentialitySet{Item: b.item(3).ID, Confidential: true})
	b.wantDecided("Items covered: Hall lease; Personnel.", "Quillon")

	b.close()
	b.Press("f7")
	followStepsTo(b.Story, "Your wording is not printed")
}

func TestStaffAssembly_ClaimsNoSignaturesOnPact(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "can-bo", "1. Khai mạc", "2. Ký kết giao ước thi đua", "3. Bế mạc")
	if !slices.Contains(agendaedit.PossibleBusiness(h.M), meeting.Placement{Part: meeting.Pledging}) {
		t.Error("the secretary cannot ask for the row")
	}

	s := h.Begin(1, 2).Open()
	s.Press("Hiệu trưởng và Chủ tịch Công đoàn cùng ký.", "enter", "f4")
	s.Assert(s.M().RunningItem().Name == "Bế mạc", "the pact has a step")
	s.WantMinutes("Công đoàn cùng ký.")
	storytest.WantNotInMinutes(s, "đã ký", "giao ước thi đua năm")
}

func TestStaffAssembly_HasPactRowOnlyFromOwnTemplate(t *testing.T) {
	t.Parallel()
	for _, isOwn := range []bool{false, true} {
		kind, last := meeting.TemplateOf("can-bo", meeting.Templates()), 0
		if isOwn {
			kind.Items = slices.Clone(kind.Items)
			kind.Items[len(kind.Items)-2].Part = meeting.Pledging
		}
		setup := kind.For("Trường Mây").Setup(2020, story.StartTime, func() meeting.ID {
			last++
			return meeting.ID(fmt.Sprint("t", last))
		})

		s := story.Open(t, meeting.NewMeetingEvents(setup, meeting.ConciseMinutes, kind.InitialEvents()...))
		s.Assert(s.M().About(meeting.Pledging) == isOwn, "own template: %t; the plan is %v", isOwn, s.M().Plan())

		s.Show(ui.AgendaScreen).Paste("1. Khai mạc\n2. Ký kết giao ước\n3. Bế mạc")
		m := s.Press("home", "f4").M()
		s.Assert(len(m.Items) == 3, "the agenda was not accepted")
		s.Assert(m.ItemHas(m.Items[1], meeting.Pledging) == isOwn, "own template: %t; the plan is %v", isOwn, m.Plan())
	}
}

func TestNextHeads_AreProposedAsAgreedIfIntroduced(t *testing.T) {
	t.Parallel()
	for item, isAgreed := range map[string]bool{
		"Giới thiệu Cụm trưởng, Cụm phó":             true,
		"Đề cử Cụm trưởng":                           true,
		"Giới thiệu Cụm trưởng theo Quyết định số 9": false,
		"Công bố Cụm trưởng":                         false,
	} {
		s := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Khai mạc", "2. "+item, "3. Bế mạc").
			Begin(1, 2).Open()
		s.Press("f4", "Lê Văn Ổi", "f4")
		if _, asks := s.App.Controls().Dialog().(*dialog.Confirm); asks {
			s.Declare()
		}

		s.WantMinutes("Lê Văn Ổi làm")
		s.Assert(strings.Contains(s.MinutesText(), "thống nhất") == isAgreed, "%s: %s", item, s.MinutesText())
	}
}

func TestNewMeeting_CallsHeadsAsProgrammeDoes(t *testing.T) {
	t.Parallel()
	s := story.Open(t, nil, story.StartAtHome).Press("+", "enter")
	s.Paste("1. Khai mạc\n2. Giới thiệu Cụm trưởng, Cụm phó\n3. Bế mạc")
	followStepsTo(s, "Tên cụm, khối")
	s.Press("Cụm Mây", "f4")

	info := storytest.LastMeeting(s).Info
	s.Assert(info.Head == "Cụm trưởng" && info.Deputy == "Cụm phó", "the posts are %q and %q", info.Head, info.Deputy)
}

func TestAward_VotedByHandsReachesProposal(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Khai mạc",
		"2. Thông qua tiêu chí xét công nhận Chiến sĩ thi đua",
		"3. Biểu quyết đề nghị công nhận Tập thể Lao động tiên tiến (01 đơn vị)", "4. Bế mạc")
	if len(h.M.TitlesInUse()) != 1 || len(h.M.PlannedMotions(h.M.Items[1])) != 1 {
		t.Fatalf("the plan is %v, want a motion and an award", h.M.Plan())
	}

	award := h.Election(1).NewTitle
	award.Rule.Method = meeting.ShowOfHands
	h.Record(meeting.TitleChanged{NewTitle: award}).Begin(1, 3).Nominate(1)
	h.Record(meeting.RoundOpened{ID: "hands", Title: award.ID})
	storytest.CountAndDeclare(h.M, h.M.Round("hands"))

	storytest.WantText(t, textOf(h.M, "proposal"), "Tập thể Lao động tiên tiến", "Lê Văn Ổi")
}

func TestBallot_RefusesFigureAsHeadTeller(t *testing.T) {
	t.Parallel()
	s := storytest.PasteAgenda(t, lang.Vietnamese, "year-end",
		"1. Khai mạc", "2. Bỏ phiếu kín chọn 01 đơn vị đề nghị tặng Cờ thi đua", "3. Bế mạc").
		Record(meeting.OfficerRemoved{Officer: meeting.ID(meeting.Chair)}).
		Record(meeting.OfficerRemoved{Officer: meeting.ID(meeting.Secretary)}).
		Begin(1, 2).Nominate(1).Open()
	followStepsTo(s, text.IssuedLabel[lang.English])
	s.Answer(text.IssuedLabel, "12").Press("enter", "1", "enter")

	s.Want("“1” is not a name.")
	s.Assert(len(s.M().With(meeting.Teller)) == 0, "the tellers are %v", s.M().With(meeting.Teller))
}

func TestMemberList_PreviewsClerkWithoutVote(t *testing.T) {
	t.Parallel()
	for keys, voters := range map[string]int{"f4": 3, "end x f4": 4} {
		s := storytest.OpenOfType(t, lang.English, "board",
			"Cllr Ada Reed, Chair", "Cllr Ben Holt", "Cllr Cy Marsh", "Mrs Di Frost, Clerk")
		s.Want("no vote")
		m := s.Press(story.Keys(keys)...).M()

		got := m.QuorumAt(s.Now(), "").Members
		s.Assert(got == voters, "after %q, %d members count, want %d", keys, got, voters)
	}
}

func TestAction_WithOwnerAtEndKeepsTaskInNextMeeting(t *testing.T) {
	t.Parallel()
	const task = "Repairs: the loose handrail is to be reported to the county."
	s := storytest.PasteAgenda(t, lang.English, "board", "1. Welcome", "2. Matters arising", "3. Footbridge").
		Begin(1, 3).Open()
	s.Press(task+" Action: Clerk", "enter", "esc")
	boldLabel := fmt.Sprint(paper.Run{Text: "Action:", Bold: true})
	storytest.WantText(t, storytest.PrintedMinutes(s), strings.TrimPrefix(task, "Repairs:"), boldLabel)

	bodies, err := meeting.After(s.M(), s.Backend.NewID)
	s.Assert(err == nil, "there is no next meeting: %v", err)
	actions := storytest.BuildMeeting(t, bodies).Directives
	s.Assert(len(actions) == 1, "%d actions are carried", len(actions))
	s.Assert(strings.HasPrefix(actions[0].Text, task) && actions[0].Owner == "Kit Moss", "got %+v", actions[0])
}

func TestListedDecision_WithOwnerAtEndIsRecorded(t *testing.T) {
	t.Parallel()
	for marker, actions := range map[string]int{"- ": 1, "a) ": 0} {
		s := storytest.PasteAgenda(t, lang.English, "board", "1. Welcome", "2. Fees").Begin(1, 2).Open()
		s.Press("Agreed:", "enter", marker+"To raise the fee. Action: Clerk", "enter", "To paint it.", "enter", "esc")
		m := s.M()
		s.Assert(len(m.Decisions) == 2 && len(m.Directives) == actions, "%q gives %d decisions and %d actions",
			marker, len(m.Decisions), len(m.Directives))
	}
}

func TestApologies_InSentenceMarkNobodyAbsent(t *testing.T) {
	t.Parallel()
	const reported, forNextTime = "Apologies were received from Cleo Vane and Dev Marsh.", "Apologies from Eva Thorn."
	s := storytest.PasteAgenda(t, lang.English, "board", "1. Welcome", "2. Hall Committee", "3. Date of next meeting").
		Begin(1, 2).Open()
	s.Paste("The committee met last week.\n" + reported + "\nIt agreed new charges.")
	s.Press("enter", "f4", "We meet again in a month.", "enter", forNextTime, "enter", "esc")

	s.WantMinutes(reported, forNextTime)
	s.Assert(s.M().Counted(meeting.Present) == 12, "%d members are present", s.M().Counted(meeting.Present))
}
