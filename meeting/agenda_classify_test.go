package meeting

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/phrase"
)

// TestPartOf_RecognisesItemNames covers every item of the standard meeting
// types, and other common names.
func TestPartOf_RecognisesItemNames(t *testing.T) {
	for _, k := range slices.Concat(Templates(), EnglishTemplates(), TemplatesOf(America, nil)) {
		for _, it := range k.Agenda("item", 2026) {
			if got := ItemTypeOf(it.Name); got != it.Type && it.Type != Other {
				t.Errorf("%s: %s is %s, not %s", k.Key, it.Name, got, it.Type)
			}
		}
	}
	for name, want := range map[string]ItemType{
		"II. NỘI DUNG CUỘC HỌP":  Other,
		"Selection of a builder": Other,
		"THẢO LUẬN":              Discussion,
		"Bầu ban kiểm phiếu":     Tellers,
		"Giải lao":               Other,
		"":                       Other,
		"Phát biểu của lãnh đạo cấp trên (chỉ đạo)":   Directing,
		"Giới thiệu Trưởng Cụm":                       Opening,
		"Chấm điểm chéo":                              Scores,
		"Bàn giao Trưởng Cụm":                         NewHeads,
		"Thông qua biên bản":                          Closing,
		"Trưởng Cụm phát biểu khai mạc":               Opening,
		"Trưởng Cụm báo cáo tổng kết":                 Report,
		"Phó Trưởng Cụm trình bày dự thảo giao ước":   Report,
		"Công bố Trưởng Cụm, Phó Trưởng Cụm năm 2027": NewHeads,
		"Bầu Trưởng Khối":                             NewHeads,
		"Apologies":                                   RollCall,
		"Roll Call":                                   RollCall,
		"Call to order":                               Opening,
		"Approval of the minutes":                     LastTime,
		"Thông qua biên bản cuộc họp trước":           LastTime,
		"Minutes and matters arising":                 FollowUp,
		"Unfinished business":                         FollowUp,
		"Treasurer's report":                          Report,
		"Nominations and elections":                   Balloting,
		"Election of Officers":                        Balloting,
		"Report of the Selection Committee":           Report,
		"Election of tellers":                         Tellers,
		"New business":                                Discussion,
		"AOB":                                         Discussion,
		"Adjournment":                                 Closing,
		"Date of next meeting":                        Closing,
		"Disclosures":                                 Other,
		"Correspondence":                              Other,
	} {
		if got := ItemTypeOf(name); got != want {
			t.Errorf("%s is %s, not %s", name, got, want)
		}
	}
}

func TestProcedure_ClassifiesDecisionText(t *testing.T) {
	for text, want := range map[string]ItemType{
		"Thông qua biên bản Hội nghị":                           Closing,
		"Nhất trí thông qua dự thảo biên bản.":                  Closing,
		"Thông qua biên bản cuộc họp trước":                     LastTime,
		"Thông qua biên bản ngày 05/11/2026":                    LastTime,
		"That the minutes of the last meeting be approved":      LastTime,
		"The minutes of 5 May 2026 were accepted":               LastTime,
		"Thông qua danh sách Tổ kiểm phiếu gồm bà Lê A":         Tellers,
		"Cử bà Lê A làm Tổ trưởng Tổ kiểm phiếu":                Tellers,
		"Bầu 03 thành viên Ban kiểm phiếu":                      Tellers,
		"That Ann Lee and Bob Ray be appointed as tellers":      Tellers,
		"Thông qua biên bản kiểm phiếu":                         "",
		"Thông qua báo cáo của Tổ kiểm phiếu":                   "",
		"Gửi biên bản Hội nghị cho các đơn vị":                  "",
		"Thông qua biên bản ghi nhớ":                            "",
		"That the minutes of the Finance Committee be accepted": "",
		"That the minutes be sent to all members":               "",
		"That the tellers be thanked":                           "",
		"Thông qua thể lệ giải cờ":                              "",
	} {
		if got := new(Meeting).Procedure(&Decision{Text: text}); got != want {
			t.Errorf("%s: %q", text, got)
		}
	}
}

// TestItemTypeTable_IsComplete reports anything that a new ItemType still lacks. A test
// in data/templates checks that the template files mention it.
func TestItemTypeTable_IsComplete(t *testing.T) {
	ranks := map[int]ItemType{}
	page, _ := os.ReadFile("../tui/docs/reference/json-export.md")
	_, listed, _ := strings.Cut(string(page), "| `part` |")
	listed, _, _ = strings.Cut(listed, "\n")
	for _, word := range stringConstantsByType(t, "agenda*.go")["meeting.ItemType"] {
		p := ItemType(word)
		if (PlanRow{Type: p}).IsBoundToItem() { // a type of row, which no item can have
			continue
		}
		if p.Name()[lang.Vietnamese] == "" || p.Name()[lang.English] == "" || !ID(p).valid() {
			t.Errorf("%s needs a row in itemTypeTable with a name in each language, and must be a valid ID", p)
		}
		if phrase.Text("chair."+word) == (lang.Text{}) {
			t.Errorf("%s needs the phrase chair.%s in phrase/cues.go", p, p)
		}
		if !strings.Contains(listed, " "+word) {
			t.Errorf("%s is not among the parts in tui/docs/reference/json-export.md", p)
		}
		for rank := range p.info().keywords {
			if other, taken := ranks[rank]; taken {
				t.Errorf("the keywords of %s and %s have the same rank, %d", p, other, rank)
			}
			ranks[rank] = p
		}
	}
}

