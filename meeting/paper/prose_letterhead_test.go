package paper_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/prose"
)

// TestHeadSignature_Authority checks that the block says for whom the signer
// acts, as NĐ 30/2020/NĐ-CP requires, even if only the abbreviation was typed.
func TestHeadSignature_Authority(t *testing.T) {
	for _, c := range []struct{ authority, signatory, signer, want string }{
		{"", "", "", "|TRƯỞNG CỤM|Trần A"},
		{"Tm", "", "", "TM. CỤM THI ĐUA SỐ 5|TRƯỞNG CỤM|Trần A"},
		{"TM. Cụm thi đua", "", "", "TM. CỤM THI ĐUA|TRƯỞNG CỤM|Trần A"},
		{"KT.", "", "", "KT. TRƯỞNG CỤM|PHÓ TRƯỞNG CỤM|"},
		{"kt. Trưởng Cụm", "Phó Trưởng Cụm", "Lê B", "KT. TRƯỞNG CỤM|PHÓ TRƯỞNG CỤM|Lê B"},
		{"TL", "Chánh Văn phòng", "Lê C", "TL. TRƯỞNG CỤM|CHÁNH VĂN PHÒNG|Lê C"},
		{"TUQ. Bộ trưởng", "Vụ trưởng", "", "TUQ. BỘ TRƯỞNG|VỤ TRƯỞNG|"},
		{"TL.", "", "", "TL. TRƯỞNG CỤM|……|"},
		{"TUQ.", "", "Lê E", "TUQ. TRƯỞNG CỤM|……|Lê E"},
		{"TUQ. Bộ trưởng", "", "", "TUQ. BỘ TRƯỞNG|……|"},
		{"KT. Bộ trưởng", "", "", "KT. BỘ TRƯỞNG|……|"},
		{"Thừa lệnh Trưởng Cụm", "", "", "THỪA LỆNH TRƯỞNG CỤM|……|"},
		{"Q.", "", "", "|Q. TRƯỞNG CỤM|Trần A"},
		{"Q. Trưởng Cụm", "", "Lê D", "|Q. TRƯỞNG CỤM|Lê D"},
		{"Thừa lệnh Trưởng Cụm", "Thư ký", "", "THỪA LỆNH TRƯỞNG CỤM|THƯ KÝ|"},
	} {
		m := papertest.NewMeeting(t, func(s *meeting.Setup) {
			s.Info.Authority, s.Info.Signatory, s.Info.Signer = c.authority, c.signatory, c.signer
		}).
			At(7, 1, meeting.ClusterHeadsNamed{
				Head: meeting.Person{Name: "Trần A"},
			}).M
		s := prose.NewWriter(m).HeadSignature()
		if got := s.Authority + "|" + s.Office + "|" + s.Name; got != c.want {
			t.Errorf("%q, %q, %q sign as %s, want %s", c.authority, c.signatory, c.signer, got, c.want)
		}
	}
}

func TestHeadSignature_HintOnlyWithoutName(t *testing.T) {
	for signer, want := range map[string]string{"": "(Ký, ghi rõ họ tên)", "Lê B": ""} {
		m := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Info.Signer = signer }).M
		if s := prose.NewWriter(m).HeadSignature(); s.Hint != want {
			t.Errorf("%q: %q", signer, s.Hint)
		}
	}
}

func TestHeadSignature_BlankIfNoDeputyTerm(t *testing.T) {
	m := papertest.NewMeeting(t).M
	m.Info.Authority, m.Info.Deputy = "KT.", ""
	if s := prose.NewWriter(m).HeadSignature(); s.Authority != "KT. TRƯỞNG CỤM" || s.Office != prose.BlankField ||
		s.Name != "" {
		t.Errorf("signed by %+v", s)
	}
}

// TestProposal_UsesLetterheadSettings checks the proposal, its list, and their
// references to the minutes.
func TestProposal_UsesLetterheadSettings(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		l := &s.Info.Letterhead
		l.Number, l.ProposalNumber = "5", "12"
		l.Addressee, l.Proposal = "Hội đồng Thi đua - Khen thưởng tỉnh.", "V/v khen thưởng năm 2024"
		l.Authority, l.Signer = "KT.", "Lê B"
		l.Receiver = []string{"Hội đồng Thi đua – Khen thưởng tỉnh (để xem xét);", "Lưu: VT."}
	}).VoteAndClose("1100", "1100", "1100", "1100", "1100")
	d := papertest.OnlyDocument(t, paper.Proposal(h.M))
	papertest.WantInOrder(t, d, "Kính gửi: Hội đồng Thi đua - Khen thưởng tỉnh", "(Biên bản số 05/BB-CTĐ5)",
		"kính trình Hội đồng Thi đua - Khen thưởng tỉnh xem xét")
	if d.Subject[0] != "V/v khen thưởng năm 2024" || d.Letterhead.Number != "Số: 12/TTr-CTĐ5" {
		t.Errorf("%q, %q", d.Subject, d.Letterhead.Number)
	}
	if want := []string{"Như trên", "Lưu: VT."}; !slices.Equal(d.Receivers, want) {
		t.Errorf("the recipients repeat the addressee: %q", d.Receivers)
	}
	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.KindNamed("list").Build(h.M)),
		"(Kèm theo Tờ trình số 12/TTr-CTĐ5 ")
	for _, d := range append(paper.Proposal(h.M), paper.KindNamed("list").Build(h.M)...) {
		if s := d.Signatures[0]; s.Authority != "KT. TRƯỞNG CỤM" || s.Office != "PHÓ TRƯỞNG CỤM" || s.Name != "Lê B" {
			t.Errorf("%s is signed by %+v", d.Heading, s)
		}
	}
	if got := paper.Minutes(h.M).Letterhead.Number; got != "Số: 05/BB-CTĐ5" {
		t.Errorf("the minutes have %q", got)
	}
	for _, d := range paper.Counts(h.M) {
		if strings.Contains(d.Letterhead.Number, "05") {
			t.Errorf("%s has the minutes' number", d.Heading)
		}
	}
}

