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
	l.Others = []string{
		"Phạm Thu Hà", "Lê Văn Dũng", "Ann Hall", "Thu Hà", "Lê Thu Hà Dũng", "Văn phòng Ủy ban nhân dân",
	}
	l.Outsiders = []string{"Phạm Thu Hà Ann", "Hall"}
	return New(l)
}

func drawLine(t *rapid.T) string {
	return strings.Join(rapid.SliceOfN(rapid.SampledFrom(sampleWords), 1, 8).Draw(t, "words"), " ")
}

func TestLongestHitsInProse_OmitsOnlyShorterHits(t *testing.T) {
	t.Parallel()
	d := sampleDirectory()
	d.build()

	// longest returns the hits that Directory.leading would keep.
	longest := func(hits []hit) []hit { return longestHits(identifying(hits)) }
	check := func(t rapid.TB, line string) {
		q := &query{words: split(line), inProse: true}
		hitOn := func(s *spelling) hit { return d.bestHit(q, hit{spelling: s}) }
		var all []hit
		for i := range d.spellings {
			if h := hitOn(&d.spellings[i]); h.fit != None {
				all = append(all, h)
			}
		}

		if got, want := longest(d.longestHitsInProse(q, hitOn)), longest(all); !slices.Equal(got, want) {
			t.Errorf("%q has the hits %v, want %v", line, got, want)
		}
	}

	for i := range sampleWords {
		check(t, strings.Join(sampleWords[i:], " "))
	}
	rapid.Check(t, func(t *rapid.T) {
		listed := strings.Fields(rapid.SampledFrom(d.list.Names()).Draw(t, "name"))
		from := rapid.IntRange(0, len(listed)-1).Draw(t, "from")
		to := rapid.IntRange(from+1, len(listed)).Draw(t, "to")
		check(t, strings.Join(listed[from:to], " ")+" "+drawLine(t))
	})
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
