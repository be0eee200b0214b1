package command

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// A roll call asks for the vote of a named principal, and the minutes say
// that it came by proxy.
func TestDocuments_NameProxyInRollCall(t *testing.T) {
	w := newWitnessOf(t, 5, 0)
	w.Show(ui.AttendanceScreen)
	for i := range 4 {
		w.selectAttendanceRow(i)
		w.Press("space")
	}
	w.Find("giấy ủy quyền")
	w.Press(story.MemberNames[4], "tab", story.MemberNames[0], "ctrl+s")
	w.Press("f5", "Mua máy tính", "tab", "right", "ctrl+s")
	w.Want(story.MemberNames[4] + ": qua ủy quyền")
	w.Sign("+").Sign("+").Sign("-").Sign("-").Sign("+").Press("f4", "enter")

	r := w.M().Rounds[0]
	w.Assert(r.Carried() && r.Present == 4 && r.Proxies == 1, "the vote is %+v", r)
	w.wantInMinutes(story.MemberNames[4]+" (qua ủy quyền)", "04 trực tiếp, 01 qua ủy quyền.")
	w.Press("f5", "Mua máy in", "ctrl+s")
	w.Assert(w.M().Rounds[1].RuleAsOpened() == meeting.MotionRule().Rule, "the next vote is %+v", w.M().Rounds[1])
}
