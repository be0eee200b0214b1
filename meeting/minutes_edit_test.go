package meeting

import (
	"errors"
	"reflect"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"
)

// writeText returns the payload that puts a text in a section.
func writeText(id ID, section SectionID, lines ...string) MinutesEdited {
	return MinutesEdited{
		Entries: []EntryEdit{{TypedTextKey(id), EntryWording{Lines: lines}}},
		Orders:  []SectionOrder{{section, []EntryKey{TypedTextKey(id)}}},
	}
}

func placeEntries(section SectionID, keys ...EntryKey) MinutesEdited {
	return MinutesEdited{Orders: []SectionOrder{{section, keys}}}
}

func reword(key EntryKey, wording EntryWording) MinutesEdited {
	return MinutesEdited{Entries: []EntryEdit{{key, wording}}}
}

func (r *harness) wantReportText(want string) {
	r.t.Helper()
	if got := r.m.ItemText(r.m.Item("i2")); got != want {
		r.t.Fatalf("the text under the report is %q, want %q", got, want)
	}
}

func (r *harness) wantOrder(section SectionID, want ...EntryKey) {
	r.t.Helper()
	if got := r.m.EntryOrderInSection(section); !slices.Equal(got, want) {
		r.t.Fatalf("the order of %s is %s, want %s", section, got, want)
	}
}

func TestMinutesEdited_IsOutsideUndoStack(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.useMachine("laptop-1")
	r.do(DecisionMade{"d2", "Mua máy"})
	decided := r.m.Head()
	r.do(writeText("t1", ItemSection("i2"), "một"))
	r.undo()
	if r.m.Decision("d2") != nil {
		t.Fatal("the edit buried the decision")
	}
	r.do(writeText("t1", ItemSection("i2"), "một", "hai"))
	r.redo()
	r.do(Retimed{decided.Seq, decided.Occurred.Add(-time.Second)}, ChairTaken{"Lê Văn A"})
	r.useMachine("laptop-2")
	r.do(GuestRemoved{"g1"})
	r.undoAt("laptop-1")
	if r.m.Decision("d2") == nil || len(r.m.Handovers) > 0 {
		t.Error("redo, or undo on one machine, did not work")
	}
	r.wantReportText("một\nhai")
	r.checkConsistent()
}

// No event other than an edit changes the wording or the stored order, and an
// edit changes nothing else.
func TestMinutesEdited_IsIndependentOfOtherEvents(t *testing.T) {
	t.Parallel()
	kinds := slices.DeleteFunc(randomKinds(), func(k string) bool { // these change facts
		return k == "carried-revised/1" || k == "minutes-edited/2" || k == "minutes-edited/3"
	})
	kinds = append(kinds, slices.Repeat([]string{"minutes-edited/1", "undone/1", "redone/1"}, 30)...)
	rapid.Check(t, func(t *rapid.T) {
		d := newGenerator(t)
		for range 30 {
			before := d.r.cloneMeeting()
			b, _ := d.tryRandomEvent(kinds)
			if _, isEdit := b.(MinutesEdited); isEdit {
				wantSameState(t, d.r.m, before)
				if !reflect.DeepEqual(d.r.m.history.done, before.history.done) {
					t.Fatal("an edit changed the undo stack")
				}
			} else if !reflect.DeepEqual(d.r.m.history.edits, before.history.edits) {
				t.Fatalf("%s changed the edits", b.Kind())
			}
		}
	})
}

func TestMinutesEdited_PreventsRedoOfSigning(t *testing.T) {
	r := newHarnessAt(t, "finishing")
	r.do(MinutesSigned{})
	signed := r.m.Head().Seq
	r.wantRefusal(writeText("t1", EndSection, "một"), ErrMeetingClosed)
	r.undo()
	r.do(writeText("t1", EndSection, "một"))
	r.wantRefusal(Redone{signed}, ErrNothingToRedo)
}

