package shell_test

import (
	"flag"
	"os"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/seeded"
	"thuky/tui/internal/shell/display"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// firstRows returns the first three rows that the help in language l lists for query, with single spaces.
func firstRows(l lang.Lang, query string) (rows []string) {
	r := display.AddHandbook(dialog.NewReader("Help", func(widget.Frame) []string { return nil }), l)
	r.Update(handbookFrame(160), tea.PasteMsg{Content: query})
	for _, row := range readerLines(r, 160)[1:4] {
		rows = append(rows, strings.Join(strings.Fields(strings.TrimPrefix(row, "▸")), " "))
	}
	return rows
}

// A helpQuestion is a line of testdata/questions.tsv.
type helpQuestion struct {
	set   string // such as "fresh en"
	lang  lang.Lang
	words string
	rows  []string // the sections that answer it, as firstRows gives them
}

var questionsFile = flag.String("questions", "testdata/questions.tsv", "the `file` of questions to ask the help")

func readHelpQuestions(t *testing.T) (questions []helpQuestion) {
	t.Helper()
	table, err := os.ReadFile(*questionsFile)
	if err != nil {
		t.Fatal(err)
	}

	languages := map[string]lang.Lang{"en": lang.English, "vi": lang.Vietnamese}
	for line := range strings.Lines(string(table)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		cells := strings.Split(strings.TrimSpace(line), "\t")
		q := helpQuestion{set: cells[0] + " " + cells[1], lang: languages[cells[1]], words: cells[2]}
		for section := range strings.SplitSeq(cells[3], " | ") {
			page, heading, _ := strings.Cut(section, " › ")
			q.rows = append(q.rows, strings.TrimSpace(heading+" "+page))
		}
		questions = append(questions, q)
	}
	return questions
}

func TestHandbook_AnswersEverydayQuestionsInThreeRows(t *testing.T) {
	allowedMisses := map[string]int{
		"first en": 2, "first vi": 2, "fresh en": 4, "fresh vi": 2, "second en": 2, "third en": 5, "third vi": 3,
		"fourth en": 4, "fourth vi": 4,
	}
	asked, misses := map[string]int{}, map[string][]string{}
	for _, q := range readHelpQuestions(t) {
		if !seeded.Exhaustive() && !strings.HasPrefix(q.set, "first") { // the allowances are for whole sets
			continue
		}

		asked[q.set]++
		rows := firstRows(q.lang, q.words)
		if !slices.ContainsFunc(rows, func(row string) bool { return slices.Contains(q.rows, row) }) {
			misses[q.set] = append(misses[q.set], q.words)
			t.Logf("%s: %q lists %q", q.set, q.words, rows)
		}
	}

	for set, total := range asked {
		missed := misses[set]
		t.Logf("%s: %d of %d answered", set, total-len(missed), total)
		if len(missed) > allowedMisses[set] {
			t.Errorf("%s misses %d questions, want at most %d: %q", set, len(missed), allowedMisses[set], missed)
		}
	}
}

func TestHandbook_RanksAlikeWithoutDiacritics(t *testing.T) {
	for _, q := range seeded.Sample(readHelpQuestions(t)) {
		got, want := firstRows(q.lang, name.Search(q.words)), firstRows(q.lang, q.words)
		if !slices.Equal(got, want) {
			t.Errorf("without diacritics, %q lists %q, want %q", q.words, got, want)
		}
	}
}

// topicsIn returns every topic of the handbook in language l.
func topicsIn(l lang.Lang) (topics []dialog.Topic) {
	for _, page := range display.HandbookPages(l) {
		topics = append(topics, page.Topics...)
	}
	return topics
}

// With -v, this test lists the label of every section.
func TestHandbook_HasEverySectionThatQuestionsName(t *testing.T) {
	rows := map[string]bool{}
	for _, topic := range slices.Concat(topicsIn(lang.English), topicsIn(lang.Vietnamese)) {
		rows[strings.TrimSpace(topic.Heading+" "+topic.Chapter)] = true
		t.Log(strings.TrimPrefix(topic.Chapter+" › "+topic.Heading, " › "))
	}

	for _, q := range readHelpQuestions(t) {
		for _, row := range q.rows {
			if !rows[row] {
				t.Errorf("%q names the unknown section %q", q.words, row)
			}
		}
	}
}

func TestHandbook_ListsEveryHeadingFirst(t *testing.T) {
	for _, l := range []lang.Lang{lang.English, lang.Vietnamese} {
		for _, topic := range seeded.Sample(topicsIn(l)) {
			if got := firstRows(l, topic.Heading)[0]; !strings.HasPrefix(got, topic.Heading) {
				t.Errorf("%q lists %q first", topic.Heading, got)
			}
		}
	}
}

func TestHandbook_HasPhrasesForEveryInstruction(t *testing.T) {
	for _, l := range []lang.Lang{lang.English, lang.Vietnamese} {
		for _, topic := range topicsIn(l) {
			namesKeyOrCommand := strings.Contains(topic.Text, "`")
			if namesKeyOrCommand && len(topic.Phrases) == 0 {
				t.Errorf("%q in %q has no phrases in tui/docs/phrases", topic.Heading, topic.Chapter)
			}
		}
	}
}

func TestHandbookPhrases_EveryKeyNamesSection(t *testing.T) {
	for _, l := range []lang.Lang{lang.English, lang.Vietnamese} {
		phrases, err := display.HandbookPhrases(l)
		if err != nil || len(phrases) == 0 {
			t.Fatalf("the phrases in %v have %d keys: %v", l, len(phrases), err)
		}

		for _, topic := range topicsIn(l) {
			delete(phrases, strings.TrimPrefix(topic.Chapter+" › "+topic.Heading, " › "))
		}
		for key := range phrases {
			t.Errorf("%q names no section in %v", key, l)
		}
	}
}
