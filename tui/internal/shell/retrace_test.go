package shell_test

import (
	"testing"

	"thuky/tui/internal/shell/retrace"
	"thuky/tui/internal/widget/dialog"
)

func TestDecode_ReadsTypeNamesInStoredPath(t *testing.T) {
	const stored = `{"width":80,"height":24,"seq":3,"legs":[{"inputs":[{"text":"+"}]},` +
		`{"title":"*Agenda. Part 1"},{"title":"*agendaimport.preview"}],"title":"*agendaimport.preview"}`
	p := retrace.Decode(stored)
	if p == nil || p.Title != dialog.OtherTitle || p.Legs[2].Title != dialog.OtherTitle {
		t.Fatalf("the path is %+v", p)
	}
	if p.Legs[0].Title != "" || p.Legs[1].Title != "*Agenda. Part 1" {
		t.Errorf("other titles changed: %+v", p.Legs)
	}
}
