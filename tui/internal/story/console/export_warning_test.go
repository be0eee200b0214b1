package console_test

import (
	"errors"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// placeholderWarning stands in for export.GlyphError, which screens cannot import.
type placeholderWarning struct{}

func (placeholderWarning) Error() string       { return "placeholders" }
func (placeholderWarning) Warning() bool       { return true }
func (placeholderWarning) Sentence() lang.Text { return lang.Same("PDF: U+672C.") }

func TestExport_ShowsWarningThenFiles(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Backend.ExportErr, s.Backend.ExportRoot = placeholderWarning{}, "personal/"
	s.Press("f7", "enter").WantNot("personal") // F9 would show the warning to the room
	s.WantText(text.ExportedWithWarning)
	s.Want("PDF: U+672C.")
	s.Press("enter")
	s.Want("bien-ban.docx", "bien-ban.pdf")
}

// logoWarning stands in for the warning about a logo that cannot be used.
type logoWarning struct{ placeholderWarning }

func (logoWarning) Sentence() lang.Text { return lang.Same("logo.png: 32 MiB.") }

func TestExport_TwoWarningsAreNoFailure(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Backend.ExportErr = errors.Join(placeholderWarning{}, logoWarning{})
	s.Press("f7", "enter")
	s.WantText(text.ExportedWithWarning)
	s.Want("PDF: U+672C.", "logo.png: 32 MiB.")
	s.Press("enter")
	s.Want("bien-ban.docx", "bien-ban.pdf")
}

func TestExport_WarningDoesNotHideFailure(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Backend.ExportErr = errors.Join(lang.Errorf(nil, lang.Same("The disk is full.")), logoWarning{})
	s.Press("f7", "enter")
	s.WantText(text.Failed)
	s.Want("The disk is full.", "logo.png: 32 MiB.")
}
