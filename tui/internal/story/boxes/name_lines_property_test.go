package boxes_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// A nameLine is a line that the secretary may type in a box for names.
type nameLine struct {
	typed  string
	answer string // "" if it gets no mark; see answer
	isText bool   // it belongs in the minutes
}

// A nameList is a list of names, with lines for its box.
type nameList struct {
	name, members string
	item          lang.Text
	openBox       func(*story.Story) *story.Story
	recorded      func(*story.Story) string
	lines         []nameLine
}

func nameLists() []nameList {
	roles := func(s *story.Story) string {
		return fmt.Sprint(slice.Map(s.M().With(meeting.HeadTeller, meeting.Teller), func(o meeting.Officer) string {
			return string(o.Role) + " " + o.Person.String()
		}))
	}
	vietnamese := []nameLine{
		{"ông Bảo", "Trần Quốc Bảo", false},
		{"chị Hà", "Phạm Thu Hà", false},
		{"Lê Văn Dũng", "", false},
		{"Đinh Văn Na", "", false},
		{"Ngô Đức Hải", "Ngô Văn Hải", false},
		{"Y Blơn niê Kđăm", "“Y Blơn niê Kđăm”", false},
		{"xyz", asSlip, false},
		{"Không có ai nêu thêm", asRemark, true},
		{"Hội đồng thảo luận.", "", true},
	}
	nominate := func(s *story.Story) *story.Story { return s.Press("f4") }
	queue := func(s *story.Story) *story.Story { return s.Show(ui.SpeakersScreen) }
	invite := func(s *story.Story) *story.Story { return s.Show(ui.AttendanceScreen).Press("right") }

	return []nameList{
		{"nominees", "school", electionItem, nominate, storedNominees, vietnamese},
		{"English", "club", electionItem, nominate, storedNominees, []nameLine{
			{"Dianna Frost", "Diana Frost", false},
			{"Tandy", "June Tandy", false},
			{"flora", "", false},
			{"Cllr Reed proposed Cllr Lake", "Edwin Lake", false},
			{"Gus declined", asRemark, true},
			{"Zoe Quill", "", false},
			{"Molly Stone", "Mary Stone", false},
			{"It rained.", "", true},
		}},
		{"tellers", "school", electionItem, goToHeadTeller, roles, vietnamese},
		{"speakers", "school", debateItem, queue, speakers, vietnamese},
		{"guests", "school", debateItem, invite, guests, []nameLine{
			{"Bà Lê Thị Na, cán bộ nông nghiệp", "“Bà Lê", false},
			{"Đinh Văn Mít", "", false},
			{"ông Sáu", "“ông Sáu", false},
			{"Ông Tạ Văn Ổi, Chủ tịch xã phát biểu chào mừng", asRemark, true},
			{"Khách đến đủ.", "", true},
		}},
	}
}

// A run types some lines in the box of a list.
type run struct {
	nameList
	random                     *rand.Rand
	isMirrored, isConfidential bool
}

// forEachRun calls check in a subtest for each of some seeded runs.
func forEachRun(t *testing.T, check func(*testing.T, run)) {
	t.Helper()
	lists := nameLists()
	for seed := range story.Repeats(10, 200) {
		r := run{nameList: lists[int(seed)%len(lists)], random: rand.New(rand.NewPCG(seed, 240))}
		r.lines = slices.Clone(r.lines)
		r.random.Shuffle(len(r.lines), func(i, j int) { r.lines[i], r.lines[j] = r.lines[j], r.lines[i] })
		r.lines = r.lines[r.random.IntN(len(r.lines)-2):]
		r.isMirrored = r.random.IntN(3) == 0
		r.isConfidential = !r.isMirrored && r.random.IntN(3) == 0 // with both, the strip takes no names
		t.Run(fmt.Sprint(r.name, seed), func(t *testing.T) { check(t, r) })
	}
}

func (r run) start(t *testing.T) *story.Story {
	t.Helper()
	h := newSitting(t, r.members, r.item)
	if r.isConfidential {
		h.Record(meeting.ConfidentialitySet{Item: h.M.Items[1].ID, Confidential: true})
	}

	s := h.open()
	if r.isMirrored {
		s.UseOneScreen()
	}
	return r.openBox(s)
}

// typeBlind types the lines without an answer, and sometimes kills the program. It calls after for each line.
func (r run) typeBlind(s *story.Story, after func(typed []nameLine)) {
	for i, l := range r.lines {
		typed := []rune(l.typed)
		half := r.random.IntN(len(typed))
		s.Type(string(typed[:half]))
		if half > 0 && r.random.IntN(6) == 0 {
			kill(s)
		}
		typeLines(s, string(typed[half:]))
		if r.random.IntN(4) == 0 {
			kill(s)
		}
		after(r.lines[:i+1])
	}
}

func (r run) answers() map[string]string {
	answers := map[string]string{}
	for _, l := range r.lines {
		answers[l.typed] = l.answer
	}
	return answers
}

// isRecordedAtOnce reports whether l gets its mark as a new name, and not as a paragraph.
func (l nameLine) isRecordedAtOnce() bool {
	return l.typed == "Molly Stone" || l.typed == "Ngô Đức Hải"
}

