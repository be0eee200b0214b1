package name_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting/name"
)

// honorificsWhere returns the honorifics that pass test, sorted and separated by commas.
func honorificsWhere(test func(string) bool) string {
	passed := slices.DeleteFunc(name.HonorificsWith(0), func(s string) bool { return !test(s) })
	slices.Sort(passed)
	return strings.Join(passed, ",")
}

func TestHonorifics_SetsAreFrozen(t *testing.T) {
	for set, want := range map[name.Honorifics]string{
		name.VietnameseHonorifics: "bà,cô,thầy,ông,đ/c,đc,đồng chí",
		name.EnglishHonorifics:    "Cllr,Dr,Miss,Mr,Mrs,Ms,Mx,Prof,Rev",
		name.KinshipHonorifics:    "anh,bác,chú,chị,em",
		name.OfficeHonorifics:     "Alderman,Councillor,Councilmember,Councilor,Doctor,Professor,Reverend,Senator",
	} {
		got := honorificsWhere(func(s string) bool {
			_, rest := set.Cut(s + " Lan")
			return rest == "Lan"
		})
		if got != want {
			t.Errorf("set %d has %s, want %s", set, got, want)
		}
	}
}

func TestLeadingAcademicTitles_AreFrozen(t *testing.T) {
	got := honorificsWhere(func(s string) bool { return name.LeadingAcademicTitles(s+". Lan") == s+". " })
	if want := "BS,GS,KS,LS,PGS,TS,TSKH,ThS,Ths"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestHonorificsWith_NeedsEveryTrait(t *testing.T) {
	got := name.HonorificsWith(name.ForWoman | name.Abbreviated)
	if want := []string{"Ms", "Mrs"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
