package meeting

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/seeded"
)

// DumpPapers returns the text of every type of document, by name, and of the
// other outputs of package paper. It is set in documents_test.go.
var DumpPapers func(*Meeting) map[string]string

const secretMarker = "zqx"

// isPublicByNature reports whether the text of an event is about the whole meeting,
// even if it is typed during a closed session. Any other type of event, including
// one that is added later, must leave nothing in a public output.
func isPublicByNature(kind string) bool {
	return slices.ContainsFunc([]string{
		"confidentiality-", "info-", "unit", "roster-", "guest", "officer-", "phrases-", "house-style-", "criteria-",
		"scores-", "groups-", "participation-", "attendance-", "chair-", "cluster-heads-", "next-date-", "follow-ups-",
		"item-inserted", "item-changed", "outline-", "pledge-signed", "pledge-struck", "regist", "substitute-",
		"stay-", "holding-", "holder-", "carried-", "pledge-witness-",
	}, func(prefix string) bool { return strings.HasPrefix(kind, prefix) })
}

// withMarker returns a copy of v in which each text ends with secretMarker. The
// names and telephone numbers of members are public, so it leaves those.
func withMarker(v reflect.Value) reflect.Value {
	marked := reflect.New(v.Type()).Elem()
	marked.Set(v)
	switch {
	case v.Type() == reflect.TypeFor[MembershipChanged]():
		marked.FieldByName("Reason").SetString(secretMarker)
	case v.Type() == reflect.TypeFor[string]() && v.Len() > 0:
		marked.SetString(v.String() + " " + secretMarker)
	case v.Kind() == reflect.Pointer && !v.IsNil():
		marked.Set(withMarker(v.Elem()).Addr())
	case v.Kind() == reflect.Slice && v.Len() > 0:
		marked.Set(reflect.MakeSlice(v.Type(), v.Len(), v.Len()))
		for i := range v.Len() {
			marked.Index(i).Set(withMarker(v.Index(i)))
		}
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() {
				marked.Field(i).Set(withMarker(v.Field(i)))
			}
		}
	}
	return marked
}

// tryNow records b if the rules allow it.
func (r *harness) tryNow(b Body) {
	if _, err := r.m.Decide(b, r.now, r.now, r.seat); err == nil {
		r.do(b)
	}
}

// holdClosedSession records random events under the items "secret" and "sub", with
// a marker in every text. It skips events about business that began in public.
func (d generator) holdClosedSession() {
	public := map[ID]bool{}
	for id := range d.r.m.nonMemberIDs() {
		public[id] = id != "secret" && id != "sub"
	}
	kinds := slices.DeleteFunc(userActionKinds(), func(kind string) bool {
		return isPublicByNature(kind) || strings.HasPrefix(kind, "adjourned") || strings.HasPrefix(kind, "item-moved")
	})
	d.r.do(ItemBegun{rapid.SampledFrom([]ID{"secret", "sub"}).Draw(d.t, "item")})
	start := d.r.m.Head().Seq
	changesPublicEntry := func(s Splice) bool { return s.Seq <= start }
	for i := range 150 {
		b, inPrivate := randomBodies[rapid.SampledFrom(kinds).Draw(d.t, "kind")](d), true
		visitStrings(reflect.ValueOf(b), reflect.TypeFor[ID](), func(id string) {
			inPrivate = inPrivate && !public[ID(id)]
		})
		if revised, ok := b.(Revised); ok && slices.ContainsFunc(revised.Splices, changesPublicEntry) {
			inPrivate = false
		}
		if i%25 == 0 {
			b, inPrivate = d.editOfClosedSession(), true
		}
		if inPrivate {
			d.r.tryNow(withMarker(reflect.ValueOf(b)).Interface().(Body))
		}
	}
}

// editOfClosedSession types a text in a confidential item, or rewords an entry of
// it without placing that entry.
func (d generator) editOfClosedSession() Body {
	key, words := TypedTextKey(d.r.newID()), EntryWording{Lines: []string{"một"}}
	edit := MinutesEdited{
		Entries: []EntryEdit{{key, words}, {HeadingKey(ItemSection("sub")), words}},
		Orders:  []SectionOrder{{ItemSection([]ID{"secret", "sub"}[d.upTo(1)]), []EntryKey{key}}},
	}
	for _, x := range d.r.m.Decisions {
		if x.Item == "secret" || x.Item == "sub" {
			edit.Entries = append(edit.Entries, EntryEdit{DecisionKey(x.ID), words})
		}
	}
	return edit
}

