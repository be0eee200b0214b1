package screen_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/preview"
	"thuky/tui/internal/widget"
)

func TestDescribeCandidacy_KeepsDecimalsOfWeightedVotes(t *testing.T) {
	c := meeting.Candidacy{Election: &meeting.Election{}}
	c.Nominee, c.Round = &meeting.Nominee{}, &meeting.Round{}
	c.Round.Rule.Weighted, c.Round.Weighting.Decimals, c.Result.Agree = true, 1, 20784
	if got := preview.DescribeCandidacy(widget.Frame{Lang: lang.English}, c); !strings.Contains(got, "2,078.4 votes") {
		t.Errorf("the candidacy is described as %q", got)
	}
}
