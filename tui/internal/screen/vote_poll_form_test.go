package screen_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/motions"
	"thuky/tui/internal/screen/ui"
)

func FuzzParseSplit_ReadsWhatItFormats(f *testing.F) {
	for _, seed := range []string{"70 30", "* 970 58", "1.040,4 *", "1,040.4; 0/3", "70, 30", "* *", "-1", ""} {
		f.Add(seed, true)
		f.Add(seed, false)
	}
	r := &meeting.Round{Weighting: meeting.Weighting{Measure: meeting.FloorArea, Decimals: 3}}
	f.Fuzz(func(t *testing.T, typed string, inEnglish bool) {
		c := &ui.Context{}
		if inEnglish {
			c.Lang = lang.English
		}
		split, rest, err := motions.ParseForAgainstAbstainInput(c, r, typed)
		if err != nil {
			return
		}
		formatted := motions.FormatForAgainstAbstainInput(c, r, split, rest)
		again, restAgain, err := motions.ParseForAgainstAbstainInput(c, r, formatted)
		if err != nil || again != split || restAgain != rest {
			t.Errorf("%q is %+v, but its form %q is %+v (%v)", typed, split, formatted, again, err)
		}
	})
}
