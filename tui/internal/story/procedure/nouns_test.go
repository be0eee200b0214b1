package procedure_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func withNouns(m *meeting.Meeting, noun, body string) meeting.InfoChanged {
	info := m.Info
	info.Settings.MeetingNoun, info.Settings.DecidingBody = noun, body
	return m.ChangeInfo(info)
}

// documentsByFile returns the text of every document of m under its file name.
func documentsByFile(m *meeting.Meeting) map[string]string {
	texts := map[string]string{}
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(m) {
			texts[d.File] = storytest.PlainText(d)
		}
	}
	return texts
}

// heldToEnd takes every item of h, with its motions and elections, and closes the meeting.
func heldToEnd(h *storytest.Sitting) *meeting.Meeting {
	storytest.EventsToTakeAgenda(h.M)
	return h.Record(meeting.Closed{Draft: true}).M
}

// formForNewMeeting searches for a meeting type, keeps its sample agenda, and stops at the details.
func formForNewMeeting(t *testing.T, l lang.Lang, search string) *story.Story {
	t.Helper()
	s := story.OpenIn(t, l, nil)
	s.Resize(120, 40)
	return s.Press("+", search, "enter", "f4")
}

var committeeBusiness = []string{"1. Khai mạc", "2. Thông qua kế hoạch thả diều", "3. Bầu 01 Thủ quỹ", "4. Bế mạc"}

func TestNouns_AreTypedInFormForNewMeeting(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ search, typed, stored, body string }{
		{"ban chap hanh", "Cuộc họp", "cuộc họp", "Ban Chấp hành"},
		{"chi bo", "Đại hội", "đại hội", ""},
		{"co dong", "ĐHĐCĐ", "ĐHĐCĐ", ""},
		{"dai hoi cua hoi", "Đại hội", "", ""},
	} {
		s := formForNewMeeting(t, lang.Vietnamese, c.search)
		s.WantNot("Tên cụm")
		s.Press("Hội Diều Mây").Answer(lang.Same("Văn bản gọi tắt là"), c.typed).Press("tab").Type(c.body)
		s.Press("f4")

		settings := storytest.LastMeeting(s).Info.Settings
		s.Assert(settings.MeetingNoun == c.stored && settings.DecidingBody == c.body, "%+v gives %+v", c, settings)
		kind := s.Backend.Records[s.MeetingIDs()[0]][0].Kind
		s.Assert(strings.Contains(kind, "/nouns") == (c.stored != ""), "%+v is stored as %s", c, kind)
	}
}

func TestNouns_EnterStopsAtBothFields(t *testing.T) {
	t.Parallel()
	s := formForNewMeeting(t, lang.Vietnamese, "chi bo").Press("Chi bộ Mây")
	storytest.FocusField(s, "Tỷ lệ đủ điều kiện họp")
	s.Press("enter").Want("▸ Văn bản gọi tắt")
	s.Press("enter").Want("▸ Tập thể biểu quyết")
	s.Assert(len(s.Press("enter").MeetingIDs()) == 1, "Enter does not save the form")
}

func TestNouns_AreHiddenIfWordsAreFixed(t *testing.T) {
	t.Parallel()
	searches := map[string]lang.Lang{"tong ket": lang.Vietnamese, "giao ban": lang.Vietnamese, "board": lang.English}
	for search, l := range searches {
		s := formForNewMeeting(t, l, search)
		s.Want(text.NewStart[l])
		s.WantNot(text.MeetingNoun[l], text.DecidingBody[l])
	}
}

// A guess from the title would make the cell's next monthly meeting a congress.
func TestNouns_AreNotGuessedFromTitle(t *testing.T) {
	t.Parallel()
	s := formForNewMeeting(t, lang.Vietnamese, "chi bo")
	s.Fill("Chi bộ Mây", "Đại hội Chi bộ Mây lần thứ V")
	info := storytest.LastMeeting(s).Info
	s.Assert(strings.HasPrefix(info.Title, "Đại hội") && info.Settings.MeetingNoun == "", "the details are %+v", info)
}

func TestNouns_CanBeGivenAfterClosingAndPassToNextMeeting(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "general", committeeBusiness[:2]...)
	heldToEnd(h)
	s := h.Open()
	s.Find("edit meeting details")
	s.Answer(text.MeetingNoun, "Cuộc họp").Answer(text.DecidingBody, "Ban Chấp hành").Press("f4")
	storytest.WantText(t, storytest.PlainText(paper.Minutes(s.M())), "Ban Chấp hành nhất trí", "Cuộc họp kết thúc")

	storytest.CreateNext(s, lang.English, "")
	settings := storytest.LastMeeting(s).Info.Settings
	s.Assert(len(s.MeetingIDs()) == 2, "there is no next meeting")
	s.Assert(settings.MeetingNoun == "cuộc họp" && settings.DecidingBody == "Ban Chấp hành", "it has %+v", settings)
}

