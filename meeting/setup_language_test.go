package meeting

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting/lang"
)

func TestLocale_LanguageAndZone(t *testing.T) {
	at := time.Date(2026, time.March, 3, 19, 30, 0, 0, time.UTC)
	for _, c := range []struct {
		locale Locale
		lang   lang.Lang
		hour   string
	}{
		{Locale{}, lang.Vietnamese, "02:30"},
		{LocaleAt(Vietnam, at.In(Zone)), lang.Vietnamese, "02:30"},
		{LocaleAt(Vietnam, at.In(time.FixedZone("", 3600))), lang.Vietnamese, "20:30"},
		{LocaleAt(Britain, at), lang.English, "19:30"},
		{LocaleAt(America, at.In(time.FixedZone("", -5*3600))), lang.English, "14:30"},
	} {
		if got := at.In(c.locale.Zone()).Format("15:04"); c.locale.Lang() != c.lang || got != c.hour {
			t.Errorf("%+v: %v, %s", c.locale, c.locale.Lang(), got)
		}
		if err := c.locale.check(); err != nil {
			t.Errorf("%+v: %v", c.locale, err)
		}
	}
	if LocaleAt(Vietnam, at.In(Zone)) != (Locale{}) {
		t.Error("the locale of Vietnam is not the zero Locale")
	}
}

func TestLocaleCheck_RejectsInvalidLocale(t *testing.T) {
	for _, l := range []Locale{
		{Language: "fr"}, {Offset: 60}, {Britain, 15 * 60}, {Britain, -15 * 60}, {Vietnam, vietnamOffset},
	} {
		if _, ok := errors.AsType[*Refusal](l.check()); !ok {
			t.Errorf("%+v is accepted", l)
		}
	}
}

func TestCreated_LocaleRequiresVersion2(t *testing.T) {
	s := defaultSetup()
	s.Info.Locale = Locale{Language: Britain}
	raw, err := EncodeBody(Created{s})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := DecodeBody(Event{Kind: "created/1", Body: raw}); !errors.Is(err, ErrBody) {
		t.Errorf("the first version has a locale: %v", err)
	}
	b, err := DecodeBody(Event{Kind: "created/2", Body: raw})
	if err != nil || b.(Created).Info.Locale != s.Info.Locale {
		t.Errorf("the second version has none: %v", err)
	}
}

func TestEnglishTemplates_CreateEnglishMeetings(t *testing.T) {
	day := time.Date(2026, time.March, 3, 9, 0, 0, 0, time.UTC)
	for _, template := range EnglishTemplates() {
		n := 0
		r := newHarness(t)
		r.do(Created{template.Setup(2026, day, func() ID { n++; return ID("x" + string(rune('a'+n))) })})
		if r.m.Info.Locale.Lang() != lang.English || r.m.Info.Start.In(r.m.Info.Locale.Zone()).Hour() != 14 {
			t.Errorf("%s: %+v at %v", template.Key, r.m.Info.Locale, r.m.Info.Start)
		}
		elections := slices.ContainsFunc(r.m.Items, func(it *Item) bool { return it.Type == Balloting })
		if elections != (len(r.m.Elections) > 0) {
			t.Errorf("%s has elections: %v; it elects to %d offices", template.Key, elections, len(r.m.Elections))
		}
		for _, election := range r.m.Elections {
			if election.Rule.Threshold.Num != 0 || election.Rule.Quota < 1 || election.Office == Award {
				t.Errorf("%s does not elect those with the most votes: %+v", template.Key, election.Rule)
			}
		}
	}
}

