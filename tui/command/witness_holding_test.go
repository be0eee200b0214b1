package command

import (
	"fmt"
	"strconv"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// Votes by post or proxy count unless the principal arrives or the holder
// leaves, and their principals are never present.
func TestDocuments_MatchRandomHoldings(t *testing.T) {
	for seed := range int(story.Repeats(4, 200)) {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			const members = 9
			w, present, proxies := newWitnessOf(t, members, seed), 5, 1
			w.Press("2")
			for i := range present {
				w.selectAttendanceRow(i)
				w.Press("space")
			}
			post := 1 + w.random.IntN(2)
			w.Find("bưu điện")
			w.Press("shift+tab", "right", "tab", "tab", strconv.Itoa(post), "ctrl+s")
			addProxy := func(principal, holder int) {
				w.Find("giấy ủy quyền")
				w.Press("enter", story.MemberNames[principal], "tab", story.MemberNames[holder], "ctrl+s")
			}
			addProxy(5, 0)
			addProxy(6, 1)
			w.WantNoEvents(func() { addProxy(5, 2) })
			w.Want("đã ủy quyền hoặc gửi phiếu rồi")
			w.Press("esc", "esc")
			w.Find("cách tính túc số")
			w.WantText(text.QuorumBasisTitle)
			w.Press("down", "enter") // proxies and votes by post
			switch seed % 3 {
			case 0:
				proxies++
			case 1:
				w.selectAttendanceRow(6)
				w.Press("space")
				present++
			case 2:
				w.selectAttendanceRow(1)
				w.Press("-")
				present--
			}
			voters := present + post + proxies
			agree := w.random.IntN(voters + 1)
			w.Press("f5", "Mua máy tính", "ctrl+s")
			w.CountHands(fmt.Sprintf("%d %d", agree, voters-agree))

			w.wantInMinutes(story.MemberNames[0]+" biểu quyết thay "+story.MemberNames[5],
				fmt.Sprintf("%s trực tiếp, %s gửi văn bản, %s qua ủy quyền.",
					formatCount(present), formatCount(post), formatCount(proxies)))
			m := w.M()
			r := export.DataOf(m).Rounds[0]
			w.Assert(m.Present() == present && m.Rounds[0].Carried() == (2*agree > voters), "%d of %d", agree, voters)
			w.Assert(r.Present == present && r.Written == post && r.Proxies == proxies, "the JSON has %+v", r)
		})
	}
}

// A roll call asks for the vote of a named principal, and the minutes say
// that it came by proxy.
func TestDocuments_NameProxyInRollCall(t *testing.T) {
	w := newWitnessOf(t, 5, 0)
	w.Press("2")
	for i := range 4 {
		w.selectAttendanceRow(i)
		w.Press("space")
	}
	w.Find("giấy ủy quyền")
	w.Press(story.MemberNames[4], "tab", story.MemberNames[0], "ctrl+s")
	w.Press("f5", "Mua máy tính", "tab", "right", "ctrl+s")
	w.Want(story.MemberNames[4] + ": qua ủy quyền")
	w.Press("+", "+", "-", "-", "+", "f4", "enter")

	r := w.M().Rounds[0]
	w.Assert(r.Carried() && r.Present == 4 && r.Proxies == 1, "the vote is %+v", r)
	w.wantInMinutes(story.MemberNames[4]+" (qua ủy quyền)", "04 trực tiếp, 01 qua ủy quyền.")
	w.Press("f5", "Mua máy in", "ctrl+s")
	w.Assert(w.M().Rounds[1].RuleAsOpened() == meeting.MotionRule().Rule, "the next vote is %+v", w.M().Rounds[1])
}