// TestEventKind_AddedPartMakesNewVersion checks that a program which lacks
// the part reports the event as coming from a newer version.
func TestEventKind_AddedPartMakesNewVersion(t *testing.T) {
	known := itemTypeTable
	defer func() { itemTypeTable = known }()
	itemTypeTable = append(slices.Clip(known), itemTypeInfo{itemType: "tea", addedLater: true},
		itemTypeInfo{itemType: "song", addedLater: true})
	r, s := newHarness(t), defaultSetup()
	s.Items = append(s.Items, NewItem{ID: "a", Name: "A", Type: "tea"}, NewItem{ID: "b", Name: "B", Type: "song"})
	r.do(Created{s})
	r.checkConsistent()
	if kind := r.events[0].Kind; kind != "created/1/song/tea" || ListedKind(kind) != "created/1" {
		t.Errorf("%s, listed as %s", kind, ListedKind(kind))
	}
	itemTypeTable = known
	if _, err := Fold(r.events); !errors.Is(err, ErrUnknownKind) {
		t.Error(err)
	}
}

func init() {
	goldenRecords["every-classification"] = func(r *harness) {
		s := defaultSetup()
		s.Info.Council, s.Elections[0].Grantor = NoCouncil, ByPrimeMinister
		r.do(Created{s}, ItemBegun{"i1"}, DecisionMade{"d1", "Thông qua chương trình"},
			Classified{Of: "d1", Matter: Business, With: true},
			MotionSubmitted{
				Item: "i1",
				ID:   "s1", Question: "Bầu Đoàn Chủ tịch", Rule: MotionRule(), About: Business, Chosen: true,
			},
			Classified{Of: "flag", Office: DeputyOffice}, Closed{Draft: true},
			Classified{Of: "flag", Grantor: ByPresident}, MinutesSigned{})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return Classified{Of: "flag", Grantor: ByPresident} })
	outcomeTable = append(outcomeTable, "classified/1 + + finishing")
	randomBodies["classified/1"] = func(d generator) Body {
		if decisions := d.r.m.Decisions; len(decisions) > 0 && d.upTo(1) == 0 {
			return Classified{Of: decisions[d.upTo(len(decisions)-1)].ID, Matter: Matters()[d.upTo(len(Matters())-1)]}
		}
		return Classified{Of: d.election(), Office: []Office{Award, HeadOffice, DeputyOffice}[d.upTo(2)]}
	}
}

func TestMatterOf_ProposesProcedureOnlyOnStrongEvidence(t *testing.T) {
	for text, want := range map[string]Matter{
		"Thông qua chương trình công tác năm 2027":                      Business,
		"Thông qua chương trình hội nghị khách hàng":                    Business,
		"That the agenda be circulated seven days before every meeting": Business,
		"That the minutes be published on the website once approved":    Business,
		"That the minutes be approved by email in future":               Business,
		"That the minutes of the meeting be sent out once confirmed":    Business,
		"That staff be appointed as tellers at all future meetings":     Business,
		"Thông qua biên bản họp và đăng lên trang tin":                  Business,
		"That Ann and Ben be appointed tellers":                         ChoosingTellers,
		"That the minutes be taken as read and approved":                LastMinutes,
		"That the scores be published":                                  Business,
		"That the meeting be adjourned whenever the Chair is absent":    Business,
		"Bầu thư ký câu lạc bộ":                                         Business,
		"Thông qua chương trình":                                        OwnAgenda,
		"Nhất trí thông qua chương trình làm việc của Hội nghị.":        OwnAgenda,
		"Thông qua chương trình, quy chế Đại hội":                       OwnAgenda,
		"That the agenda be adopted as circulated.":                     OwnAgenda,
		"That the minutes be approved":                                  LastMinutes,
		"Thông qua bảng điểm":                                           OtherProcedure,
		"Bầu Đoàn Chủ tịch gồm ông An":                                  OtherProcedure,
		"That the meeting be adjourned":                                 OtherProcedure,
		"Thông qua Nghị quyết Đại hội":                                  OwnResolution,
	} {
		if got := MatterOf(text); got != want {
			t.Errorf("%s is %s, want %s", text, got, want)
		}
	}
}

func TestPartOf_ProposesOrdinaryItemOnWeakEvidence(t *testing.T) {
	for itemName, want := range map[string]ItemType{
		"Minutes of the Finance Committee":                 Other,
		"Approval of the minutes of the Finance Committee": Other,
		"Pledge of Allegiance":                             Other,
		"Ký kết hợp đồng bảo trì":                          Other,
		"Minutes":                                          LastTime,
		"Minutes of March 5, 2026":                         LastTime,
		"Minutes of the last meeting":                      LastTime,
		"Pledge for 2027":                                  Pledging,
	} {
		if got := ItemTypeOf(itemName); got != want {
			t.Errorf("%s is %s, want %s", itemName, got, want)
		}
	}
}

