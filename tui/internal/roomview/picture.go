package roomview

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

// A Picture is the content of the room view, grouped by importance. It is sent
// to browsers as JSON, so it must contain nothing that the audience may not
// see.
type Picture struct {
	State string `json:"state"` // the moment that it shows, such as "guest" or "winner"

	// Banner is the greeting or the occasion at the top of a ceremonial slide.
	Banner string `json:"banner,omitempty"`
	// Label says which stage of a vote the slide shows, so that its names are not taken
	// for the winners. It precedes Heading.
	Label string `json:"label,omitempty"`
	// Overline is a small line above Heading, such as the parent organisation
	// or the report to which a page belongs.
	Overline string `json:"over,omitempty"`
	// Heading says what the main content is about, and appears above it. It may
	// name an award, so it is never smaller than Overline or Details.
	Heading string `json:"about,omitempty"`

	// Lead is a few words in capitals that begin Sentence, on a line of their own.
	Lead string `json:"lead,omitempty"`

	// The main content, drawn largest, is Names, People, Sentence or Points, or Rows
	// if those are empty. Each name stays on one line as long as that is legible.
	Names    []string `json:"names,omitempty"`
	People   []Row    `json:"people,omitempty"` // centred in one size, each below the role in its Mark
	Sentence string   `json:"words,omitempty"`
	Points   []Point  `json:"points,omitempty"` // a page of text, aligned left; Heading is its title
	Rows     []Row    `json:"rows,omitempty"`

	// Page places Points in a longer text, whose pages the secretary turns. It
	// is zero if the text has one page.
	Page PageNumber `json:"page,omitzero"`
	// allPages holds every page of that text, so that block letters can give them one size.
	allPages []textPage

	// allWinners holds the winners who are announced one at a time, so that they get one size.
	allWinners []string
	// personalNames holds the names of people on the slide, which must not break across lines.
	personalNames []string
	// subject is the name of the election or award with which Heading may end.
	subject string
	// support shows the votes in favour of a motion that is being counted in public.
	support widget.Bar

	Facts    []Fact `json:"facts,omitempty"`    // beside a list
	Footnote string `json:"footnote,omitempty"` // the source of the content; it replaces Footer.Meeting

	Details []string `json:"then,omitempty"`  // lines below the main content
	Clock   string   `json:"clock,omitempty"` // the last line, which changes while the rest stays
	Tone    Tone     `json:"tone,omitempty"`
	Footer  Footer   `json:"foot"`

	// IsBackdrop is true for a slide that stands behind a ceremony. It names the
	// organisation in place of a banner.
	IsBackdrop bool `json:"backdrop,omitempty"`

	Colours theme.Name `json:"-"` // the theme in a terminal; empty for the terminal's own

	// FirstRow is the index of the row whose page is shown first, if Rows need several pages.
	FirstRow int `json:"-"`
}

// A Row is one entry of a list in a Picture.
type Row struct {
	Mark  string     `json:"mark,omitempty"` // before the name: "3", "✓" or "="
	Name  string     `json:"name"`
	Value string     `json:"value,omitempty"` // after the name: votes or points
	Note  string     `json:"note,omitempty"`  // below the name, and smaller: an office or an owner
	Tone  Tone       `json:"tone,omitempty"`
	Bar   widget.Bar `json:"bar,omitzero"`

	Honorific string `json:"-"`               // the start of a person's Name
	Share     string `json:"share,omitempty"` // a winner's Value as a percentage
	Round     string `json:"round,omitempty"` // the later round in which a winner won

	// Widest is as wide as Value can become during a count. Displays keep that
	// width free, so that nothing moves when a total gains a digit.
	Widest string `json:"widest,omitempty"`
}

// A Fact is a card beside a list, such as the number of seats.
type Fact struct {
	Label  string   `json:"label"`
	Figure string   `json:"figure,omitempty"` // drawn large
	Lines  []string `json:"lines,omitempty"`
}

// A Point is a paragraph, list item or table row on a page of text. A page has
// at most eight lines of 60 characters, and is always drawn whole.
type Point struct {
	Mark  string `json:"mark,omitempty"` // hangs before the text: "•", "2." or "a)"; empty for a paragraph
	Text  string `json:"text"`
	Level int    `json:"level,omitempty"` // how far the point is indented, from 0 to 2

	IsHeading bool `json:"heading,omitempty"` // it heads a table, or one of several sections on the page

	Cells []Cell `json:"cells,omitempty"` // the row of a table, which is drawn instead of Text
}

