package console_test

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// TestForms_PrintEveryFieldOrSayTheyDoNot saves different values in every field
// that the menu leads to. If the records differ, so must a document,
// at once or when the meeting has ended. Otherwise the field must say that it is
// not printed. The test finds the fields itself, so it covers a new one too. Without
// -long, it tries only the forms for a motion and a decision.
func TestForms_PrintEveryFieldOrSayTheyDoNot(t *testing.T) {
	t.Parallel()
	states := statesWithForms()
	for _, language := range story.Cases([]meeting.Language{meeting.Vietnam}, meeting.Languages()) {
		t.Run(string(language), func(t *testing.T) {
			t.Parallel()
			printed := map[string]bool{} // of each field whose values reached the record
			for _, bodies := range story.Cases(states[:1], states) {
				bodies = slices.Insert(slices.Clone(bodies), 1,
					meeting.Body(meeting.MinutesStyleSet{Style: meeting.ConciseMinutes, Initial: true}))
				if language != meeting.Vietnam {
					bodies = story.WithSetup(story.InEnglish(t, bodies), func(s *meeting.Setup) {
						s.Info.Locale.Language = language
					})
				}
				tryEveryField(func() *story.Story { return story.OpenIn(t, language.Lang(), bodies) }, printed)
			}
			if len(printed) == 0 || (*story.Long && len(printed) < 50) {
				t.Errorf("only %d fields were recorded", len(printed))
			}
			for _, field := range slices.Sorted(maps.Keys(printed)) {
				if !printed[field] {
					t.Errorf("%s changes no document. Print it, or set its NotPrinted.", field)
				}
			}
		})
	}
}

// statesWithForms returns meetings that together offer every form.
func statesWithForms() [][]meeting.Body {
	motion := func(change func(*meeting.Rule)) meeting.Body {
		rule := story.HandsRule()
		change(rule)
		return meeting.RoundOpened{ID: "m1", Question: "Agreed", Rule: rule}
	}
	shares := meeting.VotesWeighted{Measure: meeting.Shares}
	for i := range 5 {
		shares.Stakes = append(shares.Stakes,
			meeting.MemberStake{Unit: story.MemberID(i + 1), Stake: meeting.Stake(10+i) * meeting.WholeStake})
	}
	// begunAfter returns a running meeting that was prepared with the given events.
	begunAfter := func(prepared ...meeting.Body) []meeting.Body {
		return slices.Clip(slices.Insert(story.Begun(5, 4), 1, prepared...))
	}
	weighted := begunAfter(shares, meeting.QuorumBasisSet{Basis: meeting.WithProxies})
	writtenUp := begunAfter(meeting.EventToMarkEnteredAfterMeeting(story.Conference(5).Info))
	return [][]meeting.Body{
		append(story.SpeakersQueued(), story.Nominated(5, 5, 3)[3:5]...),
		story.WithScores(story.Created(5)),
		story.Counting(5, 5, 3, "aa-", "a-a"),
		append(story.Begun(5, 5), meeting.DecisionMade{ID: "d1", Text: "Agreed"}, meeting.Closed{Draft: true}),
		append(story.Begun(5, 5), meeting.Closed{}),
		append(story.Committee(4), motion(func(*meeting.Rule) {})),
		weighted,
		append(weighted, motion(func(r *meeting.Rule) { r.Weighted = true })),
		writtenUp,
		append(writtenUp, story.Nominated(5, 5, 3)[3:]...),
	}
}

// tryEveryField notes in printed whether each field changes a document, or says that
// it does not. It skips those that are known to. start opens the meeting.
func tryEveryField(start func() *story.Story, printed map[string]bool) {
	const rows = 3
	for command, entry := range start().Press("f2").EnabledCommands() {
		if !seeded.Exhaustive() && !strings.EqualFold(entry.Name, text.DecisionAdd.Label[lang.Vietnamese]) {
			continue
		}
		for row, picker := 0, true; picker && row < rows; row++ {
			var form *dialog.Form
			path, s := storytest.FormPath{Command: command, Row: row}, start()
			form, picker = path.Open(s)
			if form == nil {
				continue
			}
			if fields := storytest.VisibleFields(s, form); *story.Long ||
				slices.ContainsFunc(fields, isOfMotionOrDecision) {
				fieldTrial{start: start, path: path, printed: printed}.tryFields(fields, nil)
			}
		}
	}
}

func isOfMotionOrDecision(f dialog.Field) bool {
	return f.Label == text.MajorityLabel || f.Label == text.DecisionText
}

// A fieldTrial tries the fields of one form.
type fieldTrial struct {
	start   func() *story.Story
	path    storytest.FormPath
	printed map[string]bool
	reveal  []string // the keys that make a choice on which the fields depend
}

// open opens the form, and moves to the field that is the given number of presses of
// Tab from the focus.
func (f fieldTrial) open(tabs int) (*story.Story, *dialog.Form) {
	s := f.start()
	form, _ := f.path.Open(s)
	s.Press(f.reveal...).Press(slices.Repeat([]string{"tab"}, tabs)...)
	return s, form
}

