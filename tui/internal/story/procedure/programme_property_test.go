package procedure_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// forSeeds runs check with a few fixed sources of random numbers.
func forSeeds(t *testing.T, check func(*testing.T, *rand.Rand)) {
	t.Helper()
	for seed := range seeded.SampleSize[uint64](40) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { check(t, rand.New(rand.NewPCG(seed, 0))) })
	}
}

func oneOf[T any](r *rand.Rand, choices ...T) T { return choices[r.IntN(len(choices))] }

var topics = []string{"Roof", "Drains", "Gates", "Hedges", "Paths", "Sheds"}

// withItemsBegun returns m after each of its items has begun.
func withItemsBegun(t *testing.T, m *meeting.Meeting) *meeting.Meeting {
	t.Helper()
	var bodies []meeting.Body
	for _, step := range m.InForce() {
		bodies = append(bodies, step.Body)
	}
	for _, it := range m.Items {
		bodies = append(bodies, meeting.ItemBegun{Item: it.ID})
	}
	return story.Open(t, bodies).M()
}

// selectLine moves the cursor of the preview to the line that has the given words.
func selectLine(s *story.Story, words string) {
	s.T.Helper()
	s.Press("home")
	for range 60 {
		if line := s.LineWith("│ ▸"); strings.Contains(line, words) && !strings.Contains(line, "· Motion:") {
			return
		}
		s.Press("down")
	}
	s.Assert(false, "no line has %q", words)
}

func TestProgramme_OnlyTitlesReachTheMinutes(t *testing.T) {
	t.Parallel()
	layouts := []string{
		"%d. %s\n%s", "%d. %s\n    - %s", "## %d. %s\n\n%s", "| %d | %s<br>%s | |", "| %d | %s | %s |",
	}
	forSeeds(t, func(t *testing.T, r *rand.Rand) {
		layout, lines, markers := oneOf(r, layouts...), []string{}, []string{}
		if layout[0] == '|' {
			lines = append(lines, "| No | Item | Notes |")
		}
		for i, topic := range topics[:2+r.IntN(4)] {
			markers = append(markers, "Zq"+strings.ToLower(topic))
			sentence := oneOf(r,
				"Please read the %s paper first.", "That the %s plan be adopted.", "Steward: %s Reed, by the gate.")
			lines = append(lines, fmt.Sprintf(layout, i+1, topic, fmt.Sprintf(sentence, markers[i])))
		}
		s := planOwnAgenda(t, "board", lines...)
		s.Resize(160, 50)
		chosen, key := r.IntN(len(markers)), oneOf(r, "", "4", "4 4", "6", "f5")
		if strings.HasSuffix(layout, "| %s |") { // such a note is no line of its own
			key = ""
		}
		selectLine(s, markers[chosen])
		m := s.Press(strings.Fields(key)...).Press("f4").M()
		programme, minutes := export.Text(paper.KindNamed("programme").Build(m)[0]),
			export.Text(paper.Minutes(withItemsBegun(t, m)))
		s.Assert(len(m.Items) == len(markers), "%q gives %d items", lines, len(m.Items))
		for i, marker := range markers {
			isMoved := key == "4" && i == chosen
			s.Assert(strings.Contains(minutes, marker) == isMoved,
				"after %q, the minutes of %q are:\n%s", key, lines, minutes)
			s.Assert(strings.Contains(programme, marker) != isMoved,
				"after %q, %q prints as:\n%s", key, lines, programme)
			s.Assert(strings.Contains(minutes, topics[i]), "the minutes lack %q:\n%s", topics[i], minutes)
		}
	})
}

// startNewMeeting pastes an agenda for a new English meeting, the given time after the usual one,
// and opens its form.
func startNewMeeting(t *testing.T, later time.Duration, agenda ...string) *story.Story {
	t.Helper()
	s := story.OpenIn(t, lang.English, nil)
	s.Elapsed = later
	s.Resize(120, 50)
	s.Press("+", "enter").Paste(strings.Join(agenda, "\n"))
	return s.Press("f4")
}

