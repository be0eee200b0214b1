package story

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
)

// Sight is something to be seen: what has happened, and the keys that lead there.
type Sight struct {
	Name   string
	Bodies []meeting.Body
	Keys   []string
}

// Sights are all the screens and the dialogs, in the states that look different.
func Sights() []Sight { return slices.Concat(Lists(), Files(), Screens(), Frames()) }

// Lists are those without a meeting.
func Lists() []Sight {
	return []Sight{
		{"home-empty", nil, nil},
		{"home", Years(), nil},
		{"search", Years(), []string{"ctrl+f", "thanh tra"}},
		{"search-person", Years(), []string{"ctrl+f", "quoc an"}},
		{"search-none", Years(), []string{"ctrl+f", "xqz"}},
		{"unit-years", Years(), []string{"ctrl+f", "phap luat quoc te", "enter"}},
		{"delete", Years(), []string{"down", "delete"}},
		{"delete-wrong", Years(), []string{"down", "delete", "Cum 1", "enter"}},
		{"deleted", Years(), []string{"down", "delete", "Cụm thi đua số 1", "enter"}},
	}
}

// Files are those of a list that is taken from a file.
func Files() []Sight {
	return []Sight{
		{"roster-files", late(), []string{"2", "ctrl+o"}},
		{"roster-preview", late(), []string{"2", "ctrl+o", "enter"}},
		{"roster-new", nil, []string{"down", "enter", "enter"}},
	}
}

// Frames are those in which a new meeting is begun, and of what stands around every screen.
func Frames() []Sight {
	return []Sight{
		{"new-kind", nil, []string{"enter"}},
		{"new-beginning", nil, []string{"enter", "enter"}},
		{"new-meeting", nil, []string{"enter", "enter", "Riverside", "f4"}},
		{"new-members", nil, []string{"enter", "enter", "Riverside", "f4", "f4"}},
		{"help", late(), []string{"f1"}},
		{"palette", late(), []string{"f2"}},
		{"palette-none", late(), []string{"f2", "x", "q", "z"}},
		{"refused", Created(13), []string{"2", "ctrl+z"}},
		{"quit", late(), []string{"ctrl+c"}},
	}
}

// late is a meeting of which the third item was skipped.
func late() []meeting.Body {
	return append(Begun(13, 12),
		meeting.ItemNoted{
			Item: Item(1),
			Note: "Thư ký điểm danh từng đơn vị.\nCác đơn vị có mặt đông đủ, đúng giờ, theo giấy mời đã gửi.",
		},
		meeting.SubstituteNamed{
			Unit:      Unit(2),
			Person:    meeting.Person{Office: "Phó Vụ trưởng Vụ Tổ chức cán bộ"},
			Authority: "Giấy ủy quyền số 05",
		},
		meeting.ItemBegun{Item: Item(2)},
		meeting.UnitsMarked{Units: []meeting.ID{Unit(13)}, Status: meeting.Present},
		meeting.UnitsMarked{Units: []meeting.ID{Unit(3)}, Status: meeting.Left},
		meeting.ItemSkipped{Item: Item(3), Reason: "không có đăng ký phát biểu"})
}

