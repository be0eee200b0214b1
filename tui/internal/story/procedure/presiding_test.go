package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// presidesStep is part of every label of the step that asks who presides.
const presidesStep = "Say who presides"

// chairMember is the member who chairs a [storytest.Sitting].
var chairMember = story.MemberID(12)

// annualMeeting returns a meeting at its first item, which has the given heading. Two plain items follow.
func annualMeeting(t *testing.T, l lang.Lang, heading lang.Text) *storytest.Sitting {
	t.Helper()
	return storytest.PasteAgenda(t, l, lang.Text{"dai-hoi", "annual"}[l],
		"1. "+heading[l], lang.Text{"2. Sân diều", "2. Kite field"}[l], lang.Text{"3. Nhà kho", "3. Shed"}[l]).Begin(1)
}

var (
	plainHeading         = lang.Text{"Mái nhà", "Roof"}
	chairElectionHeading = lang.Text{"Bầu Chủ tịch", "Election of Chairman"}
)

func marked(id meeting.ID, status meeting.Status) meeting.Body {
	return meeting.UnitsMarked{Units: []meeting.ID{id}, Status: status}
}

// wantOnlySigningChair fails the test unless, of the members, the minutes are signed by signer and the secretary.
func wantOnlySigningChair(s *story.Story, signer string) {
	s.T.Helper()
	var names []string
	for _, signature := range paper.Minutes(s.M()).Signatures {
		if signature.Name != s.M().With(meeting.Secretary)[0].Person.Name {
			names = append(names, signature.Name)
		}
	}
	s.Assert(slices.Equal(names, []string{signer}), "%q sign, want %q", names, signer)
}

func wantChairQuestion(s *story.Story, want bool) {
	s.T.Helper()
	s.Assert(strings.Contains(s.Footer(), presidesStep) == want, "whether F4 asks who presides is not %t", want)
}

func tookChair(l lang.Lang, who string) string {
	return who + lang.Text{" điều hành từ", " took the chair"}[l]
}

func TestPresiding_ElectedChairPresidesAndSigns(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		h := annualMeeting(t, l, chairElectionHeading).Nominate(1)
		h.Elect(1)
		s, winner := h.Open(), h.M.Units[0].Name
		wantChairQuestion(s, true)

		s.Press("f4").Want("Press → for " + winner)
		s.Press("right", "f4")
		wantChairQuestion(s, false)
		wantOnlySigningChair(s, winner)
		storytest.WantText(t, minutesUnder(s.M(), 1), tookChair(l, winner))

		s.Press("ctrl+z")
		wantOnlySigningChair(s, h.M.Unit(chairMember).Name)
	})
}

func TestPresiding_F4AloneChangesNobody(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		h := annualMeeting(t, l, chairElectionHeading).Nominate(1)
		h.Elect(1)
		chair := h.M.Unit(chairMember).Name
		for _, keys := range [][]string{{"f4", "f4"}, {"f4", chair, "f4"}} {
			s := h.Open()
			s.WantNoEvents(func() { s.Press(keys...) })
			wantChairQuestion(s, false)
			wantOnlySigningChair(s, chair)
		}
	})
}

func TestPresiding_UnlistedNameNeedsConfirming(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		h := annualMeeting(t, l, chairElectionHeading).Nominate(1)
		h.Elect(1)
		s := h.Open().Press("f4")
		s.WantNoEvents(func() { s.Press("thanks", "enter") })
		wantOnlySigningChair(s.Press("ctrl+u", "Zed Quillon", "enter", "ctrl+y", "enter"), "Zed Quillon")
	})
}

func TestPresiding_MeetingWithoutChairGetsTheElectedOne(t *testing.T) {
	for _, vacancy := range []meeting.Body{
		meeting.OfficerRemoved{Officer: meeting.ID(meeting.Chair)}, marked(chairMember, meeting.Excused),
	} {
		h := annualMeeting(t, lang.English, chairElectionHeading).Nominate(1)
		h.Elect(1)
		s := h.Record(vacancy).Open()
		if h.M.With(meeting.Chair) != nil {
			s.Skip() // nobody stands in
		}

		s.Press("f4", "Alma Reed took the chair.", "enter", "reed", "f4")
		wantOnlySigningChair(s, "Alma Reed")
		minutes := storytest.PlainText(paper.Minutes(s.M()))
		storytest.WantText(t, minutes, "Chair: Alma Reed", "!In the chair")
		s.Assert(strings.Count(minutes, "took the chair") == 1, "the minutes are %s", minutes)
	}
}

func TestPresiding_AsksAboutChairOfGoverningBody(t *testing.T) {
	for l, heading := range (lang.Text{"Bầu Chủ tịch HĐQT", "Election of Chair of Trustees"}) {
		h := annualMeeting(t, lang.Lang(l), lang.Same(heading)).Nominate(1)
		h.Elect(1)
		wantChairQuestion(h.Open(), true)
	}
}

