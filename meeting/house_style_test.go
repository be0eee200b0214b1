package meeting

import (
	"fmt"
	"slices"
	"testing"
)

func TestHouseStyleSet_CannotChangeSignedMinutes(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ItemBegun{"i1"}, Closed{Draft: true})
	r.wantRefusal(HouseStyleSet{}, ErrNoChange)
	style := HouseStyle{Address: Comrades}
	r.do(HouseStyleSet{style}, MinutesSigned{})
	for _, changed := range []HouseStyle{
		{},
		{Address: Comrades, DatedMinutes: true},
		{Address: Comrades, Masthead: PartyMasthead},
		style.WithSigners("minutes", ChairSigns),
	} {
		r.wantRefusal(HouseStyleSet{changed}, ErrAdjourned)
	}
	style.LegalBasis = []string{"Quy chế của Cụm"}
	r.do(HouseStyleSet{style.WithSigners("proposal", ChairSigns)})
}

func TestAfter_KeepsHouseStyle(t *testing.T) {
	r := newHarness(t)
	style := HouseStyle{Address: Comrades, Masthead: PartyMasthead, LegalBasis: []string{"Quy chế năm 2020"}}.
		WithSigners("minutes", AllMembersSign)
	r.do(Created{defaultSetup()}, HouseStyleSet{style}, ItemBegun{"i1"}, Closed{})
	n := 0
	bodies, err := After(r.m, func() ID { n++; return ID(fmt.Sprint("x", n)) })
	keepsStyle := func(b Body) bool { set, ok := b.(HouseStyleSet); return ok && set.Equal(style) }
	if err != nil || !slices.ContainsFunc(bodies, keepsStyle) {
		t.Errorf("the next meeting has %+v (%v)", bodies, err)
	}
}
