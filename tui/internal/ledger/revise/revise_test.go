package revise_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/ledger/revise"
)

// A record is a meeting to which a test adds events, a second apart.
type record struct {
	*meeting.Meeting
	t *testing.T
}

// newRecord returns an open meeting at which Ann Ash and Bob Birch are present, and Cy Cedar is
// unmarked, followed by the given events.
func newRecord(t *testing.T, bodies ...meeting.Body) record {
	t.Helper()
	info := meeting.Info{
		Title: "Board", Organisation: "Club", Year: 2020, Start: start, Quorum: tally.Fraction{Num: 1, Den: 2},
		Head: "Chair", Deputy: "Vice-Chair",
	}
	info.Settings.Persons = true
	r := record{&meeting.Meeting{}, t}
	r.add(meeting.Created{
		Info: info, Items: []meeting.NewItem{{ID: "i1", Name: "Business", Type: meeting.Discussion, Minutes: 5}},
		Units: []meeting.NewUnit{
			{ID: "ann", Name: "Ann Ash"}, {ID: "bob", Name: "Bob Birch"}, {ID: "cy", Name: "Cy Cedar"},
		},
	}, meeting.ItemBegun{Item: "i1"}, present("ann", "bob"))
	r.add(bodies...)
	return r
}

var start = time.Date(2020, 12, 18, 14, 0, 0, 0, time.UTC)

