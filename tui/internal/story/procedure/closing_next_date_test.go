package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestClosing_AsksYearlyConferenceForNoNextDate(t *testing.T) {
	t.Parallel()
	for kind, want := range map[string]bool{"year-end": false, "dai-hoi": false, "giao-ban": true} {
		s := storytest.PasteAgenda(t, lang.Vietnamese, kind, "1. Báo cáo").Begin(1).Open().Press("f8")
		asks := strings.Contains(s.Screen(), "▸ "+text.NextDateLabel[lang.English])
		s.Assert(asks == want, "whether %s asks for the date is not %t", kind, want)
		s.Assert(s.Press("enter").M().Finishing(), "%s has not closed", kind)
	}
}
