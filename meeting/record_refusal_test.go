package meeting

import (
	"errors"
	"strings"
	"testing"
	"time"

	"thuky/meeting/phrase"
	"thuky/meeting/tally"
)

// refusalCase is an event that must be rejected with the error want in the
// named state.
type refusalCase struct {
	name, stage string
	body        func(r *harness) Body
	want        error
}

// runRefusalCases checks that each event is rejected and leaves the meeting
// unchanged.
func runRefusalCases(t *testing.T, all []refusalCase) {
	for _, c := range all {
		t.Run(c.name, func(t *testing.T) {
			r := newHarnessAt(t, c.stage)
			b := c.body(r)
			before := r.snapshot()
			r.wantRefusal(b, c.want)
			wantSameState(t, r.m, before)
		})
	}
}

// generalRefusals lists invalid payloads. The states in which each event type
// is allowed are tested in record_outcomes_test.go.
var generalRefusals = []refusalCase{
	{"a set-up of the year 0", "empty", func(*harness) Body {
		s := defaultSetup()
		s.Info.Year = 0
		return Created{s}
	}, ErrRange},
	{"a set-up without a title", "empty", func(*harness) Body {
		s := defaultSetup()
		s.Info.Title = ""
		return Created{s}
	}, ErrEmpty},
	{"a set-up without a time", "empty", func(*harness) Body {
		s := defaultSetup()
		s.Info.Start = time.Time{}
		return Created{s}
	}, ErrRange},
	{"a unit twice in the set-up", "empty", func(*harness) Body {
		s := defaultSetup()
		s.Units[1].ID = "u1"
		return Created{s}
	}, ErrTaken},
	{"a title drawn from a later one", "empty", func(*harness) Body {
		s := defaultSetup()
		s.Elections[0].From = "state"
		return Created{s}
	}, ErrUnknown},
	{"a title for more than all", "empty", func(*harness) Body {
		s := defaultSetup()
		s.Elections[0].Rule.Strict, s.Elections[0].Rule.Threshold.Den = true, 1
		return Created{s}
	}, tally.ErrRule},
	{"a head of the cluster of no name", "planned", func(*harness) Body {
		i := defaultSetup().Info
		i.Head = ""
		return InfoChanged{Info: i}
	}, ErrEmpty},
	{"the same info", "planned", func(*harness) Body { return InfoChanged{Info: defaultSetup().Info} }, ErrNoChange},

	{"an identity in capitals", "planned", func(*harness) Body {
		return UnitAdded{NewUnit{ID: "U9", Name: "Đơn vị"}}
	}, ErrUnknown},
	{"no identity", "planned", func(*harness) Body { return UnitAdded{NewUnit{Name: "Đơn vị"}} }, ErrUnknown},
	{"an identity of a guest", "planned", func(*harness) Body {
		return UnitAdded{NewUnit{ID: "g1", Name: "Đơn vị"}}
	}, ErrTaken},
	{"an identity of an officer", "planned", func(*harness) Body {
		return UnitAdded{NewUnit{ID: "o1", Name: "Đơn vị"}}
	}, ErrTaken},
	{"an identity of a nominee", "planned", func(*harness) Body {
		return UnitAdded{NewUnit{ID: "n1", Name: "Đơn vị"}}
	}, ErrTaken},
	{"an identity of a decision", "item", func(*harness) Body { return DecisionMade{"d1", "Lại"} }, ErrTaken},
	{"a unit's name written otherwise", "planned", func(*harness) Body {
		return UnitAdded{NewUnit{ID: "u9", Name: "vụ TỔ CHỨC cán bộ"}}
	}, ErrSameName},
	{"another unit's name", "planned", func(*harness) Body {
		return UnitChanged{NewUnit{ID: "u1", Name: "Thanh tra Bộ"}}
	}, ErrSameName},
	{"a unit of no name", "planned", func(*harness) Body { return UnitChanged{NewUnit{ID: "u1", Name: ""}} }, ErrEmpty},
	{"a unit nobody knows", "planned", func(*harness) Body {
		return UnitChanged{NewUnit{ID: "u9", Name: "Đơn vị"}}
	}, ErrUnknown},
	{"the same unit", "planned", func(*harness) Body { return UnitChanged{defaultSetup().Units[0]} }, ErrNoChange},
	{"to strike a unit nobody knows", "planned", func(*harness) Body { return UnitRemoved{"u9"} }, ErrUnknown},
	{"to strike a nominated unit", "planned", func(*harness) Body { return UnitRemoved{"u2"} }, ErrStillNeeded},
	{"to strike a unit on the speakers' list", "planned", func(r *harness) Body {
		r.do(SpeechQueued{NewSpeech{ID: "s9", Unit: "u5", Speaker: "Cục trưởng"}})
		return UnitRemoved{"u5"}
	}, ErrStillNeeded},
	{"no unit to mark", "planned", func(*harness) Body { return UnitsMarked{nil, Present} }, ErrEmpty},
	{"an unknown unit to mark", "planned", func(*harness) Body { return UnitsMarked{[]ID{"u9"}, Present} }, ErrUnknown},
	{"an unknown status", "planned", func(*harness) Body { return UnitsMarked{[]ID{"u5"}, "asleep"} }, ErrUnknown},
	{"to mark a unit twice at once", "planned", func(*harness) Body {
		return UnitsMarked{[]ID{"u5", "u5"}, Excused}
	}, ErrTaken},
	{"to mark a unit as it is", "planned", func(*harness) Body { return UnitsMarked{[]ID{"u1"}, Present} }, ErrStatusTwice},
	{"to leave without having come", "item", func(*harness) Body { return UnitsMarked{[]ID{"u5"}, Left} }, ErrUnitAway},
	{"a substitute for nobody", "planned", func(*harness) Body {
		return SubstituteNamed{"u9", Person{Name: "A"}, ""}
	}, ErrUnknown},
	{"the substitute there is", "planned", func(*harness) Body { return SubstituteNamed{Unit: "u1"} }, ErrNoChange},
	{"an authority given to nobody", "planned", func(*harness) Body {
		return SubstituteNamed{Unit: "u1", Authority: "Giấy uỷ quyền"}
	}, ErrEmpty},
	{"an honorific without a person", "planned", func(*harness) Body {
		return SubstituteNamed{"u1", Person{Honorific: "ông"}, ""}
	}, ErrEmpty},
	{"a guest nobody names", "planned", func(*harness) Body { return GuestAdded{Guest{ID: "g9"}, ""} }, ErrEmpty},
	{"a guest before nobody", "planned", func(*harness) Body {
		return GuestAdded{Guest{"g9", Person{Name: "A"}}, "g8"}
	}, ErrUnknown},
	{"a guest to where he is", "planned", func(*harness) Body { return GuestMoved{"g2", ""} }, ErrNoChange},
	{"a guest before himself", "planned", func(*harness) Body { return GuestMoved{"g2", "g2"} }, ErrNoChange},
	{"a guest nobody knows", "planned", func(*harness) Body { return GuestMoved{"", "g1"} }, ErrUnknown},
	{"to strike a guest nobody knows", "planned", func(*harness) Body { return GuestRemoved{"g9"} }, ErrUnknown},
	{"an unknown role", "planned", func(*harness) Body {
		return OfficerAdded{Officer{"o9", "cook", Person{Name: "A"}}}
	}, ErrUnknown},
	{"an officer nobody names", "planned", func(*harness) Body {
		return OfficerAdded{Officer{ID: "o9", Role: Chair}}
	}, ErrEmpty},
	{"to correct a guest nobody knows", "planned", func(*harness) Body {
		return GuestChanged{Guest{"g9", Person{Name: "A"}}}
	}, ErrUnknown},
	{"to correct an officer nobody knows", "planned", func(*harness) Body {
		return OfficerChanged{Officer{"o9", Chair, Person{Name: "A"}}}
	}, ErrUnknown},
	{"an officer without a name", "planned", func(*harness) Body {
		return OfficerChanged{Officer{"o2", Chair, Person{}}}
	}, ErrEmpty},
	{"an officer before one nobody knows", "planned", func(*harness) Body { return OfficerMoved{"o2", "o9"} }, ErrUnknown},
	{"an officer before itself", "planned", func(*harness) Body { return OfficerMoved{"o2", "o2"} }, ErrNoChange},
	{"to dismiss an officer nobody knows", "planned", func(*harness) Body { return OfficerRemoved{"o9"} }, ErrUnknown},

	{"to begin an item nobody knows", "item", func(*harness) Body { return ItemBegun{"i9"} }, ErrUnknown},
	{"to begin the running item", "item", func(*harness) Body { return ItemBegun{"i2"} }, ErrItemRunning},
	{"to end an item nobody knows", "item", func(*harness) Body { return ItemFinished{"i9"} }, ErrUnknown},
	{"to skip an item nobody knows", "item", func(*harness) Body { return ItemSkipped{"i9", ""} }, ErrUnknown},
	{"to skip the running item", "item", func(*harness) Body { return ItemSkipped{"i2", ""} }, ErrItemRunning},
	{"to skip what is over", "item", func(*harness) Body { return ItemSkipped{"i1", ""} }, ErrItemDone},
	{"to skip twice", "item", func(r *harness) Body {
		r.do(ItemSkipped{"i4", ""})
		return ItemSkipped{"i4", ""}
	}, ErrStatusTwice},
	{"to remove an item nobody knows", "planned", func(*harness) Body { return ItemRemoved{"i9"} }, ErrUnknown},
	{"an agenda of nothing", "planned", func(*harness) Body { return AgendaPlanned{} }, ErrEmpty},
	{"the same agenda", "planned", func(*harness) Body { return AgendaPlanned{defaultSetup().Items} }, ErrNoChange},
	{"an item twice on the agenda", "planned", func(*harness) Body {
		return AgendaPlanned{append(defaultSetup().Items, defaultSetup().Items[0])}
	}, ErrTaken},
	{"a unit as an item", "planned", func(*harness) Body {
		return AgendaPlanned{[]NewItem{{ID: "u1", Name: "Nghỉ", Type: Other}}}
	}, ErrTaken},
	{"an item before nothing", "item", func(*harness) Body { return ItemMoved{"i4", "i9"} }, ErrUnknown},
	{"nothing before an item", "item", func(*harness) Body { return ItemMoved{"", "i1"} }, ErrUnknown},
	{"an item to where it is", "item", func(*harness) Body { return ItemMoved{"i3", "i4"} }, ErrNoChange},
	{"an item of 25 hours", "item", func(*harness) Body {
		return ItemInserted{NewItem{ID: "i9", Name: "Nghỉ", Type: Other, Minutes: 1500}, "", false}
	}, ErrRange},
	{"an item of no part", "item", func(*harness) Body {
		return ItemInserted{ID: "i9", Name: "Nghỉ"}
	}, ErrUnknown},
	{"an item into the plan of a running meeting", "item", func(*harness) Body {
		return ItemInserted{NewItem{ID: "i9", Name: "Nghỉ", Type: Other}, "", true}
	}, ErrPlanFixed},
	{"to change an item nobody knows", "item", func(*harness) Body { return ItemChanged{NewItem{ID: "i9"}} }, ErrUnknown},
	{"the same item", "item", func(*harness) Body { return ItemChanged{defaultSetup().Items[0]} }, ErrNoChange},
	{"a note on nothing", "item", func(*harness) Body { return ItemNoted{"i9", "ghi"} }, ErrUnknown},
	{"the same note", "item", func(*harness) Body { return ItemNoted{"i2", ""} }, ErrNoChange},

	{"a speaker of an unknown unit", "item", func(*harness) Body {
		return SpeechQueued{NewSpeech{ID: "s9", Unit: "u9", Speaker: "A"}}
	}, ErrUnknown},
	{"a speaker without a name", "item", func(*harness) Body { return SpeechQueued{NewSpeech{ID: "s9"}} }, ErrEmpty},
	{"a limit below zero", "item", func(*harness) Body {
		return SpeechQueued{NewSpeech{ID: "s9", Speaker: "A", Seconds: -1}}
	}, ErrRange},
	{"to change no speech", "item", func(*harness) Body {
		return SpeechChanged{NewSpeech{ID: "s9", Speaker: "A"}}
	}, ErrUnknown},
	{"the same speech", "item", func(r *harness) Body { return SpeechChanged{r.m.findSpeech("s1").NewSpeech} }, ErrNoChange},
	{"a speech before none", "item", func(*harness) Body { return SpeechMoved{"s2", "s9"} }, ErrUnknown},
	{"no speech before one", "item", func(*harness) Body { return SpeechMoved{"s9", "s1"} }, ErrUnknown},
	{"to move who is speaking", "speaking", func(*harness) Body { return SpeechMoved{"s1", ""} }, ErrSpeaking},
	{"a second speaker", "held", func(*harness) Body { return SpeechBegun{"s2"} }, ErrSpeaking},
	{"to begin no speech", "item", func(*harness) Body { return SpeechBegun{"s9"} }, ErrUnknown},
	{"to pause no speech", "item", func(*harness) Body { return SpeechPaused{"s9"} }, ErrUnknown},
	{"to end no speech", "item", func(*harness) Body { return SpeechEnded{"s9"} }, ErrUnknown},
	{"to withdraw no speech", "item", func(*harness) Body { return SpeechWithdrawn{"s9"} }, ErrUnknown},
	{"to withdraw who is speaking", "speaking", func(*harness) Body { return SpeechWithdrawn{"s1"} }, ErrSpeaking},
	{"to begin after withdrawing", "item", func(r *harness) Body {
		r.do(SpeechWithdrawn{"s1"})
		return SpeechBegun{"s1"}
	}, ErrSpeechDone},
	{"a note on no speech", "item", func(*harness) Body { return SpeechNoted{Speech: "s9", Note: "ghi"} }, ErrUnknown},
	{"the same note on a speech", "item", func(*harness) Body { return SpeechNoted{Speech: "s1", Note: ""} }, ErrNoChange},

	{"to sign by no unit", "item", func(*harness) Body { return PledgeSigned{} }, ErrEmpty},
	{"to sign by an unknown unit", "item", func(*harness) Body { return PledgeSigned{Units: []ID{"u9"}} }, ErrUnknown},
	{"to sign twice", "item", func(*harness) Body { return PledgeSigned{Units: []ID{"u1"}} }, ErrStatusTwice},
	{"to sign twice at once", "item", func(*harness) Body { return PledgeSigned{Units: []ID{"u2", "u2"}} }, ErrStatusTwice},
	{"to strike an unknown unit's signature", "item", func(*harness) Body { return PledgeStruck{"u9", ""} }, ErrUnknown},
	{"to strike what is not signed", "item", func(*harness) Body { return PledgeStruck{"u2", ""} }, ErrNoChange},
	{"a directive without words", "item", func(*harness) Body {
		return ActionGiven{ID: "v9"}
	}, ErrEmpty},
	{"the same directive", "item", func(r *harness) Body {
		return ActionChanged{NewAction: r.m.findAction("v1").NewAction}
	}, ErrNoChange},
	{"to strike no directive", "item", func(*harness) Body { return ActionStruck{"v9"} }, ErrUnknown},
	{"to do no directive", "item", func(*harness) Body { return ActionDone{"v9", true} }, ErrUnknown},
	{"to leave a directive as it is", "item", func(*harness) Body { return ActionDone{"v1", false} }, ErrNoChange},
	{"a decision without words", "item", func(*harness) Body { return DecisionMade{"d9", ""} }, ErrEmpty},
	{"to word a result", "decided", func(*harness) Body { return DecisionChanged{"r1", "Khác"} }, ErrDeclaredFinal},
	{"to word a struck decision", "item", func(r *harness) Body {
		r.do(DecisionStruck{"d1", "Nhầm"})
		return DecisionChanged{"d1", "Khác"}
	}, ErrStruck},
	{"the same words", "item", func(r *harness) Body { return DecisionChanged{"d1", r.m.Decision("d1").Text} }, ErrNoChange},
	{"to strike a result", "decided", func(*harness) Body { return DecisionStruck{"r1", "Nhầm"} }, ErrDeclaredFinal},
	{"to strike twice", "item", func(r *harness) Body {
		r.do(DecisionStruck{"d1", "Nhầm"})
		return DecisionStruck{"d1", "Nhầm"}
	}, ErrStruck},
	{"to strike without a reason", "item", func(*harness) Body { return DecisionStruck{"d1", ""} }, ErrReason},
	{"a head nobody names", "item", func(*harness) Body { return HeadsAnnounced{Heads{ID: "h9", Year: 2021}} }, ErrEmpty},
	{"heads of the year 21", "item", func(*harness) Body {
		return HeadsAnnounced{Heads{ID: "h9", Year: 21, Head: Person{Name: "A"}}}
	}, ErrRange},
	{"to amend without a reason", "adjourned", func(*harness) Body {
		return FormallyCorrected{FormalCorrection{Text: "A", By: "B"}}
	}, ErrReason},
	{"to amend by nobody", "adjourned", func(*harness) Body {
		return FormallyCorrected{FormalCorrection{Text: "A", Reason: "B"}}
	}, ErrEmpty},
}

