package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// awardsConference returns a conference of departments, which has voted for one flag under its second item.
func awardsConference(t *testing.T, l lang.Lang) *storytest.Sitting {
	t.Helper()
	addPeople := func(s *meeting.Setup) {
		s.Info.Settings.Persons = false
		for i, name := range strings.Split(departments[l], ",") {
			s.Units = append(s.Units, meeting.NewUnit{ID: story.MemberID(i + 1), Name: name})
		}
	}
	h := storytest.PasteAgendaFor(t, l, lang.Text{"year-end", "annual"}[l], addPeople,
		lang.Text{"1. Sân diều", "1. Kite field"}[l], lang.Text{"2. Bình xét 01 Cờ thi đua", "2. Election of Flag"}[l])

	flag := h.Election(1).NewElection
	if flag.Office != meeting.Award {
		flag.Office = meeting.Award
		h.Record(meeting.ElectionChanged{NewElection: flag})
	}
	teller := meeting.Officer{ID: "teller", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Zed Other"}}
	h.Record(meeting.OfficerAdded{Officer: teller}).Begin(1, 2).Nominate(1).Elect(1)
	return h
}

var departments = lang.Text{
	"Vụ Sông ngòi,Cục Thủy lợi,Viện Đê điều,Sở Giáo dục và Đào tạo,Vụ Pháp luật quốc tế",
	"North Branch,South Branch,East Branch,West Branch,Office of Rivers and Canals",
}

// wordsOf returns the text of the documents of m that do not change with each event, as its fingerprint does.
func wordsOf(m *meeting.Meeting) string {
	return textOf(m, "minutes", "delegates", "signin", "runsheet", "conclusions", "news", "proposal", "name-plates")
}

func TestReplaceAll_OwnWordSpoilsNoLabel(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		old, now := lang.Text{"thư", "place"}[l], lang.Text{"công văn", "berth"}[l]
		h := withTreasurer(t, l).Write(1, lang.Text{"Hội đã gửi thư nhắc.", "One place is free."}[l])
		b := openDraft(h)
		before := wordsOf(b.M())

		b.replaceAll(old, now)
		restore := strings.NewReplacer("gửi công văn", "gửi thư", "One berth", "One place")
		after := wordsOf(b.M())
		b.Assert(after != before && restore.Replace(after) == before, "the documents are now\n%s", after)
		b.Assert(b.M().HouseStyle.Terms == nil, "%q became a term", old)
	})
}

func TestReplaceAll_WordForMembersReachesResultsAndNextMeeting(t *testing.T) {
	t.Parallel()
	b := openDraft(awardsConference(t, lang.Vietnamese).Write(1, "Các đơn vị nhất trí."))
	b.GoTo(ui.MinutesScreen).Press("ctrl+n", "ctrl+f", "đơn vị", "tab", "cơ quan").WantNot("in every document")
	b.Press("enter").Want("to change it in every document, press Ctrl+A")
	b.Press("ctrl+a", "enter")
	storytest.WantText(t, strings.ToLower(textOf(b.M())), "05 cơ quan", "!đơn vị")

	storytest.CreateNext(b.Press("esc"), lang.English, "08:00 5/1/2022")
	next := storytest.LastMeeting(b.Story)
	b.Assert(next.Phase() == meeting.Planned, "there is no next meeting")
	storytest.WantText(t, strings.ToLower(textOf(next)), "cơ quan", "!đơn vị")
}

func TestOfficer_CorrectedUnderSignatureReachesEveryDocument(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		b := openDraft(withTreasurer(t, l))
		old := b.M().Unit(chairMember).Name
		now := lang.Text{strings.Replace(old, " ", " Kiều ", 1), "Lou Finch"}[l]
		before := wordsOf(b.M())
		b.reach("| "+old).Press("ctrl+e", "enter", now, "f4")
		if strings.Contains(b.Screen(), "Ctrl+Y to keep") {
			b.Press("ctrl+y")
		}
		b.Want("What will change")
		b.Press("enter")

		after := wordsOf(b.M())
		b.Assert(after == strings.ReplaceAll(before, old, now), "the documents are now\n%s", after)
		storytest.WantText(t, textOf(b.M()), "!"+old)
		b.Press("ctrl+z")
		b.Assert(wordsOf(b.M()) == before, "one undo has not restored the name")
	})
}

