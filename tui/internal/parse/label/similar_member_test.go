package label_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/parse/label"
)

// similarMember returns the name of the member of m whom a newcomer resembles, or "".
func similarMember(m *meeting.Meeting, newcomer string) string {
	if u := label.SimilarMember(m, meeting.NamedPerson{ID: "new", Person: meeting.Person{Name: newcomer}}); u != nil {
		return u.Name
	}
	return ""
}

// checkSimilarMembers checks the newcomers who resemble each member of m. Those under "" resemble nobody.
func checkSimilarMembers(t *testing.T, m *meeting.Meeting, newcomers map[string][]string) {
	t.Helper()
	for want, names := range newcomers {
		for _, typed := range names {
			if got := similarMember(m, typed); got != want {
				t.Errorf("%q resembles %q, want %q", typed, got, want)
			}
		}
	}
}

func TestSimilarMember_English(t *testing.T) {
	m := committee(meeting.Britain,
		"Ann Reed", "Daniel Shah", "Jo McDonald", "Sue O'Neill", "Owen Kingsley", "Cllr Dora Winch", "Ivy Stone (IST)")
	checkSimilarMembers(t, m, map[string][]string{
		"Ann Reed":        {"Anne Reed", "Ann Reid", "Ann Ree", "Anne Read", "AnnReed", "Reed"},
		"Daniel Shah":     {"Danial Shah", "Daniel Sahh", "Danial"},
		"Jo McDonald":     {"Jo MacDonald", "Jo Mc Donald"},
		"Sue O'Neill":     {"Sue ONeil", "Sue O Neill"},
		"Cllr Dora Winch": {"Dora Wynch", "Wynch"},
		"Ivy Stone (IST)": {"Ivy Stoen"},
		"": {
			"Al Roy", "Tom Reed", "Ann Lee", "Ann Reedman", "Daniel Fox", "Priya Shah", "Jo Ash", "Don",
			"Sue Lamb", "Neil", "Owen King", "King", "OK", "AR", "Dora Finchley", "Ivy Storey", "Lord Reed",
			"Miss Marple", "Councillor Xu Li", "Isa", "Mary Ann Cole", "Win", "J. Fox", "Stone Mason",
		},
	})
}

func TestSimilarMember_Vietnamese(t *testing.T) {
	m := committee(meeting.Vietnam,
		"Lê Văn Dũng", "Nguyễn Thị Thanh Hương", "Vũ Lan Anh", "Hoàng Quang Minh", "TS. Phạm Thu Hà")
	checkSimilarMembers(t, m, map[string][]string{
		"Lê Văn Dũng":            {"Lê Văn Dung", "Lê Văn Dụng", "Lê Văn Dnũg", "Lê VănDũng"},
		"Nguyễn Thị Thanh Hương": {"Nguyễn Thị Thanh Hường", "Nguyen Thi Thanh Huog"},
		"Vũ Lan Anh":             {"Vũ Lan An", "Võ Lan Anh", "Anh"},
		"TS. Phạm Thu Hà":        {"Phạm Thu Hạ", "TS. Phạm Thu Hạ"},
		"": {
			"Trần Văn Dũng", "Lê Văn Bình", "Lê Dung", "Nguyễn Thị Hương", "Nguyễn Thị Thanh", "Nguyễn Thanh",
			"Vũ An", "An", "Anh Tuấn", "Anh Minh", "Hoa", "Hòa", "Hoàng Minh", "Đỗ Quang Minh", "Phạm Thu Trang",
			"Hà Thu", "Chu Minh", "Bà Rịa", "Chú Ý", "Ông Thị Bích",
		},
	})
}

func TestSimilarMember_SkipsNewcomerAndMarkedMembers(t *testing.T) {
	m := committee(meeting.Britain, "Anne Reed", "Anna Reed", "Ann Reed")
	m.Units[0].ID, m.Units[1].Status = "new", meeting.Present
	checkSimilarMembers(t, m, map[string][]string{"Ann Reed": {"Anne Reed"}})
}