// paragraphsOf returns the lines that are in the minutes, either before or after their answers.
func paragraphsOf(lines []nameLine, isAnswered bool) (paragraphs []string) {
	for _, l := range lines {
		if l.isText || (l.answer != "" && !isAnswered && !l.isRecordedAtOnce()) {
			paragraphs = append(paragraphs, l.typed)
		}
	}
	return paragraphs
}

func TestNameLines_AreMinutedInPlaceUntilAnswered(t *testing.T) {
	t.Parallel()
	forEachRun(t, func(t *testing.T, r run) {
		s := r.start(t)
		r.typeBlind(s, func(typed []nameLine) { wantTypedLines(s, paragraphsOf(typed, false)...) })

		marked, before := len(s.M().NameLines()), r.recorded(s)
		wantTypedLines(settle(s, r.answers()), paragraphsOf(r.lines, true)...)

		s.Press("esc")
		for range marked {
			s.Press("ctrl+z")
		}
		wantTypedLines(s, paragraphsOf(r.lines, false)...)
		s.Assert(r.recorded(s) == before && len(s.M().NameLines()) == marked, "the undo leaves %q", r.recorded(s))
	})
}

func TestNameLines_LateAnswersGiveSameList(t *testing.T) {
	t.Parallel()
	forEachRun(t, func(t *testing.T, r run) {
		atOnce, late := r.start(t), r.start(t)
		for _, l := range r.lines {
			settle(typeLines(atOnce, l.typed), r.answers())
		}
		r.typeBlind(late, func([]nameLine) {})
		settle(late, r.answers())

		got, want := r.recorded(late), r.recorded(atOnce)
		late.Assert(got == want, "the list is %q, want %q", got, want)
		wantTypedLines(late, typedLines(atOnce)...)
	})
}

func TestNameLines_BlindKeysAnswerNothing(t *testing.T) {
	t.Parallel()
	forEachRun(t, func(t *testing.T, r run) {
		s := r.start(t)
		r.typeBlind(s, func([]nameLine) {})
		stops := slices.ContainsFunc(s.M().NameLines(), func(l meeting.NameLine) bool { return l.IsOnlyNames })
		before, step := r.recorded(s), len(s.M().InForce())
		for range 6 {
			s.Press([]string{"f4", "f4", "enter"}[r.random.IntN(3)])
		}

		s.Assert(r.recorded(s) == before, "the list has become %q", r.recorded(s))
		wantTypedLines(s, paragraphsOf(r.lines, false)...)
		for _, later := range s.M().InForce()[step:] {
			_, isSpeech := later.Body.(meeting.SpeechBegun) // Enter gives the floor to a sure name
			_, isEnd := later.Body.(meeting.SpeechEnded)
			s.Assert(!stops || isSpeech || isEnd, "%T has passed a name", later.Body)
		}
	})
}

func TestNameLines_MinutesKeepOrderOfTyping(t *testing.T) {
	t.Parallel()
	lists := []nameList{
		{members: "club", lines: []nameLine{
			{"Tandy", "June Tandy", false},
			{"Dianna Frost", "Diana Frost", false},
			{"Mr Pike", "Gus Pike", false},
			{"Flora Wren", "", false},
			{"Zoe Quill", "", false},
			{"Mary Stone", "", false},
			{"somebody asked about the term", asRemark, true},
			{"It rained.", "", true},
			{"xyz", asSlip, false},
		}},
		{members: "school", lines: []nameLine{
			{"ông Bảo", "Trần Quốc Bảo", false},
			{"chị Hà", "Phạm Thu Hà", false},
			{"anh Hải", "Ngô Văn Hải", false},
			{"Lê Văn Dũng", "", false},
			{"Đinh Văn Na", "", false},
			{"Vũ Đức Thanh", "", false},
			{"Không có ai nêu thêm", asRemark, true},
			{"Hội đồng thảo luận.", "", true},
			{"xyz", asSlip, false},
		}},
	}

	for seed := range story.Repeats(12, 600) {
		r := run{nameList: lists[seed%2], random: rand.New(rand.NewPCG(seed, 240))}
		r.lines = slices.Clone(r.lines)
		r.random.Shuffle(len(r.lines), func(i, j int) { r.lines[i], r.lines[j] = r.lines[j], r.lines[i] })
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s := atNomineePicker(t, r.members)
			for _, l := range r.lines {
				typeLines(s, l.typed)
				if q := questionIn(s); q != nil && r.random.IntN(4) == 0 { // older lines stay unanswered
					answer(s, r.answers()[q.Words])
				}
			}

			settle(s, r.answers())
			_, item, _ := strings.Cut(printedMinutes(s), s.M().Items[1].Name)
			rest := item
			for _, l := range r.lines {
				want, found := cmp.Or(l.answer, l.typed), true
				if l.isText {
					want = l.typed
				}
				if l.answer != asSlip {
					_, rest, found = strings.Cut(rest, want)
				}
				if !found {
					t.Fatalf("%q is out of place among %v\n%s", want, r.lines, item)
				}
			}
		})
	}
}
