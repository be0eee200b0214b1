package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestPreview_EditsRows(t *testing.T) {
	s := planOwnAgenda(t, "annual", "1. Budget", "2. Roof", "3. Nominations", "4. Election of officers",
		"5. Approval of the logo")
	s.Want("F5 motion", "Shift+F5 election", "Del remove row")
	s.Press("ctrl+e").Want("Vice-Chair")
	s.Press("Chair", "enter", "Wardens", "f4", "2", "end", "delete", "home", "shift+down", "f5")
	s.Press("down", "ctrl+e", "That the roof be mended", "f4", "delete", "ctrl+z", "f4")
	wantRows(s, "1 Motion: Budget", "2 Motion: That the roof be mended", "3 Nominations: Chair",
		"3 Nominations: Wardens", "4 Vote: Chair", "4 Vote: Wardens")
	wantElections(s, s.M(), "Chair 1", "Wardens 2")
}

func TestPreview_MovesRowsAndAddsOtherBusiness(t *testing.T) {
	s := planOwnAgenda(t, "annual", "1. Names", "2. Election of Chair and Treasurer", "3. Count")
	s.Press("f6", "nominations treas", "enter", "down", "down", "down")
	s.Press("ctrl+down", "ctrl+down", "+", "tellers", "enter")
	wantRows(s.Press("f4"), "1 Nominations: Treasurer", "2 Vote: Treasurer", "3 Tellers", "3 Vote: Chair")
}

func TestPreview_WarnsIfNoRowElects(t *testing.T) {
	s := planOwnAgenda(t, "annual", "1. New officers", "2. Close")
	s.Want("No item holds an election")
	s.Press("shift+f5", "Treasurer", "f4").WantNot("No item holds an election")
	wantRows(s.Press("f4"), "1 Vote: Treasurer")
}

func TestAgendaPreview_LeavesOutListedPeople(t *testing.T) {
	for _, people := range []string{
		"Attendees|- Trustee 1: Alma Reed|- Trustee 2: Boris Quill|- Warden: Cleo Vane",
		"Director 1: Alma Reed|Director 2: Boris Quill|Director 3: Cleo Vane|Director 4: Dev Marsh",
		"Present:|1. Alma Reed, Chair|2. Boris Quill|3. Cleo Vane",
		"Thành phần tham dự:|1. Lê Thị Cúc - Trưởng ban|2. Tạ Văn Quý",
	} {
		for _, business := range []string{"I. Welcome (10 min)|II. Budget (30 min)|III. Roof", "|Welcome|Budget|Roof"} {
			s := planOwnAgenda(t, "board", strings.Split(people+"|"+business, "|")...).Press("f4")
			var got []string
			for _, it := range s.M().Items {
				got = append(got, fmt.Sprint(it.Level, it.Name))
			}
			s.Assert(slices.Equal(got, []string{"1Welcome", "1Budget", "1Roof"}), "%s: items = %q", people, got)
		}
	}
}

func TestPreview_ProposesMotionThatTitleAnnounces(t *testing.T) {
	t.Parallel()
	titles := []struct {
		title   string
		motions []string
	}{
		{"Thảo luận, thông qua Báo cáo", []string{"Thông qua Báo cáo"}},
		{"Tham luận, thảo luận và thông qua Quy chế", []string{"Thông qua Quy chế"}},
		{"Biểu quyết thông qua Kế hoạch; thông qua Dự toán", []string{"Thông qua Kế hoạch", "thông qua Dự toán"}},
		{"Tuyên truyền thông qua mạng xã hội", nil},
		{"Motion 2 – that fees rise", []string{"That fees rise"}},
		{"Motion: 27/4", nil},
		{"Motion on the roof", nil},
	}
	var agenda []string
	for i, c := range titles {
		agenda = append(agenda, fmt.Sprintf("%d. %s", i+1, c.title))
	}
	s := createConference(t, officialHead+strings.Join(agenda, "\n"))

	m := storytest.LastMeeting(s)
	for i, c := range titles {
		got := m.PlannedMotions(m.Items[i])
		s.Assert(slices.Equal(got, c.motions), "%q has the motions %q", c.title, got)
		s.Assert(m.ChosenMotions(m.Items[i]) == nil, "the motion of %q counts as the secretary's", c.title)
	}
}

func TestPreview_MarksLetterheadAsUsed(t *testing.T) {
	t.Parallel()
	s := story.Open(t, nil).Press("+", "enter")
	s.Paste(officialHead + "1. Khai mạc\n2. Bế mạc")

	s.Want("Thông tin cuộc họp: SỞ MÂY")
}

func TestPreview_ProposesOneSeatForPresidingOfficer(t *testing.T) {
	t.Parallel()
	s := planOwnAgenda(t, "annual",
		"1. Election of the President", "2. Election of the Chairman", "3. Election of Trustees")

	s.Want("Vote: President · 1 seat", "Vote: Chairman · 1 seat")
	s.WantRow("Vote: Trustees", text.HowManySeats[lang.English])
}

func TestPreview_LeavesRemarksInTitles(t *testing.T) {
	t.Parallel()
	s := planOwnAgenda(t, "board", "1. Apologies (if any)", "2. Roof (to follow)", "3. Accounts (Treasurer)")

	var got []string
	for _, it := range s.Press("ctrl+t", "f4", "f4").M().Items {
		got = append(got, it.Name+"|"+it.Who)
	}
	want := []string{"Apologies (if any)|", "Roof (to follow)|", "Accounts|Treasurer"}
	s.Assert(slices.Equal(got, want), "the items are %q", got)
}

func TestPreview_KeepsBulletOfSubItem(t *testing.T) {
	t.Parallel()
	planOwnAgenda(t, "board", "1. Repairs", "   - Roof", "   + Gate", "2. Close").Want("- Roof", "+ Gate")
}