func TestNouns_PassOnlyWithinSeries(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "chi-bo", committeeBusiness[:2]...)
	heldToEnd(h.Record(withNouns(h.M, "kỳ họp", "Chi ủy")))

	for search, want := range map[string]string{"chi bo": "Chi ủy", "dai hoi cua hoi": ""} {
		s := h.Open()
		s.Restart(story.StartAtHome)
		s.Press("+", search, "enter", "f4").Fill("Hội Diều")

		settings := storytest.LastMeeting(s).Info.Settings
		s.Assert(len(s.MeetingIDs()) == 2, "%q creates no meeting", search)
		s.Assert(settings.DecidingBody == want && (settings.MeetingNoun == "") == (want == ""), "%q gives %+v",
			search, settings)
	}
}

func TestNouns_ReachEveryDocument(t *testing.T) {
	t.Parallel()
	for _, key := range seeded.Sample([]string{"dai-hoi", "general", "chi-bo", "hoi-dong", "cong-doan"}) {
		h := storytest.PasteAgenda(t, lang.Vietnamese, key, committeeBusiness...)
		renamed := withNouns(h.M, "kỳ họp", "Ban Chấp hành")
		renamed.Info.Title = "Kỳ họp thứ ba"
		planned := documentsByFile(h.Record(renamed).M)
		held := documentsByFile(heldToEnd(h))

		all := strings.Join(slices.AppendSeq(slices.Collect(maps.Values(planned)), maps.Values(held)), "\n")
		storytest.WantText(t, all, "bế mạc kỳ họp", "Kỳ họp kết thúc", "Ban Chấp hành nhất trí",
			"danh sách Ban Chấp hành đã chốt", "!thứ ba họp", "!các người", "!Chức vụ, thành viên",
			"!Kỳ họp bầu", "!Kỳ họp nhất trí", "!Ban Chấp hành kết thúc")
		storytest.WantText(t, strings.ToLower(all), "!hội nghị", "!đại hội", "!phiên họp")
	}
}

func TestDecidingBody_IsAskedInChairsScript(t *testing.T) {
	t.Parallel()
	m := storytest.OpenOfType(t, lang.Vietnamese, "dai-hoi", "Lê Văn Ổi", "Tạ Thị Mít").M()
	storytest.TryToRecord(m, withNouns(m, "kỳ họp", "Ban Chấp hành"))
	storytest.WantText(t, storytest.PlainText(paper.KindNamed("runsheet").Build(m)[0]), "Đề nghị Ban Chấp hành",
		"!Đề nghị kỳ họp")
}

func TestDecidingBody_PostponesAndAssigns(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "dai-hoi", "1. Bãi thả diều", "2. Bế mạc")
	h.Record(withNouns(h.M, "kỳ họp", "Ban Chấp hành")).Begin(1).Record(
		meeting.RoundOpened{ID: "m", Question: "Mua dây diều", Rule: story.HandsRule()},
		meeting.MotionLeft{Round: "m", State: meeting.PutOff},
		meeting.ActionGiven{ID: "a", By: "Ban Chấp hành", Text: "Sửa bãi thả"},
	)

	storytest.WantText(t, storytest.PlainText(paper.Minutes(h.M)), "Ban Chấp hành hoãn")
	storytest.WantDocument(t, paper.KindNamed("resolution").Build(h.M), "BAN CHẤP HÀNH QUYẾT NGHỊ", "Sửa bãi thả")
}

// stepsVerdictsAndFiles describes what was due after each event of m from the given one, the
// verdicts of its votes, and the names of its files.
func stepsVerdictsAndFiles(m *meeting.Meeting, from uint64) (facts []string) {
	for seq := from; seq <= m.Head().Seq; seq++ {
		for _, d := range due.Steps(m.AsOf(seq)) {
			facts = append(facts, fmt.Sprint(seq-from, d.Duty, ui.OrZero(d.Item).ID, ui.OrZero(d.Election).ID))
		}
	}
	for _, r := range m.Rounds {
		verdict, err := r.Count()
		facts = append(facts, fmt.Sprint(r.State, verdict.Names, verdict.Elected, err))
	}
	return append(facts, slices.Sorted(maps.Keys(documentsByFile(m)))...)
}

func TestNouns_ChangeNoStepVerdictOrFileName(t *testing.T) {
	t.Parallel()
	keys := []string{"general", "dai-hoi", "chi-bo", "hoi-dong", "cong-doan", "can-bo"}
	nouns := []string{"cuộc họp", "đại hội", "đại hội công đoàn", "phiên họp"} // as Form.Called, they select a type
	bodies := []string{"", "Hội đồng", "Đại hội", "Ban Chấp hành"}
	for seed := range story.Repeats(12, 100) {
		random := rand.New(rand.NewPCG(seed, 0))
		key, noun, body := keys[int(seed)%len(keys)], nouns[random.IntN(len(nouns))], bodies[random.IntN(len(bodies))]
		plain := storytest.PasteAgenda(t, lang.Vietnamese, key, committeeBusiness...)
		renamed, start := plain.Copy().Record(withNouns(plain.M, noun, body)), plain.M.Head().Seq

		want, got := stepsVerdictsAndFiles(heldToEnd(plain), start), stepsVerdictsAndFiles(heldToEnd(renamed), start+1)
		if len(plain.M.Rounds) == 0 || !slices.Equal(got, want) {
			t.Errorf("%s with %q and %q gives\n%q, want\n%q", key, noun, body, got, want)
		}
	}
}