// tryFields tries each of the fields unless it is among known, and then the further
// fields that a choice reveals.
func (f fieldTrial) tryFields(fields, known []dialog.Field) {
	for tabs, field := range fields {
		id := fmt.Sprintf("%q (%s)", field.Label[lang.English], field.Hint)
		isField := func(other dialog.Field) bool { return other.Label == field.Label }
		printed, tried := f.printed[id]
		if printed || slices.ContainsFunc(known, isField) {
			continue
		}
		if field.NotPrinted != (lang.Text{}) {
			f.printed[id] = true
		} else if recorded, differs := f.compareValues(tabs, field); recorded {
			f.printed[id] = differs
		}
		for choice := 1; known == nil && !tried && choice < len(field.Choice.Options); choice++ {
			deeper := f
			deeper.reveal = slices.Concat(slices.Repeat([]string{"tab"}, tabs),
				slices.Repeat([]string{"right"}, choice))
			deeper.tryFields(storytest.VisibleFields(deeper.open(0)), fields)
		}
	}
}

// valuePairs holds two values for each type of text that a field may take.
var valuePairs = [][2]string{
	{"Alpha", "Beta"},
	{"2", "3"},
	{"5", "6"},
	{"2/3", "3/4"},
	{"13:58", "13:59"},
	{"20/12/2020", "21/12/2020"},
	{"2020", "2021"},
	{"20/12/2020 13:00", "21/12/2020 13:00"},
	{"+06:00", "+05:00"},
}

// compareValues saves the form with two texts in one field, or with each of its
// choices. It reports whether any gave different records, and whether the documents
// then always differed too.
func (f fieldTrial) compareValues(tabs int, field dialog.Field) (recorded, differs bool) {
	compare := func(firstKeys, secondKeys []string) (saved bool) {
		second, saved := f.save(tabs, secondKeys)
		if !saved {
			return false
		}
		first, _ := f.save(tabs, firstKeys)
		samePayload := func(a, b meeting.Step) bool { return bytes.Equal(a.Event.Body, b.Event.Body) }
		if !slices.EqualFunc(first.Trail(), second.Trail(), samePayload) {
			differs = (differs || !recorded) &&
				(documentsDiffer(first, second) || documentsDiffer(finishMeeting(first), finishMeeting(second)))
			recorded = true
		}
		return true
	}
	for choice := 1; choice < len(field.Choice.Options); choice++ {
		compare(nil, slices.Repeat([]string{"right"}, choice))
	}
	for _, pair := range valuePairs {
		if field.Choice.Options != nil || compare([]string{"ctrl+u", pair[0]}, []string{"ctrl+u", pair[1]}) {
			break
		}
	}
	return recorded, differs
}

// save presses keys in one field and saves the form. It returns the meeting, and
// whether the form closed.
func (f fieldTrial) save(tabs int, keys []string) (*meeting.Meeting, bool) {
	s, form := f.open(tabs)
	target, _ := form.Focused()
	for _, key := range keys {
		if key == "right" || key == "ctrl+u" {
			s.Program.Press(key) // without moving the clock, so that only the value differs
		} else {
			s.Type(key)
		}
	}
	saved := storytest.SaveForm(s, form, target)
	return s.M(), saved
}

// documentsDiffer reports whether a and b differ in a document other than the full
// record, which few readers ever see.
func documentsDiffer(a, b *meeting.Meeting) bool {
	return slices.ContainsFunc(paper.Kinds(), func(kind paper.Kind) bool {
		return kind.Name != "full-record" && contentOf(kind.Build(a)) != contentOf(kind.Build(b))
	})
}

// contentOf returns what the documents say.
func contentOf(documents []paper.Document) string {
	var content strings.Builder
	for _, d := range documents {
		fmt.Fprintln(&content, d.Letterhead, d.Heading, d.Subject, d.Notice, d.Body, d.Signatures, d.Receivers,
			d.Annexes, d.PageHeader, d.PageFooter)
	}
	return content.String()
}

// finishMeeting carries out the rest of the meeting m, as far as the rules allow, and
// returns it. One member is absent, and every motion is carried unanimously.
func finishMeeting(m *meeting.Meeting) *meeting.Meeting {
	for i, u := range m.Units {
		switch {
		case u.Status != meeting.Unmarked:
		case i == len(m.Units)-1:
			storytest.TryToRecord(m, meeting.UnitsMarked{Units: []meeting.ID{u.ID}, Status: meeting.Excused})
		default:
			storytest.TryToRecord(m, meeting.UnitsMarked{Units: []meeting.ID{u.ID}, Status: meeting.Present})
		}
	}
	for _, speech := range m.Speeches {
		storytest.TryToRecord(m, meeting.SpeechBegun{Speech: speech.ID}, meeting.SpeechEnded{Speech: speech.ID})
	}
	for _, r := range m.OpenRounds() {
		storytest.CountAndDeclare(m, r)
	}
	for _, it := range m.Items {
		if len(it.Spans) == 0 {
			storytest.TryToRecord(m, meeting.ItemBegun{Item: it.ID})
		}
	}
	for _, election := range m.Elections {
		storytest.HoldElection(m, election)
	}
	named := meeting.Person{Name: "Lê An", Office: "Vụ trưởng"}
	heads := meeting.Heads{Year: m.Info.Year + 1, Head: named, Deputies: []meeting.Person{{Name: "Lê Bình"}}}
	heads.ID = "heads"
	storytest.TryToRecord(m, meeting.OfficerAdded{
		ID: "clerk", Role: meeting.Secretary,
		Person: named,
	},
		meeting.HeadsAnnounced{Heads: heads}, meeting.Closed{Draft: true})
	return m
}