func TestMinutesEdited_Refusals(t *testing.T) {
	r := newHarnessAt(t, "item")
	written := writeText("t1", HeadSection, "một")
	r.do(written)
	r.wantRefusal(written, ErrNoChange)
	r.wantRefusal(MinutesEdited{}, ErrNoChange)
	r.wantRefusal(reword(TypedTextKey("t2"), EntryWording{Lines: []string{"in no section"}}), ErrUnknown)
	r.wantRefusal(reword("vote", EntryWording{Omit: true}), ErrUnknown)
	r.wantRefusal(writeText("t2", HeadSection, "two\nlines"), ErrText)
	r.wantRefusal(writeText("t2", "appendix", "một"), errUnsupported)
	r.wantRefusal(placeEntries(EndSection, "text/t1", "text/t1"), ErrTaken)
	r.wantRefusal(MinutesEdited{Entries: slices.Repeat(written.Entries, 2)}, ErrTaken)
	r.seat = NotesSeat
	r.wantRefusal(writeText("t2", HeadSection, "hai"), ErrSeat)
	r.do(SpeechNoted{Speech: "s1", Note: "- một", Markup: true})
	r.undo()
}

func TestOrder_KeepsPlaceOfKeysLeftOut(t *testing.T) {
	r := newHarnessAt(t, "item")
	report := ItemSection("i2")
	r.do(placeEntries(report, "vote/a", "text/b", "vote/c", "text/d"),
		placeEntries(report, "text/b", "text/e", "text/d"))
	r.wantOrder(report, "vote/a", "text/b", "vote/c", "text/e", "text/d")
	r.do(placeEntries(EndSection, "text/b"))
	r.wantOrder(report, "vote/a", "vote/c", "text/e", "text/d")
	r.wantOrder(EndSection, "text/b")
}

func TestOrder_MovesTextOfRemovedItemToOtherBusiness(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.do(writeText("t1", ItemSection("i2"), "một"), placeEntries(ItemSection("i2"), "head/attendance"),
		ItemRemoved{"i2"})
	r.wantOrder(OtherSection, "text/t1")
	if got := r.m.SectionOf("head/attendance"); got != "" {
		t.Errorf("the attendance is in %s, want its usual place", got)
	}
	r.undo()
	r.wantOrder(OtherSection)
	r.wantReportText("một")
}

func TestItemText_CombinesNoteAndTexts(t *testing.T) {
	r := newHarnessAt(t, "item")
	note := NoteKey("i2")
	r.do(ItemNoted{"i2", "cũ"}, writeText("t1", ItemSection("i2"), "mới"),
		placeEntries(ItemSection("i2"), note, "text/t1"))
	r.wantReportText("cũ\nmới")
	r.do(reword(note, EntryWording{Omit: true, Was: []string{"cũ"}}))
	r.wantReportText("mới")
	r.do(ItemNoted{"i2", "khác"})
	r.wantReportText("khác\nmới")
	r.do(reword(note, EntryWording{Lines: []string{"đã sửa"}, Was: []string{"khác"}}))
	r.undo()
	r.undo()
	r.wantReportText("đã sửa\nmới")
}

func TestVersions_RestoreDeletedText(t *testing.T) {
	r := newHarnessAt(t, "item")
	report := ItemSection("i2")
	r.do(writeText("t1", report, "một"), writeText("t2", report, "ba"), writeText("t1", report, "hai"),
		reword("text/t1", EntryWording{}))
	r.wantReportText("ba")
	versions := r.m.WordingHistory("text/t1")
	if len(versions) != 3 || versions[2].Event.Seq != r.m.Head().Seq {
		t.Fatalf("the versions are %v", versions)
	}
	r.do(versions[0].EditThatRestoresIt())
	r.wantReportText("một\nba")
}

func TestSetsAnew_MatchesEditsOfOneEntry(t *testing.T) {
	mine := writeText("t1", HeadSection, "một")
	if !SetsAnew(mine, writeText("t1", EndSection, "hai")) || SetsAnew(mine, writeText("t2", HeadSection, "hai")) {
		t.Error("only an edit of the same entry overwrites")
	}
}

