package meeting

import (
	"slices"
	"testing"

	"thuky/meeting/name"
)

func init() {
	goldenRecords["every-designation"] = func(r *harness) {
		s := defaultSetup()
		s.Info.Submitter = NoneChosen
		r.do(Created{s}, GroupsSet{Groups: []Group{{Name: "Khách mời", Role: OwnGroup}}}, ItemBegun{"i1"},
			MotionSubmitted{Item: "i1", Submission: Submission{
				ID: "s1", Question: "Sửa điều lệ", Rule: MotionRule(), Motion: Motion{Special: true},
			}})
	}
}

func TestAwardDecider_PrefersChoiceToProposal(t *testing.T) {
	for stored, want := range map[string]string{"": "cấp có thẩm quyền", NoneChosen: "", "Bộ trưởng": "Bộ trưởng"} {
		m := &Meeting{HouseStyle: HouseStyle{Decider: stored}}
		m.Info.Addressee = "Hội đồng Thi đua - Khen thưởng Bộ"
		if got := m.AwardDecider(); got != want {
			t.Errorf("with %q stored, the decider is %q, want %q", stored, got, want)
		}
	}
}

func TestAwardSubmitter_PrefersChoiceToProposal(t *testing.T) {
	for stored, want := range map[string]string{"": "Sở Y", NoneChosen: "", "Bộ X": "Bộ X"} {
		info := Info{Cluster: "Hội đồng Thi đua - Khen thưởng Sở Y", Form: Form{Persons: true}, Submitter: stored}
		if got := info.AwardSubmitter(); got != want {
			t.Errorf("with %q stored, the submitter is %q, want %q", stored, got, want)
		}
	}
}

func TestAwardPhrases_AreFolded(t *testing.T) {
	for _, phrase := range slices.Concat(presidentsAwards, primeMinistersAwards, awardWords) {
		if name.Fold(phrase) != phrase {
			t.Errorf("%q is not %q", phrase, name.Fold(phrase))
		}
	}
}
