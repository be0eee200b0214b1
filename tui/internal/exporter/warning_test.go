package exporter_test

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
	s.Backend.ExportErr = placeholderWarning{}
	s.Press("f7", "enter")
	s.WantText(text.ExportedWithWarning)
	s.Want("PDF: U+672C.")
	s.Press("enter")
	s.Want("bien-ban.docx", "bien-ban.pdf")
}

func TestExport_WarningDoesNotHideLogoError(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Backend.ExportErr = errors.Join(placeholderWarning{}, lang.Errorf(nil, lang.Same("logo.png: 32 MiB.")))
	s.Press("f7", "enter")
	s.Want("PDF: U+672C.", "logo.png: 32 MiB.")
}
