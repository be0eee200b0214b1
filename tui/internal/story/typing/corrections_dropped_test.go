package typing_test

import (
	"net/url"
	"path/filepath"
	"strings"
	"testing"

	"thuky/data"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

func (backend) ReadText(path string) (lines []string, dropped lang.Text, err error) {
	return data.Backend{}.ReadText(path)
}

// closeAndType closes the meeting, and starts a sentence in its minutes.
func (r roundTrip) closeAndType(words string) roundTrip {
	r.T.Helper()
	r.Backend.Record(r.T, story.MeetingID, r.Clock, meeting.Closed{Draft: true})
	r.restart()
	r.GoTo(ui.MinutesScreen).Press("ctrl+n", "ctrl+f", "Insurance", "esc", "end", "enter").Type(words)
	return r
}

func TestDroppedWordFile_OpensReviewAndKeepsTyping(t *testing.T) {
	t.Parallel()
	r := newRoundTrip(t, lang.English).closeAndType("Tea was served.")
	path := r.backend.path
	address := url.URL{Scheme: "file", Path: "/" + strings.TrimPrefix(filepath.ToSlash(path), "/")}
	for _, pasted := range []string{path, "'" + path + "' ", `"` + path + `"`, address.String()} {
		r.Paste(pasted)
		r.Want("drips badly")
		r.Press("esc").WantNot("drips badly")
	}

	r.wantText("Tea was served.")
	r.Assert(!strings.Contains(r.MinutesText(), ".docx"), "the minutes have the path")
}

func TestPastedPath_IsTextUnlessOnlyExistingFile(t *testing.T) {
	t.Parallel()
	r := newRoundTrip(t, lang.English).closeAndType("The survey is filed at ")
	r.Paste(filepath.Join(t.TempDir(), "survey.docx"))
	r.Paste(" and " + r.backend.path)
	r.Press("esc")
	r.wantText("survey.docx and ", "back.docx")
}

func TestPastedPath_IsTextDuringMeeting(t *testing.T) {
	t.Parallel()
	r := newRoundTrip(t, lang.English)
	r.Paste(r.backend.path)
	r.Press("esc")
	r.wantText("back.docx")
}
