package console_test

import (
	"testing"

	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/widget/dialog"
)

// restored saves the line of d, calls any changes, and returns the characters that a restart restores.
func (d *desk) restored(changes ...func()) string {
	d.drafts[typing.DraftKey] = d.line.Draft(d.c)
	for _, change := range changes {
		change()
	}
	d.line = typing.Restore(d.drafts)
	return d.line.Gathered()
}

func TestRestore_ReturnsUnendedLine(t *testing.T) {
	for want, d := range map[string]*desk{
		"-":       atScreen(typing.ForVote),
		"13":      atScreen(typing.ForMarks),
		"2 left":  atScreen(typing.ForMarks),
		"Cy said": inDialog(picker()),
	} {
		if got := d.press(want).restored(); got != want || !d.line.IsRestored() {
			t.Errorf("the restored line is %q, want %q", got, want)
		}
	}
}

func TestRestore_WaitsForEnter(t *testing.T) {
	d := atScreen(typing.ForVote).press("-")
	d.restored()
	d.want(t, "-")
	d.press("enter").want(t, "", "answer -")
}

func TestRestore_ReturnsNothingTwice(t *testing.T) {
	marked, earlier := atScreen(typing.ForMarks).press("13"), atScreen(typing.ForMarks).press("13")
	earlier.c.Screen.PaperDraftKey = ""
	for name, got := range map[string]string{
		"an answer":                      atScreen(typing.ForVote).press("-", "enter").restored(),
		"written text":                   atScreen(typing.ForVote).press("Cy left.", "enter").restored(),
		"prose":                          inDialog(formWith(dialog.Field{TextBox: dialog.TextBox{Lines: 3}})).press("Cy left").restored(),
		"marks that reached their paper": marked.restored(func() { marked.drafts["paper"] = "13" }),
		"marks of an earlier paper":      earlier.restored(),
	} {
		if got != "" {
			t.Errorf("%s: the restored line is %q", name, got)
		}
	}
}
