package console_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// vietnameseLetter matches a letter that English lacks. englishWord matches an
// English word that is neither Vietnamese nor a proper name.
var (
	vietnameseLetter = regexp.MustCompile(`(?i)[àảãáạăằẳẵắặâầẩẫấậèẻẽéẹêềểễếệìỉĩíịòỏõóọôồổỗốộơờởỡớợùủũúụưừửữứựỳỷỹýỵđ]`)
	englishWord      = regexp.MustCompile(`(?i)\b(the|of|and|are|with|from|press|meeting|member|members|unit|units|` +
		`vote|votes|paper|papers|ballot|item|agenda|minutes|chair|secretary|needed|present|time)\b`)
)

// checkSingleLanguage reports each of lines that contains a language other than
// l.
func checkSingleLanguage(t *testing.T, l lang.Lang, where string, lines []string) {
	t.Helper()
	foreign := map[lang.Lang]*regexp.Regexp{lang.Vietnamese: englishWord, lang.English: vietnameseLetter}[l]
	exempt := []string{"Tiếng Việt", "English", "nhà/", "giấy/", "quét.pdf", "tải về"} // the same in both languages
	for _, kind := range meeting.EnglishTemplates() {
		exempt = append(exempt, kind.Name)
	}
	for _, line := range lines {
		plain := strings.TrimSpace(ansi.Strip(line))
		for _, name := range exempt {
			plain = strings.ReplaceAll(plain, name, "")
		}
		if foreign.MatchString(plain) {
			t.Errorf("%s: %s", where, plain)
		}
	}
}

func TestScreens_UseOneLanguage(t *testing.T) {
	for _, v := range seeded.Sample(story.AllScenarios(t)) {
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			t.Run(v.Name+"/"+l.String(), func(t *testing.T) {
				t.Parallel()
				s := v.Open(t, l)
				for _, size := range [][2]int{{80, 24}, {160, 70}} {
					checkSingleLanguage(t, l, v.Name, s.LinesAtSize(size[0], size[1]))
				}
			})
		}
	}
}

func TestMenuCommands_UseOneLanguage(t *testing.T) {
	sights := story.Cases([]string{"paper"}, []string{"agenda-planned", "agenda", "paper", "declared", "adjourned"})
	for _, name := range sights {
		v := story.Scenarios()[slices.IndexFunc(story.Scenarios(), func(v story.Scenario) bool {
			return v.Name == name
		})]
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			t.Run(name+"/"+l.String(), func(t *testing.T) {
				t.Parallel()
				for n, last := 0, ""; ; n++ {
					if !seeded.InSample(n) {
						continue
					}
					const page = 16
					s := v.Open(t, l).Press("esc", "esc", "f2")
					s.Press(slices.Repeat([]string{"pgdown"}, n/page)...)
					s.Press(slices.Repeat([]string{"down"}, n%page)...)
					at := cursorRow(s.LinesAtSize(80, 24))
					if at == last { // the end of the list
						break
					}
					last = at
					if strings.Contains(at, "Ctrl+L") { // this switches the language
						continue
					}
					checkSingleLanguage(t, l, at, s.Press("enter").LinesAtSize(160, 70))
				}
			})
		}
	}
}

// cursorRow returns the text of the row that has the cursor, or "" if none
// does.
func cursorRow(lines []string) string {
	for _, l := range lines {
		if _, row, ok := strings.Cut(ansi.Strip(l), "▸ "); ok {
			return strings.Trim(row, " │")
		}
	}
	return ""
}

// britishSpelling matches words that are spelt differently in the United
// States.
var britishSpelling = regexp.MustCompile(
	`(?i)\b\w*(avour|onour|olour|ghbour|centre|organis|ecognis|uthoris|programme|ancelled|cheque)\w*`)

func TestAmericanMeeting_UsesAmericanSpelling(t *testing.T) {
	for i, v := range seeded.Sample(story.AllScenarios(t)) {
		noMeetingOpen := len(v.Events) == 0 || hasSeveralMeetings(v.Events)
		leftForLongRun := !*story.Long && i%4 > 0
		if noMeetingOpen || leftForLongRun {
			continue
		}
		t.Run(v.Name, func(t *testing.T) {
			t.Parallel()
			bodies := story.WithSetup(story.InEnglish(t, v.Events), func(s *meeting.Setup) {
				s.Info.Locale.Language = meeting.America
			})
			s := story.OpenIn(t, lang.English, bodies).Press(v.KeysFor(lang.English)...)
			m, content := storytest.BuildMeeting(t, bodies), strings.Join(s.LinesAtSize(160, 70), "\n")
			for _, k := range paper.Kinds() {
				for _, d := range k.Build(m) {
					content += fmt.Sprintf("\n%+v", d)
				}
			}
			if found := britishSpelling.FindAllString(ansi.Strip(content), -1); found != nil {
				t.Errorf("%q", found)
			}
		})
	}
}
