package story

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
)

// A Scenario describes how to reach one state of the UI.
type Scenario struct {
	Name   string         // also names the folder of its golden files
	Events []meeting.Body // the events to record before the program starts
	Keys   []string       // the keys to press, as for Story.Press
}

// Scenarios returns a scenario for each visibly different state of every screen
// and dialog, except those of the room view.
func Scenarios() []Scenario {
	return slices.Concat(HomeScenarios(), ImportScenarios(), ScreenScenarios(), AppScenarios())
}

// HomeScenarios returns the scenarios of the start screen and its dialogs.
func HomeScenarios() []Scenario {
	return []Scenario{
		{"home-empty", nil, nil},
		{"home", ThreeYears(), nil},
		{"search", ThreeYears(), []string{"ctrl+f", "thanh tra"}},
		{"search-person", ThreeYears(), []string{"ctrl+f", "quoc an"}},
		{"search-none", ThreeYears(), []string{"ctrl+f", "xqz"}},
		{"unit-years", ThreeYears(), []string{"ctrl+f", "phap luat quoc te"}},
		{"delete", ThreeYears(), []string{"down", "delete"}},
		{"deleted", ThreeYears(), []string{"down", "delete", "ctrl+y"}},
	}
}

// ImportScenarios returns the scenarios of importing a member list.
func ImportScenarios() []Scenario {
	return []Scenario{
		{"roster-files", inProgress(), []string{Show(ui.AttendanceScreen), "ctrl+o"}},
		{"roster-preview", inProgress(), []string{Show(ui.AttendanceScreen), "ctrl+o", "enter"}},
		{"roster-new", nil, []string{"down", "enter", "enter", "enter"}},
	}
}

// AppScenarios returns the scenarios of creating a meeting, and of features
// that all screens share, such as help and the menu.
func AppScenarios() []Scenario {
	return []Scenario{
		{"new-kind", nil, []string{"enter"}},
		{"new-beginning", nil, []string{"enter", "enter"}},
		{"new-meeting", nil, []string{"enter", "enter", "Riverside", "f4"}},
		{"new-members", nil, []string{"enter", "enter", "Riverside", "f4", "f4"}},
		{"help", inProgress(), []string{"f1"}},
		{"palette", inProgress(), []string{"f2"}},
		{"palette-none", inProgress(), []string{"f2", "x", "q", "z"}},
		{"refused", Created(13), []string{Show(ui.AttendanceScreen), "ctrl+z"}},
		{"quit", inProgress(), []string{"ctrl+c"}},
	}
}

// inProgress returns the events of a conference at its second item. It has a
// note, a substitute, a late arrival, an early departure and a skipped item.
func inProgress() []meeting.Body {
	return append(Begun(13, 12),
		meeting.ItemNoted{
			Item: ItemID(1),
			Note: "Thư ký điểm danh từng đơn vị.\nCác đơn vị có mặt đông đủ, đúng giờ, theo giấy mời đã gửi.",
		},
		meeting.SubstituteNamed{
			Unit:      MemberID(2),
			Person:    meeting.Person{Office: "Phó Vụ trưởng Vụ Tổ chức cán bộ"},
			Authority: "Giấy ủy quyền số 05",
		},
		meeting.ItemBegun{Item: ItemID(2)},
		meeting.UnitsMarked{Units: []meeting.ID{MemberID(13)}, Status: meeting.Present},
		meeting.UnitsMarked{Units: []meeting.ID{MemberID(3)}, Status: meeting.Left},
		meeting.ItemSkipped{Item: ItemID(3), Reason: "không có đăng ký phát biểu"})
}

