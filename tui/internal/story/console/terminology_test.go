package console_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// cumPattern and khoiPattern match the two types of emulation group, Cụm and
// Khối, in any case. A block of a list is also a "khối", and the name of a Cụm
// may mention the Khối to which it belongs.
var (
	cumPattern  = regexp.MustCompile(`(?i)(^|[^\pL])cụm([^\pL]|$)|CTĐ`)
	khoiPattern = regexp.MustCompile(`(?i)(^|[^\pL])khối([^\pL]|$)|KTĐ`)
)

// toKhoi replaces the words for a Cụm with those for a Khối.
var toKhoi = strings.NewReplacer("Cụm", "Khối", "CỤM", "KHỐI", "CTĐ", "KTĐ")

// asKhoi returns bodies rewritten for the meeting of a Khối.
func asKhoi(tb testing.TB, bodies []meeting.Body) []meeting.Body {
	tb.Helper()
	return story.ReplaceText(tb, bodies, toKhoi)
}

// fileTextPattern matches text that comes from an imported file.
var fileTextPattern = regexp.MustCompile(`Danh sách đơn vị 2020\.xlsx|cột: Đơn vị, Người đại diện|STT.*`)

func TestScreens_NeverConfuseCumAndKhoi(t *testing.T) {
	for _, v := range seeded.Sample(story.AllScenarios(t)) {
		if len(v.Events) == 0 {
			continue // no organisation yet
		}
		t.Run(v.Name, func(t *testing.T) {
			t.Parallel()
			storytest.CheckNoMatch(t, khoiPattern, "Cụm",
				strings.Join(v.Open(t, lang.Vietnamese).LinesAtSize(160, 70), "\n"))
			khoi := story.Open(t, asKhoi(t, v.Events))
			for _, key := range v.Keys {
				khoi.Press(toKhoi.Replace(key))
			}
			storytest.CheckNoMatch(t, cumPattern, "Khối", strings.Join(khoi.LinesAtSize(160, 70), "\n"))
		})
	}
}

func TestScreens_UseNoConferenceTermsForCouncil(t *testing.T) {
	for _, v := range seeded.Sample(story.AllScenarios(t)) {
		if len(v.Events) == 0 || hasSeveralMeetings(v.Events) {
			continue // no meeting is open
		}
		t.Run(v.Name, func(t *testing.T) {
			t.Parallel()
			seen := strings.Join(story.Open(t, story.AsCouncil(t, v.Events)).Press(v.Keys...).LinesAtSize(160, 70),
				"\n")
			seen = fileTextPattern.ReplaceAllString(seen, "")
			storytest.CheckNoMatch(t, storytest.ConferencePattern, "persons", seen)
		})
	}
}

// hasSeveralMeetings reports whether bodies create more than one meeting, in
// which case the program opens on the list.
func hasSeveralMeetings(bodies []meeting.Body) bool {
	n := 0
	for _, b := range bodies {
		if _, first := b.(meeting.Created); first {
			n++
		}
	}
	return n > 1
}

// The organisation's name alone decides the terms, from the agenda to the
// documents.
func TestMeeting_UsesTermsOfItsOrganisation(t *testing.T) {
	fixture.OutsideSample(t)
	for _, c := range []struct {
		body, head, symbol string
		other              *regexp.Regexp
	}{
		{"Khối thi đua các sở, ngành", "Trưởng Khối", "BB-KTĐ", cumPattern},
		{"Cụm thi đua số 2", "Trưởng Cụm", "BB-CTĐ", khoiPattern},
	} {
		t.Run(c.head, func(t *testing.T) {
			t.Parallel()
			s := story.Open(t, nil)
			m := storytest.CreateMeeting(s, c.body, "Sở Nội vụ | ông Nguyễn Văn An, Giám đốc",
				"Sở Tài chính | bà Lê Thị Bình, Giám đốc", "Sở Xây dựng")
			s.Press("f4", "Nguyễn Văn An", "f4", "f4", "Lê Thị Bình", "f4").Show(ui.AttendanceScreen)
			s.Press("left").Sign("+").Press("Đỗ Thị Dung", "f4", "right")
			s.Assert(m.Info.Head == c.head && m.Info.Deputy == "Phó "+c.head && m.Info.Symbol == c.symbol,
				"the meeting is %+v", m.Info)
			s.Assert(m.Items[1].Who == "Đơn vị "+c.head && m.Items[3].Who == c.head && m.Items[5].Who == "Phó "+c.head,
				"the agenda is %+v", m.Items[5].Who)

			checkScreens := func(at string) {
				s.Resize(160, 70)
				storytest.CheckNoMatch(t, c.other, at, s.Screen())
				s.Resize(80, 24)
			}
			s.Show(ui.AttendanceScreen).Press("ctrl+a").Show(ui.AgendaScreen).Press("enter", "enter") // no projector

			for item := range 6 { // every item, on its screen
				checkScreens("agenda")
				s.Show(ui.AgendaScreen).Press(story.KeysToItem(storytest.LastMeeting(s), item+1)...).Press("enter")
			}
			s.Show(ui.NominationsScreen).Sign("+").Press("down", "enter", "down", "down", "enter")
			s.Press("esc", "space")
			checkScreens("nominations")
			s.Show(ui.VoteScreen).Press("enter", "enter", "3", "ctrl+s")
			for range 3 { // papers
				checkScreens("count")
				s.Press("1", "enter")
			}
			s.Press("enter", "enter", story.Show(ui.DecisionsScreen), "ctrl+o")
			checkScreens("heads")
			s.Fill("Nguyễn Văn An")
			s.Press("f8", "enter")
			s.Want("đã bế mạc lúc")
			for _, key := range story.Keys("1 2 3 4 5 6 7 8 f1 f2 f3 f9") {
				s.Press(key)
				checkScreens(key)
				if key[0] == 'f' {
					s.Press("esc")
				}
			}

			m = s.Backend.Replay(t, s.MeetingIDs()[0])
			s.Assert(len(m.Decisions) == 2 && m.Heads != nil && m.Heads.Head.Name == "Nguyễn Văn An" &&
				m.Phase() == meeting.Ended,
				"the meeting is incomplete: %+v, %+v", m.Decisions, m.Heads)
			bodies, err := fixture.NextMeeting(m, s.Backend.NewID)
			s.Assert(err == nil, "%v", err)
			for _, made := range []*meeting.Meeting{m, storytest.BuildMeeting(t, bodies)} {
				for _, k := range paper.Kinds() {
					for _, d := range k.Build(made) {
						storytest.CheckNoMatch(t, c.other, k.Name, fmt.Sprintf("%+v", d))
					}
				}
			}
		})
	}
}
