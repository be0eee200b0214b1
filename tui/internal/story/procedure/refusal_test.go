package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

const notDecided = "Not decided, as there was no quorum."

var confirmQuorum = meeting.DefaultsMarked{Confirmed: []meeting.Default{meeting.DefaultQuorum}}

// moveAndCount moves a motion, and declares a show of hands with the given figures.
func moveAndCount(s *story.Story, motion, figures string) {
	s.T.Helper()
	s.Press("f5", motion, "f4", "f4", figures, "f4").Declare()
}

// stateResult records a motion under the running item, with its result.
func stateResult(h *storytest.Sitting, motion string, word meeting.ResultWord) *storytest.Sitting {
	h.T.Helper()
	return h.Record(meeting.ResultStated{
		ID: meeting.ID(fmt.Sprint("m", len(h.M.Rounds))), Question: motion,
		About: meeting.MatterOf(motion), Word: word,
	})
}

// allButTwo returns the event that gives ten of a sitting's twelve members the status.
func allButTwo(status meeting.Status) meeting.UnitsMarked {
	return meeting.UnitsMarked{Units: storytest.Present(1, 10).Units, Status: status}
}

// nextAgendaText creates the meeting after m, and returns its printed agenda followed by its planned motions.
func nextAgendaText(t *testing.T, m *meeting.Meeting) string {
	t.Helper()
	copied, err := meeting.Inheritance{Last: m}.Copy(meeting.CopyOptions{NewID: numberedIDs("next")})
	if err != nil {
		t.Fatal(err)
	}

	next := storytest.BuildMeeting(t, copied.Bodies)
	lines := []string{storytest.PlainText(paper.KindNamed("programme").Build(next)[0])}
	for _, it := range next.Items {
		lines = append(lines, next.PlannedMotions(it)...)
	}
	return strings.Join(lines, "\n")
}

func TestNoQuorum_DecidesNothingAndBringsBusinessBack(t *testing.T) {
	for first, carried := range map[string]string{
		"1. Welcome":                 "!carried over",
		"1. Minutes of 3 March 2020": "Minutes of 3 March 2020 (carried over)",
	} {
		h := storytest.PasteAgenda(t, lang.English, "trustees", first, "2. To approve the budget", "3. Roof")
		s := h.Record(allButTwo(meeting.Absent)).Begin(1).Open()
		storytest.PressNextUntil(s, "No quorum")
		s.Press("f4", "down", "enter", "enter")

		printed := printAll(s.M())
		storytest.WantText(t, printed["minutes"], notDecided, "!were approved")
		storytest.WantText(t, printed["news"], "There was no quorum.")
		storytest.WantText(t, nextAgendaText(t, s.M()), "To approve the budget", carried)
	}
}

func TestNoQuorum_IsNotBlamedForItemWithOutcome(t *testing.T) {
	planned := storytest.PasteAgenda(t, lang.English, "trustees", "1. Welcome", "2. Minutes of the previous meeting")
	for name, settle := range map[string]func(*storytest.Sitting){
		"typed": func(h *storytest.Sitting) { h.Begin(2).Write(2, "Agreed.") },
		"voted early": func(h *storytest.Sitting) {
			stateResult(h, "That the minutes of the previous meeting be approved", meeting.WordCarried).Begin(2)
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := planned.Copy().Record(confirmQuorum).Begin(1)
			settle(h)
			h.Record(allButTwo(meeting.Left), meeting.Closed{Draft: true})
			storytest.WantText(t, storytest.PlainText(paper.Minutes(h.M)), "!"+notDecided)
			if len(h.M.Rounds) > 0 {
				storytest.WantText(t, nextAgendaText(t, h.M), "!carried over")
			}
		})
	}
}

func TestNoQuorum_LatecomersLetMinutesBeApproved(t *testing.T) {
	h := storytest.PasteAgenda(t, lang.English, "trustees", "1. Minutes of 3 March 2020 (carried over)", "2. Roof")
	s := h.Record(allButTwo(meeting.Absent)).Begin(1).Record(allButTwo(meeting.Present)).Open()
	s.Press("f4", "f4", "f8", "enter").WantMinutes("The minutes of 3 March 2020 were approved")
	storytest.WantText(t, nextAgendaText(t, s.M()), "!carried over")
}

