package walktest_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// eventsOf returns the payloads of the events that h has recorded.
func eventsOf(h *storytest.Sitting) (events []meeting.Body) {
	for _, step := range h.M.Trail() {
		events = append(events, step.Body)
	}
	return events
}

// usingUpIDs keeps new IDs apart from those in a result of [eventsOf].
func usingUpIDs(s *story.Story) {
	for range 1000 {
		s.Backend.NewID()
	}
}

// agendaErrands returns the errands to the questions and lists about items.
func agendaErrands() []scenario {
	board, agenda := standardMeeting("board", 0), showing(ui.AgendaScreen)
	calendar := pasting("I. Consent calendar", "1. Approval of invoices", "2. Approval of claims", "II. Roof")
	noted := extended(story.Created(5), storytest.TypedText(story.ItemID(2), report))
	approval := extended(story.Committee(5), meeting.ItemChanged{
		ID: story.ItemID(1), Name: "Minutes of the last meeting", Type: meeting.LastTime,
	})
	nextWeek := story.WithSetup(story.Created(5), func(s *meeting.Setup) {
		s.Info.Start = s.Info.Start.AddDate(0, 0, 7)
	})
	nextDay := func(s *story.Story) { s.Advance(24 * time.Hour) }
	carryConsent := func(s *story.Story) {
		s.Press("f4", "home", "f5", "enter", "home", "enter")
		s.Press("f4").Answer(text.StatedWord, "carried").Press("f4").Declare()
	}

	return []scenario{
		errand("agenda.ApprovalQuestion", approval, pressing("f4")),
		errand("agendaedit.consentList", board, agenda, calendar, pressing("f4", "home", "f5")).inEnglish(),
		errand("motions.CoveredItemsList", extended(board, storytest.MarkPresent(5)), agenda, calendar, carryConsent,
			showing(ui.MinutesScreen, "ctrl+n", "ctrl+home", "ctrl+f", "Items covered", "up", "esc"),
			giving(text.CorrectThis), choosing(text.WrongCoveredItems)).inEnglish(),
		errand("agendaedit.ConfirmItemRemoval", noted, agenda, pasting("1. Khai mạc", "2. Bế mạc"), pressing("f4")),
		errand("agendaedit.SampleSeatsForm", beforeVoteOnSampleAward(), pressing("f4")),
		errand("agendaimport.endingsList", board, agenda,
			pasting("1. Roof (Mary Reed).", "2. Gate (John Mill)", "3. Kites (4 sets)", "4. Pond (John Marsh)"),
			pressing("ctrl+t")).inEnglish(),
		errand("nextstep.beginItemStep", nextWeek, openingChecklist, pressing("end", "enter")),
		errand("writeup.AskWhichItemsTookPlace", storytest.AsWriteUp(story.Committee(5)), nextDay, pressing("f8")),
		errand("projector.secondScreenInstructions", story.Begun(5, 5),
			func(s *story.Story) { s.SetUpProjector(text.ProjectorSecond) }).
			with(func(o *tui.Options) { o.RoomPage = roomPage{} }),
		errand("questions.askAboutQuorum", withInterestsOfThree(), pressing("f5", "That we hire the hall", "f4")),
		errand("projector.askIfOff", story.Begun(5, 5), mirroring, pressing("f8", "enter"), nextDay, restarting),
	}
}