func TestPublic_MarkerReachesNoPublicOutput(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		d := newGenerator(t)
		r := d.r
		if r.m.Phase() == Ended {
			t.Skip("the meeting is over")
		}
		r.tryNow(MinutesStyleSet{Style: rapid.SampledFrom(MinutesStyles()).Draw(t, "style")})
		info := r.m.Info
		info.Locale.Language = rapid.SampledFrom(Languages()).Draw(t, "language")
		r.tryNow(InfoChanged{Info: info})
		r.addItemWithSubItem()
		mark, markFirst := ConfidentialitySet{"secret", true, ClosedSession{"Staffing", "Noted"}}, d.coinFlip()
		if markFirst {
			r.do(mark)
		}
		d.holdClosedSession()
		r.tryNow(Closed{Draft: true})
		if !markFirst {
			r.do(mark)
		}

		outputs := DumpPapers(r.m)
		hasHeading := strings.Contains(outputs["minutes"], "Staffing")
		if !strings.Contains(outputs["confidential"], secretMarker) || !hasHeading {
			t.Fatalf("the documents lack the closed session:\n%s\n%s", outputs["confidential"], outputs["minutes"])
		}
		delete(outputs, "confidential")
		next, _ := nextMeeting(r.m, r.newID) // random meetings may have no valid successor
		outputs["next meeting"] = fmt.Sprint(next)
		r.m.Public().forEachLineOfMeetingText(func(line string) { outputs["view"] += line + "|" })
		for output, text := range outputs {
			if at := strings.Index(strings.ToLower(text), secretMarker); at >= 0 {
				t.Fatalf("%s has the marker: %s", output, text[max(0, at-200):at]+secretMarker)
			}
		}
		r.checkConsistent() // building the view must not have changed the meeting
	})
}

// addItemWithSubItem ends the agenda with the item "secret" and its sub-item "sub".
func (r *harness) addItemWithSubItem() {
	r.do(ItemInserted{ID: "secret", Name: "Staff", Type: Other},
		ItemInserted{ID: "sub", Name: secretMarker, Who: secretMarker, Type: Other})
	var outline OutlineSet
	for _, it := range r.m.Items {
		outline.Items = append(outline.Items, OutlineItem{it.ID, it.Level, it.Label})
	}
	outline.Items[len(outline.Items)-1].Level = 2
	r.do(outline)
}

func TestPublic_KeepsPublicPartOfElection(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	r.addItemWithSubItem()
	election := r.m.Elections[0].ID
	r.do(UnitsMarked{Units: idsOf(r.m.Units), Status: Present}, ItemBegun{"sub"},
		ConfidentialitySet{Item: "secret", Confidential: true},
		Nominated{election, NewNominee{ID: "n1", Name: "An", By: secretMarker}},
		Nominated{election, NewNominee{ID: "n2", Name: secretMarker}}, NomineeRemoved{election, "n2"},
		Nominated{election, NewNominee{ID: "n3", Name: "Bình"}}, NominationsClosed{election})
	if r.m.Public().Election(election) != nil {
		t.Error("the nominations are public before the vote")
	}
	r.do(ItemBegun{"i1"}, RoundOpened{ID: "r1", Election: election})
	if r.m.Public().Round("r1") == nil {
		t.Error("the public vote is withheld")
	}
	for output, text := range DumpPapers(r.m) {
		if output != "confidential" && strings.Contains(text, secretMarker) {
			t.Errorf("%s has the marker: %s", output, text)
		}
	}
}

func TestItemRemoved_RefusesToPublishSubItems(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	r.addItemWithSubItem()
	r.do(ConfidentialitySet{Item: "secret", Confidential: true})
	r.wantRefusal(ItemRemoved{"secret"}, ErrConfidential)
	r.wantRefusal(AgendaPlanned{[]NewItem{r.m.Item("sub").NewItem}}, ErrConfidential)
	r.wantRefusal(ConfidentialitySet{"secret", false, ClosedSession{Ground: "x"}}, ErrRange)
	r.do(ItemRemoved{"sub"}, ItemRemoved{"secret"})
}

func TestNextMeeting_KeepsRecurringItemConfidential(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ConfidentialitySet{"i2", true, ClosedSession{"Staffing", "Noted"}}, ItemBegun{"i2"})
	bodies, err := nextMeeting(r.m, r.newID)
	if err != nil {
		t.Fatal(err)
	}
	next := newHarness(t)
	next.do(bodies...)
	if got, closed := next.m.ClosedSession(next.m.Items[1].ID); !closed || got != (ClosedSession{}) {
		t.Errorf("the next meeting has the closed session %+v", got)
	}
}

