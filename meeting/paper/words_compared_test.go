package paper_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
)

func TestBallots_HeadingHasYearOnce(t *testing.T) {
	for _, c := range []struct {
		office     meeting.Office
		name, want string
	}{
		{meeting.Award, "Cờ thi đua", "CỜ THI ĐUA NĂM 2024"},
		{meeting.Award, "Cờ thi đua năm 2024", "CỜ THI ĐUA NĂM 2024"},
		{meeting.HeadOffice, "Trưởng Cụm", "TRƯỞNG CỤM NĂM 2025"},
		{meeting.HeadOffice, "Trưởng Cụm năm 2025", "TRƯỞNG CỤM NĂM 2025"},
		{meeting.OtherOffice, "Thủ quỹ", "THỦ QUỸ"},
	} {
		h := papertest.NewMeeting(t, func(s *meeting.Setup) {
			election := &s.Elections[0]
			election.Name, election.Office, election.Rule.Quota, election.Rule.Marks = c.name, c.office, 1, 1
		})
		if got := h.FirstBallotDocument().Name; !strings.HasSuffix(got, c.want+" (danh sách để trống)") {
			t.Errorf("%q gives %q", c.name, got)
		}
	}
}

func TestProposal_OmitsOnlyAddresseeFromRecipients(t *testing.T) {
	h := conferenceProposing(t, "Cờ thi đua")
	info := h.M.Info
	info.Addressee, info.Receiver = "Bộ trưởng", []string{"Bộ trưởng (để xem xét)", "Thư ký Bộ trưởng"}
	d := papertest.OnlyDocument(t, paper.Proposal(h.At(9, 50, meeting.InfoChanged{Info: info}).M))
	if want := []string{"Như trên", "Thư ký Bộ trưởng"}; !slices.Equal(d.Receivers, want) {
		t.Errorf("got %q, want %q", d.Receivers, want)
	}
}

func TestMinutes_NameTellerWhoseNameIsPartOfAnotherWord(t *testing.T) {
	papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Items[1].Type = meeting.Tellers
		s.Officers = []meeting.Officer{{ID: "t", Role: meeting.Teller, Person: meeting.Person{Name: "Oanh"}}}
	}).CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"}).
		Write(meeting.ItemSection("talk"), "Phòng Kinh doanh chuẩn bị hòm phiếu.").WantMinutes("Oanh")
}

func TestRunSheet_InvitesNoGuestToChairsDirections(t *testing.T) {
	for who, invites := range map[string]bool{"Vũ Nam": true, "Lãnh đạo Bộ": false, "Giám đốc": false, "Lê Hà": false} {
		h := papertest.NewMeeting(t, func(s *meeting.Setup) {
			s.Items[3].Type, s.Items[3].Who = meeting.Directing, who
			s.Officers = []meeting.Officer{
				{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: "Lê Hà", Office: "Giám đốc"}},
			}
			s.Guests = []meeting.Guest{{ID: "g", Person: meeting.Person{Name: "Vũ Nam"}}}
		})
		if text := papertest.DumpDocument(paper.KindNamed("runsheet").Build(h.M)[0]); strings.Contains(text,
			"Vũ Nam") != invites {
			t.Errorf("led by %q:\n%s", who, text)
		}
	}
}

func TestConclusions_NameThoseWhoAssignedWithChair(t *testing.T) {
	for by, named := range map[string]bool{"Lê Hà": false, "Lê Hà và Vũ Nam": true} {
		h := papertest.NewMeeting(t, func(s *meeting.Setup) {
			s.Officers = []meeting.Officer{{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: "Lê Hà"}}}
		}).CallRoll().At(8, 10, meeting.ActionGiven{
			ID: "task", By: by, Text: "Mở lớp", Owner: "Sở A",
		})
		if text := papertest.DumpDocument(paper.KindNamed("conclusions").Build(h.M)[0]); strings.Contains(text,
			by+" giao") != named {
			t.Errorf("assigned by %q:\n%s", by, text)
		}
	}
}

func TestRunSheet_KeepsMotionOfStandardItem(t *testing.T) {
	for item, moves := range map[string]bool{"Thông qua biên bản; bế mạc": true, "Thông qua quy chế; bế mạc": false} {
		h := papertest.NewMeeting(t, func(s *meeting.Setup) {
			s.Items[3].Name, s.Items[3].Type = item, meeting.Closing
		})
		text := papertest.DumpDocument(paper.KindNamed("runsheet").Build(h.M)[0])
		if strings.Contains(text, "Đề nghị Hội nghị thông qua") != moves {
			t.Errorf("%q gives\n%s", item, text)
		}
	}
}