// TestMinutes_LetterheadCorrectedAfterClosing checks that the minutes use the
// new letterhead and record the correction.
func TestMinutes_LetterheadCorrectedAfterClosing(t *testing.T) {
	h := papertest.NewMeeting(t).CallRoll().At(9, 0, meeting.Closed{})
	l := h.M.Info.Letterhead
	l.Number, l.Symbol, l.Receiver = "7", "BB-CTĐ05", []string{"Các đơn vị;", "Lưu: VT."}
	h.At(10, 0, meeting.LetterheadCorrected{Letterhead: l, Reason: "văn thư cấp số", By: "Thư ký"})
	h.At(10, 5, meeting.PhrasesCorrected{
		Phrases: map[string]string{"minutes.place": "Nơi họp"}, Reason: "theo mẫu", By: "Chánh Văn phòng",
	}).
		WantMinutes("Nơi họp: ",
			"# Đính chính:",
			"Lúc 10 giờ 00, ngày 05 tháng 12 năm 2024 (sau khi Hội nghị kết thúc), Thư ký đính chính: "+
				"số biên bản ghi là “07”; ký hiệu biên bản “BB-CTĐ5” sửa thành “BB-CTĐ05”; nơi nhận ghi là “Các đơn vị; Lưu: VT.” Lý do: văn thư cấp số.",
			"Chánh Văn phòng đính chính: câu chữ của các văn bản (01 câu). Lý do: theo mẫu.")
	if d := paper.Minutes(h.M); d.Letterhead.Number != "Số: 07/BB-CTĐ05" || d.Receivers[0] != "Các đơn vị;" {
		t.Errorf("%+v, %q", d.Letterhead, d.Receivers)
	}
	l.Symbol = ""
	h.At(11, 0, meeting.LetterheadCorrected{Letterhead: l, Reason: "ghi nhầm", By: "Thư ký"}).
		WantMinutes("đính chính: ký hiệu biên bản bỏ “BB-CTĐ05”.")
}

func TestMinutes_FillingEmptyLetterheadFieldIsNoCorrection(t *testing.T) {
	h := papertest.NewMeeting(t).CallRoll().At(9, 0, meeting.Closed{})
	l := h.M.Info.Letterhead
	l.Number = "7"
	h.At(10, 0, meeting.LetterheadCorrected{Letterhead: l, Reason: "văn thư cấp số", By: "Thư ký"}).
		WantNotInMinutes("Đính chính")
	if d := paper.Minutes(h.M); !strings.HasPrefix(d.Letterhead.Number, "Số: 07/") {
		t.Errorf("%+v", d.Letterhead)
	}
	l.Number = "8"
	h.At(11, 0, meeting.LetterheadCorrected{Letterhead: l, Reason: "cấp lại", By: "Thư ký"}).
		WantMinutes("đính chính: số biên bản “07” sửa thành “08”")
}

func TestDocuments_OmitPlaceholderForOrganisation(t *testing.T) {
	for placeholder, language := range map[string]meeting.Language{
		"Cơ quan": meeting.Vietnam, "Organisation": meeting.Britain,
	} {
		h := papertest.NewMeeting(t, func(s *meeting.Setup) {
			s.Info.Organisation, s.Info.Locale.Language = placeholder, language
		}).CallRoll().NominateFour()
		h.EnterBallots(9, "r", "1100", "1100", "1100", "1100", "1100").Declare(9, 30, "r", "")
		for _, k := range paper.Kinds() {
			for _, d := range k.Build(h.M) {
				text := papertest.DumpDocument(d)
				if strings.Contains(text, placeholder) || strings.Contains(text, strings.ToUpper(placeholder)) {
					t.Errorf("%s prints the placeholder:\n%s", k.Name, text)
				}
			}
		}
		want := map[meeting.Language]string{meeting.Vietnam: prose.BlankField}[language]
		if got := paper.Minutes(h.M).Letterhead.Agency; got != want {
			t.Errorf("the letterhead has %q, want %q", got, want)
		}
	}
}

func TestHeadSignature_GivesPositionWithoutUnit(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Settings, s.Info.Head = meeting.Settings{Persons: true}, meeting.WordsOf("", lang.Vietnamese).Head
		chair := meeting.Person{Name: "Lê An", Office: "Bí thư, Phòng Hành chính"}
		s.Officers = []meeting.Officer{{ID: "chair", Role: meeting.Chair, Person: chair}}
	})
	if got := prose.NewWriter(h.M).HeadSignature(); got.Office != "BÍ THƯ" || got.Name != "Lê An" {
		t.Errorf("the signature is %+v", got)
	}
}
