package screen_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestUnitsAreNominatedAndTheListIsClosed(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("4", "+", "enter")
	s.Fill("Thanh tra Bộ")
	s.Press("+", "to chuc", "enter")
	s.Fill("")
	nominees := s.M().Title(story.Ministry).Nominees
	s.That(len(nominees) == 2 && nominees[0].By == "Thanh tra Bộ" && nominees[1].Unit == story.Unit(2),
		"the nominees are %+v", nominees)
	s.Row(text.ListOpen[lang.Vietnamese], "2 ứng viên")

	s.Press("+", "pgup", "enter") // the first again
	s.Explains(meeting.ErrSameName, "Văn phòng Bộ")
	s.Press("esc", "space")
	s.That(s.M().Title(story.Ministry).Closed, "the list is open")
	s.Row(text.ListClosed[lang.Vietnamese], "2 ứng viên")
	s.Refuses("+", meeting.ErrNominationsClosed)
	s.Press("space")
	s.Row(text.ListOpen[lang.Vietnamese], "2 ứng viên")
}

func TestAPersonIsNominated(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("4", "+", "Chuyên viên Phòng Thi đua", "enter", "enter")
	s.Fill("Văn phòng Bộ")
	n := s.M().Title(story.Ministry).Nominees[0]
	s.That(n.Name == "Chuyên viên Phòng Thi đua" && n.Unit == "", "the nominee is %+v", n)
}

// One Enter too many after a nomination asks why that unit is not eligible; the next nomination is no reason.
func TestTheNextNominationIsNoReason(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("4", "+", "enter", "enter", "enter")
	s.Unchanged(func() { s.Type("+thanh tra"); s.Press("enter") })
	s.Explains(meeting.ErrReason)
}

func TestNomineesWithdrawAndAreFoundNotEligible(t *testing.T) {
	s := story.On(t, story.Nominated(5, 5, 3)).Press("4")
	s.Refuses("-", meeting.ErrNominationsClosed)
	s.Press("space", "-")
	s.Fill("nhường đơn vị khác")
	s.Row("Văn phòng Bộ", "✗", text.Standings[meeting.Withdrawn][lang.Vietnamese])
	s.Press("down", "enter")
	s.Fill("")
	s.Explains(meeting.ErrReason)
	s.Fill("có đơn thư đang giải quyết")
	s.Row("Vụ Tổ chức cán bộ", "✗", text.Standings[meeting.Ineligible][lang.Vietnamese])
	s.Want("có đơn thư đang giải quyết")
	s.Row(text.ListOpen[lang.Vietnamese], "1 ứng viên")
	s.Press("enter") // it was a mistake
	s.Row(text.ListOpen[lang.Vietnamese], "2 ứng viên")
	s.That(s.M().Title(story.Ministry).Nominees[1].Standing == meeting.Eligible, "the nominee does not stand again")
}

func TestTheListIsFrozenOnceVotingHasOpened(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 3)).Press("4")
	s.Row(text.ListFrozen[lang.Vietnamese], "3 ứng viên")
	for _, k := range []string{"+", "-", "space"} {
		s.Refuses(k, meeting.ErrListFrozen)
	}
}

// What the minutes say of a nomination can be set right at any time, who was nominated as long as the list is open.
func TestANominationIsCorrected(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 3)).Press("4", "down", "ctrl+e")
	s.Fill("Thanh tra Bộ")
	s.Minute("Vụ Tổ chức cán bộ (Thanh tra Bộ đề cử)")
	s.Press("ctrl+z")
	s.That(s.M().Title(story.Ministry).Nominees[1].By != "Thanh tra Bộ", "it cannot be taken back")

	s = story.On(t, story.Begun(5, 5)).Press("4", "+", "enter")
	s.Fill("")
	s.Press("ctrl+e", "enter")
	s.Fill("tự ứng cử")
	s.Explains(text.ErrNoMember, "tự ứng cử")
	s.Press("enter", "hop tac", "ctrl+s")
	n := s.M().Title(story.Ministry).Nominees[0]
	s.That(n.Unit == story.Unit(3) && n.Name == "", "the nominee is %+v", n)
	s.Minute("Vụ Hợp tác quốc tế (tự ứng cử)")
	s.Press("4", "ctrl+e", "down", "enter") // the title is edited there too
	s.Says(text.TitleNameLabel)
}

func TestCandidatesAreDrawnFromTheWinnersOfAnotherTitle(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 3, "aa-", "aa-", "aa-", "a-a", "-aa")).Press("4", "right")
	s.Says(text.NomineesWait, "Cờ thi đua Ngành")
	s.Refuses("+", meeting.ErrDrawn)
	s.Refuses("space", meeting.ErrSourcePending, "Cờ thi đua Ngành")

	s.Press("5", "enter", "ctrl+r", "enter", "enter", "4")
	s.Row(text.ListOpen[lang.Vietnamese], "2 ứng viên")
	s.Want("Văn phòng Bộ", "Vụ Tổ chức cán bộ")
	s.Press("space")
	s.That(s.M().Title(story.Government).Closed, "the drawn list is not closed")
}

// inDetail chooses the last of a form's rules, which opens all that can be set.
const inDetail = "-"