func TestDues_SeeTypedText(t *testing.T) {
	r := newHarnessAt(t, "idle")
	asksForNote := func() bool {
		return slices.ContainsFunc(DueSteps(r.m), func(d DueStep) bool { return d.Duty == "note" })
	}
	r.do(ItemChanged{NewItem{ID: "i2", Name: "Biên bản lần trước", Type: LastTime}}, ItemBegun{"i2"})
	before := asksForNote()
	r.do(writeText("t1", ItemSection("i2"), "Đã thông qua"))
	if !before || asksForNote() {
		t.Errorf("a note is due without text: %t, with text: %t", before, asksForNote())
	}
}

func TestFind_FindsTextNotesAndItems(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.do(ItemNoted{"i1", "The boiler was inspected"}, SpeechNoted{Speech: "s1", Note: "Asked about the mower"},
		ItemInserted{ID: "i9", Name: "Sale of the pavilion", Type: Other},
		writeText("t1", ItemSection("i2"), "First line", "- A **new** roof", "| Lamp | 31 |"),
		writeText("t2", ItemSection("i2"), "A deleted hedge"), reword("text/t2", EntryWording{}),
		reword(DecisionKey("d1"), EntryWording{Lines: []string{"Agreed without demur"}}))
	for query, want := range map[string]string{
		"boiler":   "text i1 The boiler was inspected",
		"pavilion": "item i9 Sale of the pavilion",
		"mower":    "speech s1 Đại diện Văn phòng Bộ",
		"new roof": "text i2 A new roof",
		"lamp":     "text i2 Lamp | 31",
		"demur":    "text  Agreed without demur",
		"hedge":    "",
	} {
		var got []string
		for _, f := range Find(r.m, query) {
			got = append(got, f.Kind, string(f.ID), f.Name)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s finds %q, want %q", query, got, want)
		}
	}
}

func TestDeferred_OmitsItemThatIsWrittenUp(t *testing.T) {
	r := newHarnessAt(t, "finishing")
	r.do(ItemInserted{ID: "i9", Name: "Việc khác", Type: Other})
	before := len(r.m.DeferredAgendaItems())
	r.do(writeText("t1", ItemSection("i9"), "Đã bàn"))
	if after := len(r.m.DeferredAgendaItems()); before != 1 || after != 0 {
		t.Errorf("%d items are deferred without text and %d with it, want 1 and 0", before, after)
	}
}

func init() {
	goldenRecords["every-heading"] = func(r *harness) {
		r.openEmpty()
		r.do(namesEdit(PresentDetail, "An", "Bình"), namesEdit(ExcusedDetail, "Chi"), namesEdit(ChairDetail, "An"))
		r.do(namesEdit(SecretaryDetail, "Bình"), namesEdit(AbsentDetail, "Dũng"))
		r.do(headingsEdit(HeadingEdit{Item: "a", Name: "Quỹ", After: "i1"}, HeadingEdit{Item: "i1", Removed: true}))
		next := DetailLine{Key: NextDateDetail.Key("k"), Next: NextDate{Date: "2021-01-15", Time: "14:00"}, More: true}
		r.do(MinutesEdited{Details: []DetailLine{next}}, Closed{Draft: true})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body {
		return headingsEdit(HeadingEdit{Item: "h", Name: "Quỹ"})
	})
	outcomeTable = append(outcomeTable, "minutes-edited/3 + + finishing")
	randomBodies["minutes-edited/3"] = func(d generator) Body {
		item := ID("h" + string(rune('a'+d.upTo(2))))
		switch d.upTo(3) {
		case 0:
			return headingsEdit(HeadingEdit{Item: item, Name: "Quỹ", After: d.item()})
		case 1:
			return headingsEdit(HeadingEdit{Item: item, Removed: true})
		}
		return namesEdit(details[d.upTo(4)], []string{"An", "Chi"}[:d.upTo(2)]...)
	}
}

