package roster

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// Aside is why a column that may hold points or names is not taken.
type Aside string

// The reasons.
const (
	Unknown  Aside = "unknown"  // its heading is not known
	Untitled Aside = "untitled" // it has none
	Twice    Aside = "twice"    // another column says the same, or has it among its points; or the meeting has
	Earlier  Aside = "earlier"  // they are of another year than those in another column
	Unlike   Aside = "unlike"   // the meeting does not add or take off as the heading says
)

var asideWords = map[Aside]lang.Text{
	Unknown:  {"chưa biết cột này là gì", "it is not known what this is"},
	Untitled: {"cột chưa có tên: ghi tên cột", "the column has no heading: write one"},
	Twice:    {"cột khác, hoặc hội nghị, đã có điều này", "another column, or the meeting, has this already"},
	Earlier:  {"điểm của năm khác", "points of another year"},
	Unlike:   {"hội nghị tính tiêu chí này cộng hay trừ khác với tên cột: sửa loại tiêu chí, hoặc tên cột", "the meeting adds or takes off this criterion otherwise than the heading says: mend the criterion, or the heading"},
}

// Words say why.
func (a Aside) Words() lang.Text { return asideWords[a] }

// LeftColumn is a column that may hold points or names and is not taken.
type LeftColumn struct {
	Column
	Why Aside
}

// leave takes a column out.
func (c *Column) leave(why Aside) { c.Field, c.why = Ignored, why }

func (c Column) isPoints() bool { return c.Criterion != "" }

// isPart reports whether a column is points for one thing of several; isWhole, for nothing in particular; isExtra, whether they
// are a bonus or a penalty.
func (c Column) isPart() bool {
	return c.Field == Score && c.Kind == meeting.Basic && c.Criterion != TotalCriterion
}

func (c Column) isWhole() bool {
	return c.Field == Score && c.Kind == meeting.Basic && c.Criterion == TotalCriterion
}

func (c Column) isExtra() bool { return c.Field == Score && c.Kind != meeting.Basic }

// settle decides between headings that say the same, or parts of it. The rows have no say in it.
func settle(columns []Column) {
	onlyUnit(columns)
	onlyOnce(columns)
	totalled(columns)
}

// included are the words for a bonus or a penalty that is in the points already.
var included = lazy.Regexp(`đã (?:được )?(?:cộng|trừ|tính|gồm|bao gồm)|(?:^|[^t] |[(])incl`)

// onlyOnce leaves out points that are those of an earlier year, or would count twice.
func onlyOnce(columns []Column) {
	has := func(is func(Column) bool) bool { return slices.ContainsFunc(columns, is) }
	for i := range columns {
		c := &columns[i]
		same := func(o Column) bool { return o.isPoints() && !o.said && name.Equal(o.Title, c.Title) }
		switch {
		case !c.isPoints(), c.said:
		case c.year() != "" && has(c.isBefore):
			c.leave(Earlier)
		case c.Field == Sum && has(func(o Column) bool { return o.isPart() && o.Criterion == c.Criterion }): // "Phong trào" above "Cộng"
			c.Field = Ignored
		case slices.ContainsFunc(columns[:i], same), c.isExtra() && has(func(o Column) bool {
			return (o.At == c.At || o.isPart() || o.isWhole()) && included().MatchString(name.Fold(o.Title))
		}), c.isPart() && has(func(o Column) bool { return o.isPart() && strings.HasPrefix(o.Criterion, c.Criterion+".") }), // "Tiêu chí 1.1"
			c.Field == Sum && c.Criterion != TotalCriterion:
			c.leave(Twice)
		}
	}
}

// isBefore reports whether other points are of a later year, or of none and those that hold: "Điểm năm 2025" beside "Điểm thẩm định".
func (c Column) isBefore(o Column) bool {
	later := o.isPoints() && o.year() > c.year() && (!c.isPart() || o.Criterion == c.Criterion) // "Chỉ thị năm 2016"
	return later || o.year() == "" && c.isWhole() && o.isWhole() && c.Stage != meeting.SelfScored && o.Stage != meeting.SelfScored
}