func (r record) must(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

func (r record) add(bodies ...meeting.Body) {
	r.t.Helper()
	for _, b := range bodies {
		at := start.Add(time.Duration(r.Head().Seq) * time.Second)
		step, err := r.Validate(b, at, at, meeting.SecretarySeat)
		r.must(err)
		r.must(r.ApplyValidated(step))
	}
}

// correct saves a correction that enters the bodies wherever edit leaves the cursor.
func (r record) correct(edit func(*revise.Draft), bodies ...meeting.Body) *revise.Draft {
	r.t.Helper()
	d := revise.New(r.Meeting, "")
	edit(d)
	past, err := d.Past()
	r.must(err)
	_, err = d.Enter(past, bodies...)
	r.must(err)
	b, err := d.Build()
	r.must(err)
	b.Reason = "Misheard"
	r.add(b)
	return d
}

func present(members ...meeting.ID) meeting.Body {
	return meeting.UnitsMarked{Units: members, Status: meeting.Present}
}

func guest(called, office string) meeting.Guest {
	return meeting.Guest{ID: "g", Person: meeting.Person{Name: called, Office: office}}
}

func speech(id, member meeting.ID, speaker string) meeting.Body {
	return meeting.SpeechQueued{ID: id, Unit: member, Speaker: speaker}
}

func hands(inFavour, against int) meeting.Body {
	votes := []tally.Votes{{Agree: inFavour, Disagree: against}}
	return meeting.TotalsEntered{Round: "r1", Totals: tally.Totals{Returned: 2, Valid: 2, Names: votes}}
}

// withCarriedMotion returns a record in which both members have voted for the motion r1.
func withCarriedMotion(t *testing.T) record {
	t.Helper()
	r := newRecord(t, meeting.RoundOpened{ID: "r1", Question: "Buy desks", Rule: new(meeting.MotionRule())},
		hands(2, 0))
	declared, err := r.Declare(r.Round("r1"), "")
	r.must(err)
	r.add(declared)
	return r
}

func TestEnter_ReplacesTheFiguresAndDeclaresAgain(t *testing.T) {
	r := withCarriedMotion(t)
	entries := len(r.InForce())
	d := r.correct(func(d *revise.Draft) { d.GoToCount(r.Round("r1")) }, hands(0, 2))
	if r.Round("r1").Carried() || len(d.Entries) != entries {
		t.Errorf("%d entries became %d, with the result %+v", entries, len(d.Entries), r.Round("r1").Verdict)
	}
}

func TestEnter_EarlierArrivalDropsLaterMarkAndAddsNoHand(t *testing.T) {
	r := withCarriedMotion(t)
	r.add(present("cy"))
	r.correct((*revise.Draft).GoToRollCall, present("cy"))
	vote := r.Round("r1")
	if r.Late(r.Unit("cy")) || vote.Present != 3 || vote.Verdict.Names[0].Agree != 2 {
		t.Errorf("the moves are %v, and the result is %+v", r.Unit("cy").Moves, vote.Verdict)
	}
}

func TestEnter_AbsenceRemovesAbstentionThatNobodyCounted(t *testing.T) {
	totals := tally.Totals{Returned: 3, Valid: 3, Names: []tally.Votes{{Agree: 2, None: 1}}}
	r := newRecord(t, present("cy"),
		meeting.RoundOpened{ID: "r1", Question: "Buy desks", Rule: new(meeting.MotionRule())},
		meeting.TotalsEntered{Round: "r1", Totals: totals},
		meeting.DefaultsMarked{Proposed: []meeting.Default{meeting.DefaultAbstentions}, Of: "r1", With: true})
	declared, err := r.Declare(r.Round("r1"), "")
	r.must(err)
	r.add(declared)
	r.correct((*revise.Draft).GoToRollCall, meeting.UnitsMarked{Units: []meeting.ID{"cy"}, Status: meeting.Excused})
	if got := r.Round("r1").Totals; got.Returned != 2 || got.Names[0] != (tally.Votes{Agree: 2}) {
		t.Errorf("the totals are %+v", got)
	}
}

func TestEnter_CorrectsLaterCopiesOfTheDetails(t *testing.T) {
	r := newRecord(t, meeting.GuestAdded{Guest: guest("Di Dock", "Mayer")},
		meeting.GuestChanged{Guest: guest("Di Dock-Elm", "Mayer")})
	r.correct(func(d *revise.Draft) { d.GoAfter(d.First(revise.Mentions("g"))) },
		meeting.GuestChanged{Guest: guest("Di Dock", "Mayor")})
	if r.Guests[0] != guest("Di Dock-Elm", "Mayor") {
		t.Errorf("the guest is %+v", r.Guests[0])
	}
}

func TestEnter_RenamesOnlyCopiesOfTheSamePerson(t *testing.T) {
	member := meeting.UnitChanged{ID: "ann", Name: "Anna Ash"}
	for title, c := range map[string]struct {
		guest  string
		change meeting.Body
		want   string // the speakers: the member, the guest, and somebody typed as Ann Ash
		warns  bool
	}{
		"no namesake":            {"Di Dock", member, "Anna Ash; Di Dock, Mayor; Anna Ash", false},
		"longer name":            {"Ann Ashby", member, "Anna Ash; Ann Ashby, Mayor; Anna Ash", false},
		"member with a namesake": {"Ann Ash", member, "Anna Ash; Ann Ash, Mayor; Ann Ash", true},
		"guest with a namesake": {
			"Ann Ash",
			meeting.GuestChanged{Guest: guest("Anna Ash", "Mayor")},
			"Ann Ash; Anna Ash, Mayor; Ann Ash", true,
		},
		"guest with a wholly new name": {
			"Di Dock",
			meeting.GuestChanged{Guest: guest("Di Elm", "Mayor")},
			"Ann Ash; Di Elm, Mayor; Ann Ash", false,
		},
		"guest with another listed name": {
			"Di Dock",
			meeting.GuestChanged{Guest: guest("Bob Birch", "Mayor")},
			"Ann Ash; Di Dock, Mayor; Ann Ash", true,
		},
	} {
		t.Run(title, func(t *testing.T) {
			r := newRecord(t, meeting.GuestAdded{Guest: guest(c.guest, "Mayor")},
				speech("s1", "ann", "Ann Ash"), speech("s2", "", c.guest+", Mayor"), speech("s3", "", "Ann Ash"))
			d := r.correct(func(d *revise.Draft) {
				d.GoToDetailsOf(meeting.FieldID(c.change, meeting.IDField))
			}, c.change)
			got := r.Speeches[0].Speaker + "; " + r.Speeches[1].Speaker + "; " + r.Speeches[2].Speaker
			warnings := revise.Warnings(lang.English, r.Meeting, d.Renames[:1])
			if got != c.want || (warnings != nil) != c.warns {
				t.Errorf("the speakers are %q, with the warnings %q", got, warnings)
			}
		})
	}
}

func TestStrikeEntry_TakesWhatDependsOnIt(t *testing.T) {
	r := withCarriedMotion(t)
	r.add(speech("s1", "ann", "Ann Ash"), speech("s2", "bob", "Bob Birch"), meeting.SpeechBegun{Speech: "s1"})
	r.correct(func(d *revise.Draft) {
		d.StrikeEntry(d.First(revise.Ends("r1")))
		d.StrikeEntry(d.First(revise.Mentions("s1")))
	})
	if len(r.Rounds) > 0 || len(r.Speeches) != 1 || r.Speeches[0].ID != "s2" {
		t.Errorf("%d votes and %d speeches remain", len(r.Rounds), len(r.Speeches))
	}
}

func TestClearRehearsal_KeepsLaterPreparation(t *testing.T) {
	r := withCarriedMotion(t)
	r.add(meeting.GuestAdded{Guest: guest("Di Dock", "Mayor")})
	r.correct((*revise.Draft).ClearRehearsal)
	if r.Phase() != meeting.Planned || r.Present() > 0 || len(r.Guests) != 1 {
		t.Errorf("the meeting is %s, with %d present and the guests %v", r.Phase(), r.Present(), r.Guests)
	}
}

func TestBuild_NamesVoteThatLosesItsQuorum(t *testing.T) {
	d := revise.New(withCarriedMotion(t).Meeting, "")
	d.Entries[d.First(revise.Is[meeting.UnitsMarked])].Body = present("ann")
	_, err := d.Build()
	if misfit, ok := errors.AsType[*meeting.MisfitError](err); !ok || d.VoteToKeep(misfit) == nil {
		t.Errorf("the error is %v", err)
	}
}

func TestBuild_AcceptsNewEntriesButNotAnUndo(t *testing.T) {
	r := newRecord(t)
	d := revise.New(r.Meeting, "")
	r.add(present("cy"))
	if b, err := d.Build(); err != nil || len(b.Splices) > 0 {
		t.Errorf("after a new entry, Build returns %+v, %v", b, err)
	}
	r.add(meeting.Undone{Seq: r.Head().Seq})
	if _, err := d.Build(); !errors.Is(err, revise.ErrOutdated) {
		t.Errorf("after an undo, the error is %v", err)
	}
}

func TestRespell_CorrectsManyNamesAtOnce(t *testing.T) {
	chair := meeting.Officer{ID: "o1", Role: meeting.Chair, Person: meeting.Person{Name: "Ann Ash"}}
	action := meeting.NewAction{ID: "a1", Text: "Paint", Owner: "Ann Ash, Bob Birch and Cy Cedar"}
	r := newRecord(t, meeting.OfficerAdded{Officer: chair}, meeting.ActionGiven{NewAction: action})

	spelt := map[string]string{"Ann Ash": "Anne Ash", "Bob Birch": "Rob Birch", "Cy Cedar": "Cy Cedar"}
	d := revise.New(r.Meeting, "")
	if !d.Respell(func(name string) string { return spelt[name] }) {
		t.Fatal("no name is corrected")
	}
	b, err := d.Build()
	r.must(err)
	r.add(b)

	got := []string{r.Unit("ann").Name, r.Unit("bob").Name, r.Officers[0].Person.Name, r.Actions[0].Owner}
	want := []string{"Anne Ash", "Rob Birch", "Anne Ash", "Anne Ash, Rob Birch and Cy Cedar"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}

	// The minute book finds a member in earlier meetings by the name under which they were first listed.
	created, _ := r.InForce()[0].Body.(meeting.Created)
	if first := created.Units; first[0].Name != "Ann Ash" || first[1].Name != "Bob Birch" {
		t.Errorf("the members were listed as %+v", first)
	}
}

func TestRespell_RenamesEachCopyOnce(t *testing.T) {
	action := meeting.NewAction{ID: "a1", Text: "Paint", Owner: "Le An and Le Anh"}
	r := newRecord(t, meeting.ActionGiven{NewAction: action},
		meeting.GuestAdded{ID: "g1", Person: meeting.Person{Name: "Le An"}},
		meeting.GuestAdded{ID: "g2", Person: meeting.Person{Name: "Le Anh"}})

	d := revise.New(r.Meeting, "")
	d.Respell(func(name string) string { return strings.Replace(name, "Le An", "Le Anh", 1) })
	b, err := d.Build()
	r.must(err)
	r.add(b)

	got := []string{r.Guests[0].Person.Name, r.Guests[1].Person.Name, r.Actions[0].Owner}
	if want := []string{"Le Anh", "Le Anhh", "Le Anh and Le Anhh"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestRename_KeepsNameThatAnotherPersonGaveUp(t *testing.T) {
	guest := func(id meeting.ID, name, office string) meeting.Guest {
		return meeting.Guest{ID: id, Person: meeting.Person{Name: name, Office: office}}
	}
	r := newRecord(t,
		meeting.GuestAdded{Guest: guest("g1", "Le An", "Clerk")},
		meeting.GuestAdded{Guest: guest("g2", "Le An", "Auditor")},
		meeting.GuestAdded{Guest: guest("g3", "Le Anh", "Mayor")},
		meeting.ActionGiven{ID: "a1", Text: "Paint", Owner: "Le Anh, Mayor"},
		meeting.ActionGiven{ID: "a2", Text: "Mow", Owner: "Le An, Clerk"})
	before := revise.NamesOf(r.Meeting)
	r.add(meeting.GuestChanged{Guest: guest("g3", "Le Oanh", "Mayor")},
		meeting.GuestChanged{Guest: guest("g1", "Le Anh", "Clerk")})

	d := revise.New(r.Meeting, "")
	d.Rename(revise.FindRenames(before, r.Meeting)...)
	b, err := d.Build()
	r.must(err)
	r.add(b)

	got := []string{
		r.Guests[0].Person.Name, r.Guests[1].Person.Name, r.Guests[2].Person.Name,
		r.Actions[0].Owner, r.Actions[1].Owner,
	}
	if want := []string{"Le Anh", "Le An", "Le Oanh", "Le Oanh, Mayor", "Le Anh, Clerk"}; !slices.Equal(got, want) {
		t.Errorf("the guests and owners are %q, want %q", got, want)
	}
}
