package boxes_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/seeded"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// A nameBox is a box for a person or an organisation.
type nameBox struct {
	name, table string
	key         string // ends the line
	prepare     func(sitting)
	open        func(*story.Story)
	stored      func(*meeting.Meeting) string // "" while nothing is stored
}

var nameBoxes = []nameBox{
	{
		name: "proposer", table: "people.txt", key: "f4",
		open: func(s *story.Story) { s.Press("f5", "Xyz").Answer(text.MovedBy, "") },
		stored: func(m *meeting.Meeting) string {
			return ui.JoinNames(m.Rounds, func(r *meeting.Round) string { return r.Mover })
		},
	},
	{
		name: "speaker", table: "people.txt", key: "enter",
		open: func(s *story.Story) { s.Choose(text.SpeechAdd) },
		stored: func(m *meeting.Meeting) string {
			return ui.JoinNames(m.Speeches, func(sp *meeting.Speech) string { return sp.Speaker })
		},
	},
	{
		name: "latecomer", table: "people.txt", key: "enter",
		prepare: func(h sitting) {
			h.Record(meeting.UnitsMarked{Units: people.MemberIDs(h.M.Units), Status: meeting.Unmarked})
		},
		open: func(s *story.Story) { s.Find(text.MarkPresent.Label[s.M().Info.Locale.Lang()]) },
		stored: func(m *meeting.Meeting) string {
			isAway := func(u *meeting.Unit) bool { return u.Status != meeting.Present }
			return ui.JoinNames(slices.DeleteFunc(m.Units, isAway), func(u *meeting.Unit) string { return u.Name })
		},
	},
	{
		name: "owner", table: "owners.txt", key: "f4",
		open: func(s *story.Story) { s.Choose(text.ActionAdd).Press("Xyz").Answer(text.ActionOwner, "") },
		stored: func(m *meeting.Meeting) string {
			return ui.JoinNames(m.Actions, func(a *meeting.Action) string { return a.Owner })
		},
	},
}

// isMeant reports whether stored is one of the results in meant, a cell of a table for the line typed.
func isMeant(stored, typed, meant string) bool {
	joined := strings.NewReplacer(" & ", " + ", " và ", " + ", " and ", " + ", ", ", " + ")
	return slices.ContainsFunc(strings.Split(meant, " / "), func(want string) bool {
		_, bare := name.VietnameseHonorifics.Cut(stored) // a speaker keeps a typed honorific
		return joined.Replace(stored) == joined.Replace(want) || bare == want || (want == "words" && stored == typed)
	})
}

func TestNameBoxes_FindWhoeverIsNamed(t *testing.T) {
	t.Parallel()
	total, misses := 0, 0
	for _, box := range nameBoxes {
		rows := tableRows(t, box.table)
		for i, row := range rows {
			list, typed, meant, isMiss := row[0], row[1], row[2], strings.Contains(row[3], box.name)
			total++
			if isMiss {
				misses++
			}
			if seeded.InSample(i) {
				t.Run(box.name+"/"+typed, func(t *testing.T) { box.check(t, list, typed, meant, isMiss) })
			}
		}
	}
	wantShareRight(t, total, misses, 85)
}

func (box nameBox) check(t *testing.T, list, typed, meant string, isMiss bool) {
	h := newSitting(t, list, debateItem)
	if box.prepare != nil {
		box.prepare(h)
	}
	s := h.open()
	box.open(s)
	s.Type(typed)

	stored := box.stored(s.Press(box.key).M())
	for _, u := range h.M.Units {
		s.Assert(!strings.Contains(stored, u.Name) || strings.Contains(meant, u.Name), "%s took %s", box.key, u.Name)
	}
	if stored == "" && offersYesKey(s) {
		stored = box.stored(s.Press("ctrl+y").M())
	}
	if isMeant(stored, typed, meant) == isMiss {
		t.Errorf("stored %q for %q; is a miss: %t", stored, meant, isMiss)
	}
}

func TestNameField_KeepsWordsIfLikelyNameIsNotTaken(t *testing.T) {
	s := newSitting(t, "school", debateItem).open().Choose(text.ActionAdd).Press("Mua phấn")
	s.Answer(text.ActionOwner, "chị Hà").Press("f4").Want("Có phải Phạm Thu Hà?")

	actions := s.Press("f4").M().Actions
	s.Assert(len(actions) == 1 && actions[0].Owner == "chị Hà", "a second F4 did not keep the words")
}

func TestLatecomer_NoKeyMarksFirstOfTwoNamesakes(t *testing.T) {
	h := newSitting(t, "club", debateItem)
	h.Record(meeting.UnitsMarked{Units: people.MemberIDs(h.M.Units[9:11]), Status: meeting.Absent})
	s := h.open()
	s.Find("mark present")
	s.WantNoEvents(func() { typeLines(s, "Cllr Tandy").Press("enter", "ctrl+y") })

	s.Press("up", "enter")
	s.Assert(s.M().Units[9].Status == meeting.Present, "Up and Enter did not mark the first")
}