func TestRenamedWinner_CompletedNameLeavesNoNote(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		b := openDraft(withTreasurer(t, l))
		full := lang.Text{"Lê Văn Trái Ổi", "Alma Winifred Reed"}[l]
		b.renameFirstMember(full)
		b.Press("enter")
		b.wantIn(t, "minutes", full, "!"+firstRecorded[l])
		b.wantIn(t, "count", full, "!"+firstRecorded[l])
		b.wantIn(t, "full-record", firstRecorded[l])
	})
}

func TestRenamedWinner_LongerGivenNameKeepsNote(t *testing.T) {
	t.Parallel()
	b := openDraft(withTreasurer(t, lang.English))
	b.renameFirstMember("Almarinda Reed")
	b.Press("enter")
	b.wantIn(t, "minutes", "“Almarinda Reed” was first recorded as “Alma Reed”.")
}

// withLateChair returns a meeting whose first member stood in for the chair, who has just arrived.
func withLateChair(t *testing.T, l lang.Lang) (s *story.Story, chair, standIn string) {
	t.Helper()
	h := storytest.PasteAgenda(t, l, lang.Text{"dai-hoi", "annual"}[l], "1. "+plainHeading[l], "2. Zed", "3. Yew")
	chair, standIn = h.M.Unit(chairMember).Name, h.M.Units[0].Name
	s = h.Record(marked(chairMember, meeting.Absent)).Begin(1).Open()

	s.Press("f4", standIn, "f4")
	wantChairQuestion(s, false)
	s.WaitMinutes(5)
	s.Choose(text.MarkPresent).Press(chair, "enter")
	s.Want("Say who presides now that " + chair + " has arrived")
	return s, chair, standIn
}

func TestPresiding_LateChairIsOfferedTheChair(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		s, chair, standIn := withLateChair(t, l)
		s.Press("f4").Want("Press → for " + chair)
		s.Press("right", "f4")

		wantChairQuestion(s, false)
		wantOnlySigningChair(s, chair)
		s.Assert(s.M().Presiding() == chair, "%q presides", s.M().Presiding())
		storytest.WantText(t, textOf(s.M(), "minutes"), tookChair(l, chair), standIn+lang.Text{"; sau đó", "; then"}[l])
	})
}

func TestPresiding_LateChairIsOfferedTheChairIfStandInWasNamedFirst(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		h := storytest.PasteAgenda(t, l, lang.Text{"dai-hoi", "annual"}[l], "1. "+plainHeading[l], "2. Zed", "3. Yew")
		chair, standIn := h.M.Unit(chairMember).Name, h.M.With(meeting.Chair)[0]
		standIn.Person = meeting.Person{Name: h.M.Units[0].Name}
		s := h.Record(meeting.OfficerChanged{Officer: standIn}, marked(chairMember, meeting.Absent)).Begin(1).Open()
		wantChairQuestion(s, false)

		s.WaitMinutes(5)
		s.Choose(text.MarkPresent).Press(chair, "enter")
		s.Want("Say who presides now that " + chair + " has arrived")
	})
}

func TestPresiding_LateChairMayLeaveTheChairToStandIn(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		s, _, standIn := withLateChair(t, l)
		s.WantNoEvents(func() { s.Press("f4", "f4") })
		wantChairQuestion(s, false)
		wantOnlySigningChair(s, standIn)
	})
}

