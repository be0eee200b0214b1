package procedure_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/phrase"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// After the minutes are signed, the letterhead and the phrases can still be
// changed. A change needs a reason and an author, and the form offers no other
// meeting details.
func TestLetterhead_AmendedAfterSigning(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f8", "enter", "f8", "ctrl+y")
	s.Find("phan dau")
	s.Fill(story.Keep, story.Keep, "4") // filling in a blank number is not a correction
	s.Assert(s.M().Info.Number == "4" && len(s.M().FormalCorrections) == 0, "%+v", s.M().FormalCorrections)
	s.Press("ctrl+z")
	s.Find("phan dau")
	s.Want(name.Capitalise(text.LetterheadAmend[lang.Vietnamese]), text.Addressee[lang.Vietnamese])
	s.WantNot(text.NewStart[lang.Vietnamese], text.NewQuorum[lang.Vietnamese])
	s.Fill("BỘ TƯ PHÁP", "CỤM THI ĐUA SỐ 1", "5", "BB-CTĐ1", story.Keep, "", "20/12/2020", "",
		"Hội đồng Thi đua - Khen thưởng", "KT.", "", "", "", "Thư ký")
	s.WantError(meeting.ErrReason) // the reason field now has the focus
	s.Fill("văn thư cấp số")
	s.Assert(s.M().Info.Number == "5" && len(s.M().FormalCorrections) == 1, "%+v", s.M().Info.Letterhead)
	s.WantMinutes("05/BB-CTĐ1") // the blank number is filled in
	s.Find("phan dau")
	s.Fill(story.Keep, story.Keep, "6", story.Keep, story.Keep, story.Keep, story.Keep, story.Keep,
		story.Keep, story.Keep, story.Keep, story.Keep, "văn thư cấp lại", "Thư ký")
	s.WantMinutes("06/BB-CTĐ1", "số biên bản “05” sửa thành “06”", "văn thư cấp lại")
	s.Backend.CustomPhrases = phrase.Set{"minutes.place": "Nơi họp"}
	s.Find("cau chu")
	s.Fill("theo mẫu của cơ quan", "Chánh Văn phòng")
	s.Assert(len(s.M().FormalCorrections) == 3 && s.M().Phrases["minutes.place"] == "Nơi họp", "%+v", s.M().
		FormalCorrections)
	s.WantMinutes("Nơi họp: ")
	s.WantNoEvents(func() {
		s.Find("cau chu")
		s.WantError(meeting.ErrNoChange)
	})
}

// The command first creates the phrases file. Later it loads the file, or
// reports what is wrong with it.
func TestPhrases_CreatedThenLoadedFromFile(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("cau chu")
	s.Want("nhà/phrases.toml", "Sửa tệp ấy")
	s.Press("enter")
	s.Assert(len(s.Backend.Opened) == 1 && s.Backend.Opened[0] == "nhà", "opened %v", s.Backend.Opened)

	s.Backend.PhrasesErr = &phrase.Error{
		Kind: phrase.ErrPlaceholder, Key: "minutes.ended", What: "giờ", Has: []string{"thời gian"},
	}
	s.Find("cau chu")
	s.Want("Câu “minutes.ended” không có chỗ điền {giờ}. Có thể dùng: {thời gian}.")
	s.Press("esc")

	s.Backend.CustomPhrases, s.Backend.PhrasesErr = phrase.Set{"minutes.place": "Nơi họp"}, nil
	s.Find("cau chu")
	s.Want("Đã nạp 1 câu")
	s.Show(ui.MinutesScreen)
	s.Want("Nơi họp: ")
	s.Find("cau chu")
	s.Want("Không có gì thay đổi")
	s.Press("ctrl+z")
	s.Want("Địa điểm: ")
}
