package meeting

import (
	"errors"
	"strings"
	"testing"
	"time"

	"thuky/meeting/phrase"
	"thuky/meeting/tally"
)

// refusal is what may not be done at a stage, and why.
type refusal struct {
	what, stage string
	body        func(r *room) Body
	want        error
}

// refusesAll tries each of them and wants the meeting to stay as it was.
func refusesAll(t *testing.T, all []refusal) {
	for _, c := range all {
		t.Run(c.what, func(t *testing.T) {
			r := stage(t, c.stage)
			b := c.body(r)
			before := r.snapshot()
			r.refuse(b, c.want)
			alike(t, r.m, before)
		})
	}
}

// The states of the table show when a kind is possible; this table shows what its body must be.
var refusals = []refusal{
	{"a set-up of the year 0", "empty", func(*room) Body { s := setup(); s.Info.Year = 0; return Created{s} }, ErrRange},
	{"a set-up without a title", "empty", func(*room) Body {
		s := setup()
		s.Info.Title = ""
		return Created{s}
	}, ErrEmpty},
	{"a set-up without a time", "empty", func(*room) Body {
		s := setup()
		s.Info.Start = time.Time{}
		return Created{s}
	}, ErrRange},
	{"a unit twice in the set-up", "empty", func(*room) Body {
		s := setup()
		s.Units[1].ID = "u1"
		return Created{s}
	}, ErrTaken},
	{"a title drawn from a later one", "empty", func(*room) Body {
		s := setup()
		s.Titles[0].From = "state"
		return Created{s}
	}, ErrUnknown},
	{"a title for more than all", "empty", func(*room) Body {
		s := setup()
		s.Titles[0].Rule.Strict, s.Titles[0].Rule.Threshold.Den = true, 1
		return Created{s}
	}, tally.ErrRule},
	{"a head of the cluster of no name", "planned", func(*room) Body {
		i := setup().Info
		i.Head = ""
		return InfoChanged{Info: i}
	}, ErrEmpty},
	{"the same info", "planned", func(*room) Body { return InfoChanged{Info: setup().Info} }, ErrNoChange},

	{"an identity in capitals", "planned", func(*room) Body {
		return UnitAdded{NewUnit{ID: "U9", Name: "Đơn vị"}}
	}, ErrUnknown},
	{"no identity", "planned", func(*room) Body { return UnitAdded{NewUnit{Name: "Đơn vị"}} }, ErrUnknown},
	{"an identity of a guest", "planned", func(*room) Body {
		return UnitAdded{NewUnit{ID: "g1", Name: "Đơn vị"}}
	}, ErrTaken},
	{"an identity of an officer", "planned", func(*room) Body {
		return UnitAdded{NewUnit{ID: "o1", Name: "Đơn vị"}}
	}, ErrTaken},
	{"an identity of a nominee", "planned", func(*room) Body {
		return UnitAdded{NewUnit{ID: "n1", Name: "Đơn vị"}}
	}, ErrTaken},
	{"an identity of a decision", "item", func(*room) Body { return DecisionMade{"d1", "Lại"} }, ErrTaken},
	{"a unit's name written otherwise", "planned", func(*room) Body {
		return UnitAdded{NewUnit{ID: "u9", Name: "vụ TỔ CHỨC cán bộ"}}
	}, ErrSameName},
	{"another unit's name", "planned", func(*room) Body {
		return UnitChanged{NewUnit{ID: "u1", Name: "Thanh tra Bộ"}}
	}, ErrSameName},
	{"a unit of no name", "planned", func(*room) Body { return UnitChanged{NewUnit{ID: "u1", Name: ""}} }, ErrEmpty},
	{"a unit nobody knows", "planned", func(*room) Body {
		return UnitChanged{NewUnit{ID: "u9", Name: "Đơn vị"}}
	}, ErrUnknown},
	{"the same unit", "planned", func(*room) Body { return UnitChanged{setup().Units[0]} }, ErrNoChange},
	{"to strike a unit nobody knows", "planned", func(*room) Body { return UnitRemoved{"u9"} }, ErrUnknown},
	{"to strike a nominated unit", "planned", func(*room) Body { return UnitRemoved{"u2"} }, ErrStillNeeded},
	{"to strike a unit on the speakers' list", "planned", func(r *room) Body {
		r.do(SpeechQueued{NewSpeech{ID: "s9", Unit: "u5", Speaker: "Cục trưởng"}})
		return UnitRemoved{"u5"}
	}, ErrStillNeeded},
	{"no unit to mark", "planned", func(*room) Body { return UnitsMarked{nil, Present} }, ErrEmpty},
	{"an unknown unit to mark", "planned", func(*room) Body { return UnitsMarked{[]ID{"u9"}, Present} }, ErrUnknown},
	{"an unknown status", "planned", func(*room) Body { return UnitsMarked{[]ID{"u5"}, "asleep"} }, ErrUnknown},
	{"to mark a unit twice at once", "planned", func(*room) Body {
		return UnitsMarked{[]ID{"u5", "u5"}, Excused}
	}, ErrTaken},
	{"to mark a unit as it is", "planned", func(*room) Body { return UnitsMarked{[]ID{"u1"}, Present} }, ErrStatusTwice},
	{"to leave without having come", "item", func(*room) Body { return UnitsMarked{[]ID{"u5"}, Left} }, ErrUnitAway},
	{"a substitute for nobody", "planned", func(*room) Body {
		return SubstituteNamed{"u9", Person{Name: "A"}, ""}
	}, ErrUnknown},
	{"the substitute there is", "planned", func(*room) Body { return SubstituteNamed{Unit: "u1"} }, ErrNoChange},
	{"an authority given to nobody", "planned", func(*room) Body {
		return SubstituteNamed{Unit: "u1", Authority: "Giấy uỷ quyền"}
	}, ErrEmpty},
	{"an honorific without a person", "planned", func(*room) Body {
		return SubstituteNamed{"u1", Person{Honorific: "ông"}, ""}
	}, ErrEmpty},
	{"a guest nobody names", "planned", func(*room) Body { return GuestAdded{Guest{ID: "g9"}, ""} }, ErrEmpty},
	{"a guest before nobody", "planned", func(*room) Body {
		return GuestAdded{Guest{"g9", Person{Name: "A"}}, "g8"}
	}, ErrUnknown},
	{"a guest to where he is", "planned", func(*room) Body { return GuestMoved{"g2", ""} }, ErrNoChange},
	{"a guest before himself", "planned", func(*room) Body { return GuestMoved{"g2", "g2"} }, ErrNoChange},
	{"a guest nobody knows", "planned", func(*room) Body { return GuestMoved{"", "g1"} }, ErrUnknown},
	{"to strike a guest nobody knows", "planned", func(*room) Body { return GuestRemoved{"g9"} }, ErrUnknown},
	{"an unknown role", "planned", func(*room) Body {
		return OfficerAdded{Officer{"o9", "cook", Person{Name: "A"}}}
	}, ErrUnknown},
	{"an officer nobody names", "planned", func(*room) Body {
		return OfficerAdded{Officer{ID: "o9", Role: Chair}}
	}, ErrEmpty},
	{"to correct a guest nobody knows", "planned", func(*room) Body {
		return GuestChanged{Guest{"g9", Person{Name: "A"}}}
	}, ErrUnknown},
	{"to correct an officer nobody knows", "planned", func(*room) Body {
		return OfficerChanged{Officer{"o9", Chair, Person{Name: "A"}}}
	}, ErrUnknown},
	{"an officer without a name", "planned", func(*room) Body {
		return OfficerChanged{Officer{"o2", Chair, Person{}}}
	}, ErrEmpty},
	{"an officer before one nobody knows", "planned", func(*room) Body { return OfficerMoved{"o2", "o9"} }, ErrUnknown},
	{"an officer before itself", "planned", func(*room) Body { return OfficerMoved{"o2", "o2"} }, ErrNoChange},
	{"to dismiss an officer nobody knows", "planned", func(*room) Body { return OfficerRemoved{"o9"} }, ErrUnknown},

	{"to begin an item nobody knows", "item", func(*room) Body { return ItemBegun{"i9"} }, ErrUnknown},
	{"to begin the running item", "item", func(*room) Body { return ItemBegun{"i2"} }, ErrItemRunning},
	{"to end an item nobody knows", "item", func(*room) Body { return ItemFinished{"i9"} }, ErrUnknown},
	{"to skip an item nobody knows", "item", func(*room) Body { return ItemSkipped{"i9", ""} }, ErrUnknown},
	{"to skip the running item", "item", func(*room) Body { return ItemSkipped{"i2", ""} }, ErrItemRunning},
	{"to skip what is over", "item", func(*room) Body { return ItemSkipped{"i1", ""} }, ErrItemDone},
	{"to skip twice", "item", func(r *room) Body { r.do(ItemSkipped{"i4", ""}); return ItemSkipped{"i4", ""} }, ErrStatusTwice},
	{"to remove an item nobody knows", "planned", func(*room) Body { return ItemRemoved{"i9"} }, ErrUnknown},
	{"an agenda of nothing", "planned", func(*room) Body { return AgendaPlanned{} }, ErrEmpty},
	{"the same agenda", "planned", func(*room) Body { return AgendaPlanned{setup().Items} }, ErrNoChange},
	{"an item twice on the agenda", "planned", func(*room) Body {
		return AgendaPlanned{append(setup().Items, setup().Items[0])}
	}, ErrTaken},
	{"a unit as an item", "planned", func(*room) Body {
		return AgendaPlanned{[]NewItem{{ID: "u1", Name: "Nghỉ", Part: Other}}}
	}, ErrTaken},
	{"an item before nothing", "item", func(*room) Body { return ItemMoved{"i4", "i9"} }, ErrUnknown},
	{"nothing before an item", "item", func(*room) Body { return ItemMoved{"", "i1"} }, ErrUnknown},
	{"an item to where it is", "item", func(*room) Body { return ItemMoved{"i3", "i4"} }, ErrNoChange},
	{"an item of 25 hours", "item", func(*room) Body {
		return ItemInserted{NewItem{ID: "i9", Name: "Nghỉ", Part: Other, Minutes: 1500}, "", false}
	}, ErrRange},
	{"an item of no part", "item", func(*room) Body {
		return ItemInserted{NewItem: NewItem{ID: "i9", Name: "Nghỉ"}}
	}, ErrUnknown},
	{"an item into the plan of a running meeting", "item", func(*room) Body {
		return ItemInserted{NewItem{ID: "i9", Name: "Nghỉ", Part: Other}, "", true}
	}, ErrPlanFixed},
	{"to change an item nobody knows", "item", func(*room) Body { return ItemChanged{NewItem{ID: "i9"}} }, ErrUnknown},
	{"the same item", "item", func(*room) Body { return ItemChanged{setup().Items[0]} }, ErrNoChange},
	{"a note on nothing", "item", func(*room) Body { return ItemNoted{"i9", "ghi"} }, ErrUnknown},
	{"the same note", "item", func(*room) Body { return ItemNoted{"i2", ""} }, ErrNoChange},

	{"a speaker of an unknown unit", "item", func(*room) Body {
		return SpeechQueued{NewSpeech{ID: "s9", Unit: "u9", Speaker: "A"}}
	}, ErrUnknown},
	{"a speaker without a name", "item", func(*room) Body { return SpeechQueued{NewSpeech{ID: "s9"}} }, ErrEmpty},
	{"a limit below zero", "item", func(*room) Body {
		return SpeechQueued{NewSpeech{ID: "s9", Speaker: "A", Seconds: -1}}
	}, ErrRange},
	{"to change no speech", "item", func(*room) Body {
		return SpeechChanged{NewSpeech{ID: "s9", Speaker: "A"}}
	}, ErrUnknown},
	{"the same speech", "item", func(r *room) Body { return SpeechChanged{r.m.speech("s1").NewSpeech} }, ErrNoChange},
	{"a speech before none", "item", func(*room) Body { return SpeechMoved{"s2", "s9"} }, ErrUnknown},
	{"no speech before one", "item", func(*room) Body { return SpeechMoved{"s9", "s1"} }, ErrUnknown},
	{"to move who is speaking", "speaking", func(*room) Body { return SpeechMoved{"s1", ""} }, ErrSpeaking},
	{"a second speaker", "held", func(*room) Body { return SpeechBegun{"s2"} }, ErrSpeaking},
	{"to begin no speech", "item", func(*room) Body { return SpeechBegun{"s9"} }, ErrUnknown},
	{"to pause no speech", "item", func(*room) Body { return SpeechPaused{"s9"} }, ErrUnknown},
	{"to end no speech", "item", func(*room) Body { return SpeechEnded{"s9"} }, ErrUnknown},
	{"to withdraw no speech", "item", func(*room) Body { return SpeechWithdrawn{"s9"} }, ErrUnknown},
	{"to withdraw who is speaking", "speaking", func(*room) Body { return SpeechWithdrawn{"s1"} }, ErrSpeaking},
	{"to begin after withdrawing", "item", func(r *room) Body {
		r.do(SpeechWithdrawn{"s1"})
		return SpeechBegun{"s1"}
	}, ErrSpeechDone},
	{"a note on no speech", "item", func(*room) Body { return SpeechNoted{"s9", "ghi"} }, ErrUnknown},
	{"the same note on a speech", "item", func(*room) Body { return SpeechNoted{"s1", ""} }, ErrNoChange},

	{"to sign by no unit", "item", func(*room) Body { return PledgeSigned{} }, ErrEmpty},
	{"to sign by an unknown unit", "item", func(*room) Body { return PledgeSigned{Units: []ID{"u9"}} }, ErrUnknown},
	{"to sign twice", "item", func(*room) Body { return PledgeSigned{Units: []ID{"u1"}} }, ErrStatusTwice},
	{"to sign twice at once", "item", func(*room) Body { return PledgeSigned{Units: []ID{"u2", "u2"}} }, ErrStatusTwice},
	{"to strike an unknown unit's signature", "item", func(*room) Body { return PledgeStruck{"u9", ""} }, ErrUnknown},
	{"to strike what is not signed", "item", func(*room) Body { return PledgeStruck{"u2", ""} }, ErrNoChange},
	{"a directive without words", "item", func(*room) Body {
		return DirectiveGiven{NewDirective: NewDirective{ID: "v9"}}
	}, ErrEmpty},
	{"the same directive", "item", func(r *room) Body {
		return DirectiveChanged{NewDirective: r.m.directive("v1").NewDirective}
	}, ErrNoChange},
	{"to strike no directive", "item", func(*room) Body { return DirectiveStruck{"v9"} }, ErrUnknown},
	{"to do no directive", "item", func(*room) Body { return DirectiveDone{"v9", true} }, ErrUnknown},
	{"to leave a directive as it is", "item", func(*room) Body { return DirectiveDone{"v1", false} }, ErrNoChange},
	{"a decision without words", "item", func(*room) Body { return DecisionMade{"d9", ""} }, ErrEmpty},
	{"to word a result", "decided", func(*room) Body { return DecisionChanged{"r1", "Khác"} }, ErrDeclaredFinal},
	{"to word a struck decision", "item", func(r *room) Body {
		r.do(DecisionStruck{"d1", "Nhầm"})
		return DecisionChanged{"d1", "Khác"}
	}, ErrStruck},
	{"the same words", "item", func(r *room) Body { return DecisionChanged{"d1", r.m.Decision("d1").Text} }, ErrNoChange},
	{"to strike a result", "decided", func(*room) Body { return DecisionStruck{"r1", "Nhầm"} }, ErrDeclaredFinal},
	{"to strike twice", "item", func(r *room) Body {
		r.do(DecisionStruck{"d1", "Nhầm"})
		return DecisionStruck{"d1", "Nhầm"}
	}, ErrStruck},
	{"to strike without a reason", "item", func(*room) Body { return DecisionStruck{"d1", ""} }, ErrReason},
	{"a head nobody names", "item", func(*room) Body { return HeadsAnnounced{Heads{ID: "h9", Year: 2021}} }, ErrEmpty},
	{"heads of the year 21", "item", func(*room) Body {
		return HeadsAnnounced{Heads{ID: "h9", Year: 21, Head: Person{Name: "A"}}}
	}, ErrRange},
	{"to amend without a reason", "adjourned", func(*room) Body {
		return Amended{Amendment{Text: "A", By: "B"}}
	}, ErrReason},
	{"to amend by nobody", "adjourned", func(*room) Body { return Amended{Amendment{Text: "A", Reason: "B"}} }, ErrEmpty},
}

