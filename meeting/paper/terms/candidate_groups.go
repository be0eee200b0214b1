package terms

import (
	"cmp"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// A GroupLabel holds the heading, such as "II" and "Managers", under which a
// candidate is listed on a ballot paper that groups its candidates.
//
// It has these fields:
//
//	Numeral string // the group's position, such as "II"
//	Name    string
//	IsFirst bool // the name is the first of its group
type GroupLabel struct {
	Numeral string // the group's position, such as "II"
	Name    string
	IsFirst bool // the name is the first of its group
}

// GroupLabels returns a group label for each candidate on a ballot paper that
// lists its candidates in groups. groups holds the group of each candidate, in
// ballot order.
func GroupLabels(l lang.Speaker, groups []meeting.NomineeGroup) (labels []GroupLabel) {
	position := 0
	for i, g := range groups {
		isFirst := i == 0 || g != groups[i-1]
		if isFirst {
			position++
		}
		heading := cmp.Or(name.Normalize(g.Name), l.T(lang.Text{"Các trường hợp khác", "Others"}))
		labels = append(labels, GroupLabel{prose.RomanNumeral(position), heading, isFirst})
	}
	return labels
}

// WithGroupHeadings returns the table of candidates t with a heading row before
// each group of candidates. groups holds the group of each row; if it is empty,
// t is returned unchanged. The first two columns of t must be the number and
// the name.
//
// The rows keep their numbers, by which the tellers read out a ballot paper.
func (w *Writer) WithGroupHeadings(t document.Table, groups []meeting.NomineeGroup) document.Table {
	if len(groups) == 0 {
		return t
	}
	rows := t.Rows
	t.Rows = nil
	for i, label := range GroupLabels(w, groups) {
		if label.IsFirst {
			heading := make([]string, len(t.Columns))
			heading[0], heading[1] = label.Numeral, label.Name
			t.Headings, t.Rows = append(t.Headings, len(t.Rows)), append(t.Rows, heading)
		}
		t.Rows = append(t.Rows, rows[i])
	}
	return t
}

// CandidateJobTitles returns the job title of each candidate, with "" for one
// who has none. It returns nil if none has a job title.
func CandidateJobTitles(w *prose.Writer, candidates []meeting.Candidate) []string {
	posts := make([]string, len(candidates))
	for i, c := range candidates {
		if office := w.CandidateWithOffice(c).Office; !name.Tells(c.Name, office) {
			posts[i] = name.Normalize(office)
		}
	}
	if cmp.Or(posts...) == "" {
		return nil
	}
	return posts
}
