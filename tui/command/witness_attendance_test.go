package command

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// newWitnessOf returns a witness of a conference of n members that has just begun.
func newWitnessOf(t *testing.T, n, seed int) *witness {
	t.Helper()
	begun := append(story.Created(n), meeting.ItemBegun{Item: story.ItemID(1)})
	return &witness{Story: story.Open(t, begun), random: rand.New(rand.NewPCG(uint64(seed), 1))}
}

// wantInMinutes fails the test unless the minutes have each of the given texts.
func (w *witness) wantInMinutes(texts ...string) {
	w.T.Helper()
	minutes := export.Text(paper.Minutes(w.M()))
	for _, want := range texts {
		if !strings.Contains(minutes, want) {
			w.T.Errorf("%q is missing from:\n%s", want, minutes)
		}
	}
}

// Whoever has no vote is listed apart and is in none of the figures.
func TestDocuments_MatchRandomWaysOfTakingPart(t *testing.T) {
	for seed := range fixture.Times(4, 200) {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			w, voters := newWitnessOf(t, 6, seed), 0
			w.Show(ui.AttendanceScreen).Press("ctrl+a")
			var want []string
			for i, name := range story.MemberNames[:6] {
				w.selectAttendanceRow(i)
				switch way := w.random.IntN(3); {
				case way == 0 && i > 0:
					w.Press("enter", "dự bị", "enter", "tab", "right", "tab", "Nhóm "+strconv.Itoa(i), "ctrl+s")
					want = append(want, fmt.Sprintf("Nhóm %d (không biểu quyết): %s", i, name))
					continue
				case way == 1:
					w.Press("enter", "điện thoại", "enter", "right", "ctrl+s")
					want = append(want, name+"\tĐại diện "+name+"\tCó mặt\tDự qua điện thoại")
				}
				voters++
			}
			public := 10 + w.random.IntN(50)
			w.Find("nhân dân")
			w.Fill("Nhân dân: " + strconv.Itoa(public))
			w.Find("khách báo vắng")
			w.Press("Lê Văn Mẫu", "tab", "tab", "left", "ctrl+s")
			w.Assert(len(w.M().Guests) == 3, "the apology was not recorded")
			w.Press("f5", "Mua máy tính", "ctrl+s")
			w.CountHands("* 0")

			n := formatCount(voters)
			w.wantInMinutes(append(want, "triệu tập "+n+" đơn vị; có mặt "+n, "Đồng ý: "+n,
				fmt.Sprintf("Nhân dân: %d người.", public), "Khách mời báo vắng: Lê Văn Mẫu.")...)
			d := export.DataOf(w.M())
			w.Assert(d.Quorum.Members == voters && d.Rounds[0].Present == voters, "the JSON has %+v", d.Quorum)
		})
	}
}

// A meeting without a roll prints the numbers that were given, and no others.
func TestDocuments_MatchRandomHeadCounts(t *testing.T) {
	for seed := range fixture.Times(4, 200) {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			w := newWitnessOf(t, 0, seed)
			agree, against := 10+w.random.IntN(20), 10+w.random.IntN(20)
			present, members := 0, 0
			w.WantText(text.DueHeadCount)
			w.Press("f4")
			want := "Có mặt: theo danh sách ký tên."
			switch seed % 4 {
			case 0:
				w.Press("tab", "tab", "right", "ctrl+s")
			case 1:
				w.Press("tab", "tab", "right", "tab", "tab", "tab", "right", "ctrl+s")
			case 2:
				present = 60 + w.random.IntN(20)
				want = fmt.Sprintf("Có mặt: %d đơn vị.", present)
				w.Press(strconv.Itoa(present), "ctrl+s")
			case 3:
				present, members = 60+w.random.IntN(20), 90
				want = fmt.Sprintf("Có mặt: %d/90 đơn vị.", present)
				w.Press(strconv.Itoa(present), "tab", "tab", "tab", "90", "ctrl+s")
			}
			w.Press("f4", "f5", "Mua máy tính", "ctrl+s")
			w.CountHands(fmt.Sprintf("%d %d", agree, against))

			hands, carried := fmt.Sprintf("Đồng ý: %d; không đồng ý: %d.", agree, against), agree > against
			if present > 0 {
				carried = 2*agree > present
			}
			w.wantInMinutes(want, hands)
			m := w.M()
			minutes, r := export.Text(paper.Minutes(m)), export.DataOf(m).Rounds[0]
			w.Assert(strings.Contains(minutes, "điều kiện tiến hành") == (seed%2 == 1), "the quorum in:\n%s", minutes)
			w.Assert(m.Rounds[0].Carried() == carried, "%d for and %d against of %d", agree, against, present)
			w.Assert(r.Present == present && r.Members == members, "the JSON has %d of %d", r.Present, r.Members)
		})
	}
}

// With only a sign-in sheet, no number of ballot papers is proposed.
func TestDocuments_SecretBallotWithSignInSheet(t *testing.T) {
	w := &witness{Story: story.Open(t, append(
		story.WithSetup(story.Created(0), func(s *meeting.Setup) {
			s.Elections[0].Rule = meeting.Majorities()[0].Rule
		}),
		meeting.ItemBegun{Item: story.ItemID(1)}, meeting.AttendanceCounted{Sheet: true},
		meeting.Nominated{Election: story.MinistryAward, ID: "n1", Name: "Tổ Một"},
		meeting.NominationsClosed{Election: story.MinistryAward}))}
	w.Show(ui.VoteScreen).Press("enter", "ctrl+s", "enter")
	w.WantNoEvents(func() { w.Press("ctrl+s") })
	w.Fill("2")
	w.EnterPapers("1", "1")
	w.Declare()
	v, report := w.M().Rounds[0].Verdict, export.Text(paper.Counts(w.M())[0])
	w.Assert(v.Balanced && len(v.Elected) == 1, "the result is %+v", v)
	w.Assert(strings.Contains(report, "Số có mặt theo danh sách ký tên."), "the tellers report:\n%s", report)
}
