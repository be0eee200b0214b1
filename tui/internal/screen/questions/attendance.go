package questions

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// doubtfulRolls returns the lines in the section that would change the attendance, but have not. The items of
// one list are in one group.
func doubtfulRolls(m *meeting.Meeting, section meeting.SectionID) (groups [][]Paragraph) {
	var labelled string // the last line that is no item of a roll
	startsGroup := true
	for _, t := range m.TypedTextsInSection(section) {
		p := Paragraph{Section: section, Key: t.Key, Text: t.Lines[len(t.Lines)-1]}
		if t.Key.Detail().IsAttendance() && label.Detail(p.Text) == "" {
			p.Label = labelled
		} else {
			labelled, startsGroup = p.Text, true
		}

		if !disagreesWithRoll(m, t.Key) {
			continue
		}
		if startsGroup {
			groups, startsGroup = append(groups, nil), false
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], p)
	}
	return groups
}

// disagreesWithRoll reports whether the entry with the given key is a line about attendance that names someone
// in vain. A line under a confidential item never does, because the attendance is public.
func disagreesWithRoll(m *meeting.Meeting, key meeting.EntryKey) bool {
	if !key.Detail().IsAttendance() {
		return false
	}
	lines, stated := m.Wording(key).Lines, m.DetailLine(key)
	isStatedInFull := !stated.IsEmpty() && !stated.More
	if len(lines) == 0 || isStatedInFull || m.OutermostConfidentialItem(m.SectionOf(key).AgendaItemID()) != nil {
		return false
	}
	return unrecordedPeople(m, key, lines[0]) != nil
}

// unrecordedPeople returns the people whose attendance the line with the given key and words would change.
func unrecordedPeople(m *meeting.Meeting, key meeting.EntryKey, words string) []meeting.NamedPerson {
	count := 0
	newID := func() meeting.ID { count++; return meeting.ID("newcomer" + strconv.Itoa(count)) }
	return label.Unrecorded(m, label.ReadDetail(m, key, words, newID))
}

// describeRoll returns a sentence that says how the lines of one list would change the attendance. It
// names nobody, so the room may read it.
func describeRoll(c *ui.Context, lines []Paragraph) string {
	changes := 0
	for _, p := range lines {
		changes += len(unrecordedPeople(c.Meeting, p.Key, p.Text))
	}
	if lines[0].Key.Detail() == meeting.PresentDetail {
		return c.T(text.TypedAsPresent, changes)
	}
	return c.T(text.TypedAsAbsent, changes)
}

// IsDoubtfulRoll reports whether the entry with the given key is a line about attendance that awaits an answer.
func IsDoubtfulRoll(m *meeting.Meeting, key meeting.EntryKey) bool {
	if !m.Signing.IsZero() || !disagreesWithRoll(m, key) {
		return false
	}
	digest := meeting.ParagraphDigest(m.SectionOf(key), m.Wording(key).Lines[0])
	_, isAnswered := m.Answers(meeting.AttendanceDoubt)[digest]
	return !isAnswered
}

// AcceptRoll returns a request that answers yes to the question about the line with the given key, if it is open.
func AcceptRoll(key meeting.EntryKey) ui.WithContext {
	return func(c *ui.Context) request.Request {
		for _, q := range Open(c.Meeting, Attendance) {
			if slices.ContainsFunc(q.Paragraphs, func(p Paragraph) bool { return p.Key == key }) {
				return q.record(c, slices.Repeat([]bool{true}, len(q.Paragraphs)), nil)
			}
		}
		return nil
	}
}

