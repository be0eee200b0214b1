package console_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/editor/factedit"
)

func TestListOfPeople_TypingChangesOnlyMinutesAndIsCompared(t *testing.T) {
	inBothMeetings(t, func(t *testing.T, l lang.Lang) {
		for _, name := range []string{"Ivy Guest", attendees[0][l]} {
			s := openClosed(t, l)
			entries := len(s.M().InForce())
			s.typeOver(name, "", " (Zoom)").Press("esc").Want("Only the minutes changed")
			s.wantOnce(name + " (Zoom)")
			s.Assert(len(s.M().InForce()) == entries, "typing changed the record")
			s.Assert(len(s.comparisons()) == 1, "the export compares %v", s.comparisons())
		}
	})
}

func TestListOfPeople_DeletingChangesOnlyMinutes(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.Vietnamese)
	s.find("Kit Quill").Press("ctrl+a", "delete", "esc").Want("Only the minutes changed")
	s.Assert(len(s.M().With(meeting.Secretary)) == 1, "the record lost its secretary")
}

func TestRewordedLabelOfAbsentees_IsNotCompared(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.typeOver("Apologies", "", " received").Press("esc").WantNot("Only the minutes changed")
	s.wantOnce("Apologies received")
	s.Assert(s.comparisons() == nil, "the export compares %v", s.comparisons())
}

func TestComparison_NamesOnlyDocumentsThatPrintValue(t *testing.T) {
	t.Parallel()
	// The signatures of a document have fields whose value is false.
	guest := meeting.Guest{ID: "g2", Person: meeting.Person{Name: "Tom Tooth", Office: "false"}}
	s := openClosed(t, lang.English, meeting.GuestAdded{Guest: guest}, meeting.Closed{Draft: true})
	s.typeOver("", "false", "dentist").Press("esc")

	named := s.comparisons()[0].Record.Documents
	for _, kind := range paper.Kinds() {
		prints := strings.Contains(s.documents(kind.Name), "false") && kind.Name != "full-record"
		isNamed := strings.Contains(named, " "+paper.Title(kind.Name)[lang.English]+",")
		s.Assert(isNamed == prints, "%s prints the value: %t, but the comparison says %q", kind.Name, prints, named)
	}
}

func TestContradicted_TellsVietnameseFactFromStyle(t *testing.T) {
	t.Parallel()
	const was = "Có mặt: Lê Văn Mẫu, ông Hà Văn Đếm.\nVắng có lý do: Lý Văn Tưởng."
	m := openClosed(t, lang.Vietnamese).M()
	for _, c := range []struct{ old, now, want string }{
		{"Lê", "Đồng chí Lê", ""},
		{"Lê", "đ/c Lê", ""},
		{"Lê", "PGS.TS. Lê", ""},
		{"ông", "đồng chí", ""},
		{"ông ", "", ""},
		{"Lê Văn Mẫu,", "LÊ VĂN MẪU;", ""},
		{"Có mặt", "Thành phần tham dự", ""},
		{"Vắng có lý do", "Vắng có phép", ""},
		{"có lý do", "không có lý do", "Hà Văn Đếm"},
		{"Vắng có lý do", "Có mặt", "Hà Văn Đếm"},
		{"Mẫu", "Mẫu (đến muộn)", "Lê Văn Mẫu"},
		{"Tưởng", "Tưởng, Cao Thị Lạ", "Lý Văn Tưởng"},
	} {
		typed := strings.Split(strings.Replace(was, c.old, c.now, 1), "\n")
		r := factedit.Rewording{M: m, Key: "head/attendance", Generated: strings.Split(was, "\n"), Typed: typed}
		if got := r.Contradicted(); got != c.want {
			t.Errorf("%q for %q contradicts %q, want %q", c.now, c.old, got, c.want)
		}
	}
}