func headingsEdit(headings ...HeadingEdit) MinutesEdited { return MinutesEdited{Headings: headings} }

// namesEdit returns the edit that makes the only line about a detail name the people.
func namesEdit(d Detail, names ...string) MinutesEdited {
	line := DetailLine{Key: d.Key("k")}
	for _, n := range names {
		line.People = append(line.People, NamedPerson{ID: ID(d) + "-" + ID(n[0]-'A'+'a'), Person: Person{Name: n}})
	}
	return MinutesEdited{
		Entries: []EntryEdit{{line.Key, EntryWording{Lines: names}}},
		Orders:  []SectionOrder{{HeadSection, []EntryKey{line.Key}}},
		Details: []DetailLine{line},
	}
}

func (r *harness) wantAttendance(want map[string]Status) {
	r.t.Helper()
	got := map[string]Status{}
	for _, u := range r.m.Units {
		got[u.Name] = u.Status
	}
	if !reflect.DeepEqual(got, want) {
		r.t.Fatalf("the attendance is %v, want %v", got, want)
	}
}

func TestHeadingEdit_PassesTimeToItemAbove(t *testing.T) {
	r := newHarness(t).openEmpty()
	began := r.m.Began()
	r.doAt(14, 10, headingsEdit(HeadingEdit{Item: "i1", Name: "A"}, HeadingEdit{Item: "c", Name: "C", After: "i1"}))
	r.doAt(14, 20, headingsEdit(HeadingEdit{Item: "b", Name: "B", After: "i1"}), DecisionMade{"d", "Mua loa"})
	r.wantHeadings("1. A", "2. B", "3. C")
	if r.m.RunningItem().ID != "c" || r.m.NextItem() != nil {
		t.Fatalf("%v is running, and %v is waiting", r.m.RunningItem(), r.m.NextItem())
	}
	r.doAt(14, 30, headingsEdit(HeadingEdit{Item: "b", Removed: true}, HeadingEdit{Item: "c", Removed: true}))
	it := r.m.RunningItem()
	if it.ID != "i1" || it.Elapsed(r.now) != r.now.Sub(began) || r.m.Decisions[0].Item != "i1" {
		t.Errorf("the item that remains is %+v", it)
	}
	r.undo() // the decision, and not the headings
	r.wantHeadings("1. A")
	r.wantRefusal(headingsEdit(HeadingEdit{Item: "i1", Removed: true}), ErrNoChange)
}

func TestHeadingEdit_KeepsItemWithVoteOrSpeech(t *testing.T) {
	for state, item := range map[string]ID{"speaking": "i2", "opened": "i2"} {
		r := newHarnessAt(t, state)
		if r.m.CheckHeadingRemovable(item) == nil {
			t.Errorf("%s: the item can be removed", state)
		}
		r.do(headingsEdit(HeadingEdit{Item: "h", Name: "Quỹ", After: item}, HeadingEdit{Item: item, Removed: true}))
		if added := r.m.Item("h"); r.m.Item(item) == nil || added.Number != "2a" || !added.Inserted {
			t.Errorf("%s: the agenda is %+v", state, r.m.Items)
		}
	}
}

func TestHeadingEdit_DoesNotEndClosedSession(t *testing.T) {
	r := newHarness(t).openEmpty()
	r.do(headingsEdit(HeadingEdit{Item: "a", Name: "Lương", After: "i1"}))
	r.do(ConfidentialitySet{Item: "a", Confidential: true})
	r.do(SpeechQueued{NewSpeech{ID: "s", Speaker: "An"}})
	r.do(headingsEdit(HeadingEdit{Item: "b", Name: "Kỷ luật", After: "a"}))
	if public := r.m.Public(); !r.m.InClosedSession() || public.Item("b") != nil || len(public.Speeches) > 0 {
		t.Errorf("the public sees %+v and %+v", public.Items, public.Speeches)
	}
}

