package worddiff_test

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/docxtest"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/paper"
	"thuky/meeting/returned"
	"thuky/meeting/seeded"
	"thuky/tui/internal/editor/worddiff"
)

func textOf(p returned.Paragraph) string { return markup.Text(p.Spans) + strings.Join(p.Cells, "|") }

// paragraph returns a plain paragraph, or a row if text has cells separated by "|".
func paragraph(text string) returned.Paragraph {
	if strings.Contains(text, "|") {
		return returned.Paragraph{Cells: strings.Split(text, "|")}
	}
	return returned.Paragraph{Spans: []markup.Span{{Text: text}}}
}

// replaced returns p with old replaced by words, in the same format.
func replaced(p returned.Paragraph, old, words string) returned.Paragraph {
	p.Spans = slices.Clone(p.Spans)
	for i, s := range p.Spans {
		p.Spans[i].Text = strings.Replace(s.Text, old, words, 1)
	}
	return p
}

// extended returns p with more words at its end.
func extended(p returned.Paragraph, words string) returned.Paragraph {
	p.Spans, p.Cells = slices.Clone(p.Spans), slices.Clone(p.Cells)
	if n := len(p.Cells); n > 0 {
		p.Cells[n-1] = strings.TrimSpace(p.Cells[n-1] + " " + words)
	} else {
		p.Spans[len(p.Spans)-1].Text += " " + words
	}
	return p
}

// changed returns c as if the reviewer had replaced the first paragraph that contains
// old with one paragraph for each text. The text "~" keeps the old paragraph. "~>" in
// front of a text replaces only old in it, and "~+" adds the text to its end.
func changed(tb testing.TB, c returned.Copy, old string, texts ...string) returned.Copy {
	tb.Helper()
	at := slices.IndexFunc(c.Returned, func(p returned.Paragraph) bool { return strings.Contains(textOf(p), old) })
	if at < 0 {
		tb.Fatalf("no paragraph has %q", old)
	}
	var paragraphs []returned.Paragraph
	for _, text := range texts {
		p := c.Returned[at]
		switch {
		case strings.HasPrefix(text, "~>"):
			p = replaced(p, old, text[2:])
		case strings.HasPrefix(text, "~+"):
			p = extended(p, text[2:])
		case text != "~":
			p = paragraph(text)
		}
		paragraphs = append(paragraphs, p)
	}
	c.Returned = slices.Concat(c.Returned[:at], paragraphs, c.Returned[at+1:])
	return c
}

const (
	roof    = "The roof of the old hall leaks and costs £420 to mend."
	kitchen = "Volunteers painted the kitchen."
	parking = "Parking remains difficult."
	brushes = "Action: Buy brushes."
	sample  = roof + "\n" + kitchen + "\n" + parking
	table   = "| Room | State |\n|---|---|\n| Cellar | Damp |"
)