// beforeVoteOnSampleAward returns a conference with the sample agenda, whose nominations are closed.
func beforeVoteOnSampleAward() []meeting.Body {
	kind, last := meeting.TemplateOf("year-end", meeting.Templates()), 0
	setup := kind.For("Cụm Mây").Setup(2020, story.StartTime, func() meeting.ID {
		last++
		return meeting.ID(fmt.Sprint("t", last))
	})
	setup.Info.Start = story.StartTime
	setup.Units = []meeting.NewUnit{{ID: story.MemberID(1), Name: "Vụ Gió"}, {ID: story.MemberID(2), Name: "Vụ Mưa"}}
	setup.Officers = []meeting.Officer{
		{ID: "o1", Role: meeting.Chair, Person: meeting.Person{Name: "Lê Thị Na"}},
		{ID: "o2", Role: meeting.Secretary, Person: meeting.Person{Name: "Vũ Văn Bo"}},
		{ID: "o3", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Hồ Thị Én"}},
	}

	award := setup.Elections[0].ID
	voting := slices.IndexFunc(setup.Items, func(it meeting.NewItem) bool { return it.Type == meeting.Balloting })
	return append(meeting.NewMeetingEvents(setup, meeting.ConciseMinutes, kind.Defaults(), meeting.BusinessPlaced{}),
		storytest.MarkPresent(2), meeting.ItemBegun{Item: setup.Items[voting].ID},
		meeting.Nominated{Election: award, ID: "n1", Unit: story.MemberID(1)},
		meeting.NominationsClosed{Election: award})
}

// A roomPage only pretends to serve the room view.
type roomPage struct{}

func (roomPage) Serve(string) (string, error) { return "http://127.0.0.1:1/", nil }

// attendanceErrands returns the errands to the questions and lists about people.
func attendanceErrands() []scenario {
	proposing := func(s *story.Story) {
		people := map[meeting.ID]meeting.Person{
			story.MemberID(1): {Name: "Lê Thị Na"}, story.MemberID(2): {Name: "Đỗ Văn Tí"},
		}
		draft, _ := json.Marshal(meeting.Proposals{Representatives: people})
		s.Backend.Drafts[story.MeetingID+"/proposals"] = draft
		s.Restart()
	}
	guest := meeting.GuestAdded{ID: "g3", Person: meeting.Person{Name: "Lê Văn Hùng"}}
	guestElected := extended(story.Begun(5, 5), guest,
		meeting.Nominated{
			Election: story.MinistryAward, ID: "w", Name: guest.Person.Name,
		},
		meeting.NominationsClosed{Election: story.MinistryAward},
		meeting.ResultStated{ID: "r1", Election: story.MinistryAward, Winners: []meeting.ID{"w"}})
	rename := showing(ui.AttendanceScreen, "right", "end", "ctrl+e", "Lê Văn Dũng", "ctrl+s")
	atLastItem := extended(story.Begun(5, 4), meeting.ItemBegun{Item: story.ItemID(5)})
	later := extended(storytest.AtReport(), meeting.DecisionMade{ID: "d1", Text: "Mua bàn"})
	coOpted := extended(story.WithSetup(story.Committee(5), func(s *meeting.Setup) {
		s.Elections = s.Elections[:1]
		s.Elections[0].Name, s.Elections[0].Office = "Co-option", meeting.DeputyOffice
	}), meeting.ItemBegun{Item: story.ItemID(4)},
		meeting.Nominated{Election: story.MinistryAward, ID: "w", Name: "Jo Abel"},
		meeting.NominationsClosed{Election: story.MinistryAward},
		meeting.ResultStated{ID: "r1", Election: story.MinistryAward, Winners: []meeting.ID{"w"}})

	return []scenario{
		errand("checklist.representativeChecks", story.Created(5), proposing, checking(text.PrepareRepresentatives)),
		errand("attendance.confirmLeftDialog", later, showing(ui.AttendanceScreen, "space")),
		errand("attendance.SeatCoOpted", coOpted, pressing("f4")).inEnglish(),
		errand("attendance.unlistQuestion", story.Committee(4), showing(ui.AttendanceScreen, "end", "delete")),
		errand("attendance.OneVoteEachActions", story.Committee(5), giving(text.WeightingName), pressing("right", "f4"),
			giving(text.OneVoteEachName)),
		errand("nextstep.confirmBulkStep", atLastItem, func(s *story.Story) { storytest.PressNextUntil(s, "Giao ước") },
			pressing("f4")),
		errand("correct.preview", guestElected, rename),
		errand("correct.askToCancel", story.Committee(5),
			pressing("f5", "That it be sold", "f5", "4 1", "f4", "f4", "ctrl+k", "f4", "3 2", "f4", "esc", "esc")),
		errand("tui.resumeMeeting", story.Committee(5),
			pressing("f5", "That it be sold", "f5", "4 1", "f4", "f4", "ctrl+k", "f4", "3 2", "f4"), restarting),
	}
}

// paperErrands returns the errands to the questions and lists of a count.
func paperErrands(t *testing.T) []scenario {
	opened := meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}
	issued := meeting.PapersIssued{Round: "r1", Issued: 5}
	election := func(change func(*meeting.Rule), more ...meeting.Body) []meeting.Body {
		return extended(extended(story.WithRule(change), opened), more...)
	}
	sealed := func(r *meeting.Rule) { r.Sealed, r.Marks = true, 1 }
	gradeTotals := extended(story.WithSetup(story.Nominated(5, 5, 2), func(s *meeting.Setup) {
		s.Elections = s.Elections[:1]
		useGrades(&s.Elections[0].Rule)
		s.Elections[0].Rule.Method = meeting.SecretTotals
	}), opened, issued)
	rivals := story.Nominated(5, 5, 3)
	rivals = append(rivals, opened.By(storytest.BuildMeeting(t, rivals), meeting.RollCallVote))
	for _, id := range []meeting.ID{"x1", "x2"} {
		rivals = append(rivals,
			meeting.AnswerGiven{Round: "r1", Unit: story.MemberID(1), Candidate: id, Mark: tally.Agree})
	}
	paper := meeting.PaperSealed{Round: "r1", Marks: story.Marks("a--")}
	grading := story.WithSetup(storytest.OpenNominations(2), func(s *meeting.Setup) {
		s.Elections = s.Elections[:1]
		useGrades(&s.Elections[0].Rule)
	})
	cards := storytest.OwnersWithWholeProxy(storytest.RoofMotion(meeting.SecretPapers, true))
	issueCards := inVote("enter", "f4")
	poll := inTurn(pressing("f5", "Tăng phí"), func(s *story.Story) { s.StartPlannedVote() },
		pressing("9", story.Sign("-"), "tab"))
	unopposed := extended(storytest.CommitteeElection(1), meeting.ItemBegun{Item: story.ItemID(3)})
	motion := storytest.Declared(t, countedMotion())

	return []scenario{
		errand("typing.Stop", storytest.OpenMotionBy(meeting.RollCallVote),
			pressing("f4", "f4", "Ben has left.", "enter", "enter")),
		errand("nominations.groupMembersDialog", grading, showing(ui.NominationsScreen), giving(text.NomineeGroupSet),
			pressing("Tổ một", "f4")),
		errand("vote.assignTypedCardToPaper", cards, issueCards, pressing("99", "enter")),
		errand("vote.assignTypedCardToPaper", cards, issueCards, pressing("1", "enter", "-", "enter", "1", "enter")),
		errand("vote.confirmIdenticalPapers", cards, issueCards, pressing("ctrl+a", "1 2", "f4")),
		errand("vote.recordPaperAction", election(sealed, issued), inVote("12", "enter")),
		errand("vote.correctPaperAction", election(sealed, issued, paper), inVote("pgup", "12", "enter")),
		errand("vote.updatePollCardsAction", storytest.MeetingOfFlatOwners(meeting.RoundDown), poll,
			showing(ui.AttendanceScreen, "end", "space"), showing(ui.VoteScreen, "ctrl+n")),
		errand("vote.recountActions", countedElection(), inVote("ctrl+k", "Tess", "f4", "1 2\n", "ctrl+k")),
		errand("vote.declareUnbalancedForm", extended(countedElection(), meeting.PapersIssued{Round: "r1", Issued: 6}),
			inVote("ctrl+r", "enter", "Mất một phiếu", "f4")),
		errand("vote.unopposedQuestion", unopposed, pressing("f4")),
		errand("vote.confirmExcessChoices", rivals, inVote("right", "home", "enter")),
		errand("vote.questionBetween", countedUnderTwoThirds(t), usingUpIDs, showing(ui.VoteScreen, "f4")),
		errand("vote.confirmTotals", gradeTotals, inVote("enter"),
			func(s *story.Story) { s.Fill("5", "0", story.Keep, "0", "1 0 0", "4 1 0") }),
		errand("vote.totalsEntryActions", countedMotion(), inVote("3", "enter")),
		errand("decisions.correctionPreview", extended(motion, meeting.Closed{Draft: true}), showing(ui.VoteScreen),
			giving(text.CorrectThis), choosing(text.WrongWording), pressing("That the shed be sold", "f4")),
	}
}