func TestWhatABodyMustBe(t *testing.T) { refusesAll(t, refusals) }

// TestTextIsCleanedAtTheDoor refuses what was not: the screen and the readers of files clean what they are given.
func TestTextIsCleanedAtTheDoor(t *testing.T) {
	r := stage(t, "item")
	for _, text := range []string{
		"a\x1b[2Jb", "a\u202eb", "Ho\u0300a", " a", "a\r\nb", strings.Repeat("a", MaxText+1),
	} {
		if _, err := r.m.Decide(ItemNoted{"i2", text}, r.now, r.now, "secretary"); !errors.Is(err, ErrText) {
			t.Errorf("%.20q: %v", text, err)
		}
	}
	if _, err := r.m.Decide(ItemNoted{"i2", "a\xff"}, r.now, r.now, "secretary"); !errors.Is(err, ErrBody) {
		t.Errorf("invalid UTF-8: %v", err)
	}
	r.do(ItemNoted{"i2", strings.Repeat("ộ", MaxText)}, ItemNoted{"i2", "Một\n\n- hai"})
}

// The same for what is made ready before the meeting.
var preparationRefusals = []refusal{
	{"a criterion of no name", "planned", func(*room) Body {
		return CriteriaSet{Criteria: []Criterion{{ID: "c9"}}}
	}, ErrEmpty},
	{"a criterion of no kind there is", "planned", func(*room) Body {
		return CriteriaSet{Criteria: []Criterion{{ID: "c9", Name: "A", Kind: "extra"}}}
	}, ErrUnknown},
	{"a maximum below 0", "planned", func(*room) Body {
		return CriteriaSet{Criteria: []Criterion{{ID: "c9", Name: "A", Max: -1}}}
	}, ErrRange},
	{"a maximum above all", "planned", func(*room) Body {
		return CriteriaSet{Criteria: []Criterion{{ID: "c9", Name: "A", Max: MostPoints + 1}}}
	}, ErrRange},
	{"two criteria of one name", "planned", func(*room) Body {
		return CriteriaSet{Criteria: append(criteria(), Criterion{ID: "c9", Name: "TRỪ"})}
	}, ErrSameName},
	{"a criterion twice", "planned", func(*room) Body {
		return CriteriaSet{Criteria: append(criteria(), Criterion{ID: "c1", Name: "A"})}
	}, ErrTaken},
	{"a criterion with an identity of a unit", "planned", func(*room) Body {
		return CriteriaSet{Criteria: append(criteria(), Criterion{ID: "u1", Name: "A"})}
	}, ErrTaken},
	{"an identity of a criterion", "planned", func(*room) Body {
		return UnitAdded{NewUnit{ID: "c1", Name: "Đơn vị"}}
	}, ErrTaken},
	{"a criterion with an identity in capitals", "planned", func(*room) Body {
		return CriteriaSet{Criteria: append(criteria(), Criterion{ID: "C9", Name: "A"})}
	}, ErrUnknown},
	{"to drop a criterion with scores", "planned", func(*room) Body {
		return CriteriaSet{Criteria: criteria()[1:]}
	}, ErrScored},
	{"a maximum below a score", "planned", func(*room) Body {
		c := criteria()
		c[0].Max = 79_49
		return CriteriaSet{Criteria: c}
	}, ErrScore},
	{"the same criteria", "planned", func(*room) Body { return CriteriaSet{Criteria: criteria()} }, ErrNoChange},
	{"a phrase there is not", "planned", func(*room) Body { return PhrasesSet{phrase.Set{"votes.other": "A"}} }, phrase.ErrUnknown},
	{"a phrase without its fact", "planned", func(*room) Body {
		return PhrasesSet{phrase.Set{"minutes.ended": "A"}}
	}, phrase.ErrMissing},
	{"the phrases there are", "planned", func(*room) Body { return PhrasesSet{} }, ErrNoChange},
	{"no score", "planned", func(*room) Body { return ScoresEntered{} }, ErrEmpty},
	{"a score of an unknown unit", "planned", score("u9", "c1", SelfScored, points(1)), ErrUnknown},
	{"a score under an unknown criterion", "planned", score("u1", "c9", SelfScored, points(1)), ErrUnknown},
	{"a score of an unknown stage", "planned", score("u1", "c1", "guess", points(1)), ErrUnknown},
	{"a score above the maximum", "planned", score("u1", "c1", SelfScored, points(100_01)), ErrScore},
	{"a score above all", "planned", score("u1", "c3", SelfScored, points(MostPoints+1)), ErrScore},
	{"a score below 0", "planned", score("u1", "c3", SelfScored, points(-1)), ErrScore},
	{"the score there is", "planned", score("u1", "c1", SelfScored, points(7950)), ErrNoChange},
	{"to take no score away", "planned", score("u1", "c1", CrossChecked, nil), ErrNoChange},
	{"a score twice at once", "planned", func(*room) Body {
		return ScoresEntered{Scores: []Score{{"u1", "c1", SelfScored, points(1)}, {"u1", "c1", SelfScored, points(2)}}}
	}, ErrStatusTwice},

	{"no registration", "planned", func(*room) Body { return Registered{} }, ErrEmpty},
	{"a registration for an unknown title", "planned", registered(NewRegistration{"q9", "t9", "u5", ""}), ErrUnknown},
	{"a registration of an unknown unit", "planned", registered(NewRegistration{"q9", "flag", "u9", ""}), ErrUnknown},
	{"a registration of nobody", "planned", registered(NewRegistration{"q9", "flag", "", ""}), ErrEmpty},
	{"a registration with an identity of a line", "planned", registered(NewRegistration{"q1", "flag", "u5", ""}), ErrTaken},
	{"a registration there is", "planned", registered(NewRegistration{"q9", "flag", "u1", ""}), ErrSameName},
	{"a name there is, written otherwise", "planned", registered(NewRegistration{"q9", "flag", "u4", "PHÒNG tổ chức"}), ErrSameName},
	{"a registration twice at once", "planned", registered(NewRegistration{"q8", "state", "u1", ""},
		NewRegistration{"q9", "state", "u1", ""}), ErrSameName},
	{"two registrations of one identity", "planned", registered(NewRegistration{"q9", "state", "u1", ""},
		NewRegistration{"q9", "state", "u2", ""}), ErrTaken},
	{"to rule of no registration", "planned", func(*room) Body { return RegistrationRuled{"q9", true, "A"} }, ErrUnknown},
	{"to strike a registration out for no reason", "planned", func(*room) Body {
		return RegistrationRuled{"q1", true, ""}
	}, ErrReason},
	{"to restore what stands", "planned", func(*room) Body { return RegistrationRuled{"q1", false, ""} }, ErrStatusTwice},
	{"to remove no registration", "planned", func(*room) Body { return RegistrationRemoved{"q9"} }, ErrUnknown},
	{"an identity of a registration", "planned", func(*room) Body {
		return UnitAdded{NewUnit{ID: "q1", Name: "Đơn vị"}}
	}, ErrTaken},
	{"to take off a title that is registered for", "planned", func(r *room) Body {
		r.do(Registered{Registrations: []NewRegistration{{"q9", "state", "u5", ""}}})
		return TitleRemoved{"state"}
	}, ErrStillNeeded},
	{"to strike a unit that registered", "planned", func(r *room) Body {
		r.do(Registered{Registrations: []NewRegistration{{"q9", "flag", "u5", "Phòng Tổ chức"}}})
		return UnitRemoved{"u5"}
	}, ErrStillNeeded},

	{"no follow-up", "planned", func(*room) Body { return FollowUpsCarried{} }, ErrEmpty},
	{"a follow-up without words", "planned", carried(CarriedFollowUp{NewDirective{ID: "f9"}, "Hội nghị", false, false}), ErrEmpty},
	{"a follow-up from nowhere", "planned", carried(CarriedFollowUp{NewDirective{ID: "f9", Text: "A"}, "", false, false}), ErrEmpty},
	{"a follow-up with an identity in use", "planned", carried(CarriedFollowUp{NewDirective{ID: "f1", Text: "A"}, "Hội nghị", false, false}), ErrTaken},
	{"a commitment without words", "planned", func(*room) Body { return PledgeGiven{NewDirective{ID: "f9"}} }, ErrEmpty},
	{"a commitment with an identity in use", "planned", func(*room) Body {
		return PledgeGiven{NewDirective{ID: "u1", Text: "A"}}
	}, ErrTaken},
	{"to leave a follow-up open", "planned", func(*room) Body { return DirectiveDone{"f1", false} }, ErrNoChange},

	{"a roster of nobody", "planned", func(*room) Body { return RosterTaken{} }, ErrEmpty},
	{"a unit of no name in a roster", "planned", roster(RosterUnit{ID: "u9"}), ErrEmpty},
	{"a unit twice in a roster", "planned", roster(RosterUnit{ID: "u1", Name: "A"}, RosterUnit{ID: "u1", Name: "B"}), ErrTaken},
	{"a name twice in a roster", "planned", roster(RosterUnit{ID: "u8", Name: "Hoà Bình"},
		RosterUnit{ID: "u9", Name: "hòa bình"}), ErrSameName},
	{"another unit's name in a roster", "planned", roster(RosterUnit{ID: "u9", Name: "VĂN PHÒNG Bộ"}), ErrSameName},
	{"another unit's name for one there is", "planned", roster(RosterUnit{ID: "u1", Name: "Thanh tra Bộ"}), ErrSameName},
	{"a roster with an identity of a guest", "planned", roster(RosterUnit{ID: "g1", Name: "A"}), ErrTaken},
	{"the roster there is", "planned", roster(RosterUnit{"u1", "Văn phòng Bộ", Person{Office: "Đại diện Văn phòng Bộ"}, "", ""}), ErrNoChange},
	{"a new unit once it has begun", "item", roster(RosterUnit{ID: "u9", Name: "A"}), ErrUnitsFixed},
	{"a deputy nobody names", "planned", func(*room) Body {
		return ClusterHeadsNamed{ClusterHeads{Deputies: []Person{{}}}}
	}, ErrEmpty},
	{"an honorific without a head", "planned", func(*room) Body {
		return ClusterHeadsNamed{ClusterHeads{Head: Person{Honorific: "bà"}}}
	}, ErrEmpty},
	{"the heads there are", "planned", func(*room) Body {
		return ClusterHeadsNamed{ClusterHeads{Head: Person{Name: "Trần Thị B"}}}
	}, ErrNoChange},

	{"to nominate all for no title", "planned", func(*room) Body {
		return NominatedAll{"t9", []NewNominee{{ID: "n9", Unit: "u5"}}}
	}, ErrUnknown},
	{"to nominate all of none", "planned", func(*room) Body { return NominatedAll{Title: "flag"} }, ErrEmpty},
	{"to nominate all for a drawn title", "planned", func(*room) Body {
		return NominatedAll{"state", []NewNominee{{ID: "n9", Unit: "u5"}}}
	}, ErrDrawn},
	{"to nominate one twice at once", "planned", nominated(NewNominee{ID: "n8", Name: "Hoà Bình"},
		NewNominee{ID: "n9", Name: "hòa bình"}), ErrSameName},
	{"to nominate one again with others", "planned", nominated(NewNominee{ID: "n8", Name: "A"},
		NewNominee{ID: "n9", Unit: "u1"}), ErrSameName},
	{"to nominate two of one identity", "planned", nominated(NewNominee{ID: "n9", Name: "A"},
		NewNominee{ID: "n9", Name: "B"}), ErrTaken},
	{"to nominate an unknown unit with others", "planned", nominated(NewNominee{ID: "n9", Unit: "u9"}), ErrUnknown},
	{"to nominate nobody with others", "planned", nominated(NewNominee{ID: "n9"}), ErrEmpty},
	{"to nominate a unit by another name", "planned", nominated(NewNominee{ID: "n9", Unit: "u5", Name: "A"}), ErrSameName},
}