// year is the last one in the heading.
func (c Column) year() string {
	return slices.Max(append([]string{""}, year().FindAllString(c.Title, -1)...))
}

// totalled tells points from their totals. A total holds where there is nothing that it adds up, or only what the members gave
// themselves; else it is compared.
func totalled(columns []Column) {
	has := func(is func(Column) bool) bool { return slices.ContainsFunc(columns, is) }
	isTotal := func(c Column) bool { return c.Field == Sum || c.Field == final }
	for i := range columns {
		before := func(is func(Column) bool) bool { return slices.ContainsFunc(columns[:i], is) }
		switch c := &columns[i]; {
		case c.Field == average && has(isTotal):
			c.Field = Ignored
		case c.Field == average:
			c.Field = Score
		case c.isWhole() && c.Stage == "" && !c.said && before(Column.isWhole) && before(Column.isExtra): // "Thẩm định", "Điểm trừ", "Điểm đạt"
			c.Field = Sum
		}
	}
	said := has(func(c Column) bool { return c.said && c.isWhole() && c.Stage == meeting.CrossChecked })
	parts, extras, whole := has(Column.isPart) && !said, has(Column.isExtra), has(Column.isWhole)
	checked := has(func(c Column) bool { return c.isWhole() && c.Stage != meeting.SelfScored })
	self := has(func(c Column) bool { return c.Field == Score && c.Stage == meeting.SelfScored })
	holds := has(isTotal) && !parts && !checked && (!whole || !extras)
	for i := range columns {
		switch c := &columns[i]; {
		case c.Field == Sum && holds, c.Field == final && (holds || !parts && !extras):
			c.said = c.said || c.Field == final
			c.Field = Score
		case c.Field == final, parts && c.isWhole(): // "Điểm" beside "Tiêu chí I"
			c.Field = Sum
		case holds && c.isExtra(), said && c.isPart(), c.Field == Sum && c.Stage == meeting.SelfScored && !self:
			c.leave(Twice)
		}
	}
}

// onlyUnit leaves one column to each thing that a unit has one of, the first; a name may stand in several parts. Where none
// is the unit's, people are members themselves, unless what stands before them is not known.
func onlyUnit(columns []Column) {
	if !slices.ContainsFunc(columns, func(c Column) bool { return c.Field == Unit }) {
		people := false
		for i, c := range columns {
			if !c.known && isWord(c.Title) {
				break
			}
			if c.person || c.group && !people {
				columns[i].Field, people = Unit, true
			}
			if c.group {
				break
			}
		}
	}
	called := func(title string) func(Column) bool { return func(c Column) bool { return name.Equal(c.Title, title) } }
	if at := slices.IndexFunc(columns, called("name")); at >= 0 && slices.ContainsFunc(columns, called("surname")) {
		columns[at].part = 1
	}
	title := slices.IndexFunc(columns, func(c Column) bool {
		return c.Field == Office && !c.said && called("title")(c)
	})
	other := func(c Column) bool { return c.Field == Office && c.part == 0 && c.At != columns[title].At }
	if title >= 0 && slices.ContainsFunc(columns, other) {
		columns[title].Field = Honorific // "Sir", beside "Job title"
	}
	first := map[Field]int{}
	for i, c := range columns {
		if at, taken := first[c.Field]; !taken || c.said && !columns[at].said {
			first[c.Field] = i
		}
	}
	for i := range columns {
		c, of := &columns[i], columns[first[columns[i].Field]]
		switch {
		case of.At == c.At, c.Field == Entered, c.part > 0 && of.part > 0, c.part != of.part && c.Field == Office,
			c.Field == Representative && c.Title == of.Title && columns[i-1].Title == c.Title:
		case c.Field == Unit, c.Field == Representative:
			c.leave(Twice)
		case !c.isPoints():
			c.Field = Ignored
		}
	}
}
