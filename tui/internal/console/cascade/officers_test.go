package cascade

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/ledger/revise"
)

// renamesMember reports whether the second of names, typed over the first, renames that member. names
// are separated by "|". Any further ones are other members.
func renamesMember(l meeting.Language, names string) bool {
	var m meeting.Meeting
	m.Info.Settings.Persons, m.Info.Locale.Language = true, l
	all := strings.Split(names, "|")
	for _, listed := range append(all[2:], all[0]) {
		u := new(meeting.Unit)
		u.ID, u.Name, u.Status = meeting.ID(listed), listed, meeting.Present
		m.Units = append(m.Units, u)
	}
	return namesSamePerson(&m, revise.NamesOf(&m), revise.Rename{Old: all[0], New: all[1]})
}

func TestNamesSamePerson_RejectsOtherPeople(t *testing.T) {
	for _, names := range []string{
		"Cllr Frost|Cllr Green", "Mrs Smith|Mrs Jones", "Mr Holt|Mr Marsh", "Dr Ann Lee|Dr Joy Lee",
		"Miss Reed|Miss Vance", "Councillor Frost|Councillor Green", "Sir Ivo|Sir Rex", "Lady Quill|Lady Umber",
		"Mayor Pike|Mayor Moss", "Father Tolley|Father Yarrow", "Prof Fern|Prof Thorpe", "Rev. Moss|Rev. Pike",
		"Cllr Ann Frost|Cllr Ann Green", "Mr Frost|Mrs Ann Frost", "J. Frost|J. Green", "Lou Fern|Tom Fern",
		"Lou Fern|Zed Other", "Dan Reed|Danielle Reed", "Mary Ann Holt|Mary Jane Holt", "Lou Fern|Lou Fern Junior",
		"Ora Quill|Ora Green|Ora J. Green", "Ora Quill|Ora Green|Cllr Green", "Ora Quill|Ora Green|O. Green",
		"Ora Quill|Ora Green|Ora Green", "Frost|Ann Frost|Ann J. Frost", "Ora Greene|Ora Green|Ora J. Green",
		"Lou Fern|Lou Fern (acting)", "Lou Fern|Lou Fern and Tom", "Lou Fern|Lou Fern & Tom", "Lou Fern|pp Lou Fern",
		"Lou Fern|Lou Fern, Vice-Chair", "Lou Fern|Lou Fern - Acting", "Lou Fern|Lou and Tom Fern",
		"Lou Fern|Acting Chair Lou Fern", "Lou Fern|Lou Fern/Tom Pike", "Fern|Fern (acting)",
		"Nguyễn Văn Hùng|Trần Văn Hùng", "Nguyễn Văn Hùng|Nguyễn Đức Hùng", "Lê Thị Mận|Lê Thị Đào",
		"Lê Nam|Lê Bình", "Ông Hùng|Ông Bình", "Đ/c Lê Hà|Đ/c Trần Hà", "Hùng|Trần Văn Hưng",
		"Lê Văn Nam|Lê Văn Nam (ký thay)", "Lê Văn Nam|Lê Văn Nam ký thay", "Lê Văn Nam|KT. Lê Văn Nam",
		"Lê Văn Nam|Lê Văn Nam và Hà", "Lê Văn Nam|Lê Văn Nam Anh", "Lê Nam|Lê Văn Nam|Lê Văn Nam",
	} {
		if renamesMember(meeting.Britain, names) || renamesMember(meeting.Vietnam, names) {
			t.Errorf("%s renames the member", names)
		}
	}
}

func TestNamesSamePerson_AcceptsCorrections(t *testing.T) {
	for _, names := range []string{
		"Ora Quill|Ora Finch|Pip Vance", "Ora Quil|Ora Quill", "Thorpe|Ivo Thorpe", "Cllr Frost|Cllr Ann Frost",
		"Lou Fern|Dr Lou Fern", "Lê Nam|Lê Văn Nam", "Hùng|Trần Văn Hùng", "Le Van Nam|Lê Văn Nam",
		"Nguyễn Thị Thu Hàa|Nguyễn Thị Thu Hà|Nguyễn Thị Hà", "Nguyễn Thị Hàa|Nguyễn Thị Hà|Nguyễn Thị Thu Hà",
	} {
		if !renamesMember(meeting.Britain, names) {
			t.Errorf("%s renames nobody", names)
		}
	}
}