// TestLocaleOn_FollowsSummerTime checks that a meeting planned in summer and
// held in winter uses winter time, unless its offset was set explicitly.
func TestLocaleOn_FollowsSummerTime(t *testing.T) {
	london, err := time.LoadLocation("Europe/London")
	if err != nil {
		t.Skip("this machine knows no time zones")
	}
	planned := time.Date(2027, time.June, 24, 19, 0, 0, 0, london)
	held := time.Date(2026, time.December, 18, 18, 37, 0, 0, london)
	i := Info{Start: planned.UTC(), Locale: LocaleAt(Britain, planned)}
	if got := held.In(i.LocaleOn(held).Zone()).Format("15:04"); got != "18:37" {
		t.Errorf("it is minuted at %s", got)
	}
	i.Locale.Offset = 5 * 60
	if i.LocaleOn(held) != i.Locale {
		t.Error("an explicitly chosen offset has changed")
	}
	if v := (Info{Start: planned.UTC()}); v.LocaleOn(held) != (Locale{}) {
		t.Error("a Vietnamese meeting has left Vietnam's time")
	}
}

// TestSay_UsesMeetingTerms also checks that user input is left unchanged.
func TestSay_UsesMeetingTerms(t *testing.T) {
	staff := Settings{Persons: true, Called: "cuộc họp"}
	council := Settings{Persons: true, Member: "ủy viên", Called: "phiên họp"}
	board := Settings{Persons: true, Member: "director", Called: "session"}
	unit, named := lang.Text{"đơn vị", "member(s)"}, "Sở Ngoại vụ, đơn vị chủ trì Hội nghị"
	for _, c := range []struct {
		settings Settings
		l        lang.Lang
		text     lang.Text
		args     []any
		want     string
	}{
		{Settings{}, lang.Vietnamese, lang.Text{"Các đơn vị"}, nil, "Các đơn vị"},
		{staff, lang.Vietnamese, lang.Text{"Các đơn vị"}, nil, "Các thành viên"},
		{staff, lang.Vietnamese, lang.Text{"ĐẠI DIỆN CÁC ĐƠN VỊ KÝ GIAO ƯỚC"}, nil, "CÁC THÀNH VIÊN KÝ GIAO ƯỚC"},
		{staff, lang.Vietnamese, lang.Text{"Hội nghị nhất trí."}, nil, "Cuộc họp nhất trí."},
		{
			staff, lang.Vietnamese,
			lang.Text{"Lúc %s, Hội nghị biểu quyết"},
			[]any{"14 giờ"},
			"Lúc 14 giờ, cuộc họp biểu quyết",
		},
		{
			staff, lang.Vietnamese,
			lang.Text{"Đơn vị không biểu quyết về chính đơn vị mình: %s."},
			[]any{named},
			"Thành viên không biểu quyết về chính mình: " + named + ".",
		},
		{staff, lang.Vietnamese, lang.Same(named), nil, named},
		{council, lang.Vietnamese, lang.Text{"%d %s"}, []any{9, unit}, "9 ủy viên"},
		{
			council, lang.Vietnamese,
			lang.Text{"từ 2/3 tổng số đơn vị thành viên trở lên"},
			nil,
			"từ 2/3 tổng số ủy viên trở lên",
		},
		{
			Settings{Member: "chi hội"},
			lang.Vietnamese,
			lang.Text{"{số} đơn vị: {đơn vị}, Hội nghị"},
			nil,
			"{số} chi hội: {đơn vị}, Hội nghị",
		},
		{board, lang.English, lang.Text{"", "The meeting of %d %s"}, []any{1, unit}, "The session of 1 director"},
		{board, lang.English, lang.Text{"", "Members: {members}"}, nil, "Directors: {members}"},
	} {
		if got := c.settings.Substitute(c.l, c.text, c.args...); got != c.want {
			t.Errorf("%q, want %q", got, c.want)
		}
	}
}