// Screens are those of a meeting.
func Screens() []Sight {
	voting := Counting(13, 12, 13, "aa-----------", "a-a----------", "-aa----------", "aab----------", "aaa----------",
		"-------------")
	tied := append(Counting(5, 5, 3, "aa-", "a-a", "aa-", "a-a", "---"),
		meeting.PaperMended{Round: "r1", Paper: 5, Marks: Marks("d--"), Reason: "đọc nhầm"})
	level := Counting(5, 5, 3, "aa-", "a-a", "aa-", "a-a", "-aa")
	hands := append(Begun(13, 12),
		meeting.RoundOpened{ID: "m1", Question: "Thông qua chương trình Hội nghị", Rule: HandsRule()})
	casting := meeting.MotionRules(lang.Vietnamese)[1].Rule
	even := append(Begun(13, 12),
		meeting.RoundOpened{ID: "m1", Question: "Thông qua chương trình Hội nghị", Rule: &casting},
		meeting.TotalsEntered{
			Round: "m1", Totals: tally.Totals{Returned: 12, Valid: 12, Names: []tally.Votes{{Agree: 6, Disagree: 6}}},
		})
	late := late()
	decided := append(Begun(13, 12),
		meeting.DecisionMade{
			ID:   "d1",
			Text: "Thống nhất phát động phong trào thi đua chuyên đề về chuyển đổi số trong toàn Cụm, gắn với nhiệm vụ chính trị của từng đơn vị.",
		},
		meeting.HeadsAnnounced{
			Heads: meeting.Heads{
				ID:     "h1",
				Year:   2021,
				Head:   meeting.Person{Office: "Vụ trưởng Vụ Pháp luật quốc tế"},
				Number: "05/QĐ-BTP",
			},
		},
		meeting.PledgeSigned{Units: []meeting.ID{Unit(1), Unit(2)}},
		meeting.DirectiveGiven{
			NewDirective: meeting.NewDirective{
				ID:    "k1",
				By:    "Lãnh đạo Bộ Tư pháp",
				Text:  "Nâng cao nhận thức về công tác thi đua, khen thưởng.",
				Owner: "Các đơn vị",
				Due:   "2021-03-31",
			},
		})
	prepared := Scored(Begun(13, 12))
	return []Sight{
		{"scores", prepared, []string{"8"}},
		{"scores-none", Begun(13, 12), []string{"8"}},
		{"scores-grid", prepared, []string{"8", "enter", "down", "right", "9"}},
		{"criteria", prepared, []string{"8", "right"}},
		{"criterion-form", prepared, []string{"8", "right", "+"}},
		{"register", prepared, []string{"8", "left", "down"}},
		{"register-form", prepared, []string{"8", "left", "+"}},
		{"nominations-scored", append(prepared[:len(prepared):len(prepared)], meeting.NominatedAll{Title: Ministry, Nominees: []meeting.NewNominee{{ID: "x1", Unit: Unit(2)}, {ID: "x2", Unit: Unit(1)}, {ID: "x3", Name: "Phòng Tổng hợp"}}}), []string{"4"}},
		{"nominations-pick", prepared, []string{"4", "+"}},
		{"agenda-planned", Created(13), nil},
		{"agenda", late, nil},
		{"agenda-form", late, []string{"+"}},
		{"agenda-note", late, []string{"up", "space"}},
		{"attendance", late, []string{"2", "down"}},
		{"attendance-pick", late, []string{"2", "enter"}},
		{"guests", late, []string{"2", "right"}},
		{"officers", late, []string{"2", "left"}},
		{"speakers-empty", Begun(13, 12), []string{"3"}},
		{"speakers", Queued(), []string{"3", "enter"}},
		{"nominations", Nominated(13, 12, 6), []string{"4"}},
		{"nominations-drawn", Nominated(13, 12, 6), []string{"4", "right"}},
		{"title-form", Begun(13, 12), []string{"4", "ctrl+e"}},
		{"votes", voting, []string{"5"}},
		{"paper", voting, []string{"5", "enter", "1", "space", "2", "space"}},
		{"paper-few", Counting(5, 5, 3, "aa-", "a-a", "aa-"), []string{"5", "enter", "1"}},
		{"paper-all", tied, []string{"5", "enter"}},
		{"result", voting, []string{"5", "enter", "ctrl+r"}},
		{"result-tied", level, []string{"5", "enter", "ctrl+r"}},
		{"declare", tied, []string{"5", "enter", "ctrl+r", "enter"}},
		{"declared", tied, []string{"5", "enter", "ctrl+r", "enter", "enter"}},
		{"hands", hands, []string{"5", "end", "enter"}},
		{"hands-form", hands, []string{"5", "end", "enter", "enter"}},
		{"motion-form", Begun(13, 12), []string{"f5"}},
		{"amendment-form", hands, []string{"5", "end", "enter", "ctrl+e"}},
		{"motion-tied", even, []string{"5", "end", "enter", "enter"}},
		{"decisions", decided, []string{"6"}},
		{"heads-form", decided, []string{"6", "ctrl+o"}},
		{"pledge", decided, []string{"6", "right"}},
		{"directives", decided, []string{"6", "left"}},
		{"directive-form", decided, []string{"6", "left", "+"}},
		{"minutes", late, []string{"7"}},
		{"minutes-end", late, []string{"7", "end"}},
		{"history", tied, []string{"f3"}},
		{"history-event", tied, []string{"f3", "end", "up", "up", "enter"}},
		{"undone", tied, []string{"5", "enter", "ctrl+z"}},
		{"retime", late, []string{"ctrl+t"}},
		{"adjourned", append(Begun(13, 12), meeting.Closed{}), []string{"f6"}},
	}
}