// correctAttendance returns the request that enters the attendance in the lines, and the answer, as of when they
// were typed. Earlier votes thus keep their voters. If a later result would change, it shows the correction first,
// and does not handle then.
func correctAttendance(c *ui.Context, lines []Paragraph, answer meeting.Body, then request.Request) request.Request {
	m, draft := c.Meeting, c.NewCorrection()
	var stated []meeting.DetailLine
	var typed uint64
	for _, p := range lines {
		l := label.ReadDetail(m, p.Key, p.Text, c.NewID)
		l.People = label.Unrecorded(m, l)
		stated, typed = append(stated, l), max(typed, whenTyped(m, p))
	}

	if err := enterAttendance(draft, stated, typed, answer); err != nil {
		return request.Error{Err: err}
	}
	if save, err := c.CheckedCorrection(draft, then); err == nil {
		return save
	}
	return ui.ReviewCorrection{Draft: draft}
}

// enterAttendance adds to draft, before the event numbered typed, the marks of the people in the lines and then
// the answer.
func enterAttendance(draft *revise.Draft, lines []meeting.DetailLine, typed uint64, answer meeting.Body) error {
	draft.GoBeforeEvent(typed)
	past, err := draft.Past()
	if err != nil {
		return err
	}
	if len(past.Rounds) == 0 {
		if past, err = listNewcomers(draft, past, lines, typed); err != nil {
			return err
		}
	}

	for _, l := range lines {
		for _, p := range l.People {
			if past, err = draft.Enter(past, marksFor(past, p, l.Status(p))...); err != nil {
				return err
			}
		}
	}
	_, err = draft.Enter(past, answer)
	return err
}

// listNewcomers makes the people in the lines members from the start, if past lacks them. It returns the
// meeting before the event numbered typed, and leaves the cursor of draft there.
func listNewcomers(
	draft *revise.Draft, past *meeting.Meeting, lines []meeting.DetailLine, typed uint64,
) (*meeting.Meeting, error) {
	var added []meeting.Body
	for _, l := range lines {
		for _, p := range l.People {
			if past.Unit(p.ID) == nil {
				added = append(added, meeting.UnitAdded{NewUnit: newMember(p)})
			}
		}
	}
	if added == nil || past.Check(added[0], draft.Now()) == nil {
		return draft.Enter(past, added...)
	}

	draft.GoBefore(draft.First(revise.Is[meeting.ItemBegun])) // the opening fixed the list
	planned, err := draft.Past()
	if err == nil {
		_, err = draft.Enter(planned, added...)
	}
	if err != nil {
		return nil, err
	}
	draft.GoBeforeEvent(typed)
	return draft.Past()
}

// marksFor returns the event payloads that give p the status in m, with any reason for absence. Someone who is
// no member joins.
func marksFor(m *meeting.Meeting, p meeting.NamedPerson, status meeting.Status) (marks []meeting.Body) {
	switch u, n := m.Unit(p.ID), newMember(p); {
	case u == nil:
		marks = append(marks, meeting.MembershipChanged{
			Unit: n.ID, How: meeting.Joined, Name: n.Name, Representative: n.Representative, Status: status,
		})
	case !u.HasAttendance(status):
		marks = append(marks, meeting.UnitsMarked{Units: []meeting.ID{p.ID}, Status: status})
	}

	if own := m.Participation(p.ID); own.Excuse != p.Excuse {
		own.Excuse = p.Excuse
		people := []meeting.PersonParticipation{{ID: p.ID, Participation: own}}
		marks = append(marks, meeting.ParticipationSet{People: people})
	}
	return marks
}

func newMember(p meeting.NamedPerson) meeting.NewUnit {
	details := meeting.Person{Honorific: p.Person.Honorific, Office: p.Person.Office}
	return meeting.NewUnit{ID: p.ID, Name: p.Person.Name, Representative: details}
}

// whenTyped returns the number of the event that first gave the line p its present words.
func whenTyped(m *meeting.Meeting, p Paragraph) (seq uint64) {
	for _, v := range slices.Backward(m.WordingHistory(p.Key)) {
		if len(v.Lines) == 0 || meeting.FoldParagraph(v.Lines[0]) != meeting.FoldParagraph(p.Text) {
			break
		}
		seq = v.Event.Seq
	}
	return seq
}
