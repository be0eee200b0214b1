package dialog

import (
	"slices"
	"testing"

	"thuky/tui/internal/widget"
)

func TestFormStrip_ShowsWarning(t *testing.T) {
	form := NewForm("Levels", []Field{{}}, error.Error, acceptAnything).
		WithWarningFunc(func([]string) string { return "Too many." })
	if got := form.ToControlStrip(frame).Message; !slices.Contains(got, widget.Warning.Span("! Too many.")) {
		t.Errorf("the message is %v", got)
	}
}

func TestRedactQuotedText_HidesTypedQuotationMarks(t *testing.T) {
	for message, want := range map[string]string{
		"Nothing is quoted.":            "Nothing is quoted.",
		"“one” is not “two”.":           "“…” is not “…”.",
		"“a “nested” one” is too long.": "“…” is too long.",
		"“a 5” secret” is too long.":    "“…” is too long.",
		"“a “secret” is too long.":      "“…” is too long.",
		"“an unclosed secret":           "“…”",
	} {
		if got := redactQuotedText(message); got != want {
			t.Errorf("%q became %q, want %q", message, got, want)
		}
	}
}