func TestResolve_OneChange(t *testing.T) {
	t.Parallel()
	type lines = []string
	for _, tc := range seeded.Sample([]struct {
		name, typed string
		old         string // see changed
		texts       lines  // see changed
		mine        lines  // a line that she has since edited, and its new lines
		state       string
		want        string // her text afterwards, if the change is applied
	}{
		{
			"other words edited since", sample, "leaks",
			lines{"~>drips"},
			lines{roof, "The roof of the old hall leaks and costs £420 to repair."},
			"change plain",
			"The roof of the old hall drips and costs £420 to repair.\n" + kitchen,
		},
		{
			"same figure edited since", sample, "£420",
			lines{"~>£450"},
			lines{roof, strings.Replace(roof, "£420", "£920", 1)},
			"change conflict", "",
		},
		{
			"same edit made since", sample, "leaks",
			lines{"~>drips"},
			lines{roof, strings.Replace(roof, "leaks", "drips", 1)},
			"change done", "",
		},
		{"line deleted since", sample, "painted", lines{"~>cleaned"}, lines{kitchen}, "change conflict", ""},
		{
			"lines added above since", sample, "difficult",
			lines{"~>hard"},
			lines{roof, "One.", "Two.", roof},
			"change plain", "Two.\n" + roof + "\n" + kitchen + "\nParking remains hard.",
		},
		{
			"deleted line edited since", sample, kitchen, nil,
			lines{kitchen, "Volunteers painted the kitchen blue."},
			"deletion conflict", "",
		},
		{
			"two insertions at one place", sample, kitchen,
			lines{"~", "Thanks were given."},
			lines{kitchen, kitchen, "It took a week."},
			"insertion conflict", "",
		},
		{
			"one of two equal lines deleted since", "Seen.\nSeen.\n" + parking, "Seen.",
			lines{"Seen well."},
			lines{"Seen."},
			"change conflict", "",
		},
		{
			"retyped", sample, kitchen,
			lines{"Nobody came on Saturday."},
			nil, "change plain",
			roof + "\nNobody came on Saturday.\n" + parking,
		},
		{"looks like markup", sample, kitchen, lines{"~", "# *a* b"}, nil, "insertion plain", kitchen + "\n\\# *a* b"},
		{"looks like a private note", sample, kitchen, lines{"~", "// Thanks."}, nil, "insertion layout", ""},
		{
			"label that she escaped", `\Action: none is needed now.`, "needed",
			lines{"~>wanted"},
			nil, "change plain", `\Action: none is wanted now.`,
		},
		{
			"markup in another cell", table + "\n| **Total** | Two rooms |", "Total",
			lines{"~+only"},
			nil, "change plain", "| **Total** | Two rooms only |",
		},
		{"sub-heading", "## Old tools\n" + parking, "Old", lines{"~>New"}, nil, "change plain", "## New tools"},
		{"new action", sample, kitchen, lines{"~", brushes}, nil, "insertion fact", brushes + "\n" + parking},
		{
			"text below an action", brushes + "\n" + parking, "brushes",
			lines{"~", "Thanks were given."},
			nil,
			"insertion plain", brushes + "\nThanks were given.\n" + parking,
		},
		{"deleted action", brushes + "\n" + parking, "brushes", nil, nil, "deletion fact", parking},
		{"deleted item", "a) Locks\nb) Taps\nc) Doors", "Taps", nil, nil, "deletion numbering", "a) Locks\nb) Doors"},
		{
			"row below the header", table, "Room|State",
			lines{"~", "Attic|Dry"},
			nil, "insertion plain",
			"|---|---|\n| Attic | Dry |\n| Cellar | Damp |",
		},
		{"extra cell", table, "Cellar|Damp", lines{"Cellar|Damp|Cold"}, nil, "change layout", ""},
		{"deleted header", table, "Room|State", nil, nil, "deletion layout", ""},
		{"paragraph inside a table", table, "Room|State", lines{"~", "See below."}, nil, "insertion layout", ""},
	}) {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			x := newMinutes(t, lang.English, tc.typed)
			back := changed(t, x.send(), tc.old, tc.texts...)
			if tc.mine != nil {
				x.retype(tc.mine[0], tc.mine[1:]...)
			}
			r, before := worddiff.Compare(x.m, back), x.allText()
			x.wantStates(r, tc.state)
			x.acceptAll(r)
			if got := x.allText(); !strings.Contains(got, tc.want) || (got == before) != (tc.want == "") {
				t.Errorf("the minutes are\n%s\n\nwant\n%s", got, tc.want)
			}
			if tc.want != "" && !x.resolve(r)[0].IsDone {
				t.Errorf("after accepting, the change is %q", x.states(r))
			}
		})
	}
}

func TestApplyEdits_CorrectsTheActionItself(t *testing.T) {
	t.Parallel()
	x := newMinutes(t, lang.English, brushes+"\n"+parking)
	earlier := len(x.m.Actions) - 1
	x.acceptAll(worddiff.Compare(x.m, changed(t, x.send(), "brushes", "~>rollers", "Action: Sell ladders.")))
	var got []string
	for _, a := range x.m.Actions[earlier:] {
		got = append(got, a.Text)
	}
	if !slices.Equal(got, []string{"Buy rollers.", "Sell ladders."}) {
		t.Errorf("the actions are %q", got)
	}
}

func TestCompare_NumberTurnedIntoBullet(t *testing.T) {
	t.Parallel()
	x := newMinutes(t, lang.English, "a) Locks\nb) Taps")
	back := x.send()
	at := slices.IndexFunc(back.Returned, func(p returned.Paragraph) bool { return textOf(p) == "Taps" })
	back.Returned[at].Marker = "-"
	r := worddiff.Compare(x.m, back)
	x.wantStates(r, "change plain")
	x.acceptAll(r)
	x.wantText("a) Locks\n- Taps")
}