func TestDetailLine_ListsMembersFromStartUntilSigning(t *testing.T) {
	r := newHarness(t).openEmpty()
	r.do(namesEdit(PresentDetail, "An", "Bình"))
	r.doAt(14, 30, headingsEdit(HeadingEdit{Item: "a", Name: "Quỹ", After: "i1"}))
	r.doAt(15, 0, Closed{Draft: true}, namesEdit(PresentDetail, "An", "Chi"), namesEdit(ExcusedDetail, "Dũng"))
	r.wantAttendance(map[string]Status{"An": Present, "Chi": Present, "Dũng": Excused})
	if forgotten := r.m.Unit("present-c"); forgotten.Joined != nil || r.m.Late(forgotten) {
		t.Errorf("a forgotten member came late: %+v", forgotten)
	}
	r.do(namesEdit(ExcusedDetail, "Dũng", "An"))
	r.wantAttendance(map[string]Status{"An": Excused, "Chi": Present, "Dũng": Excused})
	r.do(namesEdit(ExcusedDetail))
	r.wantAttendance(map[string]Status{"An": Present, "Chi": Present})
	r.do(MinutesSigned{})
	r.wantRefusal(namesEdit(PresentDetail, "An"), ErrMeetingClosed)
}

func TestDetailLine_ChangesNoAttendanceOnceVoteOpens(t *testing.T) {
	r := newHarness(t).openEmpty()
	r.do(namesEdit(PresentDetail, "An", "Bình"))
	r.moveMotion("r", "Mua loa")
	r.do(namesEdit(PresentDetail, "Anh", "Chi"))
	r.wantAttendance(map[string]Status{"Anh": Present, "Bình": Present})
	if r.m.IsStatedByLines(PresentDetail) {
		t.Error("the line replaces the attendance of the record")
	}
}

func TestEnteredAfterMeeting_ForgetsTimesOfHeadings(t *testing.T) {
	r := newHarness(t).openEmpty()
	r.do(headingsEdit(HeadingEdit{Item: "a", Name: "Quỹ", After: "i1"}))
	info := r.m.Info
	info.Start = info.Start.Add(-48 * time.Hour)
	r.do(InfoChanged{Info: info}, EventToMarkEnteredAfterMeeting(info), Closed{Draft: true})
	r.wantHeadings("Nội dung họp", "1. Quỹ")
}

// recordMinutesStyles records a meeting that starts with concise minutes, and
// whose style and item types change after it has closed.
func recordMinutesStyles(r *harness) {
	r.do(NewMeetingEvents(defaultSetup(), ConciseMinutes)...)
	r.do(ItemBegun{"i1"}, MinutesStyleSet{Style: FullRecord})
	r.undo()
	retyped := r.m.Item("i2").NewItem
	retyped.Type = Other
	r.do(Closed{Draft: true}, MinutesStyleSet{Style: FullRecord}, ItemChanged{retyped}, MinutesSigned{})
}

func TestMinutesStyleSet_InitialStyleCannotBeUndone(t *testing.T) {
	r := newHarness(t)
	r.do(NewMeetingEvents(defaultSetup(), ConciseMinutes)...)
	if _, err := r.m.LastAction(); err == nil {
		t.Error("a new meeting has something to undo")
	}
	r.wantRefusal(MinutesStyleSet{Style: FullRecord, Initial: true}, ErrPlanFixed)
	r.wantRefusal(MinutesStyleSet{Style: ConciseMinutes}, ErrNoChange)
	r.do(MinutesStyleSet{Style: FullRecord})
	r.undo()
	if got := r.m.MinutesStyle(); got != ConciseMinutes {
		t.Errorf("after undoing the switch, the style is %q", got)
	}
}