func TestGeneralType_AnswersOnlySearchThatFitsNoOtherType(t *testing.T) {
	t.Parallel()
	s := story.Open(t, nil).Press("+")
	for search, want := range map[string]bool{
		"ban chap hanh": true, "tha dieu": true,
		"hoi nghi tong ket cum": false, "dai hoi cong doan co so": false, "dai hoi co dong 2027": false,
	} {
		s.Press("ctrl+u", search)
		s.Assert(strings.Contains(s.Screen(), "▸ Hội nghị chung") == want, "for %q, selected is not %t", search, want)
	}
}

func TestAwardsCouncil_AsksForYearOfAwards(t *testing.T) {
	t.Parallel()
	formForNewMeeting(t, lang.Vietnamese, "hoi dong thi dua").Want("Năm xét khen thưởng")
}

func TestByElection_SaysSoAndUnseatsNobody(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "dai-hoi", "1. Khai mạc", "2. Bầu bổ sung 01 Phó Chủ tịch")
	givePost(h, 5, "Phó Chủ tịch")
	m := heldToEnd(h)

	storytest.WantText(t, storytest.PlainText(paper.Minutes(m)), "trúng cử bổ sung Phó Chủ tịch.")
	for _, d := range []paper.Document{paper.Ballots(m)[0], paper.KindNamed("resolution").Build(m)[0]} {
		storytest.WantText(t, strings.ToLower(storytest.PlainText(d)), "bổ sung")
	}
	storytest.WantText(t, storytest.PlainText(paper.KindNamed("resolution").Build(m)[0]), "Bầu bổ sung Phó Chủ tịch:")
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(m) {
			storytest.WantText(t, storytest.PlainText(d), "!làm Bổ sung", "!nhiệm vụ Bổ sung")
		}
	}
	if got := postsNextTime(t, m)[m.Units[5].Name]; got != "Phó Chủ tịch" {
		t.Errorf("the sitting deputy becomes %q", got)
	}
}

func TestByElection_GivesWinnerNoInventedOffice(t *testing.T) {
	t.Parallel()
	for heading, want := range map[string]string{
		"Bầu bổ sung 01 Phó Chủ tịch":               "Phó Chủ tịch",
		"Bầu bổ sung 01 đồng chí vào Ban Thường vụ": "Kế toán",
	} {
		h := storytest.PasteAgenda(t, lang.Vietnamese, "dai-hoi", "1. Khai mạc", "2. "+heading)
		for i := range h.M.Units {
			givePost(h, i, "Kế toán")
		}
		m := heldToEnd(h)

		winner := m.Winners(m.Elections[0])[0].Name
		if got := postsNextTime(t, m)[winner]; got != want {
			t.Errorf("after %q, the winner is %q, want %q", heading, got, want)
		}
	}
}

func TestElection_UnseatsDefeatedOneOfTwoViceChairs(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.English, "annual", "1. Welcome", "2. Election of Vice-Chair")
	givePost(h, 1, "Vice-Chair")
	givePost(h, 5, "Vice-Chair")

	posts := postsNextTime(t, heldToEnd(h))
	if posts["Alma Reed"] != "Vice-Chair" || posts["Boris Quill"] != "" {
		t.Errorf("the posts are %v", posts)
	}
}

func givePost(h *storytest.Sitting, member int, post string) {
	u := h.M.Units[member].NewUnit
	u.Representative.Office = post
	h.Record(meeting.UnitChanged{NewUnit: u})
}

// postsNextTime returns the post of each member at the meeting after m, by name.
func postsNextTime(t *testing.T, m *meeting.Meeting) map[string]string {
	t.Helper()
	posts := map[string]string{}
	for _, u := range meetingFollowing(t, m).Units {
		posts[u.Name] = u.Representative.Office
	}
	return posts
}

func meetingFollowing(t *testing.T, m *meeting.Meeting) *meeting.Meeting {
	t.Helper()
	bodies, err := fixture.NextMeeting(m, numberedIDs("next"))
	if err != nil {
		t.Fatal(err)
	}
	return storytest.BuildMeeting(t, bodies)
}

func TestNotice_DoesNotCallPraiseATask(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "dai-hoi", "1. Khai mạc", "2. Phát biểu chỉ đạo của Liên hiệp")
	s := h.Begin(1, 2).Open()
	s.Press("f4", "Đỗ Văn Gió", "enter", "Đánh giá cao kết quả của Hội.", "enter")
	s.Press("Đề nghị Hội mở thêm lớp.", "enter", "f4")

	notice := storytest.PlainText(paper.KindNamed("conclusions").Build(s.M())[0])
	storytest.WantText(t, notice, "Ý kiến chỉ đạo của", "Đánh giá cao", "!Nhiệm vụ do")
}