// A Cell is a part of a table row.
type Cell struct {
	Text     string  `json:"text"`             // with the line breaks that its column needs
	Share    float64 `json:"share"`            // of the page's width
	IsNumber bool    `json:"number,omitempty"` // its column is aligned right
}

func (p Point) tone() Tone {
	if p.IsHeading {
		return Honour
	}
	return ""
}

// A PageNumber is the position of a page in a text, counted from 1.
type PageNumber struct {
	Number int `json:"number"`
	Of     int `json:"of"`
}

// A Tone selects a colour. It only reinforces what a word or symbol already
// shows.
type Tone string

// The tones.
const (
	Honour Tone = "honour"
	Good   Tone = "good"
	Urgent Tone = "urgent" // the first detail line appears in a box
	Faint  Tone = "faint"
)

// A Footer is the small bottom line of a Picture.
type Footer struct {
	Meeting     string `json:"meeting,omitempty"` // who is meeting; empty on a backdrop
	Notice      string `json:"notice,omitempty"`  // rehearsal or sample-data warning; always shown
	ShortNotice string `json:"-"`                 // replaces Notice in a narrow window
	Time        string `json:"hour,omitempty"`
	CoveredHint string `json:"-"` // on the secretary's terminal, the key that ends the title slide
}

// String returns the text of p from top to bottom, one element per line,
// without the footer.
func (p Picture) String() string {
	p = p.inLines()
	lines := append(append([]string{p.Overline, p.Heading, p.Lead}, p.Names...), p.Sentence)
	for _, person := range p.People {
		lines = append(lines, person.Mark, person.Name, person.Note)
	}
	for _, point := range p.Points {
		lines = append(lines, strings.Join(nonBlank(point.Mark, point.Text), " "))
	}
	for _, r := range p.Rows {
		lines = append(lines, strings.Join(nonBlank(r.Mark, r.Name, r.Value, r.Note), " "))
	}
	return withPlainSpaces(strings.Join(nonBlank(append(append(lines, p.Details...), p.Clock)...), "\n"))
}

// title returns the label and the heading of p as one line.
func (p Picture) title() string { return strings.Join(nonBlank(p.Label, p.Heading), ": ") }

// figures returns the value of r with its share and round.
func (r Row) figures() string {
	return strings.Join(nonBlank(strings.Join(nonBlank(r.Value, r.Share), figureSeparator), r.Round), " ")
}

// withFactsAsDetails returns p with a line of details in place of each fact.
func (p Picture) withFactsAsDetails() Picture {
	var lines []string
	for _, fact := range p.Facts {
		if fact.Figure == "" {
			fact.Label += ":"
		}
		lines = append(lines, strings.Join(nonBlank(fact.Label, fact.Figure, strings.Join(fact.Lines, ", ")), " "))
	}
	p.Facts, p.Details = nil, append(lines, p.Details...)
	return p
}

// inLines returns p for a display that has only lines of text: without a banner, label, facts or
// footnote, whose words join the other fields.
func (p Picture) inLines() Picture {
	p = p.withFactsAsDetails()
	p.Overline, p.Heading = cmp.Or(p.Banner, p.Overline), p.title()
	p.Details, p.Rows = nonBlank(append(p.Details, p.Footnote)...), slices.Clone(p.Rows)
	p.Banner, p.Label, p.Footnote = "", "", ""
	for i, r := range p.Rows {
		p.Rows[i].Value, p.Rows[i].Share, p.Rows[i].Round = r.figures(), "", ""
	}
	return p
}

// series returns the slides whose main text has one size with that of p: the pages of its
// text, or the winners of its vote. It returns nil if p stands alone.
func (p Picture) series() (slides []Picture) {
	for _, page := range p.allPages {
		if len(page.points) > 0 && len(p.Points) > 0 {
			slides = append(slides, page.picture(p.State))
		}
	}
	var revealed []Row
	for _, name := range p.allWinners {
		p.Names, p.Rows = []string{name}, revealed
		slides = append(slides, p)
		revealed = append(revealed, Row{Mark: "✓", Name: name})
	}
	return slides
}

// withCrowdAsList returns p with its names or people as rows, if they are too many
// to be centred.
func (p Picture) withCrowdAsList() Picture {
	const maxNames, maxPeople = 8, 3
	if len(p.Names) > maxNames || len(p.People) > maxPeople {
		return p.asList()
	}
	return p
}

