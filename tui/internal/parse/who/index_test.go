package who

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting"
)

// sampleWords has names, abbreviations, titles and ordinary words that start alike.
var sampleWords = strings.Fields("Ủy ban nhân dân UBND ubnd VP Văn phòng Vụ Pháp luật quốc tế PLQT plqt tỉnh và " +
	"đ/c Đ/c đồng chí Đồng CHÍ Phạm Thu Hà Ha hà H A Ann Hall Lê Dũng Dung 2 (Vụ PLQT) Hà, Kế toán")

// sampleDirectory returns a directory of organisations and their representatives.
func sampleDirectory() *Directory {
	office, department := &meeting.Unit{}, &meeting.Unit{}
	office.ID, office.Name = "a", "Văn phòng UBND tỉnh"
	office.Representative = meeting.Person{Name: "Phạm Thu Hà", Office: "Kế toán"}
	department.ID, department.Name = "b", "Vụ Pháp luật quốc tế"
	department.Representative = meeting.Person{Name: "Lê Văn Dũng"}

	m := &meeting.Meeting{Units: []*meeting.Unit{office, department}}
	l := Members(m)
	l.Others = []string{"Phạm Thu Hà", "Lê Văn Dũng", "Ann Hall"}
	return New(l)
}

func drawLine(t *rapid.T) string {
	return strings.Join(rapid.SliceOfN(rapid.SampledFrom(sampleWords), 1, 8).Draw(t, "words"), " ")
}

func TestCandidates_IncludeEverySpellingThatMatches(t *testing.T) {
	t.Parallel()
	d := sampleDirectory()
	d.build()

	check := func(line string) {
		q := &query{words: split(line), inProse: true}
		candidates := slices.Collect(d.candidates(q))
		for i := range d.spellings {
			s := &d.spellings[i]
			q.covers(s, func(cover) {
				if !s.isShared && !slices.Contains(candidates, s) {
					t.Errorf("%q matches %q, which is no candidate", line, keyOf(s.words))
				}
			})
		}
	}
	for i := range sampleWords {
		check(strings.Join(sampleWords[i:], " "))
	}
}

func TestMayAbbreviate_MissesNoMention(t *testing.T) {
	t.Parallel()
	d := sampleDirectory()
	rapid.Check(t, func(t *rapid.T) {
		line := drawLine(t) +
			rapid.SampledFrom([]string{" ", ", đ/c Hà ", ". Đồng chí Dũng ", ", Vụ PLQT "}).Draw(t, "name") +
			drawLine(t)
		for _, m := range d.Mentions(line) {
			_, isOrganisation := organisationInFull(line, m)
			if (isOrganisation || isPartOfComradesName(line, m)) && !d.mayAbbreviate(line) {
				t.Fatalf("%q in %q is missed", line[m.Start:m.End], line)
			}
		}
	})
}