// An action from a form has her words inside a generated sentence.
func TestCompare_ActionFromForm(t *testing.T) {
	t.Parallel()
	for _, l := range []lang.Lang{lang.English, lang.Vietnamese} {
		x := newMinutes(t, l, parking)
		const words = "the gutters"
		action := meeting.NewAction{ID: "gutters", Text: "Clear " + words + " soon", Owner: "Ann", Due: "2030-01-02"}
		x.record(meeting.ActionGiven{NewAction: action})
		sent := x.send()
		x.wantStates(worddiff.Compare(x.m, changed(t, sent, words, "~+Zzz")), "change generated")

		r := worddiff.Compare(x.m, changed(t, sent, words, "~>zzz "+words))
		x.wantStates(r, "change fact")
		x.acceptAll(r)
		x.wantStates(r, "change done")
		want := strings.Replace(action.Text, words, "zzz "+words, 1)
		if got := x.m.Fact(meeting.ActionKey(action.ID)); got.Text != want || got.Owner != action.Owner {
			t.Errorf("the action is %+v, want %q", got, want)
		}
	}
}

// Text between two actions from a form makes the minutes introduce the second again.
func TestResolve_TextBetweenActionsIsNotPlain(t *testing.T) {
	t.Parallel()
	x := newMinutes(t, lang.Vietnamese, parking)
	x.wantStates(worddiff.Compare(x.m, changed(t, x.send(), "Nâng cao nhận thức", "~", "Zzz.")), "insertion fact")
}

func TestResolve_SeveralCopiesInTurn(t *testing.T) {
	t.Parallel()
	x := newMinutes(t, lang.English, sample)
	sent := x.send()
	first := changed(t, changed(t, sent, "leaks", "~>drips"), "painted", "~>cleaned")
	second := changed(t, changed(t, sent, "to mend", "~>to fix"), "painted", "~>washed")
	x.acceptAll(worddiff.Compare(x.m, first))
	r := worddiff.Compare(x.m, second)
	x.wantStates(r, "change plain", "change conflict")
	x.acceptAll(r)
	x.wantText("The roof of the old hall drips and costs £420 to fix.\nVolunteers cleaned the kitchen.\n" + parking)
}

func TestResolve_GuessedVersionHasNoPlainChanges(t *testing.T) {
	t.Parallel()
	x := newMinutes(t, lang.English, sample)
	back := changed(t, x.send(), "leaks", "~>drips")
	back.Guessed = true
	x.wantStates(worddiff.Compare(x.m, back), "change guessed")
}

// Whatever is done to any paragraph, it is listed. If it can be accepted, the next
// export has the reviewer's text in the reviewer's place.
func TestCompare_RandomEditsAreListedAndLandInPlace(t *testing.T) {
	t.Parallel()
	random, applied := rand.New(rand.NewPCG(7, 2)), 0
	rounds := seeded.SampleSize(fixture.Times(40, 1000))
	for round := range rounds {
		l := lang.Lang(round % 2)
		typed, _ := correctedText(corrections[l])
		x := newMinutes(t, l, typed+"\nSeen.\nSeen.")
		back := x.send()
		back.Returned = editAtRandom(random, back.Returned)
		r := worddiff.Compare(x.m, back)
		if len(r.Changes) == 0 {
			t.Fatalf("round %d: nothing is listed", round)
		}
		isHard := func(o worddiff.Outcome) bool { return o.Edits == nil || o.Caution == worddiff.Fact }
		if slices.ContainsFunc(x.resolve(r), isHard) { // a fact is printed in other places too
			continue
		}
		d := paper.Minutes(x.m)
		titleLines := append([]string{d.Heading}, d.Subject...)
		x.acceptAll(r)
		applied++
		back.Seq, back.Sent = x.m.Head().Seq, x.send().Sent
		for _, c := range worddiff.Compare(x.m, back).Changes {
			if c.Before+"/." == c.After { // the mark "./." goes when text follows it
				continue
			}
			// A line of the title is bold, and the demo's notice stays directly below it.
			editsTitle := slices.Contains(titleLines, r.Changes[0].Before)
			if editsTitle && strings.Trim(c.Before, "*") == c.After {
				continue
			}
			t.Errorf("round %d: after accepting %q for %q, the export has %q, and the reviewer %q",
				round, r.Changes[0].After, r.Changes[0].Before, c.Before, c.After)
		}
	}
	if applied < rounds/5 {
		t.Errorf("only %d of %d edits could be accepted", applied, rounds)
	}
}