func TestNextAgenda_HasMinutesThatWereVotedDown(t *testing.T) {
	s := storytest.PasteAgenda(t, lang.English, "trustees", "1. Minutes of 3 March 2020", "2. Roof").Begin(1).Open()
	moveAndCount(s, "That the minutes be approved", "1 11")
	s.Press("f8", "enter")
	storytest.WantText(t, nextAgendaText(t, s.M()), "Minutes of 3 March 2020 (carried over)")
}

// The minutes say nothing of a quorum that the secretary has not confirmed.
func TestNextAgenda_OmitsMinutesApprovedInWords(t *testing.T) {
	h := storytest.PasteAgenda(t, lang.English, "trustees", "1. Minutes of the previous meeting", "2. Roof")
	h.Record(allButTwo(meeting.Absent)).Begin(1).Write(1, "The minutes were approved.")
	h.Record(meeting.Closed{Draft: true})
	storytest.WantText(t, nextAgendaText(t, h.M), "!carried over")
}

func TestNextAgenda_OmitsMotionThatCloseCutShort(t *testing.T) {
	for motion, keys := range map[string][]string{
		"approve the budget": {"f4", "f4", "f4", "The budget was approved by all.", "enter"},
		"To adjourn":         {"f5", "To adjourn the meeting", "f4"},
	} {
		s := storytest.PasteAgenda(t, lang.English, "trustees", "1. Garden", "2. To approve the budget").Begin(1).Open()
		s.Press(keys...).Press("f8", "down", "enter", "enter")
		s.Assert(s.M().Phase() == meeting.Ended && len(s.M().Rounds) == 1, "the close did not end a motion")
		storytest.WantText(t, nextAgendaText(t, s.M()), "!"+motion)
	}
}

func TestNextAgenda_HasExactlyTheUndecidedMotions(t *testing.T) {
	motions := []string{"To approve the budget", "That a kite be bought", "To adopt the rules", "That the shed be sold"}
	planned := storytest.PasteAgenda(t, lang.English, "trustees", "1. Welcome",
		"2. "+motions[0], "3. Kites", "4. "+motions[2], "5. Shed")
	submitted := meeting.Submission{ID: "kite", Question: motions[1], Rule: planned.M.LikelyMotionRule()}
	planned.Record(meeting.MotionSubmitted{Item: planned.M.Items[2].ID, Submission: submitted})
	planned.Record(planned.M.EventToPlace(
		meeting.PlanRow{Type: meeting.Moving, Offer: motions[3], Item: planned.M.Items[4].ID}))

	fates := rapid.SampledFrom([]string{"carried", "lost", "typed", "begun", "not reached"})
	rapid.Check(t, func(r *rapid.T) {
		h, isDecided := planned.Copy().Begin(1), map[string]bool{}
		for i, motion := range motions {
			fate := fates.Draw(r, motion)
			if fate != "not reached" {
				h.Begin(i + 2)
			}
			changeQuorum(r, h)

			hasQuorum := h.M.Quorum().Met
			word, isPut := map[string]meeting.ResultWord{"carried": meeting.WordCarried, "lost": meeting.WordLost}[fate]
			switch {
			case !hasQuorum:
			case isPut:
				stateResult(h, motion, word)
				isDecided[motion] = true
				changeQuorum(r, h)
			case fate == "typed":
				h.Write(i+2, "It was agreed.").Record(meeting.ItemFinished{Item: h.M.Items[i+1].ID})
				isDecided[motion] = true
			}
		}

		agenda := nextAgendaText(t, h.Record(meeting.Closed{Draft: true}).M)
		for _, motion := range motions {
			if strings.Contains(agenda, motion) == isDecided[motion] {
				r.Fatalf("%q was decided: %t, but the next agenda is\n%s", motion, isDecided[motion], agenda)
			}
		}
	})
}

func TestNextAgenda_GoesByQuorumOfEachItem(t *testing.T) {
	const motion = "To approve the budget"
	planned := storytest.PasteAgenda(t, lang.English, "trustees", "1. Welcome", "2. "+motion, "3. Roof")

	late := planned.Copy().Record(allButTwo(meeting.Absent)).Begin(1, 2).Write(2, "It was discussed.").Begin(3)
	late.Record(allButTwo(meeting.Present), meeting.Closed{Draft: true})
	storytest.WantText(t, nextAgendaText(t, late.M), motion)

	early := planned.Copy().Begin(1, 2).Record(meeting.DecisionMade{ID: "d1", Text: "That it be approved."})
	early.Record(allButTwo(meeting.Left), meeting.Closed{Draft: true})
	storytest.WantText(t, nextAgendaText(t, early.M), "!"+motion)
}

