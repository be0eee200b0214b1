package typing_test

import (
	"bytes"
	"encoding/json"
	"math/rand/v2"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// openClosedMeeting opens the editor on the closed meeting in an archive of testdata.
func openClosedMeeting(t *testing.T, archive string, l lang.Lang) *story.Story {
	t.Helper()
	content, err := os.ReadFile("testdata/" + archive + ".jsonl")
	if err != nil {
		t.Fatal(err)
	}
	var events []meeting.Event
	for line := range bytes.Lines(content) {
		if e, err := meeting.DecodeEvent(bytes.TrimSpace(line)); err == nil { // all but the first and last lines
			events = append(events, e)
		}
	}
	s := story.OpenIn(t, l, nil)
	s.Advance(events[len(events)-1].At.Add(time.Hour).Sub(story.StartTime))
	s.Assert(s.Backend.Import(story.MeetingID, events) == nil, "the archive was refused")
	s.Restart(func(o *tui.Options) { o.MeetingID, o.Lang = story.MeetingID, l })
	return s.Press("ctrl+f", "esc")
}

// A reviser presses keys, and counts those that are commands and not text.
type reviser struct {
	s        *story.Story
	commands int
}

// at puts the cursor before the given words, which costs nothing, and presses keys.
func (k *reviser) at(words string, keys ...string) {
	goToText(k.s, words)
	k.press(keys...)
}

func (k *reviser) press(keys ...string) {
	for _, key := range keys {
		if strings.Contains(key, "+") || slices.Contains([]string{"delete", "backspace", "tab", "enter"}, key) {
			k.commands++
		}
		k.s.Press(key)
	}
}

func (k *reviser) replaceAll(old, with string) {
	k.press("ctrl+f", old, "tab")
	k.s.Type(with)
	k.press("ctrl+a")
	if k.s.App.Controls().Dialog() != nil {
		k.press("enter")
	}
}

// everyDocument returns the text of each document of m, by its file name.
func everyDocument(t *testing.T, m *meeting.Meeting) map[string]string {
	t.Helper()
	texts := map[string]string{}
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(m) {
			texts[d.File] = strings.ReplaceAll(storytest.MarkdownText(t, d), "\u00a0", " ")
		}
	}
	return texts
}

// wantInNoDocument fails the test if a document has any of the words, in any case. It skips the
// motions that the full record quotes as they were voted on.
func wantInNoDocument(t *testing.T, m *meeting.Meeting, words ...string) {
	t.Helper()
	for file, content := range everyDocument(t, m) {
		content = regexp.MustCompile(`giơ tay: “[^”]*”`).ReplaceAllString(content, "")
		for line := range strings.Lines(strings.ToLower(content)) {
			if slices.ContainsFunc(words, func(w string) bool { return strings.Contains(line, strings.ToLower(w)) }) {
				t.Errorf("%s has: %s", file, line)
			}
		}
	}
}

func editTownshipMinutes(t *testing.T) *reviser {
	t.Helper()
	k := &reviser{s: openClosedMeeting(t, "township-board", lang.English)}
	k.at("The meeting was called to order at 6:29", "ctrl+a", "delete")
	k.at("The next meeting will be held", "ctrl+a", "delete")
	k.at("The meeting was adjourned at 6:32", "ctrl+a", "delete")
	k.at("To accept the clerk", "ctrl+a", "ctrl+a", "The clerk's report was accepted unanimously (3 votes).")
	k.replaceAll("Place", "Venue")
	k.at("She asked", "ctrl+delete", "The clerk ")
	k.s.Press("esc")
	return k
}