func TestAttendance_CountOfVotersSaysThatItIsOne(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		s := storytest.ElectionAgenda(t, l).Begin(1).Open()
		s.GoTo(ui.AttendanceScreen).Press("home", "down", "down", "down", "down", "ctrl+x")
		h := (&storytest.Sitting{T: t, M: s.M()}).Copy().Begin(2).Nominate(1)
		h.Record(meeting.RoundOpened{ID: "vote", Election: h.Election(1).ID},
			meeting.PapersIssued{Round: "vote", Issued: 11})
		for range 11 {
			h.Record(meeting.PaperSealed{Round: "vote", Marks: story.Marks("ad")})
		}
		h.Declare("vote")

		for document, want := range map[string]lang.Text{
			"minutes": {"Có mặt 12 đại biểu, trong đó 11 có quyền biểu quyết", "Present (11)"},
			"count":   {"Số đại biểu: Có mặt 11 đại biểu có quyền biểu quyết.", "11 members attended."},
			"news":    {"Có mặt 11 đại biểu có quyền biểu quyết.", "11 members attended."},
		} {
			storytest.WantText(t, textOf(h.M, document), want[l])
		}
	})
}

func TestAttendance_ReportAndProposalCountVotersOfWholeList(t *testing.T) {
	t.Parallel()
	noVote := meeting.PersonParticipation{ID: story.MemberID(6), NoVote: true}
	bodies := story.Counting(6, 6, 2, "ad", "ad", "ad", "ad", "ad")
	var setRights meeting.Body = meeting.ParticipationSet{People: []meeting.PersonParticipation{noVote}}
	bodies = slices.Insert(bodies, 1, setRights)
	for i, b := range bodies {
		if issued, ok := b.(meeting.PapersIssued); ok {
			issued.Issued = 5
			bodies[i] = issued
		}
	}

	m := storytest.BuildMeeting(t, storytest.Declared(t, bodies))
	for document, want := range map[string]string{
		"count":       "Số đơn vị có quyền biểu quyết: triệu tập 05; có mặt 05",
		"blank-count": "Số đơn vị có quyền biểu quyết: triệu tập 05",
		"proposal":    "có mặt 05/05 đơn vị thành viên có quyền biểu quyết.",
		"full-record": "Tổng số đơn vị thành viên: 05 có quyền biểu quyết; có mặt",
	} {
		storytest.WantText(t, textOf(m, document), want)
	}
}

func TestSignedMinutes_IgnoreLaterTerms(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		m := openDraft(awardsConference(t, l)).Press("f8", "ctrl+y").M()
		signed, others := textOf(m, "minutes"), textOf(m, "count")
		m.HouseStyle.Terms = []meeting.Term{{Old: lang.Text{"đơn vị", "members"}[l], New: "clubs"}}
		if textOf(m, "minutes") != signed || textOf(m, "count") == others {
			t.Errorf("the documents are now\n%s", textOf(m, "minutes", "count"))
		}
	})
}

func TestScores_KeepTheirHeadingInListOfAwards(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		for _, heading := range []lang.Text{{"Điểm tự chấm", "Own score"}, {"Điểm thẩm định", "Verified score"}} {
			h := awardsConference(t, l)
			table := lang.Text{"Đơn vị", "Member"}[l] + "\t" + heading[l]
			for i, u := range h.M.Units {
				table += "\n" + u.Name + "\t" + []string{"98", "97", "96", "95", "94"}[i]
			}

			s := h.Open().Choose(text.ScoresCrossed)
			s.Paste(table)
			s.Press("f4")
			s.Assert(len(s.M().Ranking()) == len(h.M.Units), "the scores were not imported")
			storytest.WantText(t, textOf(s.M(), "scores"), heading[l])
			storytest.WantText(t, textOf(s.M(), "list"), heading[l])
		}
	})
}

func TestInterests_FooterNamesCommandUnderTheirItem(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		heading := lang.Text{"Khai báo lợi ích liên quan", "Declarations of interest"}
		s := annualMeeting(t, l, heading).Open()
		s.Want(text.InterestPointer[lang.English])
		s.Press(lang.Text{"Ông Ổi có lợi ích ở mục 3", "Alma Reed has an interest in item 3"}[l], "enter")
		s.Want(text.InterestPointer[lang.English])
		s.Assert(len(s.M().Interests) == 0, "the sentence was read")

		s.Press("f2", text.InterestName.Label[lang.English], "enter").Want(s.M().Units[0].Name)
	})
}