// The stored scenarios have the counts, ties and amendments that random events
// rarely reach.
func TestPublic_SplitsEveryScenario(t *testing.T) {
	for _, name := range seeded.Sample(slices.Sorted(maps.Keys(goldenRecords))) {
		r := newHarness(t)
		goldenRecords[name](r)
		for _, it := range r.m.Items {
			if len(it.Spans) == 0 {
				continue
			}
			m := r.cloneMeeting()
			ConfidentialitySet{Item: it.ID, Confidential: true}.apply(m, Event{})
			public, outputs := m.Public(), DumpPapers(m)
			if slices.ContainsFunc(public.Rounds, func(x *Round) bool { return x.Item == it.ID }) {
				t.Errorf("%s: a vote under %s is public", name, it.ID)
			}
			for _, d := range public.Decisions {
				if d.Number != m.Decision(d.ID).Number {
					t.Errorf("%s: decision %s has another number in public", name, d.ID)
				}
			}
			for _, x := range m.Rounds {
				withheld := public.Round(x.ID) == nil && x.State == Declared && x.Amends == "" && len(x.Together) == 0
				subject, _, _ := strings.Cut(strings.ToLower(x.Subject), "\n")
				if withheld && !strings.Contains(strings.ToLower(outputs["confidential"]), subject) {
					t.Errorf("%s: no document has the vote on %q", name, x.Subject)
				}
			}
		}
	}
}

func TestUndone_RefusesToPublishTypedText(t *testing.T) {
	key, mark := TypedTextKey("t1"), ConfidentialitySet{Item: "secret", Confidential: true}
	insert := ItemInserted{ID: "new", Name: "Case", Type: Other, Before: "sub"}
	for item, last := range map[ID][]Body{"new": {mark, insert}, "secret": {mark}} {
		r := newHarness(t)
		r.do(Created{defaultSetup()})
		r.addItemWithSubItem()
		r.do(last...)
		undo := Undone{r.m.Head().Seq}
		r.do(MinutesEdited{
			Entries: []EntryEdit{{key, EntryWording{Lines: []string{secretMarker}}}},
			Orders:  []SectionOrder{{ItemSection(item), []EntryKey{key}}},
		})
		r.wantRefusal(undo, ErrUndoPublishes)
		r.wantRefusal(UndoneAlone(undo), ErrUndoPublishes)
		r.do(MinutesEdited{Entries: []EntryEdit{{Key: key}}}, undo)
	}
}

func TestPublic_HidesWhyConfidentialWinnerWasDropped(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present}, ItemBegun{"i2"})
	r.electNomineeForTwoOffices()
	r.do(ItemBegun{"i3"}, r.m.EventToWithdrawOfficeHoldersFrom(r.m.Election("deputy")))
	r.do(ResultStated{ID: "r1", Election: "deputy", Winners: []ID{"n6"}})
	isDropped := func(n *Nominee) bool { return n.TookOtherPost }
	if !slices.ContainsFunc(r.m.Public().Election("deputy").Nominees, isDropped) {
		t.Fatal("nobody was dropped")
	}
	r.do(ConfidentialitySet{Item: "i2", Confidential: true})
	if slices.ContainsFunc(r.m.Public().Election("deputy").Nominees, isDropped) {
		t.Error("the public list says who won the confidential election")
	}
	DumpPapers(r.m)
	r.checkConsistent()
}

func TestLeftBehind_CountsOnlyConfidentialBusiness(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present},
		ActionGiven{ID: "a1", Text: "Public"}, ItemBegun{"i2"},
		ActionGiven{ID: "a2", Text: secretMarker},
		openMotion("r1", ShowOfHands), MotionLeft{Round: "r1", State: PutOff},
		ConfidentialitySet{Item: "i2", Confidential: true})
	if got := r.m.ConfidentialBusinessNotCarriedOver(); got != (LeftBehind{Actions: 1, Matters: 1}) {
		t.Errorf("got %+v, want one action and one motion", got)
	}
}