func TestTownshipBoard_TakesSixEditsInFewKeys(t *testing.T) {
	t.Parallel()
	k := editTownshipMinutes(t)
	t.Logf("%d command keys", k.commands)
	k.s.Assert(k.commands <= 13, "the edits took %d command keys", k.commands)
	wantPrinted(t, k.s, 0, "called to order at 6:29", "will be held on", "adjourned at 6:32", "To accept", "She asked")
	wantPrinted(t, k.s, 1, "Clerk: Lena Brook.", "| Clerk<br>", "The clerk's report was accepted", "The clerk asked")
	wantInNoDocument(t, k.s.M(), "secretary")
	k.s.Assert(minutes.EntriesWithWarnings(paper.MinutesSections(k.s.M())) == nil, "a passage seems outdated")
}

func TestTownshipBoard_NextMeetingNeedsNoStandardEdit(t *testing.T) {
	t.Parallel()
	s := editTownshipMinutes(t).s
	storytest.CreateNext(s, lang.English, "")
	m := storytest.LastMeeting(s)
	s.Assert(m.Phase() == meeting.Planned, "no meeting was created")
	s.Advance(m.Info.Start.Sub(s.Now()))
	s.Backend.Record(t, s.MeetingIDs()[1], s.Clock, meeting.ItemBegun{Item: m.Items[0].ID},
		meeting.NextDateSet{Date: "2027-02-15"}, meeting.Closed{Draft: true})
	wantPrinted(t, s, 0, "called to order", "will be held on", "was adjourned", "Secretary", "clerk's report")
	wantPrinted(t, s, 1, "Clerk: Lena Brook.", "| Clerk<br>", "Venue:")
	s.Restart(func(o *tui.Options) { o.MeetingID, o.Lang = s.MeetingIDs()[1], lang.English })
	s.Press("ctrl+f", "called to order", "esc").WantRow("called to order", "-│")
}

func TestOwnSentence_ReplacesGeneratedOne(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ hers, tag, generated string }{
		{"The chair brought the meeting to order at 6:30 pm.", "opened", "called to order at 6:29"},
		{"The next meeting is on January 18 at 6:30 pm.", "next date", "will be held on"},
		{"With no other business, the meeting adjourned at 7:25 pm.", "closed", "adjourned at 6:32"},
	} {
		s := openClosedMeeting(t, "township-board", lang.English)
		before := s.M()
		s.Press("ctrl+f", "said the pledge.", "esc", "enter", c.hers, "enter").WantRow(c.hers[:25], c.tag)
		s.WantNot("Not counted")
		wantPrinted(t, s, 0, c.generated)
		s.Assert(s.M().NextDate == before.NextDate && s.M().ClosedAt.Equal(before.ClosedAt), "the record changed")
		s.Press("up", "ctrl+e", text.LineUnmark[lang.English], "enter")
		wantPrinted(t, s, 1, c.generated, c.hers)
		s.Press("ctrl+z", "esc")
		wantPrinted(t, s, 0, c.generated)
		s.Press("ctrl+f", c.hers, "esc", "ctrl+u", "esc")
		wantPrinted(t, s, 1, c.generated)
	}
}

func TestOwnSentence_AboutPartOfMeetingReplacesNothing(t *testing.T) {
	t.Parallel()
	s := openClosedMeeting(t, "township-board", lang.English)
	s.Press("ctrl+f", "said the pledge.", "esc", "enter", "The meeting went into closed session at 6:45 pm.", "enter")
	s.Press("The chair opened the meeting to public comment at 6:50 pm.", "enter", "esc")
	wantPrinted(t, s, 1, "called to order at 6:29", "adjourned at 6:32", "closed session", "public comment")
}

func TestGeneratedLine_ReturnsWithUndo(t *testing.T) {
	t.Parallel()
	for _, keys := range []string{"x", "backspace", "delete", "ctrl+a delete", "ctrl+a ctrl+x", "enter", "ctrl+u"} {
		s := openClosedMeeting(t, "township-board", lang.English)
		before := wholePage(t, s)
		s.Press("ctrl+f", "To accept", "esc").Press(strings.Fields(keys)...).Press("ctrl+home")
		s.Assert(wholePage(t, s) != before, "%s changed nothing", keys)
		s.Press("ctrl+z").WantNot("!│")
		s.Press("esc")
		s.Assert(wholePage(t, s) == before, "%s was not undone", keys)
	}
}

