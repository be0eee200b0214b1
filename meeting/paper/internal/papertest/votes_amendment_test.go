package papertest_test

import (
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/paper/votes"
)

func TestDifference(t *testing.T) {
	for _, c := range []struct {
		l                   lang.Lang
		before, after, want string
	}{
		{
			lang.English, "That the Association buy two laptops for up to $2,000.",
			"That the Association buy three laptops for up to $3,000",
			"to replace “two” with “three” and “$2,000” with “$3,000”",
		},
		{
			lang.English, "That the hall be painted", "That the hall be painted white",
			"to insert “white” after “painted”",
		},
		{lang.English, "That the small hall be painted", "That the hall be painted", "to delete “small”"},
		{
			lang.English, "That the hall be painted in May", "That the whole hall be painted in June",
			"to insert “whole” after “the” and replace “May” with “June”",
		},
		{lang.English, "The fee rises", "From May the fee rises", "to replace “The” with “From May the”"},
		{lang.English, "That a fee be paid", "From May that a fee be paid", "to replace “That” with “From May that”"},
		{lang.English, "Fees rise", "The fees of juniors fall", "to replace the text with “The fees of juniors fall”"},
		{lang.English, "That the fee be raised", "That the fee be raised.", ""},
		{
			lang.Vietnamese, "Mua 02 máy tính cho Văn phòng", "Mua 03 máy tính cho Văn phòng Cụm",
			"thay “02 máy tính” bằng “03 máy tính” và “Văn phòng” bằng “Văn phòng Cụm”",
		},
		{lang.Vietnamese, "02 máy tính cho Văn phòng", "Mua 02 máy tính cho Văn phòng", "thêm “Mua” vào đầu"},
		{
			lang.Vietnamese, "Đề nghị tỉnh tặng Bằng khen cho Chi cục Kiểm lâm",
			"Đề nghị tỉnh tặng Bằng khen cho Chi cục Kiểm lâm và Chi cục Thủy lợi",
			"thêm “và Chi cục Thủy lợi” sau “Chi cục Kiểm lâm”",
		},
		{
			lang.Vietnamese, "Hỗ trợ mỗi đoàn viên 500.000 đồng", "Hỗ trợ mỗi đoàn viên 300.000 đồng",
			"thay “500.000 đồng” bằng “300.000 đồng”",
		},
		{
			lang.Vietnamese, "Họp vào thứ Hai tại Hội trường", "Họp vào thứ Ba tại Hội trường",
			"thay “thứ Hai” bằng “thứ Ba”",
		},
		{lang.Vietnamese, "Sửa Điều 5 của Quy chế", "Sửa Điều 6 của Quy chế", "thay “Sửa Điều 5” bằng “Sửa Điều 6”"},
		{
			lang.Vietnamese, "Thống nhất lịch trực Tết", "Thống nhất lịch trực lễ",
			"thay toàn bộ bằng “Thống nhất lịch trực lễ”",
		},
		{
			lang.English, "That the conference be held in Ames on May 14.",
			"That the conference be held in Ames on May 21", "to replace “May 14” with “May 21”",
		},
		{
			lang.English, "That we meet on 14 May in Ames", "That we meet on 21 May in Ames",
			"to replace “14 May” with “21 May”",
		},
		{lang.English, "That Ann Lee be thanked", "That Ann Day be thanked", "to replace “Ann Lee” with “Ann Day”"},
	} {
		if got := votes.Difference(c.l, c.before, c.after); got != c.want {
			t.Errorf("%q, %q:\n%s\nwant %s", c.before, c.after, got, c.want)
		}
	}
}
