package paper_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/prose"
)

// conferenceOfDirectors returns a running conference whose list gives each
// representative a position without a unit. Its officers have only names.
func conferenceOfDirectors(t *testing.T) *papertest.Meeting {
	t.Helper()
	return papertest.NewMeeting(t, func(s *meeting.Setup) {
		for i := range s.Units {
			s.Units[i].Representative.Office = "Giám đốc"
		}
		s.Info.City, s.Info.Number = "Bến Mây", "5"
		s.Officers = []meeting.Officer{
			{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: "Lê A"}},
			{ID: "secretary", Role: meeting.Secretary, Person: meeting.Person{Name: "Lê B"}},
			{ID: "teller", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Lê C", Office: "Giám đốc"}},
			{ID: "teller-2", Role: meeting.Teller, Person: meeting.Person{Name: "Lê D"}},
		}
	}).CallRoll()
}

func TestMinutes_NameEveryPersonInFull(t *testing.T) {
	h := conferenceOfDirectors(t).At(8, 10, meeting.ItemBegun{Item: "talk"},
		meeting.SpeechQueued{ID: "s", Unit: "d", Speaker: "Sở D"},
		meeting.SpeechBegun{Speech: "s"}).At(8, 12, meeting.SpeechEnded{Speech: "s"},
		meeting.HeadsAnnounced{ID: "h", Year: 2025, Head: meeting.Person{Name: "Lê E"}})
	h.WantMinutes("Bà Lê A, Giám đốc Sở A", "Các bà Lê C, Giám đốc Sở C", "Bà Lê D, Giám đốc Sở D, phát biểu",
		"bà Lê E, Giám đốc Sở E")
	h.At(8, 20, meeting.HouseStyleSet{Address: meeting.Comrades}).
		WantMinutes("Đồng chí Lê A, Giám đốc Sở A", "đồng chí Lê E, Giám đốc Sở E").WantNotInMinutes("Bà ", "bà ")
}

func TestMinutes_KeepCouncillorsTitles(t *testing.T) {
	rule := meeting.MotionRule()
	rule.Method = meeting.Consensus
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Locale.Language, s.Info.Settings = meeting.Britain, meeting.Settings{Persons: true}
		s.Elections, s.Officers, s.Units = nil, nil, papertest.ParsePersonMembers("Cllr Ann Lee, Chair", "Cllr Bob Ray",
			"Cllr Cy Orr")
	}).At(8, 0, meeting.UnitsMarked{Units: []meeting.ID{"p1", "p2"}, Status: meeting.Present},
		meeting.UnitsMarked{Units: []meeting.ID{"p3"}, Status: meeting.Excused}, meeting.ItemBegun{Item: "talk"},
		meeting.RoundOpened{
			ID: "r", Question: "That the gate be mended", Rule: &rule, Mover: "Bob Ray",
		},
		meeting.ConsensusAsked{Round: "r", Agreed: true}).Declare(8, 5, "r", "")
	h.WantMinutes("Cllrs Ann Lee (Chair) and Bob Ray", "Cllr Cy Orr", "Cllr Bob Ray")
}

func TestMinutes_FollowMastheadAndPlaceDateLine(t *testing.T) {
	h := conferenceOfDirectors(t)
	const line = "Bến Mây, ngày 05 tháng 12 năm 2024"
	if d := paper.Minutes(h.M); d.Letterhead.PlaceDate != "" || d.Party {
		t.Errorf("the usual masthead is %+v", d.Letterhead)
	}
	h.At(8, 10, meeting.HouseStyleSet{DatedMinutes: true})
	papertest.WantInDocument(t, paper.Minutes(h.M), "Số: 05/BB-CTĐ5", line, "sign: THƯ KÝ")
	info := h.M.Info
	info.Authority = "T/M Chi ủy"
	h.At(8, 10, meeting.HouseStyleSet{Masthead: meeting.PartyMasthead},
		meeting.InfoChanged{Info: info})
	papertest.WantInDocument(t, paper.Minutes(h.M), "Số 05-BB/CTĐ5", line, "sign: NGƯỜI GHI BIÊN BẢN",
		"sign: CHỦ TRÌ HỘI NGHỊ")
	if s := prose.NewWriter(h.M).HeadSignature(); s.Authority != "T/M CHI ỦY" || !paper.Minutes(h.M).Party {
		t.Errorf("the Party's signature is %+v", s)
	}
}

func TestSignatures_FollowHouseStyle(t *testing.T) {
	for who, want := range map[meeting.Signers]string{
		meeting.ChairSigns:             "Lê A",
		meeting.SecretarySigns:         "Lê B",
		meeting.SecretaryAndChairSign:  "Lê B, Lê A",
		meeting.HeadTellerSigns:        "Lê C",
		meeting.HeadTellerAndChairSign: "Lê C, Lê A",
		meeting.AllMembersSign:         "Lê B, Lê A / Lê C, Lê D, Lê E",
	} {
		style := meeting.HouseStyle{}.WithSigners("minutes", who)
		h := conferenceOfDirectors(t).At(8, 10, meeting.HouseStyleSet{HouseStyle: style})
		var rows []string
		for _, row := range prose.SignatureRows(paper.Minutes(h.M).Signatures) {
			var names []string
			for _, s := range row {
				names = append(names, s.Name)
			}
			rows = append(rows, strings.Join(names, ", "))
		}
		if got := strings.Join(rows, " / "); got != want {
			t.Errorf("%s: signed by %s, want %s", who, got, want)
		}
	}
}

// TestSignerChoices_ApplyToEveryKindThatOffersThem fails if a document ignores
// the choice that the user can make for it.
func TestSignerChoices_ApplyToEveryKindThatOffersThem(t *testing.T) {
	h := conferenceOfDirectors(t).NominateFour().At(8, 20, meeting.ItemBegun{Item: "vote"}).
		EnterBallots(9, "r", "1100", "1100", "1100", "1100", "1100").Declare(9, 30, "r", "")
	for _, k := range paper.Kinds() {
		if choices := k.SignerChoices(); choices != nil && k.Name != "invitation" { // it was sent before the meeting
			before := k.Build(h.M)
			h.At(9, 40, meeting.HouseStyleSet{HouseStyle: h.M.HouseStyle.WithSigners(k.Name, choices[len(choices)-1])})
			for i, d := range k.Build(h.M) {
				if slices.Equal(d.Signatures, before[i].Signatures) {
					t.Errorf("%s is still signed by %+v", k.Name, d.Signatures)
				}
			}
		}
	}
}

func TestSignatures_PartyChairIsNamedAfterTheMeeting(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Settings = meeting.Settings{Persons: true, Called: "cuộc họp"}
	})
	h.Now(meeting.HouseStyleSet{Masthead: meeting.PartyMasthead})
	papertest.WantInDocument(t, paper.Minutes(h.M), "sign: NGƯỜI GHI BIÊN BẢN", "sign: CHỦ TRÌ CUỘC HỌP")
}
