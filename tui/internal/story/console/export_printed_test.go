package console_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// describeLook returns a line for each paragraph and list item of d, with its
// indent, the initial of its role, and its bold words in brackets.
func describeLook(d paper.Document) (lines []string) {
	for _, b := range d.Body {
		p, _ := b.(document.Paragraph)
		item, _ := b.(document.Item)
		line := strings.Repeat(">", p.Level) + []string{"", "D ", "A "}[document.RoleOf(b)]
		for _, r := range slices.Concat(p.Runs, item.Runs) {
			if r.Bold {
				r.Text = "[" + r.Text + "]"
			}
			line += r.Text
		}
		lines = append(lines, line)
	}
	return lines
}

func TestMinutes_SetTypedDecisionsAndActionsApart(t *testing.T) {
	t.Parallel()
	s := storytest.TypeOnEmptyPage(t, lang.English)
	s.Paste("Present: Alma Reed, Boris Quill\n# Hall\nAlma: it leaks.\na) Roof\nAgreed: to mend it.\nIt was late.\n" +
		"Decision: the club will:\n- buy paint\nThanks were given.\nActions:\n- Boris to ring\n")
	got := describeLook(paper.Minutes(s.Press("esc").Backend.Replay(t, s.Backend.Order[0])))
	for _, want := range []string{
		"[Present:] Alma Reed, Boris Quill", "Alma: it leaks.", ">D [Agreed:] to mend it.", "It was late.",
		"D [Decision:] the club will:", "D buy paint", "Thanks were given.", "A [Actions:]", "A Boris to ring",
	} {
		s.Assert(slices.Contains(got, want), "%q lacks %q", got, want)
	}
}

func TestDocuments_HaveNoRawMarkupAndAPlaceToSign(t *testing.T) {
	t.Parallel()
	const words = "Send the *signed* and **dated** lease"
	for l, typed := range map[lang.Lang]string{
		lang.English: "# The *old* hall\nAction: %\nAgreed: %\n", lang.Vietnamese: "# Nhà *cũ*\nPhân công: %\nKết luận: %\n",
	} {
		s := storytest.TypeOnEmptyPage(t, l)
		s.Paste(strings.ReplaceAll(typed, "%", words))
		id := s.Press("esc").Backend.Order[0]
		s.Backend.Record(t, id, s.Clock,
			meeting.ActionGiven{ID: "a", Text: words, Owner: "Alma"},
			meeting.ActionGiven{
				ID: "b", Text: words + ":\n- *one*",
				By: "Boris",
			},
			meeting.DecisionMade{ID: "d", Text: words}, meeting.Closed{})
		checkDocuments(t, s.Backend.Replay(t, id))
		ids := ""
		next, err := fixture.NextMeeting(s.Backend.Replay(t, id), func() meeting.ID {
			ids += "n"
			return meeting.ID(ids)
		})
		s.Assert(err == nil, "%v", err)
		checkDocuments(t, story.OpenIn(t, l, next).M())
	}
}

func checkDocuments(t *testing.T, m *meeting.Meeting) {
	t.Helper()
	toSign := paper.SetToSign.Documents(m)
	for _, k := range paper.Kinds() {
		for _, d := range k.Build(m) {
			for line := range strings.Lines(export.Text(d)) {
				if strings.Contains(line, "*") {
					t.Errorf("%s prints %q", d.File, line)
				}
			}
			if slices.Contains(toSign, k.Name) && len(d.Signatures) == 0 {
				t.Errorf("%s has no place to sign", d.File)
			}
		}
	}
}