func TestProgramme_UnreadDetailsStayEmpty(t *testing.T) {
	t.Parallel()
	forSeeds(t, func(t *testing.T, r *rand.Rand) {
		head := []string{
			"| Kite Club | Mill Lane |",
			oneOf(r, "Date: 6 April 2021", "Date: 6 April 2021 at 7 pm",
				"We meet on 6 April 2021.", "Issued 30 March 2021"),
			oneOf(r, "Time: 7.30 pm", "Come at 7 pm to the Elm Hall.", "Venue: Elm Hall", "Secretary: Mr Boris Quill"),
		}
		item := oneOf(r, "%d. %s", "%d. 7.%[1]d0 %s", "%d. 19:%[1]d0 %s")
		agenda := append(slices.Clone(head), "Agenda")
		for i, topic := range topics[:3] {
			agenda = append(agenda, fmt.Sprintf(item, i+1, topic))
		}
		var starts []string
		for _, later := range []time.Duration{0, 29*time.Hour + 20*time.Minute} {
			s := startNewMeeting(t, later, agenda...)
			start, _, _ := strings.Cut(storytest.FocusField(s, text.NewStart[lang.English]), "→") // a guess follows
			starts = append(starts, start[strings.Index(start, "▸"):])
			isRead := strings.HasPrefix(head[1], "Date:")
			s.Assert(strings.Contains(start, "2021") == isRead && !strings.Contains(start, "2020"),
				"%q gives %q", head, start)
			if !isRead || !strings.Contains(start, ":") {
				s.Press("f4")
				s.Assert(len(s.MeetingIDs()) == 0, "%q was accepted", start)
			}
			storytest.FocusField(s, text.NewPlace[lang.English])
			listed := s.Press("f6").Listed()
			for _, line := range []string{"Kite Club", "Mill Lane", head[1], head[2]} {
				s.Assert(slices.Contains(listed, line), "%q is not among %q", line, listed)
			}
		}
		if starts[0] != starts[1] {
			t.Errorf("%q gives %q", agenda, starts)
		}
	})
}

func TestProgramme_TimesAreHers(t *testing.T) {
	t.Parallel()
	forSeeds(t, func(t *testing.T, r *rand.Rand) {
		const header = "| No | Time | Item | Lead |"
		merged, plain, lead := []string{header}, []string{header}, ""
		times := []string{"13:05"}
		for range len(topics) - 1 {
			times = append(times, fmt.Sprintf("%02d:%d5", 6+r.IntN(17), r.IntN(6)))
		}
		r.Shuffle(len(times), func(i, j int) { times[i], times[j] = times[j], times[i] })
		for i, at := range times {
			cell := "〃"
			if i == 0 || r.IntN(2) == 0 {
				lead = oneOf(r, "Alma Reed", "Boris Quill", "Cleo Vane")
				cell = lead
			}
			row := fmt.Sprintf("| %d | %s | %s | %%s |", i+1, at, topics[i])
			merged, plain = append(merged, fmt.Sprintf(row, cell)), append(plain, fmt.Sprintf(row, lead))
		}
		m := planOwnAgenda(t, "board", merged...).Press("f4").M()
		printed := export.Text(paper.KindNamed("programme").Build(m)[0])
		twin := export.Text(paper.KindNamed("programme").Build(planOwnAgenda(t, "board", plain...).Press("f4").M())[0])
		if printed != twin {
			t.Errorf("merged cells print as:\n%s\nwant:\n%s", printed, twin)
		}
		for i, at := range times {
			clock, _ := time.Parse("15:04", at)
			_, row, _ := strings.Cut(printed, fmt.Sprint("\n", i+1, "."))
			row, _, _ = strings.Cut(row, topics[i])
			start, _, _ := strings.Cut(row, " - ")
			if string(m.Items[i].Slot.At) != at || !strings.Contains(start, clock.Format("3.04 pm")) {
				t.Errorf("%s is stored as %s, and prints as %q in:\n%s", at, m.Items[i].Slot.At, row, printed)
			}
		}
	})
}
