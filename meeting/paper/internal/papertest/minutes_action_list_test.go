package papertest_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/minutes"
)

func tablesIn(d paper.Document) (tables []document.Table) {
	for _, b := range d.Body {
		if t, ok := b.(document.Table); ok {
			tables = append(tables, t)
		}
	}
	return tables
}

func TestEntries_TableContinuesAcrossEntries(t *testing.T) {
	h := clubAtAccounts(t).Write(accountsSection, "| Task | Who |", "|---|").WithThreeActions().
		Reword("action/v1", "| Pay | Ann |").Reword("action/v2", "| Post | Ben | soon |").
		Reword("action/v3", "| File | Cy |", "Agreed.").Write(accountsSection, "| a | b |").
		Write(accountsSection, "| Own | Header |", "|---|", "| c | d |").WantMinutes("File | Cy | \nAgreed.\na | b")
	tables := tablesIn(paper.Minutes(h.M))
	want := [][]string{{"Pay", "Ann", ""}, {"Post", "Ben", "soon"}, {"File", "Cy", ""}}
	if len(tables) != 3 || tables[0].Columns[0].Title != "Task" || !reflect.DeepEqual(tables[0].Rows, want) {
		t.Errorf("the tables are %+v", tables)
	}
	if h.Entry("action/v2").Printed == nil {
		t.Error("a row of the table counts as not printed")
	}
}

func TestEntries_RewordedActionStaysInItsList(t *testing.T) {
	for _, c := range []struct {
		vietnamese bool
		line, want string
	}{
		{false, "- Ben posts it.", "- Ann: Pay the rent.\n- Ben posts it.\n- Cy: File it."},
		{true, "- Ben gửi.", "- Ann: Pay the rent.\n- Ben gửi.\n- Cy: File it."},
		{true, "+ Ben gửi.", "+ Ann: Pay the rent.\n+ Ben gửi.\n+ Cy: File it."},
		{true, "b) Ben gửi.", "a) Ann: Pay the rent.\nb) Ben gửi.\nc) Cy: File it."},
	} {
		h := clubAtAccounts(t)
		if c.vietnamese {
			h = papertest.NewMeeting(t).CallRoll().Now(meeting.MinutesStyleSet{Style: meeting.ConciseMinutes})
			h.AfterEvent = nil
		}
		h.WithThreeActions().Reword("action/v2", c.line).WantMinutes(c.want).WantWarning("action/v2", minutes.NoWarning)
		for _, key := range []meeting.EntryKey{"action/v1", "action/v3"} {
			e := h.Entry(key)
			last, _ := e.Printed[len(e.Printed)-1].(document.Item)
			if !slices.Equal(e.GeneratedLines, printedWithoutBold(e)) || last.Marker == "" {
				t.Errorf("beside %q, the editor shows %+v and the export %+v", c.line, e.Generated, e.Printed)
			}
		}
	}
}

func TestMinutes_ActionsOfOneListHaveOneForm(t *testing.T) {
	clubAtAccounts(t).Assign("v1", "Pay the rent", "Ann").Assign("v2", "Post it", "Ben").
		Reword("action/v2", "- Ben posts it.").Assign("v3", "Annual tests", "Cy").
		WantMinutes("- Ann: Pay the rent.\n- Ben posts it.\n- Cy: Annual tests.").
		WantWarning("action/v2", minutes.NoWarning).
		Now(meeting.ActionChanged{ID: "v2", Text: "Post it", Owner: "Di"}).
		WantWarning("action/v2", minutes.RecordChanged)
}

func TestActions_KeepNamesInLowerCase(t *testing.T) {
	guest := meeting.Guest{ID: "kw", Person: meeting.Person{Name: "kiwi"}}
	h := clubAtAccounts(t).Now(meeting.GuestAdded{Guest: guest}).
		Assign("v1", "pay the rent", "jdoe").Assign("v2", "post it", "the clerk").Assign("v3", "kiwi to call", "").
		Assign("v4", "move/copy the files", "").
		WantMinutes("- jdoe: pay the rent.\n- The clerk: post it.\n- kiwi to call.\n- Move/copy the files.")
	papertest.WantInOrder(t, paper.KindNamed("follow-ups").Build(h.M)[0], "Pay the rent | jdoe",
		"Post it | The clerk", "| kiwi to call",
		"| Move/copy")
	clubAtAccounts(t).Assign("v1", "pay", "jdoe").Assign("v2", "post", "jdoe").WantMinutes("\njdoe to carry out")
}

