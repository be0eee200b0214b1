package wholemeeting_test

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/story/storytest"
)

// partyWords lists words for the meeting, its members and its officers.
var partyWords = map[lang.Lang][]string{
	lang.Vietnamese: {
		"đơn vị", "hội nghị", "phiên họp", "hội đồng", "thành viên", "đại biểu", "chủ tọa", "chủ trì", "thư ký",
		"tổ trưởng", "tổ kiểm phiếu", "khối trưởng",
	},
	lang.English: {"members", "member", "meeting", "chair", "secretary", "tellers"},
}

func TestTerm_ReachesEveryDocumentOnceAndChangesNothingElse(t *testing.T) {
	for _, m := range seeded.Sample(samples) {
		t.Run(m.name, func(t *testing.T) {
			t.Parallel()
			held := storytest.LastMeeting(m.hold(t).Story)
			before := documentTexts(held)
			for _, old := range seeded.Sample(partyWords[m.lang]) {
				if paper.NamesParty(held, old) {
					checkTerm(t, held, before, old)
				}
			}
		})
	}
}

// checkTerm checks a term that puts a mark before the words old. before has the documents without it.
func checkTerm(t *testing.T, m *meeting.Meeting, before map[string]string, old string) {
	t.Helper()
	const mark = "xyz "
	with := *m
	with.HouseStyle.Terms = []meeting.Term{{Old: old, New: mark + old}}
	typed := typedTexts(m, old)
	unmarked := regexp.MustCompile(`.{0,30}(^|\PL)` + old + `(\PL|$).{0,30}`)

	for file, text := range documentTexts(&with) {
		if strings.Contains(text, mark+mark) {
			t.Errorf("%s has the term for %q twice", file, old)
		}
		// A person's own office is no longer left out as a repeat of its label.
		restore := strings.NewReplacer(mark, "", ", "+old, "")
		if restore.Replace(restore.Replace(text)) != restore.Replace(before[file]) {
			t.Errorf("the term for %q changes other words of %s:\n%s", old, file, text)
		}
		for _, name := range namesIn(m) {
			if strings.Count(text, name) != strings.Count(before[file], name) {
				t.Errorf("the term for %q changes the name %q in %s", old, name, file)
			}
		}

		if old == "chủ trì" && strings.Contains(file, "ket-luan") {
			text = withoutPresiding(t, text, mark)
		}

		generated := strings.ReplaceAll(text, mark+old, "")
		for _, own := range typed {
			generated = strings.ReplaceAll(generated, own, "")
		}
		generated = strings.ReplaceAll(generated, leadColumn, "")
		if left := unmarked.FindAllString(generated, -1); left != nil {
			t.Errorf("%s still has %q in %q", file, old, left)
		}
	}

	l := m.Info.Locale.Lang()
	if !reflect.DeepEqual(roomview.Describe(l, roomview.State{M: &with}), roomview.Describe(l, roomview.State{M: m})) {
		t.Errorf("the term for %q changes the slide", old)
	}
}

// withoutPresiding returns a notice of conclusions without its first "chủ trì", which is a verb. It fails if
// a term has put mark before that verb.
func withoutPresiding(t *testing.T, notice, mark string) string {
	t.Helper()
	before, after, _ := strings.Cut(notice, "chủ trì")
	if strings.HasSuffix(before, mark) {
		t.Errorf("a term replaces the verb after %q", before)
	}
	return before + after
}

// leadColumn starts the headings of a table of actions. There, "chủ trì" is an action's owner and not the chair.
const leadColumn = "nội dung | chủ trì"

// documentTexts returns the text of each document of m in lower case, by its file name.
func documentTexts(m *meeting.Meeting) map[string]string {
	texts := map[string]string{}
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(m) {
			text := strings.ToLower(storytest.Normalise(strings.ReplaceAll(export.Text(d), "\t", " | ")))
			if kind.Name == "ballot" { // longer words may fit fewer copies on the page
				text = firstCopy(text)
			}
			texts[d.File] = text
		}
	}
	return texts
}

// firstCopy returns the text of a page up to where its opening words start a second copy.
func firstCopy(page string) string {
	words := strings.Fields(page)
	opening := strings.Join(words[:min(len(words), 14)], " ")
	first, _, _ := strings.Cut(page[len(opening):], opening)
	return strings.TrimRight(opening+first, " |")
}

// namesIn returns, in lower case, the names of the organisation, the members and the votes of m.
func namesIn(m *meeting.Meeting) []string {
	names := []string{m.Info.Organisation}
	for _, u := range m.Units {
		names = append(names, u.Name)
	}
	for _, r := range m.Rounds {
		names = append(names, r.Subject)
	}
	return strings.Split(strings.ToLower(strings.Join(names, "\n")), "\n")
}

// typedTexts returns, in lower case and longest first, the texts in the record of m that contain words.
// It leaves out the meeting type's own nouns, which the program's sentences use.
func typedTexts(m *meeting.Meeting, words string) (texts []string) {
	nouns := []string{m.Info.Settings.Called, m.Info.Settings.Member, m.Info.Head}
	isNoun := slices.ContainsFunc(nouns, func(noun string) bool { return strings.EqualFold(noun, words) })

	for _, u := range m.Units { // a member's office may be one of those nouns
		if p := u.Attendee(); strings.EqualFold(p.Office, words) {
			texts = append(texts, strings.ToLower(p.Name)+" | "+words, strings.ToLower(p.Name)+" "+words)
		}
	}

	separator := regexp.MustCompile(`"|\\n`)
	for _, s := range m.Trail() {
		raw, _ := meeting.EncodeBody(s.Body)
		values := regexp.MustCompile(`"role":"\w+"|"\w+":`).ReplaceAllString(string(raw), "")
		for _, text := range separator.Split(strings.ToLower(values), -1) {
			text = strings.Trim(text, ".;- ")
			if strings.Contains(text, words) && (text != words || !isNoun) {
				texts = append(texts, text)
			}
		}
	}
	slices.SortFunc(texts, func(a, b string) int { return len(b) - len(a) })
	return texts
}
