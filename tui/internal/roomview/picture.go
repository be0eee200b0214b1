// Package roomview is what the hall sees. A Scene names what it looks at; Describe tells that as a Picture, in which the largest is what the
// chair says aloud at that moment; terminal (Draw) and browser are drawn from the Picture alone. Notes, drafts, sealed totals and overtime
// are never in one.
package roomview

import (
	"slices"
	"strings"

	"thuky/meeting/lazy"
	"thuky/tui/internal/widget"
)

// Picture is what the hall is told now, by weight. Whoever reads it learns no more than the hall.
type Picture struct {
	State string   `json:"state"`           // "guest", "winner": the page's class
	About string   `json:"about,omitempty"` // above: what this belongs to
	Names []string `json:"names,omitempty"` // largest: each in one line while that can be read
	Words string   `json:"words,omitempty"` // largest, where it is a sentence
	Rows  []Row    `json:"rows,omitempty"`  // a list or a table; largest where there is neither
	Then  []string `json:"then,omitempty"`  // the second line, the third
	Clock string   `json:"clock,omitempty"` // the last line: it changes while the picture stays
	Tone  Tone     `json:"tone,omitempty"`
	Foot  Foot     `json:"foot"`
}

// Row is a name in a list.
type Row struct {
	Mark  string     `json:"mark,omitempty"` // "3", "✓", "="
	Name  string     `json:"name"`
	Value string     `json:"value,omitempty"` // at its end: votes, points, an office
	Tone  Tone       `json:"tone,omitempty"`
	Bar   widget.Bar `json:"bar,omitzero"`
}

// Tone is a colour. It never says anything that no word or sign says.
type Tone string

// The tones.
const (
	Honour Tone = "honour"
	Good   Tone = "good"
	Urgent Tone = "urgent" // the second line stands in a box
	Faint  Tone = "faint"
)

// Foot is small.
type Foot struct {
	Meeting string `json:"meeting,omitempty"` // not under its own title
	Notice  string `json:"notice,omitempty"`  // that nothing here is for the record: it is never left out
	Brief   string `json:"-"`                 // the same in a narrow window
	Hour    string `json:"hour,omitempty"`
	Beneath string `json:"-"` // what waits under the picture, on the secretary's own terminal
}

// String reads a picture from above, a line for each thing, without its foot.
func (p Picture) String() string {
	lines := append(append([]string{p.About}, p.Names...), p.Words)
	for _, r := range p.Rows {
		lines = append(lines, strings.Join(filled(r.Mark, r.Name, r.Value), " "))
	}
	return untied(strings.Join(filled(append(append(lines, p.Then...), p.Clock)...), "\n"))
}

// list reports whether the rows are what is largest.
func (p Picture) list() bool { return len(p.Names) == 0 && p.Words == "" }

// filled are those lines that say anything.
func filled(lines ...string) []string {
	return slices.DeleteFunc(lines, func(l string) bool { return strings.TrimSpace(l) == "" })
}

// No line is parted at a no-break space while it can be elsewhere: so terminal and page part theirs alike.
const noBreak = "\u00a0"

// compounds are Vietnamese words of two syllables that meetings speak of: no typesetter parts them.
const compounds = "hội nghị|hội đồng|đại hội|đơn vị|thi đua|khen thưởng|công tác|tổng kết|sơ kết|giao ước|ký kết|chương trình|báo cáo|" +
	"phương hướng|nhiệm vụ|thông qua|bỏ phiếu|kiểm phiếu|biểu quyết|biên bản|phong trào|thảo luận|tham luận|phát biểu|chỉ đạo|công bố|" +
	"kết quả|giới thiệu|đại biểu|chủ trì|thư ký|tổ chức|điểm danh|đề cử|danh sách|quy chế|kế hoạch|bế mạc|khai mạc|thành viên"

var together = lazy.Regexp(`(?i)[^,·] \d| [-–—·]|` + compounds)

// tied keeps such words together, and figures and dashes with the word before them.
func tied(s string) string { return together().ReplaceAllStringFunc(s, whole) }

// whole keeps the words of a name together within a sentence.
func whole(name string) string { return strings.ReplaceAll(name, " ", noBreak) }

func untied(s string) string { return strings.ReplaceAll(s, noBreak, " ") }