func TestCreate_SettingsOfTypeCannotBeUndone(t *testing.T) {
	for _, key := range []string{"chi-bo", "chung-cu", "co-dong"} {
		kind, r := TemplateOf(key, Templates()), newHarness(t)
		r.do(NewMeetingEvents(kind.Setup(2031, plannedStart, r.newID), ConciseMinutes, kind.InitialEvents()...)...)
		if last, err := r.m.LastAction(); err == nil {
			t.Errorf("%s: Ctrl+Z would undo %s", key, last.Body.Kind())
		}
		if r.m.Weighting != kind.Weighting || r.m.HouseStyle.Masthead != kind.Masthead {
			t.Errorf("%s has the weighting %+v and the masthead %q", key, r.m.Weighting, r.m.HouseStyle.Masthead)
		}
	}
}

func TestNextMeeting_MinutesAreConciseUnlessFullRecordWasChosen(t *testing.T) {
	for _, c := range []struct {
		first      []Body
		last, next MinutesStyle
	}{
		{[]Body{Created{defaultSetup()}}, FullRecord, ConciseMinutes},
		{NewMeetingEvents(defaultSetup(), ConciseMinutes), ConciseMinutes, ConciseMinutes},
		{
			append(NewMeetingEvents(defaultSetup(), ConciseMinutes), MinutesStyleSet{Style: FullRecord}), FullRecord,
			FullRecord,
		},
	} {
		r, next := newHarness(t), newHarness(t)
		r.do(append(c.first, ItemBegun{"i1"}, Closed{})...)
		bodies, err := nextMeeting(r.m, r.newID)
		if err != nil {
			t.Fatal(err)
		}
		next.do(bodies...)
		if r.m.MinutesStyle() != c.last || next.m.MinutesStyle() != c.next {
			t.Errorf("got %q then %q, want %q then %q", r.m.MinutesStyle(), next.m.MinutesStyle(), c.last, c.next)
		}
	}
}

const (
	mergedRows       = "| Flag | North |\n|^^ Flag | South |\n| Total |<< |"
	mergedSignedText = `[{"type":"minutes","file":"minutes","language":"en","body":[{"type":"table","table":{` +
		`"columns":[{"title":"Award"},{"title":"Unit"}],"rows":[["Flag","North"],["","South"]],` +
		`"merges":[{"row":1,"column":0,"rows":2,"columns":1}]}}]}]`
)

func init() {
	goldenRecords["merged-cells"] = func(r *harness) {
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, writeMergedRows(), Closed{Draft: true})
		r.do(r.m.SignWithText([]string{mergedSignedText}, nil)...)
	}
}

func writeMergedRows() MinutesEdited {
	return writeText("t1", ItemSection("i1"), strings.Split(mergedRows, "\n")...)
}

func TestNextStep_MarksAnyEventWithMergedCells(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	for want, b := range map[string]Body{
		"minutes-edited/1/merged": writeMergedRows(),
		"decision-made/1/merged":  DecisionMade{"d1", "Awards:\n| Total |<< |"},
		"minutes-edited/1":        writeText("t2", ItemSection("i1"), "| ^^ | << 5 |"),
	} {
		r.do(b)
		if got := r.m.Head().Kind; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}

	r.revise(insertingBefore[DecisionMade](DecisionMade{"d2", mergedRows}))
	if got := r.m.Head().Kind; got != "revised/1/merged" {
		t.Errorf("a correction is stored as %s", got)
	}
}

func TestApply_AcceptsEarlierTextThatResemblesMergedCells(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	e := r.forge(writeMergedRows(), r.now)
	if err := r.m.Apply(e); err != nil || e.Kind != "minutes-edited/1" {
		t.Errorf("%s: %v", e.Kind, err)
	}
}

func TestWording_KeepsEarlierCellsThatResembleMarks(t *testing.T) {
	const prose = "Press |<< to rewind."
	want := []string{`| Lead | << 5 | ^^ | a \|<< b |`, prose}

	// The second edit adds the spaces by hand, which changed the text when it was stored.
	r := newHarness(t).beginWithFourPresent()
	for _, row := range []string{`| Lead |<< 5 |^^ | a \|<< b |`, want[0]} {
		if err := r.m.Apply(r.forge(writeText("t1", ItemSection("i1"), row, prose), r.now)); err != nil {
			t.Fatalf("%s: %v", row, err)
		}
		if got := r.m.Wording(TypedTextKey("t1")).Lines; !slices.Equal(got, want) {
			t.Errorf("%s is read as %q", row, got)
		}
	}

	if got := r.m.WordingHistory(TypedTextKey("t1"))[0].Lines; !slices.Equal(got, want) {
		t.Errorf("restoring the first version gives %q", got)
	}
}