func TestMinutes_ShowActionAsDone(t *testing.T) {
	done := func(id meeting.ID) meeting.Body { return meeting.ActionDone{Action: id, Done: true} }
	clubAtAccounts(t).Assign("v1", "Pay the rent.", "Ann").Assign("v2", "File:\n- letters", "Ben").
		Now(done("v1"), done("v2")).WantMinutes("- Ann: Pay the rent (done).\n- Ben: File (done):\n  - letters").
		Now(meeting.DecisionMade{ID: "d1", Text: "Sell"}, meeting.TaskGiven{ID: "v3", Decision: "d1", Owner: "Cy"}).
		Now(done("v3")).WantMinutes("Cy to carry out this decision (done).").Undo().WantMinutes("this decision.")
}

func TestActionRecap_FollowsRecord(t *testing.T) {
	h := clubAtAccounts(t)
	if e := paper.ActionRecap(h.M, minutes.RecapList); e != nil {
		t.Fatalf("a meeting without actions has the recap %+v", e)
	}
	h.Assign("v1", "Pay the rent", "Ann").AddRecap(meeting.EndSection, minutes.RecapList).
		AddRecap(meeting.ItemSection("other"), minutes.RecapTable).Assign("v2", "Post it", "Ben").
		Assign("v3", "Hush it up", "Cy").Omit("action/v3").Now(meeting.ActionDone{Action: "v2", Done: true}).
		WantMinutes("Any other business\nPay the rent | Ann\nPost it (done) | Ben\n", "closed at",
			"- Ann: Pay the rent.\n- Ben: Post it (done).").WantNotInMinutes("ush it")
	h.Omit(meeting.EntryKey(minutes.RecapTable)).WantNotInMinutes("| Ann").
		AddRecap(accountsSection, minutes.RecapTable).WantMinutes("(done).\nPay the rent | Ann")
}

func TestActionRecap_LacksConfidentialActions(t *testing.T) {
	h := clubAtAccounts(t).Assign("v1", "Pay the bribe", "Ann").Now(meeting.ItemBegun{Item: "other"}).
		Assign("v2", "Post it", "Ben").Now(meeting.ConfidentialitySet{Item: "accounts", Confidential: true}).
		AddRecap(meeting.EndSection, minutes.RecapTable).WantMinutes("Post it | Ben").WantNotInMinutes("bribe")
	isSecret := func(line string) bool { return strings.Contains(line, "bribe") }
	if lines := h.Entry(meeting.EntryKey(minutes.RecapTable)).GeneratedLines; slices.ContainsFunc(lines, isSecret) {
		t.Errorf("rewording starts from %q", lines)
	}
}

func TestActionRecap_RewordingLosesActionThatBecomesConfidential(t *testing.T) {
	clubAtAccounts(t).Assign("v1", "Pay the bribe", "Ann").Now(meeting.ItemBegun{Item: "other"}).
		Assign("v2", "Post it", "Ben").AddRecap(meeting.EndSection, minutes.RecapList).
		Reword(meeting.EntryKey(minutes.RecapList), "- Ann: the bribe", "- Ben: post").WantMinutes("Ann: the bribe").
		Now(meeting.ConfidentialitySet{Item: "accounts", Confidential: true}).WantNotInMinutes("bribe")
}

func TestActions_EndAlikeInEditorAndExport(t *testing.T) {
	const list = "- Ann: Pay the rent.\n- Ben: Post it.\n- Cy: File it."
	h := clubAtAccounts(t).WithThreeActions().AddRecap(meeting.EndSection, minutes.RecapList).
		WantMinutes(list, "closed at", list)
	for _, key := range []meeting.EntryKey{"action/v1", "action/v2", "action/v3", meeting.EntryKey(minutes.RecapList)} {
		if e := h.Entry(key); !slices.Equal(e.GeneratedLines, printedWithoutBold(e)) {
			t.Errorf("the editor shows %q and the export %q", e.GeneratedLines, printedWithoutBold(e))
		}
	}
}

// printedWithoutBold returns the printed lines of e without the bold of their labels.
func printedWithoutBold(e minutes.Entry) []string {
	return strings.Split(strings.ReplaceAll(strings.Join(minutes.BlocksToMarkup(e.Printed), "\n"), "**", ""), "\n")
}
