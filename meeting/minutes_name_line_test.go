package meeting

import (
	"slices"
	"testing"
)

func nameLineEdit(key EntryKey, item ID, typed string) MinutesEdited {
	return MinutesEdited{
		Entries: []EntryEdit{{Key: key, Lines: []string{typed}}},
		Orders:  []SectionOrder{{Section: ItemSection(item), Keys: []EntryKey{key}}},
	}
}

func init() {
	speaker := NameMark{List: SpeakerList, Leads: true, IsOnlyNames: true, IsStray: true}.Key("l1")
	goldenRecords["name-lines"] = func(r *harness) {
		r.beginWithOffices()
		item, remark := r.m.RunningItem().ID, NameMark{List: GuestList}.Key("l2")
		r.do(nameLineEdit(speaker, item, "ông Tám"), nameLineEdit(remark, item, "Khách đến muộn"))
		r.do(NameLineAnswered{speaker, true, []string{"late"}}, EventsJoined{},
			SpeechQueued{ID: "late", Speaker: "ông Tám"}, NameLineAnswered{Line: remark})
	}
	goldenRecords["name-doubted"] = func(r *harness) {
		r.beginWithOffices()
		r.do(SpeechQueued{ID: "liz", Speaker: "Liz Sample"}, NameDoubted{"liz"})
	}

	doubt := NameDoubted{"liz"}
	sampleBodies = append(sampleBodies,
		func(*harness) Body { return NameLineAnswered{Line: speaker} }, func(*harness) Body { return doubt })
	outcomeTable = append(outcomeTable, "name-line-answered/1 +", "name-doubted/1 +")
	randomBodies["name-doubted/1"] = func(generator) Body { return doubt }
	randomBodies["name-line-answered/1"] = func(generator) Body { return NameLineAnswered{Line: speaker} }
}

func TestNameMark_KeepsItsStoredKey(t *testing.T) {
	mark := NameMark{List: TellerList, Leads: true, IsOnlyNames: true, IsStray: true}
	const stored = "text/l1/for/tellers/leads/names/stray"
	if key := mark.Key("l1"); key != stored || key.nameMark() != mark {
		t.Errorf("the key is %q, and reads as %+v", key, key.nameMark())
	}
}

func TestNameLineAnswered_HidesLineUntilUndone(t *testing.T) {
	r := newHarness(t)
	r.beginWithOffices()
	key := NameMark{List: GuestList}.Key("l1")
	r.do(nameLineEdit(key, r.m.RunningItem().ID, "ông Tám"), NameLineAnswered{Line: key, IsTaken: true})
	if _, exists := r.m.Text(key); exists || r.m.NameLines() != nil || slices.Contains(r.m.EditedEntryKeys(), key) {
		t.Error("the line is still there")
	}

	r.do(Undone{r.m.Head().Seq})
	if _, exists := r.m.Text(key); !exists || len(r.m.NameLines()) != 1 {
		t.Error("the line has not returned")
	}
}

func TestNameDoubted_LapsesInEveryVoteOfCombinedPaper(t *testing.T) {
	r := newHarness(t)
	r.beginWithOffices()
	r.do(ElectionAdded{NewElection{ID: "a", Name: "Giải A", Rule: newRule(SecretPapers, 1)}},
		ElectionAdded{NewElection{ID: "b", Name: "Giải B", Rule: newRule(SecretPapers, 1)}},
		Nominated{"a", NewNominee{ID: "n1", Unit: "u1"}}, Nominated{"b", NewNominee{ID: "n2", Name: "Liz Sample"}},
		NameDoubted{"n2"}, NominationsClosed{"a"}, NominationsClosed{"b"})
	lines := r.m.NameLines()
	if len(lines) != 1 {
		t.Fatalf("the lines are %v", lines)
	}

	r.do(RoundOpened{ID: "r1", Election: "a", With: []RoundOpened{{ID: "r2", Election: "b"}}})
	if lines := r.m.NameLines(); len(lines) != 0 {
		t.Errorf("the lines are %v", lines)
	}
	r.do(NameLineAnswered{Line: lines[0].Key, IsTaken: true})
	if r.m.Check(NomineeChanged{Election: "b", ID: "n2", Unit: "u2"}, r.now) == nil {
		t.Error("the nominee can be replaced during the vote")
	}
}
