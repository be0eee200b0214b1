package privacy_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestPrivateNote_OpensAnywhereInTable(t *testing.T) {
	t.Parallel()
	const table = "| North | Paint | 9 |\n| South | Fence | 72 |\n|^^ South | Gates |^^ 72 |\n| West | Drain | 3 |"
	for _, keys := range []string{"home", "up home", "up up home", "up home tab", "up home tab tab", "up end"} {
		for _, way := range []string{"typed", "pasted"} {
			t.Run(keys+"/"+way, func(t *testing.T) {
				t.Parallel()
				s := storytest.OpenEditorIn(t, lang.English)
				s.Paste(table)
				s.Press(strings.Fields(keys)...)
				if way == "typed" {
					s.Press("// quokka")
				} else {
					s.Paste(" // quokka")
				}
				s.Press(" wombat", "enter", "esc")

				kept := string(s.Backend.Drafts[story.MeetingID+"/"+ui.PrivateNotesDraftKey])
				storytest.WantText(t, kept, "quokka wombat")
				storedRows := strings.ReplaceAll(table, "\n", `","`)
				storytest.WantText(t, storytest.RecordText(s), storedRows, "!quokka", "!wombat")
			})
		}
	}
}

func TestSlash_AtStartOfTableRowIsKept(t *testing.T) {
	s := storytest.OpenEditorIn(t, lang.English)
	s.Paste("| North | 9 |\n| South | 72 |")
	storytest.WantText(t, storytest.RecordText(s.Press("home", "/quokka", "esc")), "/quokka")
}

func TestSlash_AtStartOfTableRowIsErasedAlone(t *testing.T) {
	s := storytest.OpenEditorIn(t, lang.English)
	s.Paste("| North | 9 |\n| South | 72 |")
	storytest.WantText(t, storytest.RecordText(s.Press("home", "/", "backspace", "esc")), `9 |","| South`)
}