func TestNextAgenda_OmitsItemMinutedBeforeLapseOfQuorum(t *testing.T) {
	for item, returning := range map[string]string{
		"To approve the budget": "To approve the budget", "Minutes of 3 March 2020": "carried over",
	} {
		h := storytest.PasteAgenda(t, lang.English, "trustees", "1. Welcome", "2. "+item, "3. Roof")
		h.Record(confirmQuorum).Begin(1, 2)
		for want, sitting := range map[string]*storytest.Sitting{
			"!" + returning: h.Copy().Write(2, "Approved.").Record(allButTwo(meeting.Left)),
			returning:       h.Copy().Write(2, "Read.").Record(allButTwo(meeting.Left)).Write(2, "Deferred."),
		} {
			sitting.Begin(3).Record(allButTwo(meeting.Present), meeting.Closed{Draft: true})
			storytest.WantText(t, nextAgendaText(t, sitting.M), want)
		}
	}
}

func TestNextAgenda_HasUndecidedMotionAboveSubItems(t *testing.T) {
	const motion = "To approve the budget"
	h := storytest.PasteAgenda(t, lang.English, "trustees", "1. Welcome", "2. "+motion, "a. Income", "b. Spending")
	decided := h.Copy().Begin(1, 3).Write(3, "It was agreed.")
	for want, sitting := range map[string]*storytest.Sitting{motion: h.Begin(1), "!" + motion: decided} {
		storytest.WantText(t, nextAgendaText(t, sitting.Record(meeting.Closed{Draft: true}).M), want)
	}
}

// changeQuorum sometimes lets most members leave, or come back.
func changeQuorum(r *rapid.T, h *storytest.Sitting) {
	switch {
	case rapid.IntRange(0, 2).Draw(r, "attendance") < 2:
	case h.M.Quorum().Met:
		h.Record(allButTwo(meeting.Left))
	default:
		h.Record(allButTwo(meeting.Present))
	}
}

// beforePledge returns a conference at the first of three items. The second is for signing the pledge.
func beforePledge(t *testing.T) *storytest.Sitting {
	h := storytest.PasteAgenda(t, lang.Vietnamese, "pledge", "1. Báo cáo", "2. Ký kết giao ước thi đua", "3. Văn nghệ")
	info := h.M.Info
	info.Pledge = "Giữ gìn cây xanh."
	return h.Record(meeting.InfoChanged{Info: info}).Begin(1)
}

func TestPledge_F4NeverSignsForUntickedMember(t *testing.T) {
	atPledge := beforePledge(t).Begin(2)
	rapid.Check(t, func(r *rapid.T) {
		s := atPledge.Open().Press("f4")
		refusers := rapid.Permutation([]int{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11}).Draw(r, "members")
		refusers = refusers[:rapid.SampledFrom([]int{1, 12, 3}).Draw(r, "unticked")]
		for _, i := range refusers {
			s.Press("home").Press(slices.Repeat([]string{"down"}, i)...).Press("space")
		}
		if rapid.Bool().Draw(r, "restart") {
			restartInEnglish(s)
		}

		s.Press(slices.Repeat([]string{"f4"}, 6)...)
		for i, u := range s.M().Units {
			if u.Signed == slices.Contains(refusers, i) {
				r.Fatalf("member %d signed: %t\n%s", i, u.Signed, s.Screen())
			}
		}
	})
}

func TestPledge_F4AsksOnlyAfterLostMotionThatNamesIt(t *testing.T) {
	h := beforePledge(t)
	for motion, want := range map[string]int{
		"Thông qua nội dung giao ước thi đua": 0,
		"Thông qua việc tổ chức giải bóng đá": 12,
	} {
		s := stateResult(h.Copy(), motion, meeting.WordLost).Begin(2).Open().Press("f4", "f4")
		s.Assert(s.M().Signed() == want, "after %q, %d signed", motion, s.M().Signed())
	}
}

