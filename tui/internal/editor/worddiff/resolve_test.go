package worddiff_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/returned"
	"thuky/meeting/seeded"
	"thuky/tui/internal/editor/worddiff"
)

// accept applies the change of r at index i, and checks that it then counts as done.
func (x *minutes) accept(r *worddiff.Review, i int) {
	x.Helper()
	o := x.resolve(r)[i]
	if o.Edits == nil {
		x.Fatalf("change %d of %q cannot be accepted", i, x.states(r))
	}
	x.apply(o.Edits)
	x.wantText(o.Result...)
	if !x.resolve(r)[i].IsDone {
		x.Errorf("after accepting change %d, they are %q", i, x.states(r))
	}
}

// wantText fails the test unless the secretary's text contains each of parts.
func (x *minutes) wantText(parts ...string) {
	x.Helper()
	for _, part := range parts {
		if got := x.allText(); !strings.Contains(got, part) {
			x.Errorf("the minutes are\n%s\n\nwant\n%s", got, part)
		}
	}
}

// withItemBelow returns c with a list item inserted below the paragraph above.
func withItemBelow(c returned.Copy, above, marker, text string) returned.Copy {
	at := slices.IndexFunc(c.Returned, func(p returned.Paragraph) bool { return textOf(p) == above })
	item := paragraph(text)
	item.Marker = marker
	c.Returned = slices.Insert(slices.Clone(c.Returned), at+1, item)
	return c
}

func TestResolve_RenumbersListInAnyOrder(t *testing.T) {
	t.Parallel()
	const typed = "1. Book the venue\na) Ask the school\nb) Ask the church\nc) Ring round\nd) Ask the club\n" +
		"e) Walk there\nf) Pay early\n2. Print posters\na) Buy ink"
	for _, order := range seeded.Sample([][]int{{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}}) {
		x := newMinutes(t, lang.English, typed)
		back := withItemBelow(x.send(), "Ask the school", "b)", "Ask the pub")
		r := worddiff.Compare(x.m, changed(t, changed(t, back, "Ring", "~>Phone"), "Walk there"))
		x.wantStates(r, "insertion numbering", "change plain", "deletion numbering")
		for _, i := range order {
			x.accept(r, i)
		}
		x.wantStates(r, "insertion done", "change done", "deletion done")
		x.wantText("a) Ask the school\nb) Ask the pub\nc) Ask the church\nd) Phone round\ne) Ask the club\n" +
			"f) Pay early\n2. Print posters\na) Buy ink")
	}
}

func TestResolve_ShowsRenumberedItems(t *testing.T) {
	t.Parallel()
	x := newMinutes(t, lang.English, "1. Locks\n2. Action: Mend taps.\n3. Doors")
	actions := len(x.m.Actions)
	r := worddiff.Compare(x.m, withItemBelow(x.send(), "Locks", "2.", "Bolts"))
	if got := x.resolve(r)[0].Result; !slices.Equal(got, []string{"2. Bolts", "3. Action: Mend taps.", "4. Doors"}) {
		t.Errorf("the result is %q", got)
	}
	x.accept(r, 0)
	if len(x.m.Actions) != actions || x.m.Actions[actions-1].Text != "Mend taps." {
		t.Errorf("the last action is %+v", x.m.Actions[len(x.m.Actions)-1])
	}
}

func TestResolve_ParagraphSplitSince(t *testing.T) {
	t.Parallel()
	const first, second = "The builder will call in January.", "We have put out buckets."
	for _, tc := range []struct{ old, words, want string }{
		{"out buckets", "out large buckets", first + "\nWe have put out large buckets."},
		{"builder", "roofer", "The roofer will call in January.\n" + second},
		{"January", "March", "The builder will call in March.\n" + second},
		{"We have", "They have", first + "\nThey have put out buckets."},
		{"January. We", "March, and we", ""},
		{"January. We", "January. Good. We", ""},
	} {
		x := newMinutes(t, lang.English, first+" "+second+"\n"+parking)
		sent := x.send()
		x.accept(worddiff.Compare(x.m, changed(t, sent, first, first, second)), 0)
		r := worddiff.Compare(x.m, changed(t, sent, tc.old, "~>"+tc.words))
		if tc.want == "" {
			x.wantStates(r, "change conflict")
			continue
		}
		x.accept(r, 0)
		x.wantText(tc.want + "\n" + parking)
	}
}

func TestResolve_SplitsParagraphEditedSince(t *testing.T) {
	t.Parallel()
	x := newMinutes(t, lang.English, roof+" "+kitchen)
	sent := x.send()
	x.accept(worddiff.Compare(x.m, changed(t, sent, "painted", "~>cleaned")), 0)
	x.accept(worddiff.Compare(x.m, changed(t, sent, roof, roof, kitchen)), 0)
	x.wantText(roof + "\nVolunteers cleaned the kitchen.")
}

func TestResolve_ParagraphsJoinedSince(t *testing.T) {
	t.Parallel()
	x := newMinutes(t, lang.English, sample)
	sent := x.send()
	x.accept(worddiff.Compare(x.m, changed(t, changed(t, changed(t, sent, kitchen), parking), roof,
		roof+" "+kitchen+" "+parking)), 0)
	r := worddiff.Compare(x.m, changed(t, changed(t, sent, "leaks", "~>drips"), "remains", "~>is"))
	x.wantStates(r, "change plain", "change overlapping")
	x.accept(r, 1)
	x.accept(r, 0)
	x.wantText("hall drips and costs £420 to mend. " + kitchen + " Parking is difficult.")
}

func TestResolve_EntangledOnlyBySharedWords(t *testing.T) {
	t.Parallel()
	const agreed = "We renew the insurance with Oak Mutual for the hall and pay it monthly."
	for added, want := range map[string]string{
		"The examiner has not yet replied.": "insertion plain", "Dev will pay it monthly.": "insertion entangled",
	} {
		x := newMinutes(t, lang.English, parking+"\n"+agreed)
		back := changed(t, changed(t, x.send(), " and pay it monthly", "~>"), parking, "~", added)
		x.retype(agreed, strings.Replace(agreed, "monthly", "yearly", 1))
		x.wantStates(worddiff.Compare(x.m, back), want, "change conflict")
	}
}

func TestResolve_NewDetailLineIsOnlyShown(t *testing.T) {
	t.Parallel()
	x := newMinutes(t, lang.English, sample)
	sent := x.send()
	x.wantStates(worddiff.Compare(x.m, changed(t, sent, kitchen, "~", "Apologies: Kim Fox")), "insertion unrecorded")
	x.wantStates(worddiff.Compare(x.m, changed(t, sent, kitchen, "Next meeting: 2 May")), "change unrecorded")
}