// HandsRule is that of a vote by hands.
func HandsRule() *meeting.Rule {
	r := meeting.MotionRule()
	return &r
}

// scripts are the English keys of the sights that are led to by words.
var scripts = map[string][]string{
	"search":        {"ctrl+f", "canoe"},
	"search-person": {"ctrl+f", "alan baker"},
	"unit-years":    {"ctrl+f", "judo", "enter"},
	"delete-wrong":  {"down", "delete", "Federation", "enter"},
	"deleted":       {"down", "delete", "Riverside Federation", "enter"},
	"message":       {"f2", "what the room sees", "enter", "down", "enter", "Please be seated", "ctrl+s", "f9"},
	"break":         {"f2", "what the room sees", "enter", "down", "down", "enter", "ctrl+s", "f9"},
}

// Script are the keys that lead to a sight in a language.
func (v Sight) Script(l lang.Lang) []string {
	if keys, ok := scripts[strings.TrimPrefix(v.Name, "room-")]; ok && l == lang.English {
		return keys
	}
	return v.Keys
}

// told is what has happened: in English at a meeting that speaks it.
func (v Sight) told(tb testing.TB, l lang.Lang) []meeting.Body {
	tb.Helper()
	if l == lang.English {
		return InEnglish(tb, v.Bodies)
	}
	return v.Bodies
}

// See leads to a sight.
func (v Sight) See(tb testing.TB, l lang.Lang, options ...func(*tui.Options)) *Story {
	tb.Helper()
	return Speaking(tb, l, v.told(tb, l), options...).Press(v.Script(l)...)
}

// KeepLooks keeps how screens look, in both languages, in the smallest usual window and in a large one. Write them anew with -update, and
// read what has changed.
func KeepLooks(t *testing.T, all []Sight) {
	t.Helper()
	for _, v := range all {
		t.Run(v.Name, func(t *testing.T) {
			t.Parallel()
			for _, lang := range []lang.Lang{lang.Vietnamese, lang.English} {
				s := v.See(t, lang)
				s.Golden(lang.String() + "-80x24")
				if lang.String() == "vi" { // in English the large window says nothing new
					s.Resize(160, 45)
					s.Golden(lang.String() + "-160x45")
				}
			}
		})
	}
}

