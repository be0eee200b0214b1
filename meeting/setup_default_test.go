package meeting

import (
	"fmt"
	"slices"
	"testing"

	"thuky/meeting/entrykey"
	"thuky/meeting/tally"
)

// olderDefaults returns the marks of a conference in which a vote confirms the quorum.
func olderDefaults() DefaultsMarked {
	marks := Templates()[0].Defaults()
	marks.Explicit = false
	return marks
}

func init() {
	explicit := DefaultsMarked{Proposed: []Default{DefaultQuorum, DefaultMembership}, Explicit: true}
	goldenRecords["every-explicit-default"] = func(r *harness) {
		r.do(Created{defaultSetup()}, DefaultsMarked{Proposed: defaults, Explicit: true})
		r.do(DefaultsMarked{Confirmed: defaults, Explicit: true})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return explicit })
	outcomeTable = append(outcomeTable, "defaults-marked/4 +   + finishing")
	randomBodies[explicit.Kind()] = func(generator) Body { return explicit }

	goldenRecords["every-default"] = func(r *harness) {
		setup := defaultSetup()
		r.do(Created{setup}, olderDefaults(), AgendaPlanned{setup.Items[:2]})
		r.do(ProposedElectionsRemoved{Elections: []ID{"state"}, With: true})
		r.do(ItemBegun{"i1"}, UnitsMarked{[]ID{"u1"}, Absent})
		first := defaults[:len(defaults)-2] // those of version 1
		r.do(DefaultsMarked{Confirmed: first, Of: "u1", With: true}, DefaultsMarked{Proposed: first}, Closed{})
	}
	goldenRecords["every-total"] = func(r *harness) {
		r.do(Created{defaultSetup()}, DefaultsMarked{Proposed: []Default{DefaultTotal}})
		r.do(DefaultsMarked{Confirmed: []Default{DefaultTotal}})
	}
	sampleBodies = append(sampleBodies,
		func(*harness) Body { return DefaultsMarked{Confirmed: []Default{DefaultTotal}} },
		func(*harness) Body { return DefaultsMarked{Confirmed: []Default{DefaultQuorum}} },
		func(*harness) Body { return ProposedElectionsRemoved{Elections: []ID{"none"}} })
	outcomeTable = append(outcomeTable, "defaults-marked/1 +   + finishing", "defaults-marked/3 +   + finishing",
		"proposed-elections-removed/1 Unknown")
	randomBodies["defaults-marked/1"] = func(d generator) Body {
		some := func() []Default { return defaults[d.upTo(len(defaults)-3) : len(defaults)-2] }
		return DefaultsMarked{Proposed: some(), Confirmed: some(), Of: d.idOrEmpty(d.unit())}
	}
	randomBodies["defaults-marked/3"] = func(generator) Body {
		return DefaultsMarked{Confirmed: []Default{DefaultTotal}}
	}
	randomBodies["proposed-elections-removed/1"] = func(d generator) Body {
		return ProposedElectionsRemoved{Elections: []ID{d.election()}}
	}
}

func TestFooting_FollowsEntryAndReachesNextMeeting(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	want := func(m *Meeting, d Default, footing Footing) {
		t.Helper()
		if got := m.Footing(d, ""); got != footing {
			t.Errorf("the footing of %s is %d, want %d", d, got, footing)
		}
	}
	want(r.m, DefaultQuorum, TakenAsGiven)
	r.do(olderDefaults())
	want(r.m, DefaultQuorum, OnlyProposed)
	want(r.m, DefaultMembership, OnlyProposed)
	info := r.m.Info
	info.Quorum = tally.Fraction{Num: 3, Den: 4}
	r.do(InfoChanged{Info: info}, ItemBegun{"i1"})
	want(r.m, DefaultQuorum, Confirmed)
	want(r.m, DefaultMembership, ReliedOn)

	last := 0
	bodies, err := nextMeeting(r.m, func() ID { last++; return ID(fmt.Sprint("next", last)) })
	if err != nil {
		t.Fatal(err)
	}
	next := newHarness(t)
	next.do(bodies...)
	want(next.m, DefaultQuorum, Confirmed)
	want(next.m, DefaultAttachments, OnlyProposed)
	want(next.m, DefaultElections, TakenAsGiven)
}

func TestDefaults_ConfirmQuorumOfOwnMeetingType(t *testing.T) {
	own := TemplateOf("dai-hoi", Templates())
	if marks := own.Defaults(); !slices.Contains(marks.Proposed, DefaultQuorum) {
		t.Errorf("the standard quorum is not a proposal: %+v", marks)
	}
	own.Quorum = tally.Fraction{Num: 3, Den: 4}
	if marks := own.Defaults(); !slices.Contains(marks.Confirmed, DefaultQuorum) {
		t.Errorf("the organisation's quorum is not confirmed: %+v", marks)
	}
}

func TestNextMeeting_InheritsTotalAndListOfDecisions(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, DefaultsMarked{Confirmed: []Default{DefaultTotal}}, ItemBegun{"i1"},
		EditToListDecisions())
	next, err := nextMeeting(r.m, r.newID)
	if err != nil {
		t.Fatal(err)
	}
	setup := defaultSetup()
	setup.Units = nil
	own, err := Inheritance{Last: r.m}.Copy(CopyOptions{Own: []Body{Created{setup}}, NewID: r.newID})
	if err != nil {
		t.Fatal(err)
	}
	for _, bodies := range [][]Body{next, own.Bodies} {
		n := newHarness(t)
		n.do(bodies...)
		if !n.m.HasListedTotal() || n.m.SectionOf(entrykey.DecisionsListing) != DecisionsSection {
			t.Errorf("the next meeting has the total: %v, and the list in %q",
				n.m.HasListedTotal(), n.m.SectionOf(entrykey.DecisionsListing))
		}
	}
}