func TestWhatIsPreparedMustBe(t *testing.T) { refusesAll(t, preparationRefusals) }

func score(unit, criterion ID, stage Stage, p *Points) func(*room) Body {
	return func(*room) Body { return ScoresEntered{Scores: []Score{{unit, criterion, stage, p}}} }
}

func registered(all ...NewRegistration) func(*room) Body {
	return func(*room) Body { return Registered{Registrations: all} }
}

func nominated(all ...NewNominee) func(*room) Body {
	return func(*room) Body { return NominatedAll{"flag", all} }
}

func carried(all ...CarriedFollowUp) func(*room) Body {
	return func(*room) Body { return FollowUpsCarried{all} }
}

func roster(all ...RosterUnit) func(*room) Body {
	return func(*room) Body { return RosterTaken{Units: all} }
}

// The same for nominations and votes.
var voteRefusals = []refusal{
	{"a title there is", "item", func(*room) Body {
		return TitleAdded{NewTitle{ID: "t9", Name: "CỜ thi đua ngành", Rule: rule(ShowOfHands, 0)}}
	}, ErrSameName},
	{"an unknown method", "item", func(*room) Body {
		return TitleAdded{NewTitle{ID: "t9", Name: "A", Rule: rule("lot", 0)}}
	}, ErrUnknown},
	{"a share of papers where none are issued", "item", func(*room) Body {
		r := rule(ShowOfHands, 0)
		r.Base = tally.Issued
		return TitleAdded{NewTitle{ID: "t9", Name: "A", Rule: r}}
	}, ErrWrongMethod},
	{"to change no title", "item", func(*room) Body {
		return TitleChanged{NewTitle{ID: "t9", Name: "A", Rule: rule(ShowOfHands, 0)}}
	}, ErrUnknown},
	{"the same title", "item", func(*room) Body { return TitleChanged{setup().Titles[0]} }, ErrNoChange},
	{"a title drawn from itself", "item", func(*room) Body {
		n := setup().Titles[1]
		n.From = n.ID
		return TitleChanged{n}
	}, ErrUnknown},
	{"to draw where there are nominees", "item", func(r *room) Body {
		n := NewTitle{ID: "t9", Name: "Bằng khen", Rule: rule(ShowOfHands, 0)}
		r.do(TitleAdded{n}, Nominated{"t9", NewNominee{ID: "n9", Unit: "u1"}})
		n.From = "flag"
		return TitleChanged{n}
	}, ErrStillNeeded},
	{"to strike no title", "item", func(*room) Body { return TitleRemoved{"t9"} }, ErrUnknown},
	{"to strike a title another draws from", "item", func(*room) Body { return TitleRemoved{"flag"} }, ErrStillNeeded},
	{"to strike a title voted on", "voided", func(r *room) Body {
		r.do(TitleRemoved{"state"})
		return TitleRemoved{"flag"}
	}, ErrListFrozen},

	{"to nominate for no title", "item", func(*room) Body {
		return Nominated{"t9", NewNominee{ID: "n9", Unit: "u5"}}
	}, ErrUnknown},
	{"to nominate an unknown unit", "item", func(*room) Body {
		return Nominated{"flag", NewNominee{ID: "n9", Unit: "u9"}}
	}, ErrUnknown},
	{"to nominate twice", "item", func(*room) Body {
		return Nominated{"flag", NewNominee{ID: "n9", Unit: "u1"}}
	}, ErrSameName},
	{"to nominate a person by a unit's name", "item", func(*room) Body {
		return Nominated{"flag", NewNominee{ID: "n9", Name: "Thanh tra bộ"}}
	}, ErrSameName},
	{"to nominate nobody", "item", func(*room) Body { return Nominated{"flag", NewNominee{ID: "n9"}} }, ErrEmpty},
	{"to nominate a unit and a person", "item", func(*room) Body {
		return Nominated{"flag", NewNominee{ID: "n9", Unit: "u5", Name: "A"}}
	}, ErrSameName},
	{"to nominate for what is drawn", "item", func(*room) Body {
		return Nominated{"state", NewNominee{ID: "n9", Unit: "u5"}}
	}, ErrDrawn},
	{"to rule on no title", "item", func(*room) Body { return NomineeRuled{"t9", "n1", Withdrawn, ""} }, ErrUnknown},
	{"to rule on no nominee", "item", func(*room) Body { return NomineeRuled{"flag", "n9", Withdrawn, ""} }, ErrUnknown},
	{"an unknown standing", "item", func(*room) Body { return NomineeRuled{"flag", "n1", "tall", ""} }, ErrUnknown},
	{"a standing there is", "item", func(*room) Body { return NomineeRuled{"flag", "n1", Eligible, ""} }, ErrStatusTwice},
	{"not eligible without a reason", "item", func(*room) Body {
		return NomineeRuled{"flag", "n1", Ineligible, ""}
	}, ErrReason},
	{"to close no list", "item", func(*room) Body { return NominationsClosed{"t9"} }, ErrUnknown},
	{"to close an empty list", "item", func(r *room) Body {
		r.do(TitleAdded{NewTitle{ID: "t9", Name: "Bằng khen", Rule: rule(ShowOfHands, 0)}})
		return NominationsClosed{"t9"}
	}, ErrNoCandidates},
	{"to close before the winners are known", "entered", func(*room) Body { return NominationsClosed{"state"} }, ErrSourcePending},
	{"to close before a tie is settled", "tied", func(*room) Body { return NominationsClosed{"state"} }, ErrSourcePending},
	{"to reopen no list", "item", func(*room) Body { return NominationsReopened{"t9"} }, ErrUnknown},

	{"a round on nothing", "item", func(*room) Body { return RoundOpened{ID: "r9", Title: "t9"} }, ErrUnknown},
	{"a motion without a question", "item", func(*room) Body {
		m := MotionRule()
		return RoundOpened{ID: "r9", Rule: &m}
	}, ErrEmpty},
	{"a motion without a rule", "item", func(*room) Body { return RoundOpened{ID: "r9", Question: "Đồng ý?"} }, ErrEmpty},
	{"a motion with seats", "item", func(*room) Body {
		m := MotionRule()
		m.Quota = 1
		return RoundOpened{ID: "r9", Question: "Đồng ý?", Rule: &m}
	}, ErrRange},
	{"a title's round with a rule of its own", "closed", func(*room) Body {
		m := MotionRule()
		return RoundOpened{ID: "r9", Title: "flag", Rule: &m}
	}, ErrBallot},
	{"more votes in writing than absent units", "closed", func(*room) Body {
		return RoundOpened{ID: "r9", Title: "flag", Written: 2}
	}, ErrRange},
	{"a round without a quorum", "closed", func(r *room) Body {
		r.do(UnitsMarked{[]ID{"u1"}, Left})
		return RoundOpened{ID: "r9", Title: "flag"}
	}, ErrNoQuorum},
	{"papers without tellers", "closed", func(r *room) Body {
		r.do(OfficerRemoved{"o2"})
		return RoundOpened{ID: "r9", Title: "flag"}
	}, ErrNoTellers},
	{"a secret motion without tellers", "closed", func(r *room) Body {
		r.do(OfficerRemoved{"o2"})
		m := MotionRule()
		m.Method = SecretPapers
		return RoundOpened{ID: "r9", Question: "Đồng ý?", Rule: &m}
	}, ErrNoTellers},
	{"two names that cannot be told apart", "item", func(r *room) Body {
		r.do(Nominated{"flag", NewNominee{ID: "n9", Name: "Tổ chức"}}, NominationsClosed{"flag"},
			UnitChanged{NewUnit{ID: "u1", Name: "tổ chức"}})
		return RoundOpened{ID: "r9", Title: "flag"}
	}, ErrSameName},

	{"fewer than no papers", "opened", func(*room) Body { return PapersIssued{"r1", -1} }, ErrRange},
	{"as many papers as before", "issued", func(*room) Body { return PapersIssued{"r1", 4} }, ErrNoChange},
	{"a paper of another ballot", "issued", func(r *room) Body {
		return PaperSealed{Round: "r1", Marks: marks(r.t, "1..")}
	}, ErrRange},
	{"paper 0", "entered", func(r *room) Body { return PaperMended{Round: "r1", Marks: marks(r.t, "1...")} }, ErrRange},
	{"paper 5 of 4", "entered", func(r *room) Body {
		return PaperMended{Round: "r1", Paper: 5, Marks: marks(r.t, "1...")}
	}, ErrRange},
	{"a paper without a reason", "entered", func(r *room) Body {
		return PaperMended{Round: "r1", Paper: 1, Marks: marks(r.t, "1...")}
	}, ErrReason},
	{"the same marks", "entered", func(r *room) Body {
		return PaperMended{Round: "r1", Paper: 1, Marks: marks(r.t, "11..")}
	}, ErrNoChange},
	{"hands that do not add up", "hands", func(*room) Body {
		t := hands(3, 1)
		t.Valid = 3
		return TotalsEntered{"r1", t}
	}, tally.ErrTotals},
	{"totals before the papers", "voided", func(r *room) Body {
		n := setup().Titles[0]
		n.Rule.Method = SecretTotals
		r.do(TitleChanged{n}, RoundOpened{ID: "r2", Title: "flag"})
		return TotalsEntered{Round: "r2"}
	}, ErrIssuedFirst},
	{"another verdict than the papers give", "entered", func(r *room) Body {
		b, _ := r.m.Declare(r.m.Round("r1"), "")
		b.Verdict.Elected = b.Verdict.Elected[:1]
		return b
	}, ErrVerdict},
	{"a calculator there is not yet", "entered", func(r *room) Body {
		b, _ := r.m.Declare(r.m.Round("r1"), "")
		b.Calculator++
		return b
	}, ErrUnknown},
	{"to void for no reason", "decided", func(*room) Body { return RoundVoided{"r1", ""} }, ErrReason},
	{"to void an earlier round", "tied", func(r *room) Body {
		r.do(RoundOpened{ID: "r2", Title: "flag"})
		return RoundVoided{"r1", "Nhầm"}
	}, ErrStillNeeded},
	{"to void what another title was drawn from", "decided", func(r *room) Body {
		r.do(NominationsClosed{"state"}, RoundOpened{ID: "r2", Title: "state"})
		return RoundVoided{"r1", "Nhầm"}
	}, ErrStillNeeded},
}

