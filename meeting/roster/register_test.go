package roster_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/roster"
)

func TestNewPlan_RequiresFullAwardNames(t *testing.T) {
	h := newTestMeeting(t)
	for _, award := range []string{"Cờ thi đua", "Giấy khen, loại một", "Chiến sĩ thi đua cơ sở"} {
		h.mustRecord(meeting.ElectionAdded{
			ID: meeting.ID(h.newID()), Name: award, Rule: meeting.MotionRule(),
		})
	}
	for cell, want := range map[string]struct {
		awards int
		left   roster.Kind
	}{
		"co thi dua":                         {1, ""},
		"Cờ thi đua; Cờ thi đua":             {1, ""},
		"Giấy khen, loại một và Cờ thi đua.": {2, ""},
		"-":                        {0, ""},
		"Cờ thi đua của Bộ":        {0, roster.NoAward},
		"Cờ":                       {0, roster.NoAward},
		"x":                        {0, roster.NoAward},
		"Không đăng ký Cờ thi đua": {0, roster.NoAward},
		"Cờ thi đua, Chiến sĩ thi đua cơ sở": {1, roster.OthersAward},
	} {
		p := h.planImport([]string{"STT", "Đơn vị", "Đăng ký danh hiệu"}, []string{"1", "Vụ A", cell})
		e, left := p.Entries[0], roster.Kind("")
		if len(e.Problems) > 0 {
			left = e.Problems[0].Kind
		}
		if e.State != roster.New || len(e.Awards) != want.awards || left != want.left ||
			(p.Left() != nil) != (left != "") {
			t.Errorf("%q: %+v", cell, e)
		}
	}
}

func TestNewPlan_OffersAndAddsMissingAwards(t *testing.T) {
	h := newTestMeeting(t)
	r := mustFind(t, splitRows("Đơn vị;Đăng ký danh hiệu\nVụ A;Cờ thi đua, Giấy khen\nVụ B;giay khen\nVụ C;x")...)
	offered := roster.NewPlan(h.m, r, h.newID)
	if !slices.Equal(offered.MissingAwards, []string{"Cờ thi đua", "Giấy khen"}) || len(offered.NewAwards) > 0 {
		t.Errorf("offered %q, and added %+v", offered.MissingAwards, offered.NewAwards)
	}
	p := roster.NewPlan(h.m, r.AddingAwards(), h.newID)
	if len(h.m.Elections) > 0 {
		t.Fatal("planning changed the meeting")
	}
	h.mustRecord(p.Bodies()...)
	if len(h.m.Elections) != 2 || len(h.m.Register) != 3 {
		t.Errorf("%d awards, %d registrations", len(h.m.Elections), len(h.m.Register))
	}
	if again := roster.NewPlan(h.m, r.AddingAwards(), h.newID); again.HasChanges() {
		t.Errorf("a second import records %+v", again.Bodies())
	}
}
