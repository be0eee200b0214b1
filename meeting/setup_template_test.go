package meeting

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/phrase"
	"thuky/meeting/tally"
)

// TestTemplates_AreValid checks that each agenda starts with a roll call, ends
// with the closing and has no unfilled placeholders.
func TestTemplates_AreValid(t *testing.T) {
	var keys []string
	for _, k := range Templates() {
		if slices.Contains(keys, k.Key) || k.In("vi") == k.In("en") {
			t.Errorf("%s has a duplicate key or no English name", k.Key)
		}
		keys = append(keys, k.Key)
		r, s := newHarness(t), defaultSetup()
		s.Info.Title, s.Items = k.TitleIn(2026), k.Agenda("item", 2026)
		r.do(Created{s})
		for _, text := range append([]string{s.Info.Title}, itemTexts(s.Items)...) {
			if strings.ContainsAny(text, "{}") {
				t.Errorf("%s: %s", k.Key, text)
			}
		}
		last := s.Items[len(s.Items)-1]
		if s.Items[0].Type != RollCall || last.Type != Closing || last.ID == s.Items[0].ID {
			t.Errorf("%s: %+v", k.Key, s.Items)
		}
		for _, text := range append([]string{k.Title}, itemTexts(k.Items)...) {
			if err := phrase.CheckText("text", text, Placeholders()); err != nil {
				t.Errorf("%s: %v", k.Key, err)
			}
		}
	}
	const wantKeys = "year-end mid-year pledge general hoi-dong can-bo dai-hoi cong-doan giao-ban-thang giao-ban" +
		" xep-loai binh-xet chi-bo dai-hoi-chi-bo chung-cu co-dong hop-chung"
	if strings.Join(keys, " ") != wantKeys {
		t.Errorf("%v", keys)
	}
	Templates()[0].Items[0].Name = "x"
	if got := (Template{Name: "Giao ban"}).In("en"); got != "Giao ban" || Templates()[0].Items[0].Name == "x" {
		t.Error(got)
	}
}

// TestTemplatesIn_ChoosesDefault checks that an organisation's own meeting
// types come first and keep their country, while the time zone selects that of
// the standard ones.
func TestTemplatesIn_ChoosesDefault(t *testing.T) {
	clock := func(hours int) time.Time {
		return time.Date(2026, time.March, 3, 9, 0, 0, 0, time.FixedZone("", hours*3600))
	}
	kingston := []Template{{Key: "club", Language: Britain}, {Key: "giao-ban"}}
	for _, c := range []struct {
		in   lang.Lang
		own  []Template
		now  time.Time
		key  string
		want Language
	}{
		{lang.Vietnamese, nil, clock(7), "year-end", ""},
		{lang.Vietnamese, kingston, clock(-5), "giao-ban", ""},
		{lang.English, nil, clock(0), "annual", Britain},
		{lang.English, nil, clock(7), "annual", Britain},
		{lang.English, nil, clock(-5), "annual", America},
		{lang.English, nil, clock(-3), "annual", Britain},
		{lang.English, kingston, clock(-5), "club", Britain},
		{lang.English, kingston[1:], clock(-5), "annual", America},
	} {
		if got := TemplatesIn(c.in, c.own, c.now)[0]; got.Key != c.key || got.Language != c.want {
			t.Errorf("%+v: %s, %q", c, got.Key, got.Language)
		}
	}
}

func itemTexts(items []NewItem) (all []string) {
	for _, it := range items {
		all = append(all, it.Name, it.Who)
	}
	return all
}

// TestTemplate_FillsInYears covers repeated placeholders and different
// spellings.
func TestTemplate_FillsInYears(t *testing.T) {
	k := Template{
		Title: "{năm} - {nam sau} ({ NĂM })",
		Items: []NewItem{{Name: "A {năm}", Who: "B {năm sau}", Type: Other, Minutes: 3}},
	}
	if got := k.TitleIn(2025); got != "2025 - 2026 (2025)" {
		t.Error(got)
	}
	want := NewItem{ID: "i-01", Name: "A 2025", Who: "B 2026", Type: Other, Minutes: 3}
	if got := k.Agenda("i", 2025); len(got) != 1 || got[0] != want || k.Items[0].ID != "" {
		t.Errorf("%+v", got)
	}
}