// HallSights are all the pictures that the hall can see, each over the console. A name begins with the picture's state.
func HallSights(t testing.TB) []Sight {
	t.Helper()
	seven := []string{
		"aa-----------", "a-a----------", "-aa----------", "aab----------", "aaa----------", "-------------",
	}
	voting := Counting(13, 12, 13, seven...)
	all := Counting(13, 12, 13,
		append(slices.Repeat([]string{"aa-----------"}, 7), "-aa----------", "aaa----------", "-------------",
			"a------------", "a------------")...)
	few := Counting(5, 5, 3, "aa-", "a-a", "aa-")
	two := Counting(5, 5, 3, "aa-", "a-a", "aa-", "aa-", "a--")
	declared := func(keys ...string) []string {
		return append([]string{"5", "enter", "ctrl+r", "enter", "enter"}, keys...)
	}
	hands := append(Begun(13, 12),
		meeting.RoundOpened{ID: "m1", Question: "Thông qua chương trình Hội nghị", Rule: HandsRule()})
	counted := append(hands, meeting.TotalsEntered{
		Round: "m1", Totals: tally.Totals{Returned: 12, Valid: 12, Names: []tally.Votes{{Agree: 11, Disagree: 1}}},
	})
	heads := append(Begun(13, 12), meeting.HeadsAnnounced{
		Heads: meeting.Heads{
			ID:   "h1",
			Year: 2021,
			Head: meeting.Person{Honorific: "ông", Name: "Bạch Quốc An", Office: "Vụ trưởng Vụ Pháp luật quốc tế"},
			Deputies: []meeting.Person{
				{Honorific: "ông", Name: "Phan Anh Tuấn", Office: "Cục trưởng Cục Kế hoạch - Tài chính"},
			},
			Number: "05/QĐ-BTP",
		},
	})
	sealed := append(Ruled(func(r *meeting.Rule) { r.Sealed = true }), meeting.RoundOpened{ID: "r1", Title: Ministry},
		meeting.PapersIssued{Round: "r1", Issued: 5}, meeting.PaperSealed{Round: "r1", Marks: Marks("aa-")})
	item := func(part meeting.Part) []meeting.Body {
		it := meeting.NewItem{ID: "i9", Name: "Thông qua bảng điểm", Part: part, Minutes: 10}
		return []meeting.Body{meeting.ItemInserted{NewItem: it}, meeting.ItemBegun{Item: it.ID}}
	}
	task := meeting.NewDirective{
		ID: "k1", Text: "Nâng cao nhận thức về công tác thi đua, khen thưởng.", Owner: "Các đơn vị", Due: "2021-03-31",
	}
	carried := meeting.FollowUpsCarried{FollowUps: []meeting.CarriedFollowUp{{NewDirective: task, Origin: "2019"}}}
	asked := HandsRule()
	asked.Method = meeting.Consensus
	decision := "Thống nhất phát động phong trào thi đua chuyên đề về chuyển đổi số trong toàn Cụm."
	sights := []Sight{
		{"title", Created(13), nil},
		{"roll", Begun(13, 11), nil},
		{"item", append(Begun(13, 12), meeting.ItemBegun{Item: Item(2)}), nil},
		{"guest", append(Honoured(), meeting.SpeechBegun{Speech: "s1"}), nil},
		{"member", Queued(), []string{"3", "enter"}},
		{"time-up", Queued(), append([]string{"3", "down", "enter"}, slices.Repeat([]string{"down"}, 60)...)}, // a key a second
		{"nominees", Nominated(13, 12, 4), nil},
		{"nominees-many", Nominated(13, 12, 13), nil},
		{"ballot", append(Nominated(13, 12, 6), meeting.RoundOpened{ID: "r1", Title: Ministry}), nil},
		{"counting", few, nil},
		{"counting-many", voting, nil},
		{"sealed", sealed, nil},
		{"unseen", Nominated(5, 5, 3), []string{"5", "enter", "up", "left", "ctrl+s", "enter", "enter", "1", "enter"}},
		{"question", append(Begun(13, 12),
			meeting.RoundOpened{ID: "m1", Question: "Thông qua chương trình Hội nghị", Rule: asked}), nil},
		{"motion", hands, nil},
		{"motion-counted", counted, nil},
		{"decided", counted, []string{"5", "end", "enter", "ctrl+r", "enter", "enter"}},
		{"winner", two, declared("enter")},
		{"winners", two, declared("enter", "enter")},
		{"result", two, declared("space")},
		{"result-many", all, declared("space")},
		{"tie", Tied(t), declared()},
		{"decision", append(Begun(13, 12), meeting.DecisionMade{ID: "d1", Text: decision}), nil},
		{"heads", heads, nil},
		{"pledge", append(Begun(13, 12), meeting.PledgeSigned{Units: []meeting.ID{Unit(1)}},
			meeting.PledgeSigned{Units: []meeting.ID{Unit(2)}}), nil},
		{"scores", append(Scored(Begun(13, 12)), item(meeting.Scores)...), nil},
		{"tasks", append(append(Begun(13, 12), carried), item(meeting.FollowUp)...), nil},
		{"break", Begun(13, 12), []string{"f2", "phong xem gi", "enter", "down", "down", "enter", "ctrl+s"}},
		{"message", Begun(13, 12), []string{"f2", "phong xem gi", "enter", "down", "enter", "Mời họp", "ctrl+s"}},
		{"closed", append(Begun(13, 12), meeting.Closed{}), nil},
	}
	for i := range sights {
		sights[i].Keys = append(sights[i].Keys, "f9")
	}
	return sights
}

// HallPictures are the hall's sights by names of their own.
func HallPictures(t testing.TB) []Sight {
	out := HallSights(t)
	for i := range out {
		out[i].Name = "room-" + out[i].Name
	}
	return out
}
