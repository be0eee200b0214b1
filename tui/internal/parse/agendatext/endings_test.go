package agendatext_test

import (
	"fmt"
	"testing"
)

func TestAgenda_TitleLosesFinalStop(t *testing.T) {
	wantItems(t, "1. Roof.\n2. Gate (5 min);\n3. A.O.B.\n4. And so on...\n5. Close./.",
		"1.|Roof||0; 2.|Gate||5; 3.|A.O.B.||0; 4.|And so on...||0; 5.|Close||0")
}

func TestEndings_HaveShapeOfSelectedTitleUnlessLikely(t *testing.T) {
	a, _ := parse("1. Sơn (Vụ Mây - Gió).\n2. Cờ (04 đơn vị)\n3. Lợp (mái) (Bà Na (Tổ 1))\n" +
		"4. Kinh tế - xã hội – Ông Bo - Tổ trưởng\n5. Thu - chi\n6. Bế mạc")
	const bracketed = "Sơn|Vụ Mây - Gió|true; Cờ|04 đơn vị|false; Lợp (mái)|Bà Na (Tổ 1)|true; "
	const dashed = "Kinh tế - xã hội|Ông Bo - Tổ trưởng|true; "

	for line, want := range map[int]string{
		0: bracketed + dashed,
		3: "Sơn|Vụ Mây - Gió|true; Lợp (mái)|Bà Na (Tổ 1)|true; " + dashed + "Thu|chi|false; ",
		5: bracketed + dashed,
	} {
		got := ""
		for _, e := range a.Endings(line) {
			got += fmt.Sprintf("%s|%s|%t; ", e.Title, e.Words, e.IsLikely)
		}
		if got != want {
			t.Errorf("line %d: got %s, want %s", line, got, want)
		}
	}
}
