package paper_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
)

// newShareholdersMeeting returns a meeting in which a, b, c, d and e hold 10, 20,
// 30, 40 and 50 shares. The first three are present, and the roll has been called.
func newShareholdersMeeting(t *testing.T, l lang.Lang, basis meeting.QuorumBasis) *papertest.Meeting {
	t.Helper()
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		if l == lang.English {
			s.Info.Locale = meeting.LocaleAt(meeting.Britain, s.Info.Start)
		}
	})
	shares := meeting.VotesWeighted{Measure: meeting.Shares}
	for i, u := range h.M.Units {
		shares.Stakes = append(shares.Stakes,
			meeting.MemberStake{Unit: u.ID, Stake: meeting.Stake(10*(i+1)) * meeting.WholeStake})
	}
	return h.At(7, 30, shares, meeting.QuorumBasisSet{Basis: basis}, mark(meeting.Present, "a", "b", "c")).
		At(8, 0, meeting.ItemBegun{Item: "roll"}).At(8, 5, meeting.ItemBegun{Item: "talk"})
}

func mark(s meeting.Status, members ...meeting.ID) meeting.Body {
	return meeting.UnitsMarked{Units: members, Status: s}
}

// proxyToA returns a proxy from the member d to the member a, after change has
// edited it.
func proxyToA(change func(*meeting.Holding)) meeting.Body {
	h := meeting.Holding{
		ID: "p", Route: meeting.ByProxy, People: 1,
		Principal: meeting.Party{Unit: "d"}, Holder: meeting.Party{Unit: "a"},
	}
	change(&h)
	return meeting.HoldingGiven{Holding: h}
}

func TestRegistrationList_RowsExplainTheTotal(t *testing.T) {
	whole := proxyToA(func(*meeting.Holding) {})
	for name, c := range map[string]struct {
		events []meeting.Body
		row    lang.Text
		votes  string // the votes in the total
	}{
		"late": {
			[]meeting.Body{mark(meeting.Present, "d")},
			lang.Text{"40 | Trực tiếp (đến lúc", "40 | In person (arrived at"},
			"100",
		},
		"left": {
			[]meeting.Body{mark(meeting.Left, "c")},
			lang.Text{"30 | Trực tiếp (ra về lúc", "30 | In person (left at"},
			"30",
		},
		"returned": {
			[]meeting.Body{mark(meeting.Left, "c"), mark(meeting.Present, "c")},
			lang.Text{"; trở lại lúc", "; returned at"},
			"60",
		},
		"substitute": {
			[]meeting.Body{meeting.SubstituteNamed{Unit: "c", Person: meeting.Person{Name: "Hà"}}},
			lang.Text{"(Hà dự thay)", "(substitute: Hà)"},
			"60",
		},
		"interest in the current item": {
			[]meeting.Body{meeting.InterestDeclared{Unit: "c", Item: "talk"}},
			lang.Text{"30 | Trực tiếp |", "30 | In person |"},
			"60",
		},
		"proxy": {[]meeting.Body{whole}, lang.Text{"Ủy quyền cho Sở A |", "Proxy: Sở A |"}, "100"},
		"holder left": {
			[]meeting.Body{whole, mark(meeting.Left, "a")},
			lang.Text{"(người được ủy quyền không có mặt)", "(the holder is not present)"},
			"50",
		},
		"partial proxy": {
			[]meeting.Body{proxyToA(func(h *meeting.Holding) { h.Part = 15 * meeting.WholeStake })},
			lang.Text{"(15 trong 40 phiếu) |", "(15 of 40 votes) |"},
			"75",
		},
		"proxy for one item": {
			[]meeting.Body{proxyToA(func(h *meeting.Holding) { h.Item = "talk" })},
			lang.Text{"(chỉ cho mục 2) (không tính vào", "(for item 2 only) (not counted"},
			"60",
		},
		"post outside the quorum": {
			[]meeting.Body{proxyToA(func(h *meeting.Holding) { h.Route, h.Holder = meeting.ByPost, meeting.Party{} })},
			lang.Text{"Gửi văn bản (không tính vào", "By post (not counted"},
			"60",
		},
	} {
		t.Run(name, func(t *testing.T) {
			for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
				h := newShareholdersMeeting(t, l, meeting.WithProxies)
				for _, event := range c.events {
					h.Now(event)
				}
				papertest.WantInOrder(t, paper.KindNamed("registration").Build(h.M)[0], c.row[l],
					lang.Text{"Số liệu tính đến", "These figures are as at"}[l],
					" "+c.votes+lang.Text{" trên 150", " of the 150"}[l])
			}
		})
	}
}

func TestVotingCards_CountProxiesForSeparateItemsOnce(t *testing.T) {
	for l, want := range map[lang.Lang]string{
		lang.Vietnamese: "Số 1: tối đa 50 phiếu / Sở A, biểu quyết thay Sở D –",
		lang.English:    "No. 1: up to 50 votes / Sở A, proxy for Sở D –",
	} {
		h := newShareholdersMeeting(t, l, meeting.WithPost).Now(
			proxyToA(func(h *meeting.Holding) { h.Item = "talk" }),
			proxyToA(func(h *meeting.Holding) { h.ID, h.Item = "q", "vote" }))
		papertest.WantInOrder(t, paper.KindNamed("cards").Build(h.M)[0], want)
	}
}
