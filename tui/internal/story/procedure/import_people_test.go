package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story/storytest"
)

func TestListPreview_AsksAboutProbationers(t *testing.T) {
	const voters = "\nLê Thị Na\tBí thư\t\nVũ Văn Bo\tGiáo viên\t\n"
	for _, list := range []string{
		"Họ và tên\tChức vụ\tGhi chú" + voters + "Tạ Văn Quý\tĐảng viên dự bị\t\nĐỗ Thị Xuyến\tKế toán\tDự bị",
		"Họ và tên\tChức vụ\tDự bị" + voters + "Tạ Văn Quý\tGiáo viên\tX\nĐỗ Thị Xuyến\tKế toán\tx",
		"Lê Thị Na\nVũ Văn Bo\nTạ Văn Quý (dự bị)\nĐỗ Thị Xuyến, Giáo viên, đảng viên dự bị",
	} {
		s := submitFirstList(t, lang.Vietnamese, "chi-bo", list)
		s.WantNoEvents(func() { s.Press("f4", "f4", "f4").Want("Dự bị: Nhóm này") })
		s.ChooseRow("Không")
		wantVoters(s.Press("f4"), "Lê Thị Na", "Vũ Văn Bo")
	}
}

func TestListPreview_AsksOnceAboutEachKindOfNonVoter(t *testing.T) {
	s := submitFirstList(t, lang.English, "board", "Ada Reed", "Ben Holt (probationary)", "Cy Marsh, Observer")
	s.Press("f4").Want("Probationary: Are these members with a vote?")
	s.ChooseRow("Yes")
	s.Want("Observer: Are these members with a vote?")
	s.ChooseRow("No")
	wantVoters(s.Press("f4"), "Ada Reed", "Ben Holt")
}

func TestPastedList_KeepsNamesakesWithoutPrintingAddresses(t *testing.T) {
	s := submitFirstList(t, lang.Vietnamese, "hoi-dong", "Họ và tên\tĐịa chỉ",
		"Lê Văn Mít\t12 Cầu Tre", "Võ Thị Na\t8 Bến Đò", "Lê Văn Mít\t40 Gò Me")
	wantVoters(s.Press("f4", "f4"), "Lê Văn Mít (1)", "Võ Thị Na", "Lê Văn Mít (2)")
	storytest.WantNotInMinutes(s, "Cầu Tre", "Gò Me")
}

func TestPastedList_ReadsOfficeInBracketsLikeOneAfterComma(t *testing.T) {
	for l, list := range map[lang.Lang]string{
		lang.English:    "Ada Reed (chair)\nBen Holt (Hon. Secretary)\nCy Marsh (Vice-Chair)\nDi Frost",
		lang.Vietnamese: "Lê Thị Na (Chủ tịch)\nVũ Văn Bo (Phó Chủ tịch)\nHà Thị Cúc (thư ký)\nTạ Văn Quý",
	} {
		describe := func(list string) []string {
			m := submitFirstList(t, l, lang.Text{"dai-hoi", "board"}[l], list).M()
			var labels []string
			for _, u := range m.Units {
				labels = append(labels, u.Name+"|"+u.Representative.Office)
			}
			for _, o := range m.With(meeting.Chair, meeting.Secretary) {
				labels = append(labels, o.Person.Name)
			}
			return labels
		}

		got, want := describe(list), describe(strings.NewReplacer(" (", ", ", ")", "").Replace(list))
		if len(want) != 6 || !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestListPreview_ShowsOnlyPastedRowsAndDoubts(t *testing.T) {
	s := submitFirstList(t, lang.English, "board", "Ada Reed", "Ben Holt", "Ed Lake, General Manager")
	s.WantRow("Ada Reed", " 1 ")
	s.Want("3 of 3 can vote")
	s.WantNot("Columns:", "Name ", "self-score", "Shift+")
}

func TestPastedList_ReadsLeadersAsRepresentatives(t *testing.T) {
	for _, heading := range []string{"Lãnh đạo dự họp", "LÃNH ĐẠO THAM DỰ", "Người được cử đi họp"} {
		s := submitFirstList(t, lang.Vietnamese, "year-end",
			"Đơn vị\t"+heading+"\tChức vụ", "Sở Mây\tLê Văn Mít\tGiám đốc", "Sở Gió\tVũ Thị Na\tPhó Giám đốc")
		storytest.WantText(t, storytest.PlainText(paper.KindNamed("signin").Build(s.M())[0]), "Vũ Thị Na")
	}
}
