// Package questions asks the secretary about typed paragraphs that record nothing until she answers: a line
// that disagrees with the attendance, a date below the title, the paragraphs of an address, and the text under
// a concluding heading. It also asks whether members with an interest count in the total for the quorum.
//
// [Open] derives the questions from the record, so they outlast a restart, and lapse if the text is corrected.
// [Before] and its like ask them, and are the only ways past them. A question that must
// quote the secretary waits while the room watches. The stories are in package typing, under story.
package questions

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/text"
)

// Doubts lists the types of question that must be answered before some step, in the order of asking.
type Doubts []meeting.ParagraphDoubt

// The doubts that each step must wait for.
var (
	Attendance = Doubts{meeting.AttendanceDoubt}
	Closing    = Doubts{meeting.AttendanceDoubt, meeting.DateDoubt, meeting.ActionDoubt} // also before any export
	Notice     = Doubts{meeting.NoticeDoubt}                                             // before that is exported
	Signing    = slices.Concat(Closing, Notice)                                          // also before a handover
)

// A Paragraph is typed text that a question is about.
type Paragraph struct {
	Section  meeting.SectionID
	Key      meeting.EntryKey // empty if the paragraph is only a part of its entry
	Text     string
	Label    string // the line above that labels it, if it is a list item
	IsChosen bool   // by an earlier answer
}

// Quoted returns the plain text of p between quotation marks.
func (p Paragraph) Quoted() string { return "“" + text.PlainTextOnOneLine(p.Text) + "”" }

func (p Paragraph) digest() string { return meeting.ParagraphDigest(p.Section, p.Text) }

// A Question is a doubt about one or more paragraphs.
type Question struct {
	Doubt      meeting.ParagraphDoubt
	Paragraphs []Paragraph
}

// Wording returns the words in which q is asked.
func (q Question) Wording() text.ParagraphQuestion {
	return map[meeting.ParagraphDoubt]text.ParagraphQuestion{
		meeting.AttendanceDoubt: text.AttendanceQuestion, meeting.DateDoubt: text.DateQuestion,
		meeting.ActionDoubt: text.ActionQuestion, meeting.NoticeDoubt: text.NoticeQuestion,
	}[q.Doubt]
}

// Open returns the questions of m about the given doubts that have no answer. Once the minutes are signed,
// only one about the notice can be open.
func Open(m *meeting.Meeting, doubts Doubts) (open []Question) {
	for _, d := range doubts {
		if d != meeting.NoticeDoubt && !m.Signing.IsZero() {
			continue
		}

		answers := m.Answers(d)
		isAnswered := func(p Paragraph) bool {
			isYes, hasAnswer := answers[p.digest()]
			return hasAnswer && (d != meeting.ActionDoubt || !isYes) // a paragraph that became an action has gone
		}
		for _, group := range doubtfulParagraphs(m, d) {
			if left := slices.DeleteFunc(group, isAnswered); len(left) > 0 {
				open = append(open, Question{d, left})
			}
		}
	}
	return open
}

// doubtfulParagraphs returns the paragraphs of m to which d applies, in the groups that are asked together.
func doubtfulParagraphs(m *meeting.Meeting, d meeting.ParagraphDoubt) (groups [][]Paragraph) {
	switch d {
	case meeting.AttendanceDoubt:
		for _, section := range Sections(m) {
			groups = append(groups, doubtfulRolls(m, section)...)
		}
	case meeting.DateDoubt:
		for _, line := range label.DoubtfulDates(m) {
			groups = append(groups, []Paragraph{{Section: meeting.HeadSection, Text: line}})
		}
	case meeting.ActionDoubt:
		groups = append(groups, paragraphsOfAddresses(m))
	case meeting.NoticeDoubt:
		groups = append(groups, proposedRemarks(m))
	}
	return groups
}

// Sections returns the sections of the minutes of m in which a line can have a label, in order.
func Sections(m *meeting.Meeting) []meeting.SectionID {
	sections := []meeting.SectionID{meeting.HeadSection}
	for _, it := range m.Items {
		sections = append(sections, meeting.ItemSection(it.ID))
	}
	return append(sections, meeting.OtherSection, meeting.EndSection)
}

// paragraphsOfAddresses returns the paragraphs that were typed during an address, and are not actions.
func paragraphsOfAddresses(m *meeting.Meeting) (paragraphs []Paragraph) {
	for _, section := range Sections(m) {
		for _, t := range m.TypedTextsInSection(section) {
			if m.IsPartOfAddress(t.Key) {
				paragraphs = append(paragraphs, Paragraph{Section: section, Key: t.Key, Text: t.Lines[0]})
			}
		}
	}
	return paragraphs
}

// proposedRemarks returns the paragraphs that a heading proposes for the notice of conclusions.
func proposedRemarks(m *meeting.Meeting) (paragraphs []Paragraph) {
	answers := m.Answers(meeting.NoticeDoubt)
	for _, r := range minutes.ProposedRemarks(m) {
		p := Paragraph{Section: r.Section, Text: r.Text}
		p.IsChosen = answers[p.digest()]
		paragraphs = append(paragraphs, p)
	}
	return paragraphs
}

// answer returns the event payload that says yes to the paragraph i of q if chosen[i] is true, and otherwise no.
func (q Question) answer(chosen []bool) meeting.ParagraphsAnswered {
	b := meeting.ParagraphsAnswered{Doubt: q.Doubt}
	for i, p := range q.Paragraphs {
		if chosen[i] {
			b.Yes = append(b.Yes, p.digest())
		} else {
			b.No = append(b.No, p.digest())
		}
	}
	return b
}
