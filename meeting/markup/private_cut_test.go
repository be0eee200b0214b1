package markup_test

import (
	"testing"

	"thuky/meeting/markup"
)

func TestCutNote_FollowsRuleForTyping(t *testing.T) {
	for line, want := range map[string][2]string{
		"No note":                         {"No note", ""},
		"- // all of it":                  {"", "- // all of it"},
		"Roof // dear // very":            {"Roof", "// dear // very"},
		"Mái nhà//đắt":                    {"Mái nhà", "//đắt"},
		"On 3//4":                         {"On 3", "//4"},
		"Scored 95// too high":            {"Scored 95", "// too high"},
		"See http://192.0.2.1//admin":     {"See http://192.0.2.1//admin", ""},
		"See https://example.org/a//b":    {"See https://example.org/a//b", ""},
		"See https://example.org // no":   {"See https://example.org", "// no"},
		"![](data:image/png;base64,A//B)": {"![](data:image/png;base64,A//B)", ""},
		"See example.org/a//b// no":       {"See example.org/a//b", "// no"},
		"The staff file:// lost":          {"The staff file:", "// lost"},
	} {
		if public, note := markup.CutNote(line); public != want[0] || note != want[1] {
			t.Errorf("CutNote(%q) = %q, %q; want %q", line, public, note, want)
		}
	}
}

func TestCutNotes_KeepsDittoSign(t *testing.T) {
	public, notes := markup.CutNotes("Roof\t-//-\t9 // dear")
	if public != "Roof\t-//-\t9" || len(notes) != 1 {
		t.Errorf("CutNotes = %q, %q", public, notes)
	}
}