func TestRuleFault_NamesInvalidField(t *testing.T) {
	for _, c := range []struct {
		field string
		spoil func(r *Rule)
		want  error
	}{
		{"", func(*Rule) {}, nil},
		{"method", func(r *Rule) { r.Method = "dice" }, ErrUnknown},
		{"threshold", func(r *Rule) { r.Threshold = tally.Fraction{Num: 3, Den: 2} }, tally.ErrRule},
		{"quota", func(r *Rule) { r.Quota = -1 }, tally.ErrRule},
		{"recuse", func(r *Rule) { r.Recuse = true }, tally.ErrSecretRecusal},
		{"recuse", func(r *Rule) { r.Recuse, r.Method = true, Consensus }, tally.ErrSecretRecusal},
		{"sealed", func(r *Rule) { r.Sealed, r.Method = true, ShowOfHands }, ErrWrongMethod},
		{"ties", func(r *Rule) { r.Ties = []Way{RunOff, "dice"} }, ErrUnknown},
		{"base", func(r *Rule) { r.Base, r.Method = tally.Issued, RollCallVote }, ErrWrongMethod},
		{"base", func(r *Rule) { r.Base = "all" }, tally.ErrRule},
	} {
		r := newRule(SecretPapers, 1)
		c.spoil(&r)
		if field, why := r.Fault(); field != c.field || !errors.Is(why, c.want) {
			t.Errorf("%s: %s, %v", c.field, field, why)
		}
	}
}

// TestNamedRuleOn_OverridesOnlyWhatItSets covers the number of seats, the limit
// on marks and the ceiling.
func TestNamedRuleOn_OverridesOnlyWhatItSets(t *testing.T) {
	fifth := Ceiling{Share: tally.Fraction{Num: 1, Den: 5}}
	p := NamedRule{Name: "Cụm", Rule: newRule(SecretPapers, 2), Ceiling: fifth}
	p.Rule.Ties, p.Rule.Marks = []Way{RunOff}, 3
	n := p.On(NewElection{ID: "t9", Name: "Cờ thi đua", Rule: newRule(ShowOfHands, 5)})
	r := newHarnessAt(t, "item")
	r.do(ElectionAdded{n})
	n.Rule.Ties[0] = Lot
	got := r.m.Election("t9")
	ruleOK := got.Rule.Method == SecretPapers && got.Rule.Quota == 2 && got.Rule.Marks == 3
	if got.Name != "Cờ thi đua" || !ruleOK || got.Ceiling != fifth || p.Rule.Ties[0] != RunOff {
		t.Errorf("%+v", got)
	}
	p = StandardNamedRules()[0]
	if n := p.On(n); n.Rule.Quota != 2 || n.Rule.Marks != 3 || n.Ceiling != fifth || n.Rule.Source != p.Rule.Source {
		t.Errorf("%+v", n)
	}
}

// TestTemplateSetup_CreatesValidMeeting also checks that a meeting of persons
// does not mention clusters or units.
func TestTemplateSetup_CreatesValidMeeting(t *testing.T) {
	for _, k := range append(Templates(), EnglishTemplates()...) {
		r, s := newHarness(t), k.Setup(2026, plannedStart, sequentialIDs())
		r.do(Created{s})
		if i := s.Info; i.Settings != k.Settings || i.Head == "" || i.Deputy == "" || i.Quorum.Den == 0 {
			t.Errorf("%s: %+v", k.Key, i)
		}
		voted := slices.ContainsFunc(s.Items, func(it NewItem) bool { return it.Type == Balloting })
		if voted != (len(s.Elections) > 0) {
			t.Errorf("%s has a ballot: %t; it is on %+v", k.Key, voted, s.Elections)
		}
		for _, b := range k.Ballots {
			if b.Rule.Name == "" {
				t.Errorf("%s: nothing says how %s is voted on", k.Key, b.Name)
			}
		}
		for _, text := range append([]string{s.Info.Title, s.Info.Head, s.Info.Organisation}, itemTexts(s.Items)...) {
			searched := name.Search(text) + " "
			if k.Settings.Persons && (strings.Contains(searched, "cum ") || strings.Contains(searched, "don vi")) {
				t.Errorf("%s: %s", k.Key, text)
			}
		}
	}
}

