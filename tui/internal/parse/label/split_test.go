package label_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/parse/label"
)

func TestInnerLabels_FollowSentences(t *testing.T) {
	for _, want := range []string{
		"It leaks. |**Action:** ring. |Agreed: pay", "Present: Ann; |Apologies: Dev", "Đã xong. |Kết luận: đạt",
		"For: 5. Against: 2. Absent: 1", "We met. Chair: Thanks", "1. Action: ring", "It says “Stop. Action: run”",
		"// Ask. Action: ring", "> Ask. Action: ring", `\Ask. Action: ring`, "We took this action: rang",
	} {
		got := strings.ReplaceAll(want, "|", "")
		for _, at := range slices.Backward(label.InnerLabels(got)) {
			got = got[:at] + "|" + got[at:]
		}
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestWiden_ToSentenceOrWords(t *testing.T) {
	for selected, want := range map[string]string{
		"Go. Ask |J|. Roy, e.g. now. Stop.": "Ask J. Roy, e.g. now.", "Giao cho Hà. |Mua| giấy.": "Mua giấy.",
		"It leaks, so D|ev rings|. Stop.": "Dev rings.",
	} {
		line := strings.ReplaceAll(selected, "|", "")
		from, to := label.Widen(line, strings.Index(selected, "|"), strings.LastIndex(selected, "|")-1)
		if got := strings.TrimSpace(line[from:to]); got != want {
			t.Errorf("%s: got %q, want %q", selected, got, want)
		}
	}
}

func TestCutHeading_SplitsOffText(t *testing.T) {
	for line, want := range map[string]string{
		"3. Roof - It leaks: badly": "3. Roof|It leaks: badly", "- **Roof** It leaks": "Roof|It leaks",
		"**Roof: it leaks**": "Roof|**it leaks**", "Item 3: Roof. It leaks": "Item 3: Roof|It leaks",
		"## Roof:": "Roof|", "**4. Roof** – It leaks": "4. Roof|It leaks", "24/117 Dr. Roy": "24/117 Dr. Roy|",
	} {
		if heading, rest := label.CutHeading(line); heading+"|"+rest != want {
			t.Errorf("%s: got %q and %q, want %q", line, heading, rest, want)
		}
	}
}

func TestEndOfList_TakesOnlyItsOwnItems(t *testing.T) {
	for page, want := range map[string]int{
		"To:|a) x|- y|b) z|Text": 4, "To|- x": 1, "To:||- x||- y": 5, "3. To:|a) x|4. Next": 2, "To:|+ x|4. Next": 2,
		"To:|- x|- Action: y": 2, "To:|4. Next": 1, "To:|a) x|11. Next": 2, "To:|8.1 X|8.2 Y": 3,
	} {
		if got := label.EndOfList(strings.Split(page, "|"), 0); got != want {
			t.Errorf("%s: got %d, want %d", page, got, want)
		}
	}
}

func TestActionTable_KeepsEveryCell(t *testing.T) {
	table, _ := label.ReadActionTable([]string{
		"| No | Action owner | Action | Cost | By when |", "| 1 | Sue and Tom | Dig by Friday | £5 | 9 Jan |", "| | |",
		"| 2 | Ann | | | - |",
	})
	want := []string{"1. Action: Dig by Friday – Cost: £5 (owner: Sue and Tom; due: 9 Jan)", "2. (owner: Ann)"}
	if got := table.Lines(lang.English); !slices.Equal(got, want) {
		t.Fatalf("got %q, want %q", got, want)
	}
	owners, due := label.Owners(english, want[0]), label.Due(english.Info.Locale, want[0], meetingDay)
	if !slices.Equal(owners, []string{"Sue Lamb", "Tom"}) || due != "2027-01-09" {
		t.Errorf("the owners are %q, and the due date is %q", owners, due)
	}
}

func TestActionTable_OriginIsNoOwnerOrDeadline(t *testing.T) {
	table, _ := label.ReadActionTable([]string{
		"| Date raised | Job | Assigned by | Lead |", "| 9 Jan | Dig | Sue | Ann |",
	})
	if table.Due != label.NoColumn || table.Owner != 3 {
		t.Errorf("the columns are %+v", table)
	}
}

func TestActionTable_KeepsFirstRowThatIsNoHeader(t *testing.T) {
	table, _ := label.ReadActionTable([]string{"| Fix lead flashing | Ann |", "| Mow the verge | Dev |"})
	if lines := table.Lines(lang.English); len(lines) != 2 || lines[0] != "Action: Fix lead flashing – Ann" {
		t.Errorf("the lines are %q", lines)
	}
}
