package meeting

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/slice"
)

// The harness applies one event at a time, and so takes no shortcuts.
func TestFold_ShortcutsNeverChangeState(t *testing.T) {
	t.Parallel()
	names := slice.Map(states, func(s state) string { return s.name })
	created := filter(names, func(name string) bool { return name != "empty" })
	typing := []string{"minutes-edited/2", "minutes-edited/2", "decision-made/1", "item-begun/1", "units-marked/1"}

	rapid.Check(t, func(t *rapid.T) {
		d := newGeneratorAt(t, created)
		sections := []SectionID{ItemSection("i1"), ItemSection("i3"), HeadSection, OtherSection, ConclusionsSection}
		sections = sections[:len(sections)-d.upTo(1)] // the last ends the shortcuts
		for range 80 {
			if d.upTo(4) == 0 {
				d.placeTypedLine(sections[d.upTo(len(sections)-1)])
			}

			kinds := [][]string{randomKinds(), randomKinds(), typing}[d.upTo(2)]
			if _, err := d.tryRandomEvent(kinds); err != nil || d.coinFlip() {
				continue
			}
			if last, err := d.r.m.LastAction(); err == nil {
				d.r.undoIfAllowed(last)
			}
		}

		d.r.checkConsistent()
		d.r.wantEveryStateOfRecord()
		if doubts := d.r.m.Doubts(); doubts != nil {
			t.Fatalf("the record has the doubts %v", doubts)
		}
	})
}

// placeTypedLine puts a new or existing decision at the start of a section, unless the rules refuse that.
func (d generator) placeTypedLine(section SectionID) {
	b := typeLine(DecisionKey([]ID{d.r.newID(), d.decision()}[d.upTo(1)]), Fact{Text: "Mua máy"})
	b.Orders[0].Section = section
	if d.r.m.Check(b, d.r.now) == nil {
		d.r.do(b)
	}
}

// undoIfAllowed undoes the user action that begins with s, unless the rules refuse that.
func (r *harness) undoIfAllowed(s *Step) {
	if b, err := r.m.EventToUndo(s); err == nil && r.m.Check(b, r.now) == nil {
		r.do(b)
	}
}

func TestReplay_DoesNotRebuildForSlip(t *testing.T) {
	t.Parallel()
	r := newHarnessAt(t, "item")
	slip := r.m.Head().Seq + 1
	r.do(DecisionMade{"slip", "Mua máy"}, Undone{slip}, DecisionMade{"kept", "Thuê máy"})

	var members []*Unit // a rebuild makes new ones
	r.m.Replay(func(before *Meeting, s Step) {
		if s.Event.Seq >= slip {
			members = append(members, before.Units[0])
		}
	})
	if len(slices.Compact(members)) != 1 {
		t.Error("the undo rebuilt the meeting")
	}
}

func TestFold_TakesNoShortcutAfterReopenedCount(t *testing.T) {
	t.Parallel()
	r := newHarnessAt(t, "decided")
	key := DecisionKey("typed")
	r.do(MinutesEdited{
		Entries: []EntryEdit{{Key: key, Lines: []string{"Mua máy"}, Fact: Fact{Text: "Mua máy"}}},
		Orders:  []SectionOrder{{ItemSection("i1"), []EntryKey{key}}},
	})
	r.do(CountReopened{Round: "r1", Reason: "đếm nhầm"}, ItemNoted{"i1", "một"})
	r.checkConsistent()

	r.undo()
	r.checkConsistent()
}

func TestFold_TakesNoShortcutAfterInsertedReopening(t *testing.T) {
	t.Parallel()
	r := newHarnessAt(t, "decided")
	last, reopened := r.m.Head(), CountReopened{Round: "r1", Reason: "đếm nhầm"}
	raw, _ := EncodeBody(reopened)
	splice := Splice{Seq: last.Seq, Nth: 1, Insert: []SplicedEvent{{last.Occurred, last.Seat, reopened.Kind(), raw}}}
	r.do(Revised{Head: last.Seq, Reason: "sai", Splices: []Splice{splice}})

	typed := typeLine(DecisionKey("typed"), Fact{Text: "Mua máy"})
	typed.Orders[0].Section = HeadSection
	r.do(typed)
	r.declare("r1")
	r.checkConsistent()
}

func TestFold_KeepsOrderOfTiedDecisions(t *testing.T) {
	t.Parallel()
	r := newHarnessAt(t, "item")
	place := func(b MinutesEdited, section SectionID, keys ...EntryKey) {
		b.Orders = []SectionOrder{{section, keys}}
		r.do(b)
	}

	// The second decision comes first, until both are the second passages of their sections.
	a, b := DecisionKey("a"), DecisionKey("b")
	place(typeLine(a, Fact{Text: "Mua máy"}), ConclusionsSection, TypedTextKey("x"), a)
	place(typeLine(b, Fact{Text: "Thuê máy"}), OtherSection, b)
	place(MinutesEdited{}, OtherSection, TypedTextKey("y"), b)
	r.checkConsistent()
}

