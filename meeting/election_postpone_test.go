package meeting

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func init() {
	goldenRecords["every-postponed-tie"] = func(r *harness) {
		r.tieForHead()
		r.do(ElectionsPostponed{ID: "p1", Elections: []ID{"head"}, Item: "i1", Reason: "bằng phiếu"}, Closed{})
	}
	sampleBodies = append(sampleBodies, func(r *harness) Body {
		r.tryNow(ElectionAdded{officeElection("head", "Trưởng Cụm")})
		return ElectionsPostponed{ID: "p1", Elections: []ID{"head"}, AfterVote: true}
	})
	outcomeTable = append(outcomeTable, "elections-postponed/2 +   NotRunning planned   Unknown finishing")
	randomBodies["elections-postponed/2"] = func(d generator) Body {
		return ElectionsPostponed{ID: d.r.newID(), Elections: []ID{d.election()}, AfterVote: true}
	}
}

// tieForHead begins a meeting, and declares a tie between two candidates for "head".
func (r *harness) tieForHead() {
	r.beginWithOffices()
	r.do(Nominated{"head", NewNominee{ID: "n1", Unit: "u1"}}, Nominated{"head", NewNominee{ID: "n2", Unit: "u2"}},
		NominationsClosed{"head"}, RoundOpened{ID: "r1", Election: "head"}, PapersIssued{Round: "r1", Issued: 4})
	r.enterPapers("r1", "10 10 01 01")
	r.declare("r1")
}

func TestElectionsPostponed_PutsOffTieUntilItIsTakenUp(t *testing.T) {
	for _, takeUp := range []Body{
		RoundOpened{ID: "r2", Election: "head"}, RoundSettled{ID: "s", Round: "r1", Way: LeaveOpen, Reason: "Để trống"},
	} {
		r := newHarness(t)
		r.tieForHead()
		r.do(ElectionsPostponed{ID: "p1", Elections: []ID{"head"}})
		head := r.m.Election("head")
		if !r.m.IsPostponed(head) || slices.ContainsFunc(DueSteps(r.m), func(d DueStep) bool {
			return d.Election == head
		}) {
			t.Error("the tie is still due")
		}
		r.do(takeUp)
		if r.m.IsPostponed(r.m.Election("head")) {
			t.Errorf("the election is postponed after %T", takeUp)
		}
	}
}

// officeElection returns an election to an office with one seat.
func officeElection(id ID, name string) NewElection {
	return NewElection{ID: id, Name: name, Rule: newRule(SecretPapers, 1), Office: DeputyOffice}
}