// countedUnderTwoThirds returns a ballot of seven votes to five, under a heading that asks for two thirds.
func countedUnderTwoThirds(t *testing.T) []meeting.Body {
	h := storytest.PasteAgenda(t, lang.English, "annual", "1. Election of Treasurer (two-thirds majority)", "2. Kites")
	election := h.Begin(1).M.Elections[0].ID
	for i, id := range []meeting.ID{"x1", "x2"} {
		nominee := meeting.NewNominee{ID: id, Unit: story.MemberID(i + 1)}
		h.Record(meeting.Nominated{Election: election, NewNominee: nominee})
	}
	h.Record(meeting.NominationsClosed{Election: election})
	h.Record(meeting.RoundOpened{ID: "r1", Election: election}.By(h.M, meeting.SecretPapers),
		meeting.PapersIssued{Round: "r1", Issued: 12})
	for i := range 12 {
		h.Record(meeting.PaperSealed{Round: "r1", Marks: story.Marks(map[bool]string{true: "a-", false: "-a"}[i < 7])})
	}
	return eventsOf(h)
}

// withInterestsOfThree returns a conference of five, in whose running item three members have an interest.
func withInterestsOfThree() []meeting.Body {
	bodies := story.Begun(5, 5)
	for _, id := range storytest.MarkPresent(3).Units {
		bodies = append(bodies, meeting.InterestDeclared{Unit: id, Item: story.ItemID(1)})
	}
	return bodies
}