func TestAsOf_AppliesPastThatIsUndoneAtOnce(t *testing.T) {
	t.Parallel()
	r := newHarnessAt(t, "item")
	r.do(DecisionMade{"a", "Mua máy"}, DecisionMade{"b", "Thuê máy"}, DecisionMade{"c", "Sửa máy"})
	revision := r.m.NewRevision()
	revision.Entries = revision.Entries[:len(revision.Entries)-1]
	past, err := r.m.Past(revision, r.m.Head().Seq, r.now)
	if err != nil {
		t.Fatal(err)
	}

	r.m = past
	r.undo()
	wantSameState(t, past.AsOf(past.Head().Seq), past)
}

func TestFold_RejectsInvalidSlip(t *testing.T) {
	t.Parallel()
	r := newHarnessAt(t, "item")
	slip := r.forge(ItemNoted{"unknown", "một"}, r.now)
	raw, _ := EncodeBody(Undone{slip.Seq})
	undo := Event{At: slip.At, Occurred: slip.At, Seat: slip.Seat, Kind: Undone{}.Kind(), Body: raw}.Seal(slip)

	if _, err := Fold(append(r.events, slip, undo)); !errors.Is(err, ErrUnknown) {
		t.Errorf("the error is %v, want %v", err, ErrUnknown)
	}
}

func TestFold_KeepsSlipIfItsUndoIsInvalid(t *testing.T) {
	t.Parallel()
	r := newHarnessAt(t, "item")
	r.do(DecisionMade{"slip", "Mua máy"})

	got, err := Fold(append(r.events, r.forge(Undone{1}, r.now)))
	if err == nil || !reflect.DeepEqual(got, r.m) {
		t.Errorf("the error is %v, and the state is\n%s\nwant\n%s", err, dumpJSON(got), dumpJSON(r.m))
	}
}

// shortcutEvents lists the types of event whose check and effect depend neither on the order of the typed
// lines, such as that of the decisions, nor on when the meeting was rebuilt.
const shortcutEvents = `
	attachment-changed attachment-moved attachment-removed file-attached
	action-ticked address-marked adjourned agenda-left-open agenda-planned amended amendment-noted answer-given
	attendance-counted award-motion-marked business-placed candidate-withdrew card-voted carried-revised
	casting-vote-allowed casting-vote-given ceremony-prepared chair-passed chair-taken change-explained classified
	cluster-heads-named confidentiality-set consensus-asked consent-planned created criteria-set decision-changed
	decision-made decision-struck defaults-marked difference-settled directive-changed directive-done directive-given
	directive-struck elections-postponed events-joined follow-ups-carried groups-set guest-added guest-changed
	guest-moved guest-removed heads-announced holder-marked holding-given holding-withdrawn house-style-set
	info-changed interest-declared interested-counted item-begun item-changed item-finished item-inserted item-moved
	item-noted item-removed item-set-aside item-skipped letterhead-amended levels-decided lot-drawn majority-changed
	majority-chosen member-unlisted membership-changed mentions-carried method-chosen minutes-signed minutes-style-set
	motion-corrected motion-divided motion-ended motion-left motion-reworded motion-rule-set motion-submitted
	movers-corrected name-doubted name-line-answered next-date-set next-round-chosen
	nominated nominated-all nominations-closed nominations-reopened
	nominee-changed nominee-position-set nominee-removed nominee-ruled nominee-seconder-set nominees-grouped
	nominees-ordered officer-added officer-changed officer-moved officer-removed outline-set paper-handed paper-mended
	paper-recounted paper-sealed papers-issued paragraphs-answered participation-set phrases-amended phrases-set
	pledge-given pledge-signed pledge-struck pledge-witness-named poll-cards-updated poll-demanded poll-totalled
	postponement-removed programme-set proposed-elections-removed quorum-basis-set quorum-total-set recount-begun
	recount-ended redone registered registration-removed registration-ruled rest-calculated result-stated retimed
	reversal-moved roster-taken round-declared round-opened round-settled round-voided scores-entered seat-declined
	seats-changed seconding-noted signed-copy-kept signed-text-stored speech-added speech-begun speech-changed
	speech-ended speech-moved speech-noted speech-paused speech-queued speech-withdrawn stay-corrected
	substitute-named task-given time-given title-added title-changed title-removed totals-chosen totals-entered undone
	unit-added unit-changed unit-removed units-marked unopposed-declared vacancy-noted verb-chosen vote-cast
	votes-weighted winners-dropped written-up`

func TestEndsShortcuts_DecidesEveryEvent(t *testing.T) {
	decided := append(strings.Fields(shortcutEvents), "count-reopened", "minutes-edited", "revised")
	for _, kind := range Kinds() {
		if name, _, _ := strings.Cut(kind, "/"); !slices.Contains(decided, name) {
			t.Errorf("add %q to shortcutEvents in record_shortcut_test.go. If it depends on the order of typed "+
				"lines or decisions, give it a case in endsShortcuts instead, and add it to this test", name)
		}
	}
}
