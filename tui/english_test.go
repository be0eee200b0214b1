package tui_test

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
	"thuky/tui/internal/story"
)

// vietnameseLetter is one that English has not, englishWord one that is none of Vietnamese, nor the name of a thing.
var (
	vietnameseLetter = regexp.MustCompile(`(?i)[àảãáạăằẳẵắặâầẩẫấậèẻẽéẹêềểễếệìỉĩíịòỏõóọôồổỗốộơờởỡớợùủũúụưừửữứựỳỷỹýỵđ]`)
	englishWord      = regexp.MustCompile(`(?i)\b(the|of|and|are|with|from|press|meeting|member|members|unit|units|vote|votes|paper|papers|ballot|item|agenda|minutes|chair|secretary|needed|present|time)\b`)
)

// oneLanguage complains of lines in which the other language is.
func oneLanguage(t *testing.T, l lang.Lang, at string, lines []string) {
	t.Helper()
	foreign := map[lang.Lang]*regexp.Regexp{lang.Vietnamese: englishWord, lang.English: vietnameseLetter}[l]
	own := []string{"Tiếng Việt", "English", "nhà/", "giấy/"} // what is called so in either
	for _, kind := range meeting.EnglishTemplates() {
		own = append(own, kind.Name)
	}
	for _, line := range lines {
		plain := strings.TrimSpace(ansi.Strip(line))
		for _, called := range own {
			plain = strings.ReplaceAll(plain, called, "")
		}
		if foreign.MatchString(plain) {
			t.Errorf("%s: %s", at, plain)
		}
	}
}

// A secretary reads no second language, on any screen, in any dialog, in the hall's view: but for names.
func TestNoScreenSpeaksTwoLanguages(t *testing.T) {
	for _, v := range append(story.Sights(), story.HallPictures(t)...) {
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			t.Run(v.Name+"/"+l.String(), func(t *testing.T) {
				t.Parallel()
				s := v.See(t, l)
				for _, size := range [][2]int{{80, 24}, {160, 70}} {
					oneLanguage(t, l, v.Name, s.LinesAtSize(size[0], size[1]))
				}
			})
		}
	}
}

// Nor where any of the commands leads that the palette has.
func TestNoCommandSpeaksTwoLanguages(t *testing.T) {
	for _, name := range story.Unless([]string{"paper"}, []string{"agenda-planned", "agenda", "paper", "declared", "adjourned"}) {
		v := story.Sights()[slices.IndexFunc(story.Sights(), func(v story.Sight) bool { return v.Name == name })]
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			t.Run(name+"/"+l.String(), func(t *testing.T) {
				t.Parallel()
				for n, last := 0, ""; ; n++ {
					const page = 16
					s := v.See(t, l).Press("esc", "esc", "f2")
					s.Press(slices.Repeat([]string{"pgdown"}, n/page)...)
					s.Press(slices.Repeat([]string{"down"}, n%page)...)
					at := marked(s.LinesAtSize(80, 24))
					if at == last { // the end of the list
						break
					}
					last = at
					if strings.Contains(at, "Ctrl+L") { // the other language
						continue
					}
					oneLanguage(t, l, at, s.Press("enter").LinesAtSize(160, 70))
				}
			})
		}
	}
}

// marked is the line under the cursor.
func marked(lines []string) string {
	for _, l := range lines {
		if _, row, ok := strings.Cut(ansi.Strip(l), "▸ "); ok {
			return strings.Trim(row, " │")
		}
	}
	return ""
}

// british is a word as the United States do not spell it.
var british = regexp.MustCompile(`(?i)\b\w*(avour|onour|olour|ghbour|centre|organis|ecognis|uthoris|programme|ancelled|cheque)\w*`)

// An American meeting is spelt so on every screen, in its dialogs, in the hall and on its papers.
func TestAnAmericanMeetingIsSpeltSo(t *testing.T) {
	for i, v := range append(story.Sights(), story.HallPictures(t)...) {
		if len(v.Bodies) == 0 || severalMeetings(v.Bodies) || !*story.Long && i%4 > 0 {
			continue // no meeting is open, or there is less time
		}
		t.Run(v.Name, func(t *testing.T) {
			t.Parallel()
			bodies := story.With(story.InEnglish(t, v.Bodies), func(s *meeting.Setup) {
				s.Info.Locale.Language = meeting.America
			})
			m, said := folded(t, bodies), strings.Join(story.Speaking(t, lang.English, bodies).
				Press(v.Script(lang.English)...).
				LinesAtSize(160, 70),
				"\n")
			for _, k := range paper.Kinds() {
				for _, d := range k.Build(m) {
					said += fmt.Sprintf("\n%+v", d)
				}
			}
			if found := british.FindAllString(ansi.Strip(said), -1); found != nil {
				t.Errorf("%q", found)
			}
		})
	}
}