func editCongressMinutes(t *testing.T) *reviser {
	t.Helper()
	k := &reviser{s: openClosedMeeting(t, "party-congress", lang.Vietnamese)}
	k.at("nhất trí bầu Đoàn", "ctrl+a", "Đại hội nhất trí (15/15) bầu Đoàn chủ tịch gồm đồng chí Trần Thị Mẫu và "+
		"đồng chí Lê Văn Thử; Thư ký là đồng chí Đỗ Thị Ghi.")
	k.replaceAll("Hội nghị", "Đại hội")
	for _, office := range []string{"- Bí thư", "- Chi ủy viên"} {
		k.replaceAll(office, "")
	}
	k.replaceAll("Tổ trưởng", "Trưởng ban")
	k.at("NGƯỜI GHI BIÊN BẢN", "ctrl+a", "THƯ KÝ | Đỗ Thị Ghi", "enter", "T/M ĐOÀN CHỦ TỊCH | Trần Thị Mẫu")
	k.at("Đoàn chủ tịch giới thiệu đ/c Lê Văn Thử", "ctrl+down")
	k.at("Chi ủy giới thiệu Đoàn", "ctrl+down")
	k.at("6. Đoàn chủ tịch tiếp thu", "ctrl+delete")
	k.s.Press("esc")
	return k
}

func TestPartyCongress_TakesItsEditsInEveryDocument(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	k := editCongressMinutes(t)
	t.Logf("%d command keys", k.commands)
	k.s.Assert(k.commands <= 22, "the edits took %d command keys", k.commands)
	m := k.s.M()
	wantInNoDocument(t, m, "Hội nghị", "Mẫu - Bí thư", "- Chi ủy viên", "Tổ trưởng", "đính chính", "lúc đầu được ghi")
	wantPrinted(t, k.s, 1, "Trúng cử Chi ủy", "trúng cử Bí thư", "trúng cử Phó Bí thư")
	wantPrinted(t, k.s, 1, "| THƯ KÝ | T/M ĐOÀN CHỦ TỊCH |", "\nĐoàn chủ tịch tiếp thu",
		"b) Bầu Phó Bí thư chi bộ\n\nĐoàn chủ tịch giới thiệu đ/c Lê Văn Thử",
		"2. Bầu Đoàn chủ tịch, Thư ký đại hội\n\nChi ủy giới thiệu")
	for _, e := range minutes.EntriesWithWarnings(paper.MinutesSections(m)) {
		t.Errorf("warning %d on %+v, which is now %q", e.Warning, m.Wording(e.Key), e.GeneratedLines)
	}
	k.s.Assert(everyDocument(t, m)["bien-ban-hoi-nghi"] != "", "a term has changed the name of a file")
	data, err := json.Marshal(export.DataOf(m))
	k.s.Assert(err == nil && !bytes.Contains(data, []byte(`"terms"`)), "the JSON has terms (%v)", err)
}

func TestHouseStyleForm_RemovesTerm(t *testing.T) {
	t.Parallel()
	s := editTownshipMinutes(t).s.Choose(text.HouseStyleName)
	storytest.FocusField(s, text.Terms[lang.English])
	s.Want("Place | Venue")
	s.Press("ctrl+a", "delete", "ctrl+s")
	wantPrinted(t, s, 1, "Place:")
}

func TestMemberForm_SendsNewNameToCorrectionAfterClose(t *testing.T) {
	t.Parallel()
	s := openClosedMeeting(t, "party-congress", lang.Vietnamese).Press("esc").Show(ui.AttendanceScreen)
	s.Press("home", "down", "down", "down", "down")
	s.Press("ctrl+e", "ctrl+a", "Nguyễn Đình Nhất", "ctrl+s").WantText(text.ReviewTitle)
	s.Press("enter")
	wantPrinted(t, s, 1, "| Nguyễn Đình Nhất | 04 |", "Trúng cử Chi ủy")
}