// ScreenScenarios returns the scenarios of the screens of an open meeting.
func ScreenScenarios() []Scenario {
	voting := Counting(13, 12, 13, "aa-----------", "a-a----------", "-aa----------", "aab----------", "aaa----------",
		"-------------")
	corrected := append(Counting(5, 5, 3, "aa-", "a-a", "aa-", "a-a", "---"),
		meeting.PaperCorrected{Round: "r1", Paper: 5, Marks: Marks("d--"), Reason: "đọc nhầm"})
	tied := Counting(5, 5, 3, "aa-", "a-a", "aa-", "a-a", "-aa")

	hands := append(Begun(13, 12),
		meeting.RoundOpened{ID: "m1", Question: "Thông qua chương trình Hội nghị", Rule: HandsRule()})
	castingVoteRule := meeting.MotionRules(lang.Vietnamese)[1].Rule
	tiedMotion := append(Begun(13, 12),
		meeting.RoundOpened{ID: "m1", Question: "Thông qua chương trình Hội nghị", Rule: &castingVoteRule},
		meeting.TotalsEntered{
			Round: "m1", Totals: tally.Totals{Returned: 12, Valid: 12, Names: []tally.Votes{{Agree: 6, Disagree: 6}}},
		})

	running := inProgress()
	decided := append(Begun(13, 12),
		meeting.DecisionMade{
			ID: "d1",
			Text: "Thống nhất phát động phong trào thi đua chuyên đề về chuyển đổi số trong toàn Cụm, " +
				"gắn với nhiệm vụ chính trị của từng đơn vị.",
		},
		meeting.HeadsAnnounced{
			ID:     "h1",
			Year:   2021,
			Head:   meeting.Person{Office: "Vụ trưởng Vụ Pháp luật quốc tế"},
			Number: "05/QĐ-BTP",
		},
		meeting.PledgeSigned{Units: []meeting.ID{MemberID(1), MemberID(2)}},
		meeting.ActionGiven{
			ID:    "k1",
			By:    "Lãnh đạo Bộ Tư pháp",
			Text:  "Nâng cao nhận thức về công tác thi đua, khen thưởng.",
			Owner: "Các đơn vị",
			Due:   "2021-03-31",
		})

	scored := WithScores(Begun(13, 12))
	nominatedByScore := append(slices.Clip(scored), meeting.NominatedAll{
		Election: MinistryAward,
		Nominees: []meeting.NewNominee{
			{ID: "x1", Unit: MemberID(2)}, {ID: "x2", Unit: MemberID(1)}, {ID: "x3", Name: "Phòng Tổng hợp"},
		},
	})

	return []Scenario{
		{"scores", scored, []string{Show(ui.ScoresScreen)}},
		{"scores-none", Begun(13, 12), []string{Show(ui.ScoresScreen)}},
		{"scores-grid", scored, []string{Show(ui.ScoresScreen), "enter", "down", "right", "9"}},
		{"criteria", scored, []string{Show(ui.ScoresScreen), "right"}},
		{"criterion-form", scored, []string{Show(ui.ScoresScreen), "right", Sign("+")}},
		{"register", scored, []string{Show(ui.ScoresScreen), "left", "down"}},
		{"register-form", scored, []string{Show(ui.ScoresScreen), "left", Sign("+")}},
		{"nominations-scored", nominatedByScore, []string{Show(ui.NominationsScreen)}},
		{"nominations-pick", scored, []string{Show(ui.NominationsScreen), Sign("+")}},
		{"agenda-planned", Created(13), nil},
		{"agenda", running, nil},
		{"agenda-form", running, []string{Sign("+")}},
		{"agenda-note", running, []string{"up", "space"}},
		{"attendance", running, []string{Show(ui.AttendanceScreen), "down"}},
		{"attendance-pick", running, []string{Show(ui.AttendanceScreen), "enter"}},
		{"guests", running, []string{Show(ui.AttendanceScreen), "right"}},
		{"officers", running, []string{Show(ui.AttendanceScreen), "left"}},
		{"speakers-empty", Begun(13, 12), []string{Show(ui.SpeakersScreen)}},
		{"speakers", SpeakersQueued(), []string{Show(ui.SpeakersScreen), "enter"}},
		{"nominations", Nominated(13, 12, 6), []string{Show(ui.NominationsScreen)}},
		{"nominations-drawn", Nominated(13, 12, 6), []string{Show(ui.NominationsScreen), "right"}},
		{"title-form", Begun(13, 12), []string{Show(ui.NominationsScreen), "ctrl+e"}},
		{"votes", voting, []string{Show(ui.VoteScreen)}},
		{"paper", voting, []string{Show(ui.VoteScreen), "enter", "1", "space", "2", "space"}},
		{"paper-few", Counting(5, 5, 3, "aa-", "a-a", "aa-"), []string{Show(ui.VoteScreen), "enter", "1"}},
		{"paper-all", corrected, []string{Show(ui.VoteScreen), "enter"}},
		{"result", voting, []string{Show(ui.VoteScreen), "enter", "ctrl+r"}},
		{"result-tied", tied, []string{Show(ui.VoteScreen), "enter", "ctrl+r"}},
		{"declare", corrected, []string{Show(ui.VoteScreen), "enter", "ctrl+r", "enter"}},
		{"declared", corrected, []string{Show(ui.VoteScreen), "enter", "ctrl+r", "enter", "enter"}},
		{"hands", hands, []string{Show(ui.VoteScreen), "end", "enter"}},
		{"hands-form", hands, []string{Show(ui.VoteScreen), "end", "enter", "enter"}},
		{"motion-form", Begun(13, 12), []string{"f5"}},
		{"amendment-form", hands, []string{Show(ui.VoteScreen), "end", "enter", "ctrl+e"}},
		{"motion-tied", tiedMotion, []string{Show(ui.VoteScreen), "end", "enter", "enter"}},
		{"decisions", decided, []string{Show(ui.DecisionsScreen)}},
		{"heads-form", decided, []string{Show(ui.DecisionsScreen), "ctrl+o"}},
		{"pledge", decided, []string{Show(ui.DecisionsScreen), "right"}},
		{"directives", decided, []string{Show(ui.DecisionsScreen), "left"}},
		{"directive-form", decided, []string{Show(ui.DecisionsScreen), "left", Sign("+")}},
		{"minutes", running, []string{Show(ui.MinutesScreen)}},
		{"minutes-end", running, []string{Show(ui.MinutesScreen), "end"}},
		{"history", corrected, []string{"f3"}},
		{"history-event", corrected, []string{"f3", "end", "up", "up", "enter", "enter"}},
		{"undone", corrected, []string{Show(ui.VoteScreen), "enter", "ctrl+z"}},
		{"retime", running, []string{"ctrl+t"}},
		{"adjourned", append(Begun(13, 12), meeting.Closed{}), []string{"f6"}},
	}
}