func TestCheck_RejectsInvalidPayload(t *testing.T) { runRefusalCases(t, generalRefusals) }

// TestDecide_RejectsUncleanText checks that text is rejected rather than
// normalised. Screens and importers must normalise it first.
func TestDecide_RejectsUncleanText(t *testing.T) {
	r := newHarnessAt(t, "item")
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

// preparationRefusals lists invalid payloads for the preparation of a meeting.
var preparationRefusals = []refusalCase{
	{"a criterion of no name", "planned", func(*harness) Body {
		return CriteriaSet{Criteria: []Criterion{{ID: "c9"}}}
	}, ErrEmpty},
	{"a criterion of no kind there is", "planned", func(*harness) Body {
		return CriteriaSet{Criteria: []Criterion{{ID: "c9", Name: "A", Kind: "extra"}}}
	}, ErrUnknown},
	{"a maximum below 0", "planned", func(*harness) Body {
		return CriteriaSet{Criteria: []Criterion{{ID: "c9", Name: "A", Max: -1}}}
	}, ErrRange},
	{"a maximum above all", "planned", func(*harness) Body {
		return CriteriaSet{Criteria: []Criterion{{ID: "c9", Name: "A", Max: MostPoints + 1}}}
	}, ErrRange},
	{"two criteria of one name", "planned", func(*harness) Body {
		return CriteriaSet{Criteria: append(sampleCriteria(), Criterion{ID: "c9", Name: "TRỪ"})}
	}, ErrSameName},
	{"a criterion twice", "planned", func(*harness) Body {
		return CriteriaSet{Criteria: append(sampleCriteria(), Criterion{ID: "c1", Name: "A"})}
	}, ErrTaken},
	{"a criterion with an identity of a unit", "planned", func(*harness) Body {
		return CriteriaSet{Criteria: append(sampleCriteria(), Criterion{ID: "u1", Name: "A"})}
	}, ErrTaken},
	{"an identity of a criterion", "planned", func(*harness) Body {
		return UnitAdded{NewUnit{ID: "c1", Name: "Đơn vị"}}
	}, ErrTaken},
	{"a criterion with an identity in capitals", "planned", func(*harness) Body {
		return CriteriaSet{Criteria: append(sampleCriteria(), Criterion{ID: "C9", Name: "A"})}
	}, ErrUnknown},
	{"to drop a criterion with scores", "planned", func(*harness) Body {
		return CriteriaSet{Criteria: sampleCriteria()[1:]}
	}, ErrScored},
	{"a maximum below a score", "planned", func(*harness) Body {
		c := sampleCriteria()
		c[0].Max = 79_49
		return CriteriaSet{Criteria: c}
	}, ErrScore},
	{"the same criteria", "planned", func(*harness) Body { return CriteriaSet{Criteria: sampleCriteria()} }, ErrNoChange},
	{"a phrase there is not", "planned", func(*harness) Body {
		return PhrasesSet{phrase.Set{"votes.other": "A"}}
	}, phrase.ErrUnknown},
	{"a phrase without its fact", "planned", func(*harness) Body {
		return PhrasesSet{phrase.Set{"minutes.ended": "A"}}
	}, phrase.ErrMissing},
	{"the phrases there are", "planned", func(*harness) Body { return PhrasesSet{} }, ErrNoChange},
	{"no score", "planned", func(*harness) Body { return ScoresEntered{} }, ErrEmpty},
	{"a score of an unknown unit", "planned", enterScore("u9", "c1", SelfScored, pointsPtr(1)), ErrUnknown},
	{"a score under an unknown criterion", "planned", enterScore("u1", "c9", SelfScored, pointsPtr(1)), ErrUnknown},
	{"a score of an unknown stage", "planned", enterScore("u1", "c1", "guess", pointsPtr(1)), ErrUnknown},
	{"a score above the maximum", "planned", enterScore("u1", "c1", SelfScored, pointsPtr(100_01)), ErrScore},
	{"a score above all", "planned", enterScore("u1", "c3", SelfScored, pointsPtr(MostPoints+1)), ErrScore},
	{"a score below 0", "planned", enterScore("u1", "c3", SelfScored, pointsPtr(-1)), ErrScore},
	{"the score there is", "planned", enterScore("u1", "c1", SelfScored, pointsPtr(7950)), ErrNoChange},
	{"to take no score away", "planned", enterScore("u1", "c1", CrossChecked, nil), ErrNoChange},
	{"a score twice at once", "planned", func(*harness) Body {
		return ScoresEntered{
			Scores: []Score{{"u1", "c1", SelfScored, pointsPtr(1)}, {"u1", "c1", SelfScored, pointsPtr(2)}},
		}
	}, ErrStatusTwice},

	{"no registration", "planned", func(*harness) Body { return Registered{} }, ErrEmpty},
	{"a registration for an unknown title", "planned", registerAll(NewRegistration{"q9", "t9", "u5", ""}), ErrUnknown},
	{"a registration of an unknown unit", "planned", registerAll(NewRegistration{"q9", "flag", "u9", ""}), ErrUnknown},
	{"a registration of nobody", "planned", registerAll(NewRegistration{"q9", "flag", "", ""}), ErrEmpty},
	{"a registration with an identity of a line", "planned", registerAll(NewRegistration{"q1", "flag", "u5", ""}), ErrTaken},
	{"a registration there is", "planned", registerAll(NewRegistration{"q9", "flag", "u1", ""}), ErrSameName},
	{"a name there is, written otherwise", "planned", registerAll(NewRegistration{"q9", "flag", "u4", "PHÒNG tổ chức"}), ErrSameName},
	{"a registration twice at once", "planned", registerAll(NewRegistration{"q8", "state", "u1", ""},
		NewRegistration{"q9", "state", "u1", ""}), ErrSameName},
	{"two registrations of one identity", "planned", registerAll(NewRegistration{"q9", "state", "u1", ""},
		NewRegistration{"q9", "state", "u2", ""}), ErrTaken},
	{"to rule of no registration", "planned", func(*harness) Body { return RegistrationRuled{"q9", true, "A"} }, ErrUnknown},
	{"to strike a registration out for no reason", "planned", func(*harness) Body {
		return RegistrationRuled{"q1", true, ""}
	}, ErrReason},
	{"to restore what stands", "planned", func(*harness) Body { return RegistrationRuled{"q1", false, ""} }, ErrStatusTwice},
	{"to remove no registration", "planned", func(*harness) Body { return RegistrationRemoved{"q9"} }, ErrUnknown},
	{"an identity of a registration", "planned", func(*harness) Body {
		return UnitAdded{NewUnit{ID: "q1", Name: "Đơn vị"}}
	}, ErrTaken},
	{"to take off a title that is registered for", "planned", func(r *harness) Body {
		r.do(Registered{Registrations: []NewRegistration{{"q9", "state", "u5", ""}}})
		return ElectionRemoved{"state"}
	}, ErrStillNeeded},
	{"to strike a unit that registered", "planned", func(r *harness) Body {
		r.do(Registered{Registrations: []NewRegistration{{"q9", "flag", "u5", "Phòng Tổ chức"}}})
		return UnitRemoved{"u5"}
	}, ErrStillNeeded},

	{"no follow-up", "planned", func(*harness) Body { return FollowUpsCarried{} }, ErrEmpty},
	{"a follow-up without words", "planned", carryOver(CarriedFollowUp{NewAction{ID: "f9"}, "Hội nghị", false, false, "", Mentions{}}), ErrEmpty},
	{"a follow-up from nowhere", "planned", carryOver(CarriedFollowUp{NewAction{ID: "f9", Text: "A"}, "", false, false, "", Mentions{}}), ErrEmpty},
	{"a follow-up with an identity in use", "planned", carryOver(CarriedFollowUp{NewAction{ID: "f1", Text: "A"}, "Hội nghị", false, false, "", Mentions{}}), ErrTaken},
	{"a commitment without words", "planned", func(*harness) Body {
		return PledgeGiven{NewAction{ID: "f9"}}
	}, ErrEmpty},
	{"a commitment with an identity in use", "planned", func(*harness) Body {
		return PledgeGiven{NewAction{ID: "u1", Text: "A"}}
	}, ErrTaken},
	{"to leave a follow-up open", "planned", func(*harness) Body { return ActionDone{"f1", false} }, ErrNoChange},

	{"a roster of nobody", "planned", func(*harness) Body { return RosterImported{} }, ErrEmpty},
	{"a unit of no name in a roster", "planned", importRoster(RosterUnit{ID: "u9"}), ErrEmpty},
	{"a unit twice in a roster", "planned", importRoster(RosterUnit{ID: "u1", Name: "A"},
		RosterUnit{ID: "u1", Name: "B"}), ErrTaken},
	{"a name twice in a roster", "planned", importRoster(RosterUnit{ID: "u8", Name: "Hoà Bình"},
		RosterUnit{ID: "u9", Name: "hòa bình"}), ErrSameName},
	{"another unit's name in a roster", "planned", importRoster(RosterUnit{ID: "u9", Name: "VĂN PHÒNG Bộ"}), ErrSameName},
	{"another unit's name for one there is", "planned", importRoster(RosterUnit{ID: "u1", Name: "Thanh tra Bộ"}), ErrSameName},
	{"a roster with an identity of a guest", "planned", importRoster(RosterUnit{ID: "g1", Name: "A"}), ErrTaken},
	{"the roster there is", "planned", importRoster(RosterUnit{"u1", "Văn phòng Bộ", Person{Office: "Đại diện Văn phòng Bộ"}, "", "", ""}), ErrNoChange},
	{"a new unit once it has begun", "item", importRoster(RosterUnit{ID: "u9", Name: "A"}), ErrUnitsFixed},
	{"a deputy nobody names", "planned", func(*harness) Body {
		return ClusterHeadsNamed{ClusterHeads{Deputies: []Person{{}}}}
	}, ErrEmpty},
	{"an honorific without a head", "planned", func(*harness) Body {
		return ClusterHeadsNamed{ClusterHeads{Head: Person{Honorific: "bà"}}}
	}, ErrEmpty},
	{"the heads there are", "planned", func(*harness) Body {
		return ClusterHeadsNamed{ClusterHeads{Head: Person{Name: "Trần Thị B"}}}
	}, ErrNoChange},

	{"to nominate all for no title", "planned", func(*harness) Body {
		return NominatedAll{"t9", []NewNominee{{ID: "n9", Unit: "u5"}}}
	}, ErrUnknown},
	{"to nominate all of none", "planned", func(*harness) Body { return NominatedAll{Election: "flag"} }, ErrEmpty},
	{"to nominate all for a drawn title", "planned", func(*harness) Body {
		return NominatedAll{"state", []NewNominee{{ID: "n9", Unit: "u5"}}}
	}, ErrDrawn},
	{"to nominate one twice at once", "planned", nominateAll(NewNominee{ID: "n8", Name: "Hoà Bình"},
		NewNominee{ID: "n9", Name: "hòa bình"}), ErrSameName},
	{"to nominate one again with others", "planned", nominateAll(NewNominee{ID: "n8", Name: "A"},
		NewNominee{ID: "n9", Unit: "u1"}), ErrSameName},
	{"to nominate two of one identity", "planned", nominateAll(NewNominee{ID: "n9", Name: "A"},
		NewNominee{ID: "n9", Name: "B"}), ErrTaken},
	{"to nominate an unknown unit with others", "planned", nominateAll(NewNominee{ID: "n9", Unit: "u9"}), ErrUnknown},
	{"to nominate nobody with others", "planned", nominateAll(NewNominee{ID: "n9"}), ErrEmpty},
	{"to nominate a unit by another name", "planned", nominateAll(NewNominee{ID: "n9", Unit: "u5", Name: "A"}), ErrSameName},
}

func TestCheck_RejectsInvalidPreparation(t *testing.T) { runRefusalCases(t, preparationRefusals) }

func enterScore(unit, criterion ID, stage Stage, p *Points) func(*harness) Body {
	return func(*harness) Body { return ScoresEntered{Scores: []Score{{unit, criterion, stage, p}}} }
}

func registerAll(all ...NewRegistration) func(*harness) Body {
	return func(*harness) Body { return Registered{Registrations: all} }
}

func nominateAll(all ...NewNominee) func(*harness) Body {
	return func(*harness) Body { return NominatedAll{"flag", all} }
}

func carryOver(all ...CarriedFollowUp) func(*harness) Body {
	return func(*harness) Body { return FollowUpsCarried{all} }
}

func importRoster(all ...RosterUnit) func(*harness) Body {
	return func(*harness) Body { return RosterImported{Units: all} }
}

// voteRefusals lists invalid payloads for nominations and votes.
var voteRefusals = []refusalCase{
	{"a title there is", "item", func(*harness) Body {
		return ElectionAdded{NewElection{ID: "t9", Name: "CỜ thi đua ngành", Rule: newRule(ShowOfHands, 0)}}
	}, ErrSameName},
	{"an unknown method", "item", func(*harness) Body {
		return ElectionAdded{NewElection{ID: "t9", Name: "A", Rule: newRule("lot", 0)}}
	}, ErrUnknown},
	{"a share of papers where none are issued", "item", func(*harness) Body {
		r := newRule(ShowOfHands, 0)
		r.Base = tally.Issued
		return ElectionAdded{NewElection{ID: "t9", Name: "A", Rule: r}}
	}, ErrWrongMethod},
	{"to change no title", "item", func(*harness) Body {
		return ElectionChanged{NewElection{ID: "t9", Name: "A", Rule: newRule(ShowOfHands, 0)}}
	}, ErrUnknown},
	{"the same title", "item", func(*harness) Body { return ElectionChanged{defaultSetup().Elections[0]} }, ErrNoChange},
	{"a title drawn from itself", "item", func(*harness) Body {
		n := defaultSetup().Elections[1]
		n.From = n.ID
		return ElectionChanged{n}
	}, ErrUnknown},
	{"to draw where there are nominees", "item", func(r *harness) Body {
		n := NewElection{ID: "t9", Name: "Bằng khen", Rule: newRule(ShowOfHands, 0)}
		r.do(ElectionAdded{n}, Nominated{"t9", NewNominee{ID: "n9", Unit: "u1"}})
		n.From = "flag"
		return ElectionChanged{n}
	}, ErrStillNeeded},
	{"to strike no title", "item", func(*harness) Body { return ElectionRemoved{"t9"} }, ErrUnknown},
	{"to strike a title another draws from", "item", func(*harness) Body { return ElectionRemoved{"flag"} }, ErrStillNeeded},
	{"to strike a title voted on", "voided", func(r *harness) Body {
		r.do(ElectionRemoved{"state"})
		return ElectionRemoved{"flag"}
	}, ErrListFrozen},

	{"to nominate for no title", "item", func(*harness) Body {
		return Nominated{"t9", NewNominee{ID: "n9", Unit: "u5"}}
	}, ErrUnknown},
	{"to nominate an unknown unit", "item", func(*harness) Body {
		return Nominated{"flag", NewNominee{ID: "n9", Unit: "u9"}}
	}, ErrUnknown},
	{"to nominate twice", "item", func(*harness) Body {
		return Nominated{"flag", NewNominee{ID: "n9", Unit: "u1"}}
	}, ErrSameName},
	{"to nominate a person by a unit's name", "item", func(*harness) Body {
		return Nominated{"flag", NewNominee{ID: "n9", Name: "Thanh tra bộ"}}
	}, ErrSameName},
	{"to nominate nobody", "item", func(*harness) Body { return Nominated{"flag", NewNominee{ID: "n9"}} }, ErrEmpty},
	{"to nominate a unit and a person", "item", func(*harness) Body {
		return Nominated{"flag", NewNominee{ID: "n9", Unit: "u5", Name: "A"}}
	}, ErrSameName},
	{"to nominate for what is drawn", "item", func(*harness) Body {
		return Nominated{"state", NewNominee{ID: "n9", Unit: "u5"}}
	}, ErrDrawn},
	{"to rule on no title", "item", func(*harness) Body { return NomineeRuled{"t9", "n1", Withdrawn, ""} }, ErrUnknown},
	{"to rule on no nominee", "item", func(*harness) Body { return NomineeRuled{"flag", "n9", Withdrawn, ""} }, ErrUnknown},
	{"an unknown standing", "item", func(*harness) Body { return NomineeRuled{"flag", "n1", "tall", ""} }, ErrUnknown},
	{"a standing there is", "item", func(*harness) Body { return NomineeRuled{"flag", "n1", Eligible, ""} }, ErrStatusTwice},
	{"not eligible without a reason", "item", func(*harness) Body {
		return NomineeRuled{"flag", "n1", Ineligible, ""}
	}, ErrReason},
	{"to close no list", "item", func(*harness) Body { return NominationsClosed{"t9"} }, ErrUnknown},
	{"to close an empty list", "item", func(r *harness) Body {
		r.do(ElectionAdded{NewElection{ID: "t9", Name: "Bằng khen", Rule: newRule(ShowOfHands, 0)}})
		return NominationsClosed{"t9"}
	}, ErrNoCandidates},
	{"to close before the winners are known", "entered", func(*harness) Body {
		return NominationsClosed{"state"}
	}, ErrSourcePending},
	{"to close before a tie is settled", "tied", func(*harness) Body { return NominationsClosed{"state"} }, ErrSourcePending},
	{"to reopen no list", "item", func(*harness) Body { return NominationsReopened{Election: "t9"} }, ErrUnknown},

	{"a round on nothing", "item", func(*harness) Body { return RoundOpened{ID: "r9", Election: "t9"} }, ErrUnknown},
	{"a motion without a question", "item", func(*harness) Body {
		m := MotionRule()
		return RoundOpened{ID: "r9", Rule: &m}
	}, ErrEmpty},
	{"a motion without a rule", "item", func(*harness) Body {
		return RoundOpened{ID: "r9", Question: "Đồng ý?"}
	}, ErrEmpty},
	{"a motion with seats", "item", func(*harness) Body {
		m := MotionRule()
		m.Quota = 1
		return RoundOpened{ID: "r9", Question: "Đồng ý?", Rule: &m}
	}, ErrRange},
	{"a title's round with a rule of its own", "closed", func(*harness) Body {
		m := MotionRule()
		return RoundOpened{ID: "r9", Election: "flag", Rule: &m}
	}, ErrBallot},
	{"more votes in writing than absent units", "closed", func(*harness) Body {
		return RoundOpened{ID: "r9", Election: "flag", Written: 2}
	}, ErrRange},
	{"a round without a quorum", "closed", func(r *harness) Body {
		r.do(UnitsMarked{[]ID{"u1"}, Left})
		return RoundOpened{ID: "r9", Election: "flag"}
	}, ErrNoQuorum},
	{"papers without tellers", "closed", func(r *harness) Body {
		r.do(OfficerRemoved{"o2"})
		return RoundOpened{ID: "r9", Election: "flag"}
	}, ErrNoTellers},
	{"a secret motion without tellers", "closed", func(r *harness) Body {
		r.do(OfficerRemoved{"o2"})
		m := MotionRule()
		m.Method = SecretPapers
		return RoundOpened{ID: "r9", Question: "Đồng ý?", Rule: &m}
	}, ErrNoTellers},
	{"two names that cannot be told apart", "item", func(r *harness) Body {
		r.do(Nominated{"flag", NewNominee{ID: "n9", Name: "Tổ chức"}}, NominationsClosed{"flag"},
			UnitChanged{NewUnit{ID: "u1", Name: "tổ chức"}})
		return RoundOpened{ID: "r9", Election: "flag"}
	}, ErrSameName},

	{"fewer than no papers", "opened", func(*harness) Body { return PapersIssued{Round: "r1", Issued: -1} }, ErrRange},
	{"as many papers as before", "issued", func(*harness) Body { return PapersIssued{Round: "r1", Issued: 4} }, ErrNoChange},
	{"a paper of another ballot", "issued", func(r *harness) Body {
		return PaperSealed{Round: "r1", Marks: parseMarks(r.t, "1..")}
	}, ErrRange},
	{"paper 0", "entered", func(r *harness) Body {
		return PaperCorrected{Round: "r1", Marks: parseMarks(r.t, "1...")}
	}, ErrRange},
	{"paper 5 of 4", "entered", func(r *harness) Body {
		return PaperCorrected{Round: "r1", Paper: 5, Marks: parseMarks(r.t, "1...")}
	}, ErrRange},
	{"the same marks", "entered", func(r *harness) Body {
		return PaperCorrected{Round: "r1", Paper: 1, Marks: parseMarks(r.t, "11..")}
	}, ErrNoChange},
	{"hands that do not add up", "hands", func(*harness) Body {
		t := handTotals(3, 1)
		t.Valid = 3
		return TotalsEntered{"r1", t}
	}, tally.ErrTotals},
	{"totals before the papers", "voided", func(r *harness) Body {
		n := defaultSetup().Elections[0]
		n.Rule.Method = SecretTotals
		r.do(ElectionChanged{n}, RoundOpened{ID: "r2", Election: "flag"})
		return TotalsEntered{Round: "r2"}
	}, ErrIssuedFirst},
	{"another verdict than the papers give", "entered", func(r *harness) Body {
		b, _ := r.m.Declare(r.m.Round("r1"), "")
		b.Verdict.Elected = b.Verdict.Elected[:1]
		return b
	}, ErrVerdict},
	{"a calculator there is not yet", "entered", func(r *harness) Body {
		b, _ := r.m.Declare(r.m.Round("r1"), "")
		b.Calculator++
		return b
	}, ErrUnknown},
	{"to void for no reason", "decided", func(*harness) Body { return RoundVoided{"r1", ""} }, ErrReason},
	{"to void an earlier round", "tied", func(r *harness) Body {
		r.do(RoundOpened{ID: "r2", Election: "flag"})
		return RoundVoided{"r1", "Nhầm"}
	}, ErrStillNeeded},
	{"to void what another title was drawn from", "decided", func(r *harness) Body {
		r.do(NominationsClosed{"state"}, RoundOpened{ID: "r2", Election: "state"})
		return RoundVoided{"r1", "Nhầm"}
	}, ErrStillNeeded},
}

func TestCheck_RejectsInvalidVote(t *testing.T) { runRefusalCases(t, voteRefusals) }

// countRefusals lists invalid payloads for ties, second counts and open votes
// that no other test covers.
var countRefusals = []refusalCase{
	{"to settle no round", "tied", settleWith("r9", Lot, "n2"), ErrUnknown},
	{"to settle a motion", "handed", func(r *harness) Body {
		r.declare("r1")
		return settleWith("r1", LeaveOpen)(r)
	}, ErrWrongMethod},
	{"to settle what is being voted on", "entered", settleWith("r1", LeaveOpen), ErrRoundOpen},
	{"to settle what was decided", "decided", settleWith("r1", LeaveOpen), ErrNoSeats},
	{"a settlement by a further round", "tied", settleWith("r1", RunOff, "n2"), ErrUnknown},
	{"an unknown way", "tied", settleWith("r1", "duel", "n2"), ErrUnknown},
	{"nobody for the seat", "tied", settleWith("r1", Lot), ErrSeats},
	{"two for one seat", "tied", settleWith("r1", Lot, "n2", "n3"), ErrSeats},
	{"somebody for a seat left open", "tied", settleWith("r1", LeaveOpen, "n2"), ErrSeats},
	{"somebody for the Council", "tied", settleWith("r1", Council, "n2"), ErrSeats},
	{"who is elected already", "tied", settleWith("r1", Lot, "n1"), ErrUnknown},
	{"who is not tied", "tied", settleWith("r1", Lot, "n4"), ErrUnknown},
	{"who is not a candidate", "tied", settleWith("r1", Lot, "u2"), ErrUnknown},
	{"one name twice", "issued", func(r *harness) Body { // all four are tied for two seats
		r.enterPapers("r1", "11.. ..11 11.. ..11")
		r.declare("r1")
		return settleWith("r1", Lot, "n2", "n2")(r)
	}, ErrChosenTwice},
	{"two who are next in votes", "idle", func(r *harness) Body {
		r.holdElection(1, "", "1.. 1.. .1. ..1")
		return SeatDeclined{Round: "e1", Nominee: "k1", Then: NextInVotes}
	}, ErrNobodyNext},
	{"a lot nobody saw", "tied", func(*harness) Body {
		return RoundSettled{ID: "d9", Round: "r1", Way: Lot, Chosen: []ID{"n2"}, Reason: "Bằng phiếu"}
	}, ErrWitness},
	{"an identity in use", "tied", func(*harness) Body {
		return RoundSettled{ID: "r1", Round: "r1", Way: ChairWay, Chosen: []ID{"n2"}, Reason: "Kết luận"}
	}, ErrTaken},

	{"a second count by nobody", "entered", func(*harness) Body { return RecountBegun{Round: "r1"} }, ErrEmpty},
	{"a second count of no round", "entered", func(*harness) Body {
		return RecountBegun{Round: "r9", Teller: "Trần Thị B"}
	}, ErrUnknown},
	{"a second count of hands", "hands", func(*harness) Body {
		return RecountBegun{Round: "r1", Teller: "Trần Thị B"}
	}, ErrWrongMethod},
	{"a paper of another ballot again", "recounting", func(r *harness) Body {
		return PaperRecounted{Round: "r1", Marks: parseMarks(r.t, "1..")}
	}, ErrRange},
	{"a difference without a reason", "differing", func(r *harness) Body {
		return DifferenceSettled{Round: "r1", Paper: 4, Marks: parseMarks(r.t, "1..1")}
	}, ErrReason},
	{"a difference by another ballot", "differing", func(r *harness) Body {
		return DifferenceSettled{Round: "r1", Paper: 4, Marks: parseMarks(r.t, "1.."), Reason: "?"}
	}, ErrRange},
	{"a paper that both counts have is absent", "differing", func(*harness) Body {
		return DifferenceSettled{Round: "r1", Paper: 4, Absent: true, Reason: "?"}
	}, ErrStillNeeded},
	{"an absent paper with marks", "recounting", func(r *harness) Body {
		r.do(RecountEnded{"r1"})
		return DifferenceSettled{Round: "r1", Paper: 4, Marks: parseMarks(r.t, "1..."), Absent: true, Reason: "?"}
	}, ErrRange},
	{
		"an absent paper that is spoilt", "recounting",
		lastOf(RecountEnded{"r1"}, DifferenceSettled{Round: "r1", Paper: 4, Absent: true, Spoiled: "rách"}), ErrRange,
	},
	{"an absent paper with votes", "recounting", lastOf(RecountEnded{"r1"},
		DifferenceSettled{Round: "r1", Paper: 4, Absent: true, Votes: 5}), ErrRange},

	{"over a million papers", "opened", lastOf(PapersIssued{Round: "r1", Issued: 1_000_001}), ErrRange},
	{"votes on unweighted papers", "issued", lastOf(PapersIssued{"r1", 4, 950}), ErrWrongMethod},
	{
		"to mend a declared paper for no reason", "decided",
		lastOf(reopen("r1"), PaperCorrected{Round: "r1", Paper: 1, Marks: make(tally.Marks, 4)}), ErrReason,
	},
	{"hands without figures", "hands", lastOf(TotalsEntered{Round: "r1"}), tally.ErrTotals},
	{"non-voters in a secret vote", "closed", lastOf(openMotion("r1", SecretTotals), PapersIssued{"r1", 4, 0},
		TotalsEntered{"r1", tally.Totals{Names: []tally.Votes{{NotVoting: 4}}}}), ErrWrongMethod},
	{"heads first announced after the close", "finishing", lastOf(HeadsAnnounced{}), ErrMeetingClosed},
	{"to void a divided motion", "closed", func(r *harness) Body {
		r.moveMotion("r1", "Thống nhất: a) Mua máy; b) Lập quỹ")
		r.do(MotionDivided{Round: "r1"})
		return RoundVoided{"r1", "Nhầm"}
	}, ErrRoundClosed},
	{"totals for a ranked vote", "empty", func(r *harness) Body {
		return TotalsChosen{r.enterRankedPapers().m.Rounds[0].ID}
	}, ErrWrongMethod},
	{"seats in a graded vote", "empty", func(r *harness) Body {
		r.gradeWithTie()
		r.undo()
		return SeatsChanged{"g", 2}
	}, ErrWrongMethod},
	{"to withdraw from a graded vote", "empty", func(r *harness) Body {
		r.gradeWithTie()
		return CandidateWithdrew{Round: "g", Candidate: "k1"}
	}, ErrListFrozen},
	{"to withdraw from an earlier round", "idle", func(r *harness) Body {
		r.holdElection(1, "", "1.. 1.. .1. .1.")
		r.holdRound("e2", "1. 1. .1 .1")
		return CandidateWithdrew{Round: "e1", Candidate: "k1"}
	}, ErrListFrozen},
	{"to withdraw from reopened nominations", "idle", func(r *harness) Body {
		r.holdElection(1, Reopen, "...1 ...1 ...1 1...")
		return CandidateWithdrew{Round: "e1", Candidate: "k1"}
	}, ErrListFrozen},
	{"a next round with no seat left", "decided", lastOf(NextRoundChosen{Round: "r1"}), ErrListFrozen},

	{"to call on papers", "issued", func(r *harness) Body {
		return VoteCast{"r1", "u1", parseMarks(r.t, "1...")}
	}, ErrWrongMethod},
	{"hands in a roll call", "called", func(*harness) Body { return TotalsEntered{"r1", handTotals(3, 1)} }, ErrWrongMethod},
	{"hands where the hall was asked as one", "asked", func(*harness) Body {
		return TotalsEntered{"r1", handTotals(4, 0)}
	}, ErrWrongMethod},
	{"to ask the hall in a roll call", "called", func(*harness) Body { return ConsensusAsked{"r1", true} }, ErrWrongMethod},
	{"papers in a roll call", "called", func(*harness) Body { return PapersIssued{Round: "r1", Issued: 4} }, ErrWrongMethod},
}

// lastOf returns a builder that records all payloads but the last, and returns the last.
func lastOf(bodies ...Body) func(*harness) Body {
	return func(r *harness) Body {
		r.do(bodies[:len(bodies)-1]...)
		return bodies[len(bodies)-1]
	}
}

// settleWith returns a builder of a RoundSettled that has an ID, a reason and
// witnesses.
func settleWith(round ID, way Way, chosen ...ID) func(r *harness) Body {
	return func(*harness) Body {
		return RoundSettled{
			ID: "d9", Round: round, Way: way, Chosen: chosen, Reason: "Bằng phiếu", Witnesses: "Hội nghị",
		}
	}
}

func TestCheck_RejectsInvalidCount(t *testing.T) { runRefusalCases(t, countRefusals) }

func TestApply_RejectsDamagedCount(t *testing.T) {
	marks := make(tally.Marks, 4)
	declared := func(open int) Body {
		v := tally.Verdict{Status: tally.Short, Names: make([]tally.NameResult, 4), Open: open}
		return RoundDeclared{Round: "r1", Calculator: tally.Version, Verdict: v}
	}
	for name, b := range map[string]Body{
		"paper 0 corrected":          PaperCorrected{Round: "r1", Marks: marks},
		"paper 5 of 4 corrected":     PaperCorrected{Round: "r1", Paper: 5, Marks: marks},
		"paper 0 settled":            DifferenceSettled{Round: "r1", Marks: marks},
		"paper 6 of 4 settled":       DifferenceSettled{Round: "r1", Paper: 6, Marks: marks},
		"negative open seats":        declared(-1),
		"more open seats than names": declared(5),
	} {
		r := newHarnessAt(t, "differing")
		if err := r.m.Apply(r.forge(b, r.now)); !errors.Is(err, ErrRange) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