// beginWithOffices begins a meeting that is to fill the offices "head" and "deputy",
// although its agenda has no item for them.
func (r *harness) beginWithOffices() {
	s := defaultSetup()
	s.Elections = append(s.Elections, officeElection("head", "Trưởng Cụm"), officeElection("deputy", "Thủ quỹ"))
	r.do(Created{s}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
}

// recordPostponements postpones two elections together, cancels that for one, and
// postpones it again after the close.
func recordPostponements(r *harness) {
	r.beginWithOffices()
	r.do(ElectionsPostponed{ID: "p1", Elections: []ID{"head", "deputy"}, Item: "i1", Reason: "thiếu ứng cử viên"},
		PostponementRemoved{"deputy"}, Closed{Draft: true}, ElectionsPostponed{ID: "p2", Elections: []ID{"deputy"}})
}

func TestElectionsPostponed_RejectsWhatIsNotStillToBeHeld(t *testing.T) {
	r := newHarness(t)
	r.beginWithOffices()
	r.wantRefusal(ElectionsPostponed{ID: "p1"}, ErrEmpty)
	r.wantRefusal(ElectionsPostponed{ID: "p1", Elections: []ID{"flag"}}, errNotPostponable) // an award
	r.wantRefusal(ElectionsPostponed{ID: "p1", Elections: []ID{"head", "head"}}, errNotPostponable)
	r.wantRefusal(ElectionsPostponed{ID: "p1", Elections: []ID{"head"}, Item: "none"}, ErrUnknown)
	r.do(ElectionsPostponed{ID: "p1", Elections: []ID{"head"}})
	r.wantRefusal(ElectionsPostponed{ID: "p2", Elections: []ID{"head"}}, errNotPostponable)
	r.wantRefusal(ElectionsPostponed{ID: "p1", Elections: []ID{"deputy"}}, ErrTaken)
	r.do(Nominated{"deputy", NewNominee{ID: "n1", Unit: "u1"}}, NominationsClosed{"deputy"},
		RoundOpened{ID: "r1", Election: "deputy"})
	r.wantRefusal(ElectionsPostponed{ID: "p2", Elections: []ID{"deputy"}}, errNotPostponable)
}

func TestIsPostponed_LastsUntilVoteOpens(t *testing.T) {
	sentence := func(key EntryKey) Body {
		return MinutesEdited{
			Entries: []EntryEdit{{key, EntryWording{Lines: []string{"Hoãn."}}}},
			Orders:  []SectionOrder{{OtherSection, []EntryKey{key}}},
		}
	}
	for name, postpone := range map[string]Body{
		"event":            ElectionsPostponed{ID: "p1", Elections: []ID{"head"}},
		"sentence":         sentence(postponementKey("head")),
		"sentence for all": sentence(postponementKey("")),
	} {
		r := newHarness(t)
		r.beginWithOffices()
		r.do(Nominated{"head", NewNominee{ID: "n1", Unit: "u1"}}, NominationsClosed{"head"}, postpone, ItemBegun{"i2"},
			ItemBegun{"i3"}, ItemBegun{"i4"})
		isDue := slices.ContainsFunc(DueSteps(r.m), func(d DueStep) bool { return d.Election != nil })
		if isDue || !r.m.IsPostponed(r.m.Election("head")) || r.m.IsPostponed(r.m.Election("flag")) {
			t.Errorf("%s: the election alone is not postponed", name)
		}
		r.do(RoundOpened{ID: "r1", Election: "head"})
		if r.m.IsPostponed(r.m.Election("head")) {
			t.Errorf("%s: the election is postponed during its vote", name)
		}
	}
}

func TestPublic_HidesPostponementInClosedSession(t *testing.T) {
	r := newHarness(t)
	r.beginWithOffices()
	r.do(Nominated{"head", NewNominee{ID: "n1", Unit: "u1"}}, NominationsClosed{"head"},
		ItemBegun{"i2"}, ElectionsPostponed{ID: "p1", Elections: []ID{"head"}, Item: "i1", Reason: secretMarker},
		ItemBegun{"i3"}, RoundOpened{ID: "r1", Election: "head"}, ConfidentialitySet{Item: "i2", Confidential: true})
	if r.m.Public().Election("head").Postponement != nil || len(Find(r.m.Public(), secretMarker)) > 0 {
		t.Error("the postponement is public")
	}
	if len(Find(r.m, secretMarker)) != 1 {
		t.Error("the secretary cannot find the reason")
	}
	// PAPERS
}

func TestNextMeeting_PutsPostponedElectionOnAgenda(t *testing.T) {
	for itemType, want := range map[ItemType]string{
		Other: "[Bầu cử: Trưởng Cụm (chuyển từ lần họp trước)]", Balloting: "[Bầu]",
	} {
		r, s := newHarness(t), defaultSetup()
		s.Elections = []NewElection{officeElection("head", "Trưởng Cụm")}
		s.Items[2].Name, s.Items[2].Type = "Bầu", itemType
		r.do(Created{s}, ItemBegun{"i1"}, ElectionsPostponed{ID: "p1", Elections: []ID{"head"}}, Closed{})
		bodies, err := nextMeeting(r.m, r.newID)
		if err != nil {
			t.Fatal(err)
		}
		next := newHarness(t)
		next.do(bodies...)
		var voting []string
		for _, it := range next.m.itemsFor(voteOn(next.m.Elections[0].ID)) {
			voting = append(voting, it.Name)
		}
		if fmt.Sprint(voting) != want || next.m.IsPostponed(next.m.Elections[0]) {
			t.Errorf("the next meeting votes under %s, want %s", strings.Join(voting, "; "), want)
		}
	}
}

func init() {
	goldenRecords["every-bare-result"] = func(r *harness) {
		r.beginWithOffices()
		r.do(VacancyNoted{"head", true}, VacancyNoted{"head", false}, VacancyNoted{"head", true},
			ResultStated{ID: "r1", Question: "Mua máy", Word: WordCarried, Amended: true},
			ResultStated{ID: "r2", Question: "Bán xe", Word: WordLost, Assent: Unanimous},
			AmendmentNoted{"r2", true},
			Nominated{"deputy", NewNominee{ID: "n1", Unit: "u1"}},
			Nominated{"deputy", NewNominee{ID: "n2", Unit: "u2"}},
			NominationsClosed{"deputy"}, RoundOpened{ID: "r3", Election: "deputy"},
			ResultStated{Round: "r3", Winners: []ID{"n2"}, By: ByBallot}, Closed{Draft: true})
	}
	sampleBodies = append(sampleBodies,
		func(r *harness) Body {
			r.tryNow(ElectionAdded{officeElection("head", "Trưởng Cụm")})
			return VacancyNoted{"head", true}
		},
		func(*harness) Body { return AmendmentNoted{"r1", true} })
	outcomeTable = append(outcomeTable, "vacancy-noted/1 +   NotRunning planned   Unknown finishing",
		"amendment-noted/1 Unknown   + hands handed called asked   WrongMethod opened issued entered unbalanced "+
			"recounting differing decided tied short settled voided finishing")
	randomBodies["vacancy-noted/1"] = func(d generator) Body { return VacancyNoted{d.election(), d.upTo(3) > 0} }
	randomBodies["amendment-noted/1"] = func(d generator) Body {
		return AmendmentNoted{d.likelyOpenRound(), d.upTo(3) > 0}
	}
}

func TestVacancyNoted_LapsesWithNomination(t *testing.T) {
	r := newHarness(t)
	r.beginWithOffices()
	r.do(VacancyNoted{"head", true})
	if !r.m.IsPostponedOrSkipped(r.m.Election("head")) {
		t.Error("a vote is still due")
	}
	r.do(Nominated{"head", NewNominee{ID: "n1", Unit: "u1"}})
	if head := r.m.Election("head"); r.m.Vacancy(head) != nil || r.m.IsPostponedOrSkipped(head) {
		t.Error("the note outlives a nomination")
	}
	r.wantRefusal(VacancyNoted{"head", true}, errHasCandidates)
}

func TestVacancyNoted_InClosedSessionIsNotPublic(t *testing.T) {
	r := newHarness(t)
	r.beginWithOffices()
	r.do(ConfidentialitySet{Item: "i2", Confidential: true}, ItemBegun{"i2"}, VacancyNoted{"head", true})
	public := r.m.Public()
	if head := public.Election("head"); head != nil && public.Vacancy(head) != nil {
		t.Error("the public view has the note")
	}
}
