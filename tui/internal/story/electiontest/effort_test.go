package electiontest

import (
	"slices"
	"testing"

	"thuky/meeting"
)

// Each case starts with the key that closes nominations, and ends with the declaration.
func TestElection_TakesFewKeys(t *testing.T) {
	t.Parallel()
	rivals, alone := members[:2], members[:1]
	for _, c := range []struct {
		name     string
		language meeting.Language
		nominees []string
		keys     []string
	}{
		{"hands", meeting.Britain, rivals, []string{"f4", "f4", "right", "f4", "5", "enter", "3", "f4", "enter"}},
		{"hands", meeting.America, rivals, []string{"f4", "f4", "right", "f4", "5", "enter", "3", "f4", "enter"}},
		{"totals", meeting.Britain, rivals, []string{"f4", "f4", "left", "8", "f4", "5", "enter", "3", "f4", "enter"}},
		{"totals", meeting.America, rivals, []string{"f4", "f4", "left", "8", "f4", "5", "enter", "3", "f4", "enter"}},
		{"unopposed", meeting.Britain, alone, []string{"f4", "f4", "enter"}},
		{"unopposed", "", alone, []string{"f4", "f4", "f6"}},
	} {
		t.Run(c.name+" "+string(c.language), func(t *testing.T) {
			types := meeting.TemplatesOf(c.language, nil)
			isAnnual := func(k meeting.Template) bool { return k.Key == "annual" || k.Key == "dai-hoi" }
			s := openElection(t, types[slices.IndexFunc(types, isAnnual)], 1, c.nominees)
			s.press("f4") // opens the list in which she nominates
			s.press(c.keys...)
			m, election := s.election()
			winners := meeting.Names(m.Winners(election))
			s.Assert(slices.Equal(winners, alone), "the winners are %q", winners)
		})
	}
}