// HandsRule returns the default rule for a motion, which is a show of hands.
func HandsRule() *meeting.Rule {
	r := meeting.MotionRule()
	return &r
}

// englishKeys holds the key presses to use in English for the scenarios that
// would otherwise type Vietnamese text. It is indexed by scenario name.
var englishKeys = map[string][]string{
	"search":           {"ctrl+f", "canoe"},
	"search-person":    {"ctrl+f", "alan baker"},
	"unit-years":       {"ctrl+f", "judo", "enter"},
	"delete-wrong":     {"down", "delete", "Federation", "enter"},
	"deleted":          {"down", "delete", "Riverside Federation", "enter"},
	"message":          {"f2", "what the room sees", "enter", "down", "enter", "Please be seated", "ctrl+s", "f9"},
	"guest-introduced": {"f2", "what the room sees", "enter", "a guest", "enter", "f9"},
	"break":            {"f2", "what the room sees", "enter", "down", "down", "enter", "ctrl+s", "f9"},
}

// KeysFor returns the keys that reach the scenario in language l.
func (sc Scenario) KeysFor(l lang.Lang) []string {
	if keys, ok := englishKeys[strings.TrimPrefix(sc.Name, "room-")]; ok && l == lang.English {
		return keys
	}
	return sc.Keys
}

// eventsFor returns the scenario's events, translated if l is English.
func (sc Scenario) eventsFor(tb testing.TB, l lang.Lang) []meeting.Body {
	tb.Helper()
	if l == lang.English {
		return InEnglish(tb, sc.Events)
	}
	return sc.Events
}

// Open starts the program in language l on the scenario's events, and presses
// its keys.
func (sc Scenario) Open(tb testing.TB, l lang.Lang, options ...func(*tui.Options)) *Story {
	tb.Helper()
	return OpenIn(tb, l, sc.eventsFor(tb, l), options...).Press(sc.KeysFor(l)...)
}

