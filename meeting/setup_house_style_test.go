package meeting

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/entrykey"
	"thuky/meeting/phrase"
)

func TestHouseStyleSet_CannotChangeSignedMinutes(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ItemBegun{"i1"}, Closed{Draft: true})
	r.wantRefusal(HouseStyleSet{}, ErrNoChange)
	style := HouseStyle{Address: Comrades}
	r.do(HouseStyleSet{style}, MinutesSigned{})
	for _, changed := range []HouseStyle{
		{},
		{Address: Comrades, DatedMinutes: true},
		{Address: Comrades, Masthead: PartyMasthead},
		style.WithSigners("minutes", ChairSigns),
	} {
		r.wantRefusal(HouseStyleSet{changed}, ErrMeetingClosed)
	}
	style.LegalBasis = []string{"Quy chế của Cụm"}
	r.do(HouseStyleSet{style.WithSigners("proposal", ChairSigns)})
}

func TestNextMeeting_KeepsHouseStyle(t *testing.T) {
	r := newHarness(t)
	style := HouseStyle{Address: Comrades, Masthead: PartyMasthead, LegalBasis: []string{"Quy chế năm 2020"}}.
		WithSigners("minutes", AllMembersSign)
	r.do(Created{defaultSetup()}, HouseStyleSet{style}, ItemBegun{"i1"}, Closed{})
	n := 0
	bodies, err := nextMeeting(r.m, func() ID { n++; return ID(fmt.Sprint("x", n)) })
	keepsStyle := func(b Body) bool { set, ok := b.(HouseStyleSet); return ok && set.Equal(style) }
	if err != nil || !slices.ContainsFunc(bodies, keepsStyle) {
		t.Errorf("the next meeting has %+v (%v)", bodies, err)
	}
}

func init() {
	goldenRecords["every-page-text"] = func(r *harness) {
		style := HouseStyle{PageHeader: []string{"Hội Trăng Rằm"}, PageFooter: []string{"1 Phố Trăng", "Mã số 10"}}
		r.do(Created{defaultSetup()}, HouseStyleSet{style}, ItemBegun{"i1"}, Closed{})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body {
		return HouseStyleSet{HouseStyle{PageFooter: []string{"1 Phố Trăng"}}}
	})
	outcomeTable = append(outcomeTable, "house-style-set/3 +   + finishing")
	randomBodies["house-style-set/3"] = func(d generator) Body {
		return HouseStyleSet{HouseStyle{PageHeader: []string{d.text()}}}
	}
}

func init() {
	clerk := HouseStyle{Terms: []Term{{"Hội nghị", "Đại hội"}, {"Secretary", "Clerk"}}}
	goldenRecords["every-term"] = func(r *harness) {
		r.do(Created{defaultSetup()}, HouseStyleSet{clerk}, ItemBegun{"i1"}, Closed{})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return HouseStyleSet{clerk} })
	outcomeTable = append(outcomeTable, "house-style-set/4 +   + finishing")
	randomBodies["house-style-set/4"] = func(d generator) Body {
		return HouseStyleSet{HouseStyle{Terms: []Term{{"Hội nghị", d.text()}}}}
	}
}

func init() {
	union := HouseStyle{MastheadText: []string{"ĐOÀN TNCS HỒ CHÍ MINH"}}
	goldenRecords["every-masthead"] = func(r *harness) {
		r.do(Created{defaultSetup()}, HouseStyleSet{union}, ItemBegun{"i1"}, MinutesEdited{Entries: []EntryEdit{
			{entrykey.Masthead, EntryWording{Omit: true}},
			{entrykey.PlaceDate, EntryWording{Lines: []string{"Mây Trắng, ngày 21 tháng 12 năm 2020"}}},
			{entrykey.Recipients, EntryWording{Lines: []string{"Lưu: VP"}}},
		}}, Closed{})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return HouseStyleSet{union} })
	outcomeTable = append(outcomeTable, "house-style-set/5 +   + finishing")
	randomBodies["house-style-set/5"] = func(d generator) Body {
		return HouseStyleSet{HouseStyle{MastheadText: []string{d.text()}}}
	}
}

func TestHouseStyleSet_KeepsMastheadOfSignedMinutes(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ItemBegun{"i1"}, Closed{Draft: true}, MinutesSigned{})
	r.wantRefusal(HouseStyleSet{HouseStyle{MastheadText: []string{"ĐOÀN"}}}, ErrMeetingClosed)
}

func TestHouseStyleSet_TakesOnlyWordsAsTermsUntilSigning(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	for _, words := range []string{"", "s", "15", "khóa 2", "%s", "{số}", "--"} {
		r.wantRefusal(HouseStyleSet{HouseStyle{Terms: []Term{{"Hội nghị", words}}}}, errTerm)
		r.wantRefusal(HouseStyleSet{HouseStyle{Terms: []Term{{words, "Đại hội"}}}}, errTerm)
	}
	style := HouseStyle{Terms: []Term{{"Hội nghị", "Đại hội"}}}
	r.do(ItemBegun{"i1"}, Closed{Draft: true}, HouseStyleSet{style}, MinutesSigned{})
	r.wantRefusal(HouseStyleSet{}, ErrMeetingClosed)
}

func TestHouseStyleSet_LimitsPageHeaderAndFooter(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	longest := strings.Repeat("ă", maxPageTextLength)
	for _, lines := range [][]string{{longest, "a"}, slices.Repeat([]string{"a"}, maxPageTextLines+1), {"a\nb"}} {
		r.wantRefusal(HouseStyleSet{HouseStyle{PageHeader: lines}}, errPageText)
		r.wantRefusal(HouseStyleSet{HouseStyle{PageFooter: lines}}, errPageText)
	}
	style := HouseStyle{PageHeader: []string{longest}, PageFooter: slices.Repeat([]string{"a"}, maxPageTextLines)}
	r.do(HouseStyleSet{style}, ItemBegun{"i1"}, Closed{Draft: true}, MinutesSigned{})
	r.wantRefusal(HouseStyleSet{HouseStyle{PageHeader: style.PageHeader}}, ErrMeetingClosed)
	r.wantRefusal(HouseStyleSet{HouseStyle{PageFooter: style.PageFooter}}, ErrMeetingClosed)
}

func init() {
	goldenRecords["pledge-phrases"] = func(r *harness) {
		r.do(Created{defaultSetup()}, PhrasesSet{phrase.Set{"pledge.opening": "Chúng tôi cam kết:"}})
		r.do(ItemBegun{"i1"}, Closed{})
		r.do(PhrasesCorrected{phrase.Set{"pledge.closing": "Các bên cùng ký./."}, "Theo mẫu", "Thư ký"})
	}
}