func TestPledge_LatecomerIsOfferedByNameAtEnd(t *testing.T) {
	h := beforePledge(t).Begin(2).Record(meeting.PledgeSigned{Units: storytest.Present(2, 12).Units})
	s := h.Open().Press("f4")
	storytest.WantStep(s, lang.English, text.DueUnsigned, 1)
	s.Press("f4").Want(h.M.Units[0].Name)
	s.Press("ctrl+y")
	s.Assert(s.M().Signed() == 12, "%d signed", s.M().Signed())
}

func TestResolution_IsDraftIfLostWithMinutes(t *testing.T) {
	h := storytest.PasteAgenda(t, lang.Vietnamese, "dai-hoi",
		"1. Thông qua kế hoạch trồng cây", "2. Thông qua biên bản, nghị quyết; bế mạc").Begin(1)
	stateResult(h, "Thông qua kế hoạch trồng cây", meeting.WordCarried).Begin(2)
	for figures, isDraft := range map[string]bool{"1 11": true, "11 1": false} {
		s := h.Open().Press("f4", figures, "f4").Declare().Press("f8", "enter")
		s.Assert(paper.KindNamed("resolution").Build(s.M())[0].Draft == isDraft, "after %s, draft is not %t", figures,
			isDraft)
	}
}

func TestResolution_FollowsLongerMotionAndListsIt(t *testing.T) {
	h := storytest.PasteAgenda(t, lang.Vietnamese, "dai-hoi", "1. Kế hoạch", "2. Thảo luận").Begin(1)
	stateResult(h, "Thông qua kế hoạch trồng cây", meeting.WordCarried).Begin(2)
	for ending, clause := range map[string]string{
		"":                 "!biên bản",
		" Hội Diều và Sáo": "Hội Diều và Sáo",
		" và giao Ban Chấp hành hoàn thiện văn kiện": "hoàn thiện văn kiện",
		" với mức hội phí 50.000 đồng":               "50.000 đồng",
	} {
		for figures, isDraft := range map[string]bool{"1 11": true, "11 1": false} {
			s := h.Open()
			moveAndCount(s, "Thông qua biên bản, nghị quyết Đại hội"+ending, figures)
			resolution := paper.KindNamed("resolution").Build(s.Press("f8", "enter").M())[0]
			s.Assert(resolution.Draft == isDraft, "%s: after %s, draft is not %t", ending, figures, isDraft)
			if !isDraft {
				storytest.WantText(t, storytest.PlainText(resolution), clause)
			}
		}
	}
}

func TestResolution_IsNotThatOfLastTerm(t *testing.T) {
	if got := meeting.MatterOf("Thông qua biên bản và nghị quyết Đại hội nhiệm kỳ trước"); got != meeting.Business {
		t.Errorf("got %s", got)
	}
}

func TestResolution_IsDraftIfQuorumWasLostBeforeIt(t *testing.T) {
	h := storytest.PasteAgenda(t, lang.Vietnamese, "dai-hoi", "1. Kế hoạch", "2. Thông qua nghị quyết").Begin(1)
	stateResult(h.Record(confirmQuorum), "Thông qua kế hoạch trồng cây", meeting.WordCarried)
	adopted := stateResult(h.Copy().Begin(2), "Thông qua nghị quyết", meeting.WordCarried)
	for sitting, isDraft := range map[*storytest.Sitting]bool{h.Copy(): true, h.Copy().Begin(2): true, adopted: false} {
		sitting.Record(allButTwo(meeting.Left), meeting.Closed{Draft: true})
		if paper.KindNamed("resolution").Build(sitting.M)[0].Draft != isDraft {
			t.Errorf("with %d votes, draft is not %t", len(sitting.M.Rounds), isDraft)
		}
	}
}

func TestConclusions_NameAwardThatEveryWinnerDeclined(t *testing.T) {
	h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end",
		"1. Bình xét 01 Cờ thi đua của Bộ", "2. Bình xét 01 Cờ thi đua của Chính phủ").Begin(1).Nominate(1)
	teller := meeting.Officer{ID: "teller", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Hồ Thị Én"}}
	round := h.Record(meeting.OfficerAdded{Officer: teller}).Elect(1)
	h.Record(meeting.SeatDeclined{Round: round, Nominee: h.M.Winners(h.Election(1))[0].ID, Then: meeting.StaysOpen})
	storytest.WantDocument(t, paper.KindNamed("conclusions").Build(h.M), "Cờ thi đua của Bộ", "không nhận")
}