func TestTemplateSetup_OverridesOrganisationTerms(t *testing.T) {
	k := Template{
		Title: "Giao ban",
		Items: []NewItem{
			{Name: "Báo cáo", Type: Report, Who: "{thành viên}"},
			{Name: "Kết luận", Type: Directing, Who: "{đơn vị trưởng}, {phó}"},
		},
		Body:     "Cụm 2",
		Head:     "Giám đốc",
		Members:  "Trưởng các phòng",
		Symbol:   "BB-GB",
		Settings: Settings{Persons: true, Member: "trưởng phòng", Every: Weekly},
		Quorum:   tally.Fraction{Num: 1, Den: 4},
		Ballots:  []Ballot{{Name: "Phó {trưởng}", Seats: 2, Office: DeputyOffice}},
	}
	s := k.Setup(2026, plannedStart, sequentialIDs())
	i := s.Info
	termsOK := i.Head == "Giám đốc" && i.Deputy == "Phó Trưởng Cụm" && i.Symbol == "BB-GB"
	if i.Organisation != "Cụm 2" || !termsOK || i.Quorum.Den != 4 || i.Settings != k.Settings {
		t.Errorf("%+v", i)
	}
	if s.Items[0].Who != "Trưởng các phòng" || s.Items[1].Who != "Đơn vị Giám đốc, Phó Trưởng Cụm" {
		t.Errorf("%+v", s.Items)
	}
	election := s.Elections[0]
	ruleOK := election.Rule.Quota == 2 && election.Rule.Marks == 2 && election.Rule.Base == tally.Members
	if election.Name != "Phó Giám đốc" || election.Office != DeputyOffice || !ruleOK {
		t.Errorf("%+v", election)
	}
	k.Members = ""
	if k.Setup(2026, plannedStart, sequentialIDs()).Items[0].Who != "Các trưởng phòng" {
		t.Errorf("%+v", k.Setup(2026, plannedStart, sequentialIDs()).Items)
	}
}

func TestQuorum_MoreThanHalf(t *testing.T) {
	k := TemplateOf("dai-hoi", Templates())
	s := k.Setup(2026, plannedStart, sequentialIDs())
	s.Units = []NewUnit{
		{ID: "u1", Name: "An"}, {ID: "u2", Name: "Bình"}, {ID: "u3", Name: "Cường"}, {ID: "u4", Name: "Dung"},
	}
	r := newHarness(t)
	r.do(Created{s}, UnitsMarked{[]ID{"u1", "u2"}, Present})
	if q := r.m.Quorum(); q.Needed != 3 || q.Met || s.Info.quorumShare() != "> 1/2" {
		t.Errorf("%+v, %s", q, s.Info.quorumShare())
	}
}

// TestTemplatesOf_AmericanAndBritishDefaults checks the first item and the
// quorum: more than half in the United States, and half in Britain.
func TestTemplatesOf_AmericanAndBritishDefaults(t *testing.T) {
	for language, want := range map[Language]string{
		America: "Roll call, > 1/2",
		Britain: "Attendance and apologies, 1/2",
	} {
		for _, k := range TemplatesOf(language, nil) {
			if k.Weighting.Measure != OneVoteEach { // the law on such bodies sets their quorum
				continue
			}
			s := k.Setup(2026, plannedStart, sequentialIDs())
			if got := s.Items[0].Name + ", " + s.Info.quorumShare(); got != want {
				t.Errorf("%s: %s, want %s", k.Name, got, want)
			}
		}
	}
}

func TestTemplates_WeightedElectionsNameTheirSource(t *testing.T) {
	for key, want := range map[string]string{
		"co-dong": "Luật Doanh nghiệp 2020, Điều 148", "chung-cu": "Thông tư 05/2024/TT-BXD",
	} {
		setup := TemplateOf(key, Templates()).Setup(2031, plannedStart, sequentialIDs())
		if got := setup.Elections[0].Rule.Source; got != want {
			t.Errorf("%s has the source %q, want %q", key, got, want)
		}
	}
}

func TestTemplates_GradingTypesHaveGradedVote(t *testing.T) {
	for key, masthead := range map[string]Masthead{"xep-loai": StateMasthead, "chi-bo": PartyMasthead} {
		kind, r := TemplateOf(key, Templates()), newHarness(t)
		r.do(Created{kind.Setup(2031, defaultSetup().Info.Start, r.newID)})
		r.do(kind.InitialEvents()...)
		if elections := r.m.Elections; len(elections) != 1 || !elections[0].GivesEveryCandidateAGrade() {
			t.Errorf("%s has the votes %+v", key, elections)
		}
		if got := r.m.HouseStyle.Masthead; got != masthead {
			t.Errorf("%s has the masthead %q, want %q", key, got, masthead)
		}
	}
}