func TestOfficeOf_ProposesElectionOnWeakEvidence(t *testing.T) {
	for title, want := range map[string]Office{
		"Chủ bút Kỷ yếu": OtherOffice, "Trưởng ban Thi đua": DeputyOffice, "Hội thẩm nhân dân": OtherOffice,
		"Nhà giáo Nhân dân": Award, "Giấy khen": Award, "Chiến sĩ thi đua cơ sở": Award,
	} {
		if got := (Info{Head: "Trưởng Cụm"}).OfficeOf(title, 1); got != want {
			t.Errorf("%s is %q, want %q", title, got, want)
		}
	}
}

func TestGrantorOf_FollowsTheLaw(t *testing.T) {
	for _, c := range []struct {
		award, verb string
		want        Grantor
	}{
		{"Huân chương Lao động hạng Ba", "", ByPresident},
		{"Huy chương Hữu nghị", "", ByPresident},
		{"Danh hiệu “Nhà giáo Ưu tú”", "đề nghị phong tặng", ByPresident},
		{"Giải thưởng Nhà nước", "", ByPresident},
		{"Cờ thi đua của Chính phủ", "", ByPrimeMinister},
		{"Chiến sỹ thi đua toàn quốc", "", ByPrimeMinister},
		{"Huy chương Vàng hội diễn", "", ByAddressee},
		{"Kỷ niệm chương Vì sự nghiệp giáo dục", "", ByAddressee},
		{"Life membership", "recommends", ByAddressee},
		{"Venue", "chooses", ByMeeting},
	} {
		if got := GrantorOf(c.award, c.verb); got != c.want {
			t.Errorf("%s is granted by %s, want %s", c.award, got, c.want)
		}
	}
}

func TestMatter_PrefersChoiceToProposal(t *testing.T) {
	const presidium = "Bầu Đoàn Chủ tịch"
	for name, c := range map[string]struct {
		round Round
		want  Matter
	}{
		"nothing stored":           {Round{Subject: presidium}, OtherProcedure},
		"an earlier release's":     {Round{Subject: presidium, About: Business}, OtherProcedure},
		"chosen":                   {Round{Subject: presidium, About: Business, Chosen: true}, Business},
		"stored, and then retyped": {Round{Subject: "Mua máy", About: OtherProcedure}, OtherProcedure},
	} {
		if got := c.round.matter(); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestClassified_HoldsUntilSigning(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ItemBegun{"i1"}, DecisionMade{"d1", "Mua máy"}, Closed{Draft: true},
		Classified{Of: "d1", Matter: OtherProcedure}, DecisionChanged{"d1", "Mua hai máy"})
	if !r.m.Procedural(r.m.Decision("d1")) {
		t.Error("rewording the decision discarded the choice")
	}
	r.wantRefusal(Classified{Of: "d1", Matter: OtherProcedure}, ErrNoChange)
	r.wantRefusal(Classified{Of: "d1", Matter: Business, Grantor: ByMeeting}, ErrWrongMethod)
	r.wantRefusal(Classified{Of: "flag", Matter: Business}, ErrWrongMethod)
	r.wantRefusal(Classified{Of: "nothing", Matter: Business}, ErrUnknown)
	r.do(MinutesSigned{})
	r.wantRefusal(Classified{Of: "d1", Matter: Business}, ErrMeetingClosed)
}

func TestTypeOfCouncil_PrefersChoiceToName(t *testing.T) {
	info := Info{Organisation: "Hội đồng Thi đua - Khen thưởng", Settings: Settings{Persons: true}}
	if got := info.TypeOfCouncil(); got != AwardsCouncil {
		t.Errorf("the proposal is %s", got)
	}
	info.Council = NoCouncil
	if got := info.TypeOfCouncil(); got != NoCouncil {
		t.Errorf("the choice gave %s", got)
	}
}

func TestPrepared_FollowsLaterClassification(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ItemBegun{"i1"}, Classified{Of: "flag", Office: OtherOffice})
	if got := r.m.Prepared().Election("flag").Office; got != OtherOffice {
		t.Errorf("the notice would call it %q", got)
	}
}

func TestMatter_OutlastsCorrectionThatShowsNoProposal(t *testing.T) {
	const words, procedural = "Mua máy", "Bầu Đoàn Chủ tịch"
	r := newHarness(t)
	r.do(Created{defaultSetup()}, EventToMarkEnteredAfterMeeting(defaultSetup().Info), ItemBegun{"i1"},
		DecisionMade{"d1", words}, changeFact(DecisionKey("d1"), Fact{Text: procedural}),
		ResultStated{
			ID: "r1", Question: words, About: Business, Word: WordAgreed,
		},
		MotionCorrected{Round: "r1", Texts: []TextCorrection{{words, procedural}}})
	for _, id := range []ID{"d1", "r1"} {
		if got := r.m.Matter(id); got != Business {
			t.Errorf("%s became %s", id, got)
		}
	}
}
