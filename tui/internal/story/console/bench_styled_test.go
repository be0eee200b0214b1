package console_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// styledPassage has fifty words, every kind of markup, and two misspelt words.
const styledPassage = `## Báo cáo tài chính
Các đơn vị đã **hoàn thành** nhiệm vụ được giao, *đúng hạn* và không vượt dự toánn.
- Cần sửa **mái nhà** trước mùa mưa
+ Xin ba báo giá nghành xây dựng
> Phải làm ngay
| Khoản | Số tiền |
|---|---|
| Thu | 980 |
| Chi | 740 |
`

// BenchmarkKeyOnStyledPage measures the update and the drawing for a key on a page that
// is full of markup and is checked for spelling. Each iteration presses the key in minutes
// of 1,000 words and of 20,000, so that both see the same load.
func BenchmarkKeyOnStyledPage(b *testing.B) {
	for _, size := range [][2]int{{80, 24}, {160, 45}} {
		b.Run(fmt.Sprintf("%dx%d", size[0], size[1]), func(b *testing.B) {
			pages := []*story.Story{openStyledPage(b, 1_000, size), openStyledPage(b, 20_000, size)}
			times := make([][]time.Duration, len(pages))
			keys := []string{"t", "h", "ử", "space", "up", "down", "end", "ctrl+w"}
			for i := 0; b.Loop(); i++ {
				for n, page := range pages {
					begun := time.Now()
					page.Program.Press(keys[i%len(keys)])
					page.View()
					times[n] = append(times[n], time.Since(begun))
				}
			}
			for n, unit := range []string{"1000-words-ms", "20000-words-ms"} {
				b.ReportMetric(storytest.PercentileMillis(times[n], 50), unit)
			}
		})
	}
}

// openStyledPage returns a story in a window of the given size that types at the end
// of an item with the given number of words.
func openStyledPage(b *testing.B, words int, size [2]int) *story.Story {
	s := story.OpenIn(b, lang.Vietnamese, story.Begun(5, 5))
	s.Resize(size[0], size[1])
	s.Show(ui.AgendaScreen).Press("space")
	s.Paste(strings.Repeat(styledPassage, words/50) + "Hội nghị thảo luận.\nÝ kiến ")
	s.Press("ctrl+s", "space", "space")
	s.Want("Ý kiến")
	return s
}
