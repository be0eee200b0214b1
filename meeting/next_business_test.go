package meeting

import "testing"

func init() {
	goldenRecords["every-revision"] = func(r *harness) {
		r.do(Created{defaultSetup()}, carryMentioning("f1", "Hà mua loa"), carryMentioning("f2", "Hà thuê xe"))
		r.do(CarriedRevised{
			Added:   carryMentioning("f3", "Hà đặt phòng").(FollowUpsCarried).FollowUps,
			Changed: carryMentioning("f1", "Hà mua hai loa").(FollowUpsCarried).FollowUps,
			Removed: []ID{"f2"},
		})
		r.do(CarriedRevised{Withheld: []ID{"f3"}, Cleared: []EntryKey{CarriedActionKey("f3")}})
		r.do(ItemBegun{"i1"}, Closed{})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return CarriedRevised{Withheld: []ID{"f1"}} })
	outcomeTable = append(outcomeTable, "carried-revised/1 +   + finishing")
	randomBodies["carried-revised/1"] = func(d generator) Body {
		carried := carryMentioning(d.r.newID(), d.text()).(FollowUpsCarried)
		return CarriedRevised{Added: carried.FollowUps, Withheld: []ID{d.action()}}
	}
}

func TestCarriedRevised_OutlastsUndo(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.do(carryMentioning("f9", "Hà mua loa"), ItemBegun{"i1"}, ActionStruck{"f9"})
	r.do(CarriedRevised{Withheld: []ID{"f9"}})
	r.undo()
	if r.m.findAction("f9") != nil || r.m.Prepared().findAction("f9") != nil {
		t.Error("the withheld action has returned")
	}
}

func TestCarriedRevised_OnlyWithholdsAfterClosing(t *testing.T) {
	newHarnessAt(t, "finishing").wantRefusal(CarriedRevised{Removed: []ID{"f9"}}, ErrMeetingClosed)
}

func init() {
	goldenRecords["every-tick"] = func(r *harness) {
		r.do(Created{defaultSetup()}, carryMentioning("f1", "Hà mua loa"), ItemBegun{"i1"}, Closed{})
		r.do(ActionTicked{"f1", true})
	}
	goldenRecords["every-untimed-page"] = func(r *harness) {
		setup := defaultSetup()
		setup.Info.Start = setup.Info.startOfMeetingDay().UTC()
		r.do(Created{setup}, AgendaLeftOpen{AsTyped: true, Untimed: true}, ItemBegun{"i1"}, Closed{Draft: true})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return ActionTicked{"v1", true} })
	outcomeTable = append(outcomeTable, "action-ticked/1 +   Unknown planned   + finishing adjourned")
	randomBodies["action-ticked/1"] = func(d generator) Body { return ActionTicked{d.action(), d.coinFlip()} }
}

func TestNextMeeting_CarriesTick(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.do(carryMentioning("f9", "Hà mua loa"), ItemBegun{"i1"}, Closed{}, ActionTicked{"f9", true})
	bodies, err := nextMeeting(r.m, r.newID)
	if err != nil {
		t.Fatal(err)
	}
	carried := bodies[indexOfBody[FollowUpsCarried](bodies)].(FollowUpsCarried)
	if !carried.FollowUps[len(carried.FollowUps)-1].Done || r.m.findAction("f9").Done {
		t.Error("the action must be done in the next meeting, and only there")
	}
}