// A small body elects by a name and a number of seats, or by another rule; nothing else is asked.
func TestAnOfficeIsAddedByNameAndSeats(t *testing.T) {
	set := story.Conference(7)
	set.Titles, set.Info.Locale = nil, meeting.Locale{Language: meeting.Britain}
	s := story.On(t, story.InEnglish(t, []meeting.Body{set}), func(o *tui.Options) { o.Lang = lang.English }).
		Press("4", "+")
	s.Row(text.RuleN[lang.English], "Most votes")
	s.WantNot(text.MethodLabel[lang.English], text.CeilingLabel[lang.English], text.SourceLabel[lang.English])
	s.Fill("Board", "3")
	title := s.M().Titles[0]
	s.That(title.Rule.Quota == 3 && title.Rule.Marks == 3 && title.Rule.Threshold.Num == 0 && title.Office == meeting.DeputyOffice,
		"it is %+v", title)
	s.Press("ctrl+e")
	s.Fill(story.AsItIs, story.AsItIs, "+") // the next rule
	rule := s.M().Titles[0].Rule
	s.That(rule.Quota == 3 && rule.Threshold == meeting.Majorities()[1].Rule.Threshold, "the rule is %+v", rule)
}

func TestATitleAndItsRuleAreAdded(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("4", "ctrl+o")
	s.Fill("Bằng khen", "3", inDetail, "Bằng khen của Bộ trưởng", story.AsItIs, story.AsItIs, story.AsItIs, "sáu phần",
		"0")
	s.Explains(text.ErrFraction, "sáu phần")
	s.Type("6/10")                          // the cursor is where it is wrong
	s.Press("shift+tab", "right", "ctrl+s") // from … upwards
	s.That(len(s.M().Titles) == 3, "no title was added")
	r := s.M().Titles[2].Rule
	s.That(r.Threshold.String() == "6/10" && !r.Strict && r.Quota == 3 && r.Marks == 0, "the rule is %+v", r)
	s.Want("6/10", " Bằng khen  ←→") // the title just added is shown
	s.Find("xoa danh hieu")
	s.Press("enter")
	s.That(len(s.M().Titles) == 2, "the title was not removed")
	s.Unchanged(func() { s.Press("left").Find("xoa danh hieu") }) // the government's draws from it
}

// In the United States each of the elected needs a majority; the rule that is proposed says so.
func TestAnAmericanOfficeNeedsAMajority(t *testing.T) {
	set := story.Conference(7)
	set.Titles = nil
	set.Info.Locale = meeting.Locale{Language: meeting.America}
	s := story.On(t, []meeting.Body{set}).Press("4", "+")
	s.Fill("Treasurer")
	s.That(s.M().Titles[0].Rule.Threshold == tally.Fraction{Num: 1, Den: 2}, "the rule is %+v", s.M().Titles[0].Rule)
}

// A title may have been prepared by a rule that would elect whoever has a vote: its ballot is held by the valid papers.
func TestABallotIsNotHeldByVotesAgainst(t *testing.T) {
	s := story.On(t, story.Ruled(func(r *meeting.Rule) { r.Base = tally.Cast })).Press("5", "enter", "enter")
	r := s.M().Rounds[0]
	s.That(r.Rule.Base == tally.Valid && r.Rule.Blank == tally.BlankInvalid, "it is held by %+v", r.Rule)
}

// Rules whose names begin alike are told apart in the list and in a form, by how much they ask for; the one at hand is said in full.
func TestRulesAreToldApart(t *testing.T) {
	s := story.On(t, story.Ruled(func(r *meeting.Rule) { r.Source = "Nghị định 98/2023/NĐ-CP, Điều 30" })).
		Press("4", "ctrl+r")
	s.Row("cờ và cấp cơ sở", "từ 4/5")
	s.Row("cấp tỉnh và toàn quốc", "từ 9/10")
	s.Want("Đạt từ 4/5 tổng số đơn vị thành viên trở lên.")
}

// A slip of the fingers makes no new candidate unasked: whoever is nearly called so is offered below the name as it was typed.
func TestAMisspeltCandidateIsFound(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("4", "+", "Thanh ta Bộ")
	s.Want("▸ “Thanh ta Bộ”")
	s.Press("enter")
	s.Says(text.PickNearly, "Thanh tra Bộ")
	s.Press("down", "enter", "enter")
	s.That(s.M().Titles[0].Nominees[0].Unit == story.Unit(4), "nominated was %+v", s.M().Titles[0].Nominees[0])
	s.Press("+", "Phòng Hành chinh", "enter", "enter", "enter")
	s.That(s.M().Titles[0].Nominees[1].Name == "Phòng Hành chinh", "nominated was %+v", s.M().Titles[0].Nominees[1])
}

// Several put forward at once are seen by the hall as one is.
func TestTheHallTurnsToThoseNominatedTogether(t *testing.T) {
	s := story.On(t,
		append(story.Begun(5, 5), meeting.ItemBegun{Item: story.Item(4)},
			meeting.NominatedAll{Title: story.Ministry, Nominees: []meeting.NewNominee{
				{ID: "x1", Unit: story.Unit(2)}, {ID: "x2", Unit: story.Unit(4)},
			}}))
	s.Press("f9")
	m := s.Desk.Fold(t, story.ID)
	s.Want(m.Titles[0].Name, m.Unit(story.Unit(2)).Name, m.Unit(story.Unit(4)).Name)
}
