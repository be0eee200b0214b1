package roster_test

import "testing"

func TestFind_SkipsRepeatedHeadingOnlyIfNameRepeats(t *testing.T) {
	r := mustFind(t, splitRows("STT;Họ và tên;Nữ;Đảng viên\n1;Trần Văn An;;Đảng viên\n2;Lê Thị Bình;Nữ;Đảng viên\n"+
		"STT;Họ và tên;Nữ;Đảng viên\n3;Vũ Thị Dung;Nữ;")...)

	if len(r.Rows) != 3 || r.Rows[1].Unit != "Lê Thị Bình" || len(r.Left) != 1 || r.Left[0].Line != 4 {
		t.Errorf("the members are %+v, and the skipped lines %+v", r.Rows, r.Left)
	}
}