func TestDecodeBody_RejectsMergedSuffixWithoutMarks(t *testing.T) {
	r := newHarness(t)
	e := r.forge(DecisionMade{"d1", "Tea"}, r.now)
	e.Kind += "/merged"
	if _, err := DecodeBody(e); !errors.Is(err, ErrBody) {
		t.Errorf("got %v", err)
	}
}

func TestSignWithText_MarksEveryPartIfAnyHasMerges(t *testing.T) {
	at := strings.Index(mergedSignedText, "rges")
	for want, confidential := range map[string][]string{
		"signed-text-stored/1/merged": {mergedSignedText[:at], mergedSignedText[at:]},
		"signed-text-stored/1":        {`[{"heading":"\"merges\": |^^ a"}]`},
	} {
		r := newHarness(t).closeWithClosedSession()
		r.do(r.m.SignWithText([]string{publicSignedText}, confidential)...)
		for _, e := range r.events[len(r.events)-2:] {
			if e.Kind != want {
				t.Errorf("got %s, want %s", e.Kind, want)
			}
		}
	}
}

func TestFind_MatchesRowByItsMergedCell(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	r.do(writeMergedRows(), DecisionMade{"d1", mergedRows})

	var got []string
	for _, f := range Find(r.m, "flag south") {
		got = append(got, f.Name)
	}
	slices.Sort(got)
	if !slices.Equal(got, []string{"Flag | South", "| Flag | North |\n| Flag | South |\n| Total | |"}) {
		t.Errorf("found %q", got)
	}
}

func TestPrepared_HasMemberWhoWasTypedBeforeOpening(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, namesEdit(PresentDetail, "An"))
	typed := r.m.Units[len(r.m.Units)-1].NewUnit
	typed.Name = "Anh"
	r.do(UnitChanged{NewUnit: typed}, ItemBegun{"i1"})

	if u := r.m.Prepared().Unit(typed.ID); u == nil || u.Name != "Anh" {
		t.Errorf("the notice would go to %+v", u)
	}
}

// recordWithEditsOfOnePassage returns a meeting in which one text was saved the given number of times.
func recordWithEditsOfOnePassage(t testingT, edits int) *harness {
	t.Helper()
	r := newHarnessAt(t, "item")
	for i := range edits {
		r.do(writeText("t1", ItemSection("i2"), "Lần "+strconv.Itoa(i)))
	}
	return r
}

func TestFold_AllocatesInProportionToEditsOfOnePassage(t *testing.T) {
	bytesPerEdit := func(edits int) uint64 {
		r := recordWithEditsOfOnePassage(t, edits)
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		r.snapshot()
		runtime.ReadMemStats(&after)
		return (after.TotalAlloc - before.TotalAlloc) / uint64(edits)
	}

	if few, many := bytesPerEdit(200), bytesPerEdit(2000); many > 2*few {
		t.Errorf("an edit takes %d bytes in a short record, and %d in a long one", few, many)
	}
}

func TestWordingHistory_IsNotSharedWithClone(t *testing.T) {
	r := recordWithEditsOfOnePassage(t, 3) // its list of versions has room for a fourth
	clone := r.m.history.clone()
	r.do(writeText("t1", ItemSection("i2"), "Bản gốc"))
	clone.indexVersions(writeText("t1", ItemSection("i2"), "Bản sao"), 1)

	if last := r.m.WordingHistory(TypedTextKey("t1"))[3]; last.Lines[0] != "Bản gốc" {
		t.Errorf("the last version is %q", last.Lines)
	}
}
