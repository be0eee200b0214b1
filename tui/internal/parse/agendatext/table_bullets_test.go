package agendatext_test

import (
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// namesByLevel returns the names of the items in a table with the given rows, each after a ">" for every
// level above it.
func namesByLevel(t rapid.TB, rows ...string) string {
	t.Helper()
	a, err := parse("| " + strings.Join(rows, " |\n| ") + " |")
	if err != nil {
		t.Fatalf("%q: %v", rows, err)
	}

	var names []string
	for _, it := range a.Items {
		names = append(names, strings.Repeat(">", it.Level-1)+it.Name)
	}
	return strings.Join(names, "; ")
}

func TestTable_TimeOutranksBullet(t *testing.T) {
	const header, rest = "Thời gian | Nội dung", "15h00 - 15h15 | Giải lao"
	for _, c := range []struct {
		name, want string
		rows       []string
	}{
		{"after a break", "Giải lao; Tham luận; Ký kết", []string{header, rest, "15h15 - 16h00 | - Tham luận<br>- Ký kết"}},
		{"no header", "Giải lao; Tham luận; Ký kết", []string{rest, "15h15 - 16h00 | - Tham luận<br>- Ký kết"}},
		{"after a gap", "Giải lao; Tham luận", []string{header, rest, "15h30 - 16h00 | • Tham luận"}},
		{"label and value", "Giải lao; Bầu cử", []string{header, rest, "15h15 - 16h00 | - Bầu cử<br>- Hình thức: phiếu kín"}},
		{"after a colon", "Giải lao; Tham luận", []string{header, rest, "15h15 - 16h00 | - Tham luận:<br>- Vụ Gió"}},
		{"another bullet", "Giải lao; Tham luận; Ký kết", []string{
			header, rest, "15h15 - 16h00 | - Tham luận<br>+ Vụ Gió<br>- Ký kết",
		}},
		{"within a period", "Tham luận; >Vụ Gió; >Vụ Mưa; Bế mạc", []string{
			header, "8h00 - 9h00 | Tham luận", "8h00 - 8h30 | - Vụ Gió", "8h30 - 9h00 | - Vụ Mưa",
			"9h00 - 9h10 | - Bế mạc",
		}},
		{"heading without an end", "Khai mạc; Tham luận; >Vụ Gió; >Vụ Mưa; Bế mạc", []string{
			header, "8h00 | Khai mạc", "8h15 | Tham luận", "8h15 | - Vụ Gió", "8h25 | - Vụ Mưa", "9h00 | Bế mạc",
		}},
		{"numbered", "Tham luận; >Vụ Gió; Bế mạc", []string{
			"STT | " + header, "1 | 8h00 - 8h10 | Tham luận", " | 8h10 - 8h30 | - Vụ Gió", "2 | 8h30 - 8h40 | Bế mạc",
		}},
		{"English", "Tea; Budget; Roof", []string{"Time | Item", "19:00 - 19:15 | Tea", "19:15 - 20:00 | • Budget<br>• Roof"}},
	} {
		if got := namesByLevel(t, c.rows...); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestTable_BulletsChangeNoLevelAmongConsecutivePeriods(t *testing.T) {
	titles := rapid.SampledFrom([]string{"Báo cáo của Cụm", "Giải lao", "Thảo luận", "Ký kết giao ước", "Sơn lại cổng"})
	bullets := rapid.SampledFrom([]string{"", "- ", "+ ", "• ", "❖ "})
	rapid.Check(t, func(t *rapid.T) {
		plain, bulleted, start := []string{"Thời gian | Nội dung"}, []string{"Thời gian | Nội dung"}, 8*60
		for _, title := range rapid.SliceOfN(titles, 2, 9).Draw(t, "titles") {
			end := start + rapid.IntRange(5, 60).Draw(t, "minutes")
			period := fmt.Sprintf("%dh%02d - %dh%02d | ", start/60, start%60, end/60, end%60)
			plain, bulleted = append(plain, period+title), append(bulleted, period+bullets.Draw(t, "bullet")+title)
			start = end
		}

		if got, want := namesByLevel(t, bulleted...), namesByLevel(t, plain...); got != want {
			t.Fatalf("%q: got %s, want %s", bulleted, got, want)
		}
	})
}