func TestPresiding_OtherElectionsAskNothing(t *testing.T) {
	for l, headings := range map[lang.Lang][]string{
		lang.English: {
			"Election of Vice-Chair", "Election of the Chair for next year", "Election of Treasurer",
			"Election of Planning Chair", "Election of Chair-elect",
		},
		lang.Vietnamese: {"Bầu Phó Chủ tịch", "Bầu Chủ tịch năm sau", "Bầu Chủ tịch Hội đồng kiểm tra"},
	} {
		for _, heading := range headings {
			h := annualMeeting(t, l, lang.Same(heading)).Nominate(1)
			h.Elect(1)
			wantChairQuestion(h.Open(), false)
		}
	}

	heads := meeting.Heads{ID: "heads", Year: 2021, Head: meeting.Person{Name: "Lê Thị Mẫu"}}
	announced := append(story.Begun(5, 5), meeting.HeadsAnnounced{Heads: heads})
	wantChairQuestion(story.OpenIn(t, lang.English, announced), false)
}

func TestPresiding_ReelectedChairIsAskedAboutOnlyAfterStandIn(t *testing.T) {
	h := annualMeeting(t, lang.English, chairElectionHeading).Nominate(1)
	alma := meeting.Officer{ID: meeting.ID(meeting.Chair), Role: meeting.Chair, Person: h.M.Units[0].Sent()}
	h.Record(meeting.OfficerChanged{Officer: alma})
	withStandIn := h.Copy().Record(meeting.ChairTaken{Who: "Gus Pike"})
	h.Elect(1)
	wantChairQuestion(h.Open(), false)

	withStandIn.Elect(1)
	s := withStandIn.Open().Press("f4", "alma", "f4")
	storytest.WantInDocument(t, paper.Minutes(s.M()), "Alma Reed; then Gus Pike; then Alma Reed")
	wantOnlySigningChair(s, "Alma Reed")
}

func TestPresiding_StandInSignsUntilChairReturns(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		h := annualMeeting(t, l, plainHeading).Record(marked(chairMember, meeting.Left))
		s, chair, standIn := h.Open(), h.M.Unit(chairMember).Name, h.M.Units[2].Name
		s.Press("f8").Want(chair + " has left")

		s.Press("esc", "f4", standIn, "f4")
		wantChairQuestion(s, false)
		wantOnlySigningChair(s, standIn)
		storytest.WantText(t, minutesUnder(s.M(), 1), tookChair(l, standIn))

		s.Press("f4", "f2", "arrived", "enter", chair, "enter", "esc")
		wantChairQuestion(s, false)
		wantOnlySigningChair(s, chair)
		storytest.WantText(t, minutesUnder(s.M(), 2), tookChair(l, chair))
	})
}

func TestPresiding_AsksWhenSignerReturns(t *testing.T) {
	s := annualMeeting(t, lang.English, plainHeading).Record(marked(chairMember, meeting.Left),
		meeting.ChairTaken{Who: "Cleo Vane"}, marked(chairMember, meeting.Present)).Open()
	storytest.WantStep(s, lang.English, text.DueReturnedChair, "Lou Fern")

	s.Press("f4", "right", "f4")
	s.Assert(s.M().Presiding() == "Lou Fern", "%s presides", s.M().Presiding())
}

func TestPresiding_ChairWhoResignsIsReplaced(t *testing.T) {
	resigned := meeting.MembershipChanged{Unit: chairMember, How: meeting.Resigned}
	s := annualMeeting(t, lang.English, plainHeading).Record(resigned).Open()
	storytest.WantStep(s, lang.English, text.DueDepartedChair, "Lou Fern")
	wantOnlySigningChair(s.Press("f4", "cleo", "enter", "enter"), "Cleo Vane")
}

func TestPresiding_MenuKeepsSignerUnlessTold(t *testing.T) {
	h := annualMeeting(t, lang.English, plainHeading)
	s := h.Open().Choose(text.ChairHand).Press("cleo", "enter", "enter")
	wantOnlySigningChair(s, "Lou Fern")

	s.Choose(text.MarkLeft).Press("lou", "enter")
	s.GoTo(ui.AgendaScreen).Press("f4", "right", "f4")
	wantOnlySigningChair(s, "Cleo Vane")
	s.Assert(len(s.M().Handovers) == 1, "the handovers are %v", s.M().Handovers)

	s = h.Open().Choose(text.ChairHand).Press("cleo").Answer(text.ChairSigner, "new chair").Press("f4")
	wantOnlySigningChair(s, "Cleo Vane")
}

func TestPresiding_RepresentativeWhoLeavesIsReplaced(t *testing.T) {
	bodies := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Units[0].Representative = meeting.Person{Honorific: "ông", Name: "Lê Văn Mẫu", Office: "Vụ trưởng"}
		s.Units[1].Representative = meeting.Person{Honorific: "bà", Name: "Tạ Thị Thử", Office: "Vụ trưởng"}
		s.Officers[0].Person = s.Units[0].Representative
	})
	s := story.Open(t, append(bodies, marked(story.MemberID(1), meeting.Left)))
	storytest.WantStep(s, lang.Vietnamese, text.DueDepartedChair, "ông Lê Văn Mẫu")

	s.Press("f4", "Tạ Thị Thử", "f4")
	for _, d := range []paper.Document{paper.Minutes(s.M()), paper.KindNamed("pledge").Build(s.M())[0]} {
		s.Assert(d.Signatures[len(d.Signatures)-1].Name == "Tạ Thị Thử", "%s is signed by %v", d.Heading, d.Signatures)
	}
}