func TestNomination_StaysBelowTextThatPrecedesIt(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(storytest.CommitteeElection(1), func(s *meeting.Setup) {
		s.Items[2].Type = meeting.Nomination
	})
	isNomination := func(b meeting.Body) bool { _, ok := b.(meeting.Nominated); return ok }
	bodies = append(bodies[:slices.IndexFunc(bodies, isNomination)], meeting.ItemBegun{Item: story.ItemID(3)})
	s := story.OpenIn(t, lang.English, bodies).Show(ui.NominationsScreen)
	for i, seconded := range []string{"Ed Elm seconded the nomination.", "Nobody seconded that nomination."} {
		s.Sign("+").Press(s.M().Units[i].Name, "enter", seconded, "enter", "esc", "esc").Show(ui.NominationsScreen)
	}
	m, printed := s.M(), storytest.PrintedMinutes(s)
	_, below, _ := strings.Cut(printed, "Ed Elm seconded")
	between, _, found := strings.Cut(below, "Nobody seconded")
	isAbove := !strings.Contains(below, m.Units[0].Name)
	s.Assert(found && isAbove && strings.Contains(between, m.Units[1].Name+" was also nominated"), "%s", printed)
}

func TestClosedMinutes_SurviveRandomEdits(t *testing.T) {
	t.Parallel()
	keys := strings.Fields(`a ệ | space enter enter backspace backspace delete tab up up up down down down left home end
		shift+up shift+down shift+end ctrl+a ctrl+x ctrl+v ctrl+w ctrl+u ctrl+up ctrl+down ctrl+z ctrl+y`)
	for seed := range story.Repeats(3, 60) {
		random, s := rand.New(rand.NewPCG(seed, 5)), openClosedMeeting(t, "party-congress", lang.Vietnamese)
		verdict := s.M().Rounds[len(s.M().Rounds)-2].Verdict
		for range 8 {
			starts := []string{"Số ……", "CỘNG SẢN", "NGƯỜI GHI", "Lưu: VT", "b) Bầu", "93,75"}
			s.Press("ctrl+home", "ctrl+f", starts[random.IntN(len(starts))], "esc")
			for range 12 {
				if key := keys[random.IntN(len(keys))]; key != "ctrl+z" || strings.Contains(s.Footer(), "vừa gõ") {
					s.Press(key)
				}
			}
			s.Type(" // " + storytest.SecretMarker + "\n")
			s.Press("ctrl+end").Assert(!storytest.HasMarker(storytest.RecordText(s)), "seed %d recorded a note", seed)
			s.Press("esc", "esc", "ctrl+f", "esc")
		}
		now := s.M().Rounds[len(s.M().Rounds)-2].Verdict
		s.Assert(reflect.DeepEqual(now, verdict), "seed %d changed a result", seed)
	}
}

func TestRenumberedHeading_IsRenamedWithoutItsNumber(t *testing.T) {
	t.Parallel()
	pause := meeting.ItemSlot{Item: story.ItemID(2), ProgrammeOnly: true}
	bodies := append(story.Begun(5, 5), meeting.MinutesStyleSet{Style: meeting.ConciseMinutes},
		meeting.ProgrammeSet{Items: []meeting.ItemSlot{pause}}, meeting.ItemBegun{Item: story.ItemID(3)},
		meeting.Closed{Draft: true})
	k := reviser{s: story.Open(t, bodies).Press("ctrl+f", "esc")}
	k.at("2. Thảo luận", "end", " chung", "esc")
	wantPrinted(t, k.s, 1, "# 2. Thảo luận chung")
	k.s.Assert(k.s.M().Items[2].Name == "Thảo luận chung", "the item is %q", k.s.M().Items[2].Name)
}