// TestAttendee_IsMemberIfMembersArePersons checks that a person attends with
// their own name and office unless a substitute is named, while an organisation
// sends a representative.
func TestAttendee_IsMemberIfMembersArePersons(t *testing.T) {
	r := newHarness(t)
	s := defaultSetup()
	s.Units = []NewUnit{
		{ID: "u1", Name: "Nguyễn Thị Hạnh", Representative: Person{Honorific: "bà", Office: "Trưởng phòng"}},
		{ID: "u2", Name: "Lê Văn Bình", Representative: Person{Office: "Đại diện Lê Văn Bình"}},
	}
	r.do(Created{s})
	if got := r.m.Unit("u2").Attendee().String(); got != "Đại diện Lê Văn Bình" {
		t.Errorf("a unit sends %q", got)
	}
	s.Info.Settings.Persons = true
	r.do(InfoChanged{Info: s.Info}, UnitAdded{NewUnit{ID: "u3", Name: "Đỗ An"}})
	for id, want := range map[ID]string{"u1": "bà Nguyễn Thị Hạnh, Trưởng phòng", "u2": "Lê Văn Bình", "u3": "Đỗ An"} {
		if got := r.m.Unit(id).Attendee().String(); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
	r.do(SubstituteNamed{"u1", Person{Name: "Trần Mai"}, ""})
	if got := r.m.Unit("u1").Attendee().Name; got != "Trần Mai" {
		t.Errorf("the attendee is %q, want the substitute", got)
	}
}

func TestWordsOf_RecognisesOrganisationType(t *testing.T) {
	for body, want := range map[string]string{
		"Cụm thi đua số 1, khối các đơn vị thuộc Bộ Tư pháp": "Trưởng Cụm, BB-CTĐ",
		"Khối thi đua các sở, ngành":                         "Trưởng Khối, BB-KTĐ",
		"KHOI THI DUA SO 2":                                  "Trưởng Khối, BB-KTĐ",
		"Tỉnh Hòa Bình - Khối thi đua các cụm công nghiệp":   "Trưởng Khối, BB-KTĐ",
		"Hội đồng Thi đua - Khen thưởng tỉnh":                "Chủ tịch Hội đồng, BB-HĐTĐKT",
		"Hội đồng sáng kiến":                                 "Chủ tịch Hội đồng, BB-HĐ",
		"Ban Chỉ đạo chuyển đổi số":                          "Trưởng ban, BB-BCĐ",
		"Sở Nội vụ":                                          "Thủ trưởng, BB",
	} {
		if w := WordsOf(body, lang.Vietnamese); w.Head+", "+w.Symbol != want {
			t.Errorf("%s: %+v", body, w)
		}
	}
	if w := WordsOf("Riverside Cluster", lang.English); w.Head != "Chair" || w.Symbol != "" {
		t.Errorf("%+v", w)
	}
}

// yearEndSetup returns the default set-up of a year-end conference.
func yearEndSetup() Setup { return Templates()[0].Setup(2026, plannedStart, sequentialIDs()) }

// agendaTerms returns the texts of the year-end agenda that contain the
// organisation's terms.
func agendaTerms(m *Meeting) [4]string {
	return [4]string{m.Items[1].Who, m.Items[2].Who, m.Items[5].Who, m.Items[9].Name}
}

var (
	cumTerms = [4]string{
		"Đơn vị Trưởng Cụm", "Trưởng Cụm", "Phó Trưởng Cụm", "Công bố Trưởng Cụm, Phó Trưởng Cụm năm 2027",
	}
	khoiTerms = [4]string{
		"Đơn vị Trưởng Khối", "Trưởng Khối", "Phó Trưởng Khối", "Công bố Trưởng Khối, Phó Trưởng Khối năm 2027",
	}
)

// TestChangeInfo_UpdatesAgendaTerms checks that the agenda follows a renamed
// organisation and its undo, while the secretary's own texts are kept.
func TestChangeInfo_UpdatesAgendaTerms(t *testing.T) {
	r := newHarness(t)
	r.do(Created{yearEndSetup()})
	if agendaTerms(r.m) != cumTerms || r.m.Info.Symbol != "BB-CTĐ" {
		t.Fatalf("%q, %s", agendaTerms(r.m), r.m.Info.Symbol)
	}
	own := r.m.Items[3].NewItem
	own.Who = "Trưởng Cụm thi đua số 5"
	r.do(ItemChanged{own})
	i := r.m.Info
	i.Organisation = "Khối thi đua số 2"
	r.do(r.m.ChangeInfo(i))
	updated := r.m.Info.Head == "Trưởng Khối" && r.m.Info.Symbol == "BB-KTĐ"
	if agendaTerms(r.m) != khoiTerms || !updated || r.m.Items[3].Who != own.Who {
		t.Fatalf("%q, %+v", agendaTerms(r.m), r.m.Info)
	}
	i = r.m.Info
	i.Head = "Khối trưởng"
	r.do(r.m.ChangeInfo(i))
	if got := agendaTerms(r.m); got[0] != "Đơn vị Khối trưởng" || got[1] != "Khối trưởng" {
		t.Fatalf("%q", got)
	}
	r.do(Undone{r.m.Head().Seq})
	if agendaTerms(r.m) != khoiTerms {
		t.Fatalf("%q", agendaTerms(r.m))
	}
	r.checkConsistent()
}

// TestNextMeeting_ReplacesLegacyClusterTerms covers a Khối that an early version
// created with the terms of a Cụm. Its own record keeps them, but its next
// meeting gets the right ones.
func TestNextMeeting_ReplacesLegacyClusterTerms(t *testing.T) {
	s := yearEndSetup()
	s.Info.Organisation = "Khối thi đua số 2"
	r := newHarness(t)
	r.do(Created{s})
	if agendaTerms(r.m) != cumTerms || r.m.Info.Head != "Trưởng Cụm" {
		t.Fatalf("%q, %+v", agendaTerms(r.m), r.m.Info)
	}
	i := r.m.Info
	i.Head = "Khối trưởng"
	r.do(InfoChanged{Info: i}) // old events of this type left the agenda unchanged
	if agendaTerms(r.m) != cumTerms {
		t.Errorf("%q", agendaTerms(r.m))
	}
	r.do(Undone{2}, ItemBegun{r.m.Items[0].ID})
	r.checkConsistent()
	next := setUpNextMeeting(t, r.m).m
	next.Items[9].Name = strings.ReplaceAll(next.Items[9].Name, "2028", "2027")
	if next.Info.Symbol != "BB-KTĐ" || next.Info.Head != "Trưởng Khối" || agendaTerms(next)[3] != khoiTerms[3] {
		t.Errorf("%q, %+v", agendaTerms(next), next.Info)
	}
}

func init() {
	goldenRecords["every-noun"] = func(r *harness) {
		s := defaultSetup()
		s.Info.Settings = Settings{Member: "thành viên", MeetingNoun: "kỳ họp"}
		changed := s.Info
		changed.Settings.DecidingBody = "Ban Chấp hành"
		r.do(Created{s}, InfoChanged{Info: changed})
	}
}

func TestSay_UsesMeetingNounOnlyInVietnamese(t *testing.T) {
	const want = "Kỳ họp nghỉ. Kỳ họp tiếp tục, rồi bế mạc kỳ họp."
	message := lang.Text{"Hội nghị nghỉ. Hội nghị tiếp tục, rồi bế mạc Hội nghị.", "The meeting closed."}
	for _, called := range []string{"", congressName, unionCongressName} {
		f := Settings{Persons: true, Called: called, MeetingNoun: "kỳ họp"}
		if got := f.Substitute(lang.Vietnamese, message); got != want {
			t.Errorf("with %q, got %q, want %q", called, got, want)
		}
	}

	if got := (Settings{Persons: true, MeetingNoun: "kỳ họp"}).Substitute(lang.English,
		message); got != message[lang.English] {
		t.Errorf("the English is %q", got)
	}
}

func TestForm_RefusesTemplateSymbolsInNouns(t *testing.T) {
	for _, noun := range []string{"100%", "{số}", "a|b", "[kỳ]", "kỳ\nhọp"} {
		for _, f := range []Settings{{MeetingNoun: noun}, {DecidingBody: noun}} {
			if err := f.check(); !errors.Is(err, errNoun) {
				t.Errorf("%+v gives %v", f, err)
			}
		}
	}
}
