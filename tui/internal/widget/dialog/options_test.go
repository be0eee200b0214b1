package dialog

import (
	"fmt"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/tui/internal/text"
)

func TestForm_FocusedChoiceShowsAllOptions(t *testing.T) {
	fm := newPersonForm()
	if view := plainView(fm); strings.Contains(view, "○") {
		t.Errorf("a choice without the focus lists its options:\n%s", view)
	}
	sendAll(fm, tab, right)
	for _, want := range []string{"○ một", "○ hai", "● ba"} {
		if !strings.Contains(plainView(fm), want) {
			t.Errorf("%q is missing from\n%s", want, plainView(fm))
		}
	}
}

func TestForm_LongChoiceShowsPositionAndKeepsOtherFields(t *testing.T) {
	var options []string
	for i := range 40 {
		options = append(options, fmt.Sprintf("Tổ %d.", i+1))
	}
	fields := []Field{
		{Label: text.Role, Choice: Choice{Options: options}, Value: options[0]},
		{Label: text.Office, Value: "Thủ quỹ"},
	}
	fm := NewForm("Cán bộ", fields, error.Error, acceptAnything)
	for i, option := range options {
		view := plainView(fm)
		for _, want := range []string{ChosenMark + option, fmt.Sprintf(" %d/40 ", i+1), "Thủ quỹ"} {
			if !strings.Contains(view, want) || strings.Count(view, "\n") >= frame.H {
				t.Fatalf("%q is missing, or the form is too tall:\n%s", want, view)
			}
		}
		sendAll(fm, right)
	}
}

func TestForm_RulesPartFieldsIfGapsDoNotFit(t *testing.T) {
	rule, _, _ := strings.Cut(frame.Theme.FieldEnd.Render("x"), "x")
	fields := []Field{{Label: text.PersonName}, {Label: text.Office}, {Label: text.Note}}
	for height, wantRules := range map[int]bool{40: false, 10: true} {
		box, _ := NewForm("Cán bộ", fields, error.Error, acceptAnything).View(frame.WithSize(frame.W, height))
		if strings.Contains(box, rule) != wantRules {
			t.Errorf("in %d lines, want rules: %t\n%s", height, wantRules, ansi.Strip(box))
		}
	}
}