// asList returns p with its names and people as rows.
func (p Picture) asList() Picture {
	var rows []Row
	for _, name := range p.Names {
		rows = append(rows, Row{Mark: "✓", Name: name, Tone: p.Tone})
	}
	for _, person := range p.People {
		note := strings.Join(nonBlank(person.Mark, person.Note), " · ")
		rows = append(rows, Row{Name: person.Name, Note: note, Tone: p.Tone})
	}
	p.Names, p.People, p.Rows = nil, nil, append(rows, p.Rows...)
	return p
}

// isList reports whether Rows is the main content of p.
func (p Picture) isList() bool {
	return len(p.Points)+len(p.Names)+len(p.People) == 0 && p.Sentence == ""
}

// nonBlank returns lines without those that are empty or only white space. It
// may modify its argument.
func nonBlank(lines ...string) []string {
	return slices.DeleteFunc(lines, func(l string) bool { return strings.TrimSpace(l) == "" })
}

// noBreak is the no-break space. The terminal and the web page both avoid
// breaking a line at it, so they wrap text alike.
const noBreak = "\u00a0"

// compoundWords lists two-syllable Vietnamese words that are common in meetings
// and must not be split across lines.
const compoundWords = "hội nghị|hội đồng|đại hội|đơn vị|thi đua|khen thưởng|công tác|tổng kết|sơ kết|giao ước|ký kết|" +
	"chương trình|báo cáo|phương hướng|nhiệm vụ|thông qua|bỏ phiếu|kiểm phiếu|biểu quyết|biên bản|phong trào|" +
	"thảo luận|tham luận|phát biểu|chỉ đạo|công bố|kết quả|giới thiệu|đại biểu|chủ trì|thư ký|tổ chức|điểm danh|" +
	"đề cử|danh sách|quy chế|kế hoạch|bế mạc|khai mạc|thành viên|đề nghị|cờ thi đua|bằng khen|giấy khen|" +
	"danh hiệu|kết luận|bộ trưởng|đại diện|văn phòng|phó trưởng cụm|trưởng cụm"

// numberWords lists the words that belong to the number before them, as in "2 triệu đồng".
var numberWords = []string{"nghìn", "ngàn", "triệu", "tỷ", "tỉ", "đồng", "thousand", "million", "billion"}

// compoundPairs holds each pair of neighbouring syllables in compoundWords.
var compoundPairs = sync.OnceValue(func() map[[2]string]bool {
	pairs := map[[2]string]bool{}
	for word := range strings.SplitSeq(compoundWords, "|") {
		for syllables := strings.Fields(word); len(syllables) > 1; syllables = syllables[1:] {
			pairs[[2]string(syllables)] = true
		}
	}
	return pairs
})

// preventBadBreaks puts no-break spaces inside compound words and amounts, and before
// numbers and dashes.
func preventBadBreaks(s string) string {
	var out strings.Builder
	previous, inAmount := "", false
	for i, word := range strings.Split(s, " ") {
		lower := strings.ToLower(word)
		syllable := strings.TrimRightFunc(lower, unicode.IsPunct)
		first, _ := utf8.DecodeRuneInString(word)
		last, _ := utf8.DecodeLastRuneInString(previous)
		followsNumber := unicode.IsDigit(last) || (inAmount && unicode.IsLetter(last))
		inAmount = followsNumber && slices.Contains(numberWords, syllable)
		switch {
		case i == 0:
		case inAmount, strings.ContainsRune("-–—·", first), unicode.IsDigit(first) && last != ',' && last != '·',
			compoundPairs()[[2]string{strings.TrimLeftFunc(previous, unicode.IsPunct), syllable}]:
			out.WriteString(noBreak)
		default:
			out.WriteByte(' ')
		}
		out.WriteString(word)
		previous = lower
	}
	return out.String()
}

// keepPartsWhole inserts no-break spaces into a postal address, so that it
// wraps at commas and not within a name such as Hà Nội. A part that might not
// fit on a line can still break.
func keepPartsWhole(address string) string {
	const maxWidth = 24
	parts := strings.Split(address, ", ")
	for i, part := range parts {
		if widget.Width(part) <= maxWidth {
			parts[i] = withNoBreakSpaces(part)
		}
	}
	return strings.Join(parts, ", ")
}

// withNoBreakSpaces replaces every space in name with a no-break space, to keep
// the name on one line.
func withNoBreakSpaces(name string) string { return strings.ReplaceAll(name, " ", noBreak) }

func withPlainSpaces(s string) string { return strings.ReplaceAll(s, noBreak, " ") }