func TestMarkAll_AsksAboutMinutedApologies(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		list, sentence string
		keys           []string
		want           meeting.Status
	}{
		{"club", "Apologies were received from Cllr Frost.", []string{"enter"}, meeting.Unmarked},
		{"club", "Diana sent her apologies.", []string{"down", "enter"}, meeting.Excused},
		{"club", "Diana Frost gave the apologies of the vicar.", []string{"down", "down", "enter"}, meeting.Present},
		{"school", "Đ/c Hà xin phép vắng vì ốm.", []string{"down", "enter"}, meeting.Excused},
	} {
		h := newSitting(t, c.list, debateItem)
		h.Record(meeting.UnitsMarked{Units: people.MemberIDs(h.M.Units), Status: meeting.Unmarked})
		s := typeLines(h.open(), c.sentence).Press("esc").Show(ui.AttendanceScreen).Press("ctrl+a")
		s.Assert(s.M().Present() == 0, "after %q, members were marked without a question", c.sentence)

		m := s.Press(c.keys...).M()
		s.Assert(m.Units[3].Status == c.want && m.Units[0].Status == meeting.Present, "marks after %q", c.sentence)
	}
}

func TestMarkAll_IgnoresMembersWhoAreNotSaidToBeAbsent(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		list, typed string
		absent      int
	}{
		{"club", "No apologies, Ada welcomed everyone", 0},
		{"club", "Diana took the chair in the absence of Ada", 1},
		{"club", "Gus and Flora have sent their apologies", 2},
		{"club", "Apologies from Diana, but no apologies from the vicar", 1},
		{"school", "Đ/c Hà vắng có lý do, vắng không lý do 0 người", 1},
		{"school", "Đ/c Hà vắng không phép", 1},
		{"school", "Vắng: không. Đ/c Trực khai mạc", 0},
		{"school", "anh Bảo báo cáo số học sinh vắng", 0},
	} {
		m := typeLines(newSitting(t, c.list, debateItem).open(), c.typed).Press("esc").M()
		if got := label.MentionedInApologies(m); len(got) != c.absent {
			t.Errorf("%q mentions %v as absent, want %d members", c.typed, got, c.absent)
		}
	}
}

func TestMarkAll_AsksIfOnlyAbsenteesRemain(t *testing.T) {
	t.Parallel()
	h := newSitting(t, "club", lang.Same("Apologies"))
	h.Record(meeting.UnitsMarked{Units: people.MemberIDs(h.M.Units[3:4]), Status: meeting.Unmarked})
	s := typeLines(h.open(), "Diana Frost is away.").Press("esc").Show(ui.AttendanceScreen).Press("ctrl+a")

	m := s.Press("down", "enter").M()
	s.Assert(m.Units[3].Status == meeting.Excused, "her status is %q", m.Units[3].Status)
}

func TestAttendanceLine_FindsAliasAndAbbreviation(t *testing.T) {
	t.Parallel()
	h := newSitting(t, "club", debateItem)
	h.Record(meeting.UnitChanged{ID: h.M.Units[3].ID, Name: "Ivy Stone (IST)"})

	for line, m := range map[string]*meeting.Meeting{
		"Apologies: IST": h.M, "Apologies: Cllr Marsh, Ivy Stone": h.M,
		"Vắng: TAND tỉnh": newSitting(t, "bloc", debateItem).M,
	} {
		named := label.ReadDetail(m, label.Detail(line).Key("x"), line, func() meeting.ID { return "new" }).People
		if len(named) == 0 || named[len(named)-1].ID != m.Units[3].ID {
			t.Errorf("%q names %+v", line, named)
		}
	}
}

func TestOwners_AreWholeMentions(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ list, words, want string }{
		{"club", "Treasurer to get three quotes.", "Diana Frost"},
		{"club", "Clerk to get three quotes.", "Ben Holt"},
		{"club", "Treasurer to be recruited.", ""},
		{"club", "Lake to get a fence.", ""},
		{"parish", "Cllr Stroud to ask the police.", "Cllr Eric Stroud"},
		{"school", "Giao kế toán lập dự toán.", "Phạm Thu Hà"},
		{"school", "Chủ trì họp tổ vào thứ Hai.", ""},
		{"bloc", "Giao TAND tỉnh và Sở TN-MT báo cáo.", "Tòa án nhân dân tỉnh, Sở Tài nguyên và Môi trường"},
		{"bloc", "Giao TAND khu vực 3 báo cáo.", ""},
		{"ministry", "Vụ PLQT soạn quy chế.", "Vụ Pháp luật quốc tế"},
		{"ministry", "Tổ chức hội nghị sơ kết.", ""},
		{"ministry", "Thanh tra việc thu chi.", ""},
	} {
		if got := strings.Join(label.Owners(newSitting(t, c.list, debateItem).M, c.words), ", "); got != c.want {
			t.Errorf("%q belongs to %q, want %q", c.words, got, c.want)
		}
	}
}
