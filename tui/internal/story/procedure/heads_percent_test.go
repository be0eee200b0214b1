package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/story/storytest"
)

func TestHeads_HundredPercentCountsEveryVoterInFavour(t *testing.T) {
	t.Parallel()
	for _, typed := range []string{"100%", "100 %", "nhất trí 100%"} {
		wantHeads(atHandsForHeads(t).Press(typed, "f4", "enter"), "(04/04 đơn vị tán thành)")
	}
	for _, typed := range []string{"không thông qua 100%", "75%"} {
		s := atHandsForHeads(t)
		s.WantNoEvents(func() { s.Press(typed, "f4", "enter") })
	}
}

func TestHeads_HandsWaitForQuestionAboutAttendance(t *testing.T) {
	t.Parallel()
	h := clusterAt(t, "Bầu Cụm trưởng, Cụm phó năm sau")
	key := meeting.AbsentDetail.Key("line")
	h.Record(meeting.MinutesEdited{
		Entries: []meeting.EntryEdit{
			{Key: key, Lines: []string{"Vắng: Cục Sương"}},
		},
		Orders: []meeting.SectionOrder{{Section: h.Section(2), Keys: []meeting.EntryKey{key}}},
	})

	for keys, want := range map[string]string{"ctrl+n": "(04/04 đơn vị", "ctrl+y f4 enter": "(03/03 đơn vị"} {
		s := inVietnamese(h.Copy().Open()).Press("f4", "Vụ Mưa", "enter", "Cục Nắng")
		storytest.FocusField(s, "Kết quả")
		s.Press("100%", "f4", "enter").Want("Xem lại điểm danh")
		s.Assert(s.M().Heads == nil, "the hands have passed the question")
		wantHeads(s.Press(strings.Fields(keys)...), want)
	}
}