// editAtRandom returns a copy of paragraphs with one deleted, extended, added or retyped.
func editAtRandom(random *rand.Rand, paragraphs []returned.Paragraph) []returned.Paragraph {
	at := random.IntN(len(paragraphs))
	p, added := paragraphs[at], paragraph("Something quite new.")
	choices := [][]returned.Paragraph{nil, {extended(p, "zzz")}, {p, added}, {extended(p, "zzz"), added}, {added}}
	return slices.Concat(paragraphs[:at], choices[random.IntN(len(choices))], paragraphs[at+1:])
}

func TestDiff_WordByWord(t *testing.T) {
	t.Parallel()
	got := worddiff.Diff("It costs £420 a year", "It now costs £450 a year")
	want := []worddiff.Piece{
		{Same: "It"}, {Added: "now"}, {Same: "costs"}, {Removed: "£420", Added: "£450"}, {Same: "a year"},
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}

// longMinutes returns minutes with the given number of paragraphs and list items added.
func longMinutes(tb testing.TB, paragraphs int) *minutes {
	tb.Helper()
	x := newMinutes(tb, lang.Vietnamese, parking)
	words := strings.Fields(strings.ReplaceAll(export.Text(paper.Minutes(x.m)), "|", ""))
	random := rand.New(rand.NewPCG(1, 2))
	prose := func(start string, n int) string {
		line := []string{start}
		for range n {
			line = append(line, words[random.IntN(len(words))])
		}
		return strings.Join(line, " ") + "."
	}
	for ; paragraphs > 0; paragraphs -= 100 {
		var lines []string
		for range 50 {
			lines = append(lines, prose("**Ý kiến**", 100), prose("- Về", 46))
		}
		x.typeAtEnd(strings.Join(lines, "\n"))
	}
	return x
}

// Long texts are matched in another way than short ones.
func TestCompare_LongMinutesWithManyChanges(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	for _, every := range []int{1, 7} {
		x := longMinutes(t, 300)
		back, want := x.send(), 0
		for i, p := range back.Returned {
			if i%every == 0 && len(textOf(p)) > 150 {
				back.Returned[i], want = extended(p, "zzz"), want+1
			}
		}
		r := worddiff.Compare(x.m, back)
		for _, c := range r.Changes {
			if c.After != c.Before+" zzz" {
				t.Fatalf("%q was paired with %q", c.Before, c.After)
			}
		}
		if len(r.Changes) != want {
			t.Errorf("%d changes are listed, want %d", len(r.Changes), want)
		}
	}
}

// BenchmarkCompare300Pages reads, compares and resolves a returned file in which every
// tenth paragraph has changed. It fails if that takes more than three times as long as
// exporting the minutes and reading the file.
func BenchmarkCompare300Pages(b *testing.B) {
	x := longMinutes(b, 2600)
	path, pdf := x.export(), new(bytes.Buffer)
	fixture.Must(b, export.PDF(pdf, paper.Minutes(x.m)))
	var baseline, comparing time.Duration
	for b.Loop() {
		start := time.Now()
		var file bytes.Buffer
		fixture.Must(b, export.MinutesDOCX(&file, x.m, false))
		docxtest.Text(b, file.Bytes())
		baseline += time.Since(start)

		start = time.Now()
		back := x.read(path)
		for i := 0; i < len(back.Returned); i += 10 {
			back.Returned[i] = extended(back.Returned[i], "thêm")
		}
		outcomes := x.resolve(worddiff.Compare(x.m, back))
		comparing += time.Since(start)
		if len(outcomes) < len(back.Returned)/10 {
			b.Fatalf("only %d changes were found", len(outcomes))
		}
	}
	ratio := float64(comparing) / float64(baseline)
	b.ReportMetric(float64(baseline.Milliseconds())/float64(b.N), "export+read-ms")
	b.ReportMetric(float64(comparing.Milliseconds())/float64(b.N), "compare-ms")
	b.ReportMetric(ratio, "ratio")
	b.ReportMetric(float64(bytes.Count(pdf.Bytes(), []byte("/Type /Page\n"))), "pages")
	if ratio > 3 {
		b.Errorf("comparing takes %.1f times as long as exporting and reading", ratio)
	}
}