func TestWhatAVoteMustBe(t *testing.T) { refusesAll(t, voteRefusals) }

// The same for settling, second counts and open votes, where no story has told it.
var countRefusals = []refusal{
	{"to settle no round", "tied", settles("r9", Lot, "n2"), ErrUnknown},
	{"to settle a motion", "handed", func(r *room) Body { r.declare("r1"); return settles("r1", LeaveOpen)(r) }, ErrWrongMethod},
	{"to settle what is being voted on", "entered", settles("r1", LeaveOpen), ErrRoundOpen},
	{"to settle what was decided", "decided", settles("r1", LeaveOpen), ErrNoSeats},
	{"a settlement by a further round", "tied", settles("r1", RunOff, "n2"), ErrUnknown},
	{"an unknown way", "tied", settles("r1", "duel", "n2"), ErrUnknown},
	{"nobody for the seat", "tied", settles("r1", Lot), ErrSeats},
	{"two for one seat", "tied", settles("r1", Lot, "n2", "n3"), ErrSeats},
	{"somebody for a seat left open", "tied", settles("r1", LeaveOpen, "n2"), ErrSeats},
	{"somebody for the Council", "tied", settles("r1", Council, "n2"), ErrSeats},
	{"who is elected already", "tied", settles("r1", Lot, "n1"), ErrUnknown},
	{"who is not tied", "tied", settles("r1", Lot, "n4"), ErrUnknown},
	{"who is not a candidate", "tied", settles("r1", Lot, "u2"), ErrUnknown},
	{"one name twice", "issued", func(r *room) Body { // all four are tied for two seats
		r.seal("r1", "11.. ..11 11.. ..11")
		r.declare("r1")
		return settles("r1", Lot, "n2", "n2")(r)
	}, ErrChosenTwice},
	{"declining before a tie is settled", "idle", func(r *room) Body {
		r.ballotOn(2, "", "11. 11. 1.1 1.1")
		return SeatDeclined{Round: "e1", Nominee: "k1", Then: StaysOpen}
	}, ErrTieFirst},
	{"two who are next in votes", "idle", func(r *room) Body {
		r.ballotOn(1, "", "1.. 1.. .1. ..1")
		return SeatDeclined{Round: "e1", Nominee: "k1", Then: NextInVotes}
	}, ErrNobodyNext},
	{"a lot nobody saw", "tied", func(*room) Body {
		return RoundSettled{ID: "d9", Round: "r1", Way: Lot, Chosen: []ID{"n2"}, Reason: "Bằng phiếu"}
	}, ErrWitness},
	{"a settlement without a reason", "tied", func(*room) Body {
		return RoundSettled{ID: "d9", Round: "r1", Way: ChairWay, Chosen: []ID{"n2"}}
	}, ErrReason},
	{"an identity in use", "tied", func(*room) Body {
		return RoundSettled{ID: "r1", Round: "r1", Way: ChairWay, Chosen: []ID{"n2"}, Reason: "Kết luận"}
	}, ErrTaken},

	{"a second count by nobody", "entered", func(*room) Body { return RecountBegun{Round: "r1"} }, ErrEmpty},
	{"a second count of no round", "entered", func(*room) Body {
		return RecountBegun{Round: "r9", Teller: "Trần Thị B"}
	}, ErrUnknown},
	{"a second count of hands", "hands", func(*room) Body {
		return RecountBegun{Round: "r1", Teller: "Trần Thị B"}
	}, ErrWrongMethod},
	{"a paper of another ballot again", "recounting", func(r *room) Body {
		return PaperRecounted{Round: "r1", Marks: marks(r.t, "1..")}
	}, ErrRange},
	{"a difference without a reason", "differing", func(r *room) Body {
		return DifferenceSettled{Round: "r1", Paper: 4, Marks: marks(r.t, "1..1")}
	}, ErrReason},
	{"a difference by another ballot", "differing", func(r *room) Body {
		return DifferenceSettled{Round: "r1", Paper: 4, Marks: marks(r.t, "1.."), Reason: "?"}
	}, ErrRange},
	{"a paper that both counts have is absent", "differing", func(*room) Body {
		return DifferenceSettled{Round: "r1", Paper: 4, Absent: true, Reason: "?"}
	}, ErrStillNeeded},
	{"an absent paper with marks", "recounting", func(r *room) Body {
		r.do(RecountEnded{"r1"})
		return DifferenceSettled{Round: "r1", Paper: 4, Marks: marks(r.t, "1..."), Absent: true, Reason: "?"}
	}, ErrRange},

	{"to call on papers", "issued", func(r *room) Body { return VoteCast{"r1", "u1", marks(r.t, "1...")} }, ErrWrongMethod},
	{"hands in a roll call", "called", func(*room) Body { return TotalsEntered{"r1", hands(3, 1)} }, ErrWrongMethod},
	{"hands where the hall was asked as one", "asked", func(*room) Body {
		return TotalsEntered{"r1", hands(4, 0)}
	}, ErrWrongMethod},
	{"to ask the hall in a roll call", "called", func(*room) Body { return ConsensusAsked{"r1", true} }, ErrWrongMethod},
	{"papers in a roll call", "called", func(*room) Body { return PapersIssued{"r1", 4} }, ErrWrongMethod},
}

// settles makes a settlement that lacks nothing but, perhaps, the right names.
func settles(round ID, way Way, chosen ...ID) func(r *room) Body {
	return func(*room) Body {
		return RoundSettled{
			ID: "d9", Round: round, Way: way, Chosen: chosen, Reason: "Bằng phiếu", Witnesses: "Hội nghị",
		}
	}
}

func TestWhatACountMustBe(t *testing.T) { refusesAll(t, countRefusals) }