func TestInterests_FooterIsSilentUnderOtherItems(t *testing.T) {
	t.Parallel()
	for _, heading := range []string{"Interest on the loan", "Expressions of interest", "Lợi ích của sân diều"} {
		s := annualMeeting(t, lang.English, lang.Same(heading)).Open()
		s.Want("▶ 1 · " + heading)
		s.WantNot(text.InterestPointer[lang.English])
	}
}

func TestProposal_ExportNamesCarriedMotionsThatItLeavesOut(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		h := awardsConference(t, l)
		export := func() *story.Story {
			b := openDraft(h.Copy())
			b.Backend.ExtraDocuments = []string{"proposal"}
			return b.Press("f7", "enter")
		}
		s := export()
		s.Assert(slices.Contains(s.Backend.ExportArgs, "proposal"), "exported %q", s.Backend.ExportArgs)

		flag := lang.Text{"Tặng Cờ cho Trạm Bãi Sậy", "To award a flag to Reed Bank"}[l]
		state := func(id meeting.ID, question string, word meeting.Statement) {
			h.Record(meeting.ResultStated{ID: id, Question: question, Statement: word})
		}
		state("flag", flag, meeting.Statement{Word: meeting.WordCarried})
		state("cup", "Pewter cup", meeting.Statement{Word: meeting.WordLost})
		h.Begin(1)
		state("kite", "Paper kite", meeting.Statement{Word: meeting.WordCarried})

		s = export()
		s.Want(text.ProposalOmits[lang.English])
		dialog := s.Screen()[strings.Index(s.Screen(), text.ProposalOmits[lang.English]):]
		storytest.WantText(t, dialog, flag)
		s.Assert(len(s.Backend.Exported) == 0, "the proposal was exported unseen")
		s.Press("enter")
		s.Assert(slices.Contains(s.Backend.ExportArgs, "proposal"), "exported %q", s.Backend.ExportArgs)

		s = openDraft(h.Copy()).Press("f7", "not in the proposal")
		s.Assert(strings.Count(s.Screen(), "Not in the proposal: ") == 1, "the lost or other motion is listed")

		h.Record(meeting.Closed{Draft: true})
		s = h.Record(paper.Sign(h.M)...).Open()
		s.Backend.ExtraDocuments = []string{"proposal"}
		s.Press("f7", "not in the proposal", "enter", "1")
		s.Assert(slices.Contains(s.Backend.ExportArgs, "proposal"), "exported %q", s.Backend.ExportArgs)
		storytest.WantDocument(t, paper.Proposal(s.M()), flag)
		storytest.WantDocument(t, paper.KindNamed("list").Build(s.M()), flag)
		s.Assert(len(paper.Proposal(h.M)[0].Body) < len(paper.Proposal(s.M())[0].Body), "it was proposed unasked")
	})
}

func TestRestart_ComparisonReturnsAfterKeyThatAlsoRecorded(t *testing.T) {
	t.Parallel()
	h := awardsConference(t, lang.English)
	h.Record(meeting.ResultStated{
		ID: "flag", Question: "To award a flag to Reed Bank", Word: meeting.WordCarried,
	})
	s := openDraft(h.Copy())
	s.Backend.ExtraDocuments = []string{"proposal"}
	s.reach("flag to Reed Bank").Press("end", " It was rejected, 3 against.", "esc")
	s.Press("f7", "enter").Want(text.ProposalOmits[lang.English])
	s.Press("1").Want(text.EditedResultsTitle[lang.English])

	s.Restart(func(o *tui.Options) { o.Lang = lang.English })
	s.Want(text.EditedResultsTitle[lang.English])
}
