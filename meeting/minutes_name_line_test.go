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