// CheckGoldens compares each scenario's screen with its golden files: in both
// languages at 80 by 24 cells, and in Vietnamese at 160 by 45. Run go test
// -update to rewrite the files, and review the differences.
func CheckGoldens(t *testing.T, scenarios []Scenario) {
	t.Helper()
	for _, sc := range scenarios {
		t.Run(sc.Name, func(t *testing.T) {
			t.Parallel()
			for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
				s := sc.Open(t, l)
				s.Golden(l.String() + "-80x24")
				if l == lang.Vietnamese { // a large English window would show nothing new
					s.Resize(160, 45)
					s.Golden(l.String() + "-160x45")
				}
			}
		})
	}
}

// RoomScenarios returns a scenario for each type of slide, with the slide
// covering the secretary's screen. Each name starts with the State field of the
// slide's [roomview.Picture].
func RoomScenarios(t testing.TB) []Scenario {
	t.Helper()
	papers := []string{
		"aa-----------", "a-a----------", "-aa----------", "aab----------", "aaa----------", "-------------",
	}
	voting := Counting(13, 12, 13, papers...)
	allCounted := Counting(13, 12, 13,
		append(slices.Repeat([]string{"aa-----------"}, 7), "-aa----------", "aaa----------", "-------------",
			"a------------", "a------------")...)
	partlyCounted := Counting(5, 5, 3, "aa-", "a-a", "aa-")
	twoWinners := Counting(5, 5, 3, "aa-", "a-a", "aa-", "aa-", "a--")
	declareThen := func(keys ...string) []string {
		return append([]string{Show(ui.VoteScreen), "enter", "ctrl+r", "enter", "enter"}, keys...)
	}

	hands := append(Begun(13, 12),
		meeting.RoundOpened{ID: "m1", Question: "Thông qua chương trình Hội nghị", Rule: HandsRule()})
	counted := append(hands, meeting.TotalsEntered{
		Round: "m1", Totals: tally.Totals{Returned: 12, Valid: 12, Names: []tally.Votes{{Agree: 11, Disagree: 1}}},
	})

	heads := append(Begun(13, 12), meeting.HeadsAnnounced{
		ID:   "h1",
		Year: 2021,
		Head: meeting.Person{Honorific: "ông", Name: "Bạch Quốc An", Office: "Vụ trưởng Vụ Pháp luật quốc tế"},
		Deputies: []meeting.Person{
			{Honorific: "ông", Name: "Phan Anh Tuấn", Office: "Cục trưởng Cục Kế hoạch - Tài chính"},
		},
		Number: "05/QĐ-BTP",
	})

	sealed := append(WithRule(func(r *meeting.Rule) { r.Sealed = true }),
		meeting.RoundOpened{ID: "r1", Election: MinistryAward},
		meeting.PapersIssued{Round: "r1", Issued: 5}, meeting.PaperSealed{Round: "r1", Marks: Marks("aa-")})

	beginItem := func(itemType meeting.ItemType) []meeting.Body {
		it := meeting.NewItem{ID: "i9", Name: "Thông qua bảng điểm", Type: itemType, Minutes: 10}
		return []meeting.Body{meeting.ItemInserted{NewItem: it}, meeting.ItemBegun{Item: it.ID}}
	}
	action := meeting.NewAction{
		ID: "k1", Text: "Nâng cao nhận thức về công tác thi đua, khen thưởng.", Owner: "Các đơn vị", Due: "2021-03-31",
	}
	carried := meeting.FollowUpsCarried{FollowUps: []meeting.CarriedFollowUp{{NewAction: action, Origin: "2019"}}}

	crowded := append(Begun(13, 12), meeting.ItemBegun{Item: ItemID(4)})
	for i := range 30 {
		nominee := meeting.NewNominee{ID: meeting.ID(fmt.Sprint("x", i)), Name: fmt.Sprint("Phòng số ", i+1)}
		crowded = append(crowded, meeting.Nominated{Election: MinistryAward, NewNominee: nominee})
	}
	crowded = append(crowded, meeting.NominationsClosed{Election: MinistryAward},
		meeting.RoundOpened{ID: "r1", Election: MinistryAward}, meeting.PapersIssued{Round: "r1", Issued: 12},
		meeting.PaperSealed{Round: "r1", Marks: Marks("a" + strings.Repeat("-", 28) + "a")})

	consensus := HandsRule()
	consensus.Method = meeting.Consensus
	decision := "Thống nhất phát động phong trào thi đua chuyên đề về chuyển đổi số trong toàn Cụm."

	scenarios := []Scenario{
		{"title", Created(13), nil},
		{"roll", Begun(13, 11), nil},
		{"item", append(Begun(13, 12), meeting.ItemBegun{Item: ItemID(2)}), nil},
		{"guest", append(GuestQueued(), meeting.SpeechBegun{Speech: "s1"}), nil},
		{"guest-introduced", Introducing(), []string{"f2", "phong xem gi", "enter", "dai bieu", "enter"}},
		{"member", SpeakersQueued(), []string{Show(ui.SpeakersScreen), "enter"}},
		// Each key takes a second, so the time runs out.
		{"time-up", SpeakersQueued(), append([]string{Show(ui.SpeakersScreen), "down", "enter"},
			slices.Repeat([]string{"down"}, 60)...)},
		{"nominees-none", append(Begun(13, 12), beginItem(meeting.Nomination)...), nil},
		{"nominees", Nominated(13, 12, 4), nil},
		{"nominees-many", Nominated(13, 12, 13), nil},
		{"ballot", append(Nominated(13, 12, 6), meeting.RoundOpened{ID: "r1", Election: MinistryAward}), nil},
		{"counting", partlyCounted, nil},
		{"counting-many", voting, nil},
		{"counting-columns", crowded, nil},
		{"sealed", sealed, nil},
		{"unseen", Nominated(5, 5, 3), []string{
			Show(ui.VoteScreen), "enter", "shift+tab", "left", "ctrl+s", "enter", "enter", "1", "enter",
		}},
		{"question", append(Begun(13, 12),
			meeting.RoundOpened{ID: "m1", Question: "Thông qua chương trình Hội nghị", Rule: consensus}), nil},
		{"motion", hands, nil},
		{"motion-counted", counted, nil},
		{"decided", counted, []string{Show(ui.VoteScreen), "end", "enter", "ctrl+r", "enter", "enter"}},
		{"winner", twoWinners, declareThen("enter", "enter")},
		{"winners", twoWinners, declareThen("enter", "enter", "enter")},
		{"result", twoWinners, declareThen("enter", "space")},
		{"result-many", allCounted, declareThen("enter", "space")},
		{"tie", Tied(t), declareThen()},
		{"decision", append(Begun(13, 12), meeting.DecisionMade{ID: "d1", Text: decision}), nil},
		{"heads", heads, nil},
		{"pledge", append(Begun(13, 12), meeting.PledgeSigned{Units: []meeting.ID{MemberID(1)}},
			meeting.PledgeSigned{Units: []meeting.ID{MemberID(2)}}), nil},
		{"pledge-begun", append(Begun(13, 12), beginItem(meeting.Pledging)...), nil},
		{"scores", append(WithScores(Begun(13, 12)), beginItem(meeting.Scores)...), nil},
		{"tasks", append(append(Begun(13, 12), carried), beginItem(meeting.FollowUp)...), nil},
		{"break", Begun(13, 12), []string{"f2", "phong xem gi", "enter", "down", "down", "enter", "ctrl+s"}},
		{"message", Begun(13, 12), []string{"f2", "phong xem gi", "enter", "down", "enter", "Mời họp", "ctrl+s"}},
		{"closed", append(Begun(13, 12), meeting.Closed{}), nil},
	}

	for i := range scenarios {
		scenarios[i].Keys = append(scenarios[i].Keys, "f9")
	}
	return scenarios
}

// AllScenarios returns [Scenarios] followed by [RoomScenarios], whose names gain
// the prefix "room-" to keep them distinct.
func AllScenarios(t testing.TB) []Scenario {
	out := RoomScenarios(t)
	for i := range out {
		out[i].Name = "room-" + out[i].Name
	}
	return append(Scenarios(), out...)
}