func TestPublic_AllowsPublicRulingOnPrivateNominee(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	election := r.m.Elections[0].ID
	withdraw := NomineeRuled{Election: election, Nominee: "n1", Standing: Withdrawn}
	r.do(UnitsMarked{Units: idsOf(r.m.Units), Status: Present}, ItemBegun{"i2"},
		ConfidentialitySet{Item: "i2", Confidential: true},
		Nominated{election, NewNominee{ID: "n1", Name: secretMarker}}, Nominated{
			election, NewNominee{ID: "n2", Name: "An"},
		},
		ItemBegun{"i3"}, withdraw, NomineeRuled{Election: election, Nominee: "n2", Standing: Withdrawn},
		NomineeRuled{Election: election, Nominee: "n2", Standing: Eligible},
		NominationsClosed{election}, RoundOpened{ID: "r1", Election: election})
	if minutes := DumpPapers(r.m)["minutes"]; strings.Contains(minutes, secretMarker) {
		t.Errorf("the minutes have the marker: %s", minutes)
	}
}

func TestPublic_HidesSecondingInClosedSession(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	election := r.m.Elections[0].ID
	r.do(UnitsMarked{Units: idsOf(r.m.Units), Status: Present}, ItemBegun{"i1"},
		Nominated{election, NewNominee{ID: "n1", Name: "An"}}, Nominated{election, NewNominee{ID: "n2", Name: "Bình"}},
		SecondingNoted{Election: election, Nominee: "n1", Seconded: true},
		ItemBegun{"i2"}, ConfidentialitySet{Item: "i2", Confidential: true},
		SecondingNoted{Election: election, Nominee: "n2", Seconded: true},
		ItemBegun{"i3"}, NominationsClosed{election}, RoundOpened{ID: "r1", Election: election})
	if public := r.m.Public().Election(election).Nominees; !public[0].Seconded || public[1].Seconded {
		t.Errorf("the public list has %+v and %+v", public[0], public[1])
	}
	if !r.m.Election(election).Nominees[1].Seconded {
		t.Error("the record has lost the seconding")
	}
}

// Typing does not prevent a redo, and the text of a removed item moves to a
// public section.
func TestRedo_RefusesToPublishTextTypedLater(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ConfidentialitySet{Item: "i2", Confidential: true}, ItemRemoved{"i2"})
	redo, key := Redone{r.m.Head().Seq}, TypedTextKey("k1")
	r.undo()
	r.do(MinutesEdited{
		Entries: []EntryEdit{{key, EntryWording{Lines: []string{secretMarker}}}},
		Orders:  []SectionOrder{{ItemSection("i2"), []EntryKey{key}}},
	})
	r.wantRefusal(redo, ErrRedoPublishes)
	r.do(MinutesEdited{Entries: []EntryEdit{{Key: key}}}, redo)
	r.checkConsistent()
}

func TestPublic_HidesThatClosedSessionRestoredResolution(t *testing.T) {
	for _, c := range []struct {
		words string
		word  ResultWord
		how   Reversal
	}{
		{"Thôi bãi bỏ", WordCarried, Rescinded},
		{"Bãi bỏ", WordLost, Reconsidered},
	} {
		r := newHarnessAt(t, "item")
		r.do(outcomeOf("r1", "Mua máy", WordCarried), TaskGiven{ID: "t1", Decision: "r1", Owner: "Văn phòng"},
			outcomeOf("r2", "Bãi bỏ", WordCarried), ReversalMoved{"r2", "r1", Rescinded},
			ItemBegun{"i3"}, ConfidentialitySet{Item: "i3", Confidential: true},
			outcomeOf("r3", c.words, c.word), ReversalMoved{"r3", "r2", c.how})
		public := r.m.Public()
		for _, id := range []ID{"r1", "r2"} {
			if public.Round(id).Reversed != "" || public.Decision(id) != nil || public.Task(id) != nil {
				t.Errorf("%s: the public can tell what became of %s", c.how, id)
			}
		}
		if r.m.Decision("r1").Struck != "" || r.m.Task("r1") == nil || r.m.Round("r2").Reversed != c.how {
			t.Errorf("%s: the public view has changed the meeting", c.how)
		}
	}
}

func TestPublic_KeepsPublicReversals(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.do(outcomeOf("r1", "Mua máy", WordCarried),
		outcomeOf("r2", "Bãi bỏ", WordCarried), ReversalMoved{"r2", "r1", Rescinded},
		outcomeOf("r3", "Thôi bãi bỏ", WordCarried), ReversalMoved{"r3", "r2", Rescinded},
		ConfidentialitySet{Item: "i3", Confidential: true})
	for id, want := range map[ID]Reversal{"r1": "", "r2": Rescinded, "r3": ""} {
		if public := r.m.Public(); public.Round(id).Reversed != want || public.Decision(id).Struck != string(want) {
			t.Errorf("%s is not %q in public", id, want)
		}
	}
}
