package typing_test

import (
	"testing"
)

func TestMark_TablePrintsAsTableWithItsStatus(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Jobs", "| Job | Who | Status |",
		"| Mow | Dev | Done |", "| Dig | Cleo | Not done |", "| Sow |")
	s.Press("up", "ctrl+d", "f4")
	wantPageFacts(s, "Mow – Status: Done|Dev Stone||done", "Dig – Status: Not done|Cleo Marsh|", "Sow||")
	wantPrinted(t, s, 1, "| Action", "| Mow", "| Dev Stone", "| Sow")
	wantPrinted(t, s, 0, "owner:")
}

func TestMark_LongParagraphExplainsSelection(t *testing.T) {
	t.Parallel()
	for _, key := range []string{"ctrl+k", "ctrl+d"} {
		pastePage(t, "# Roof").Press("It leaks. We pay.", key).Want("select a word")
	}
}

func TestNotes_ConfirmColumnsAndKeepLevels(t *testing.T) {
	t.Parallel()
	s := pasteNotes(t, "# Hall\n## Roof\n### Tiles\n# Jobs\n| Job | Who | Helper |\n| Mow | Ann | Bo |")
	s.Press("3/11/2020", "enter", "n").Want("confirm the columns")
	s.Press("6", "tab", "right", "ctrl+s").WantNot("confirm the columns")
	wantPageFacts(s.Press("enter"), "Mow – Who: Ann|Bo|")
	wantPrinted(t, s, 1, "\n#### Roof", "\n##### Tiles")
}

func TestAttendance_ShowsDoubts(t *testing.T) {
	t.Parallel()
	typePage(t, "Present: Ann Reed (treasurer), Bo Ash (in Spain)", "").Want("one person: “Bo Ash (in Spain)”")
	typePage(t, "Present:", "- Ann Reed, Bo Ash", "").Want("Counted as one person")
	typePage(t, "Chair: Sorry", "").Want("Counted as one person")
	s := typePage(t, "Present:", "- Ann Reed, Acme Homes, Leeds", "")
	s.Want("Counted as one person")
	s.Assert(len(savedPage(s).Units) == 1, "a firm or a town became a member")
}
