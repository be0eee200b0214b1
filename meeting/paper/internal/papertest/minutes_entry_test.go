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
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/votes"
)

var accountsSection = meeting.ItemSection("accounts")

// clubAtAccounts returns the club's meeting during the item Accounts, with five
// members present. Its clerk may type anything, so it is not proofread.
func clubAtAccounts(t *testing.T) *papertest.Meeting {
	h := papertest.NewClub(t)
	h.AfterEvent = nil
	return h.At(19, 25, meeting.UnitsMarked{Units: []meeting.ID{"k", "l", "a", "b", "m"}, Status: meeting.Present}).
		At(19, 30, meeting.ItemBegun{Item: "accounts"})
}

func TestEntries_TextAndDecisionsAlternate(t *testing.T) {
	clubAtAccounts(t).Write(accountsSection, "first").Assign("v1", "Pay the rent", "Member L").
		Vote("r1", "That the accounts be received", 4, 1).Assign("v2", "Tell the bank", "Member A").
		Write(accountsSection, "second").Now(meeting.DecisionMade{ID: "d1", Text: "Noted"}).
		WantMinutes("## 4. Accounts\nfirst\n", "- Member L: Pay the rent.\nRESOLVED",
			"- Member A: Tell the bank.\n"+
				"second\nNoted.").
		Undo().Write(accountsSection, "third").Redo().WantMinutes("second\nthird\nNoted.").
		Write(accountsSection, "fourth").Undo().Write(accountsSection, "fifth").Redo().
		WantMinutes("third\nNoted.\nfourth\nfifth")
}

func TestEntries_MovingOneActionLeavesOthersInPlace(t *testing.T) {
	clubAtAccounts(t).Assign("v1", "Pay", "").Move("head/attendance", accountsSection).
		Move("head/attendance", meeting.HeadSection).Vote("r1", "That we wait", 4, 1).Assign("v2", "Post", "").
		Move("action/v1", meeting.EndSection).WantMinutes("That we wait", "Post", "Pay")
}

func TestEntries_PrintTextAsTyped(t *testing.T) {
	h := clubAtAccounts(t).Now(meeting.ItemBegun{Item: "other"})
	h.Now(h.AddText(accountsSection, "t", "# Balances", "**Bank** at 7 p.m.. see www.example.org", "> “quoted”.",
		"1. A", "a) B", "| Lamp | -£31.20 |"))
	want := []document.Block{
		document.Heading{Level: 3, Text: "Balances"},
		document.Paragraph{Runs: []document.Run{
			{Text: "Bank", Bold: true},
			{Text: " at 7 p.m.. see "},
			{Text: "www.example.org", Link: "https://www.example.org"},
		}},
		document.Paragraph{Runs: []document.Run{{Text: "“quoted”."}}, Quote: true},
		document.Item{Runs: []document.Run{{Text: "A"}}, Marker: "1.", Level: 1},
		document.Item{Runs: []document.Run{{Text: "B"}}, Marker: "a)", Level: 2},
		document.Table{
			Columns:  []document.Column{{Width: 7}, {Width: 9, Align: document.Right}},
			Rows:     [][]string{{"Lamp", "-£31.20"}},
			NoHeader: true,
		},
	}
	if got := h.Entry("text/t").Printed; !reflect.DeepEqual(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
}

func TestEntries_NotePrintsAsBeforeUntilEdited(t *testing.T) {
	h := clubAtAccounts(t).Now(meeting.ItemNoted{Item: "accounts", Note: "# 3 is *red*\n1. read out\n• noted"})
	note := meeting.NoteKey("accounts")
	h.WantMinutes("\n# 3 is *red*.\n1. read out.\n- noted.")
	h.Reword(note, append(h.Entry(note).Lines, "and *more*")...).
		WantMinutes("\n# 3 is *red*.\n1. read out.\n- noted.\nand more\n").WantWarning(note, minutes.NoWarning)
	h.Now(meeting.ItemNoted{Item: "accounts", Note: "From the library"}).WantWarning(note, minutes.RecordChanged).
		WantMinutes("and more").Now(withoutRewording(note)).
		WantMinutes("Accounts\nFrom the library.\n")
	h.Reword(note).WantNotInMinutes("library")
}

func TestEntries_ItemThatNeverBegan(t *testing.T) {
	h := clubAtAccounts(t).Now(meeting.ItemNoted{Item: "next", Note: "Prepared"})
	h.Now(h.M.IndentItem(h.M.Item("arising"))).Now(h.M.IndentItem(h.M.Item("next")))
	h.Write(meeting.ItemSection("arising"), "None").Omit(meeting.HeadingKey(meeting.ItemSection("elections"))).
		Now(meeting.Closed{Draft: true}).
		WantMinutes("## 2. Minutes of the previous meeting\n### 2.1 Matters arising\nNone\n## 3. Accounts\n",
			": Attendance and apologies; Next meeting.").
		WantNotInMinutes("Prepared", "Any other business", "Elections")
}

func TestEntries_SiblingsPrintInOrderBegun(t *testing.T) {
	h := clubAtAccounts(t)
	h.Now(h.M.IndentItem(h.M.Item("last"))).Now(h.M.IndentItem(h.M.Item("arising")))
	h.Now(meeting.ItemBegun{Item: "arising"}).Now(meeting.ItemBegun{Item: "other"}).
		Now(meeting.ItemBegun{Item: "last"}).
		WantMinutes("## 2. Accounts\nTaken before item 1.\n## 1. Attendance and apologies\n### 1.2 Matters arising\n" +
			"Taken before item 1.1.\n### 1.1 Minutes of the previous meeting\n## 4. Any other business")
}

func TestEntries_ItemsToComeFollowItemTakenLate(t *testing.T) {
	h := clubAtAccounts(t).Now(meeting.ItemBegun{Item: "arising"})
	position := func(item meeting.ID) int {
		isItem := func(s paper.Section) bool { return s.ID == meeting.ItemSection(item) }
		return slices.IndexFunc(paper.MinutesSections(h.M), isItem)
	}
	if position("other") < position("arising") {
		t.Error("the last item, which has not begun, is above the running item")
	}
}

func TestEntries_ActionsFormOneList(t *testing.T) {
	h := clubAtAccounts(t).Assign("v1", "Pay", "Member L").Assign("v2", "Post", "Member L").
		Assign("v3", "File\n- letters\n+ old ones", "Member L").
		WantMinutes(":\n- Pay.\n- Post.\n- File:\n  - letters\n    + old ones\nMember L to carry out these actions.")
	if got := h.Entry("action/v2").GeneratedLines; !slices.Equal(got, []string{"- Member L: Post."}) {
		t.Errorf("rewording starts from %q", got)
	}
	h.Omit("action/v1").Reword("action/v3", "- Member L files the letters").WantWarning("action/v3", minutes.NoWarning).
		WantMinutes(":\n- Member L: Post.\n- Member L files the letters\nThe meeting").WantNotInMinutes("Pay")
}

func TestEntries_MotionOfSeveralLines(t *testing.T) {
	const motion = "That the *club*:\n1. repairs the shed, by\n(a) replacing the roof\n(b) painting the door\n" +
		"2. sells the mower"
	const want = "RESOLVED: That the club:\n1. repairs the shed, by\n  (a) replacing the roof\n" +
		"  (b) painting the door\n2. sells the mower\n"
	h := clubAtAccounts(t).Vote("r1", motion, 5, 0).WantMinutes(want + "Carried unanimously")
	papertest.WantInOrder(t, paper.KindNamed("extract").Build(h.M)[0], want)
	papertest.WantInOrder(t, paper.Reading(h.M)[0], want)
}

func TestEntries_SpeechNoteWithMarkup(t *testing.T) {
	speech := func(id meeting.ID, speaker, note string) []meeting.Body {
		return []meeting.Body{
			meeting.SpeechAdded{ID: id, Speaker: speaker, Item: "accounts"},
			meeting.SpeechNoted{Speech: id, Note: note, Markup: true},
		}
	}
	h := clubAtAccounts(t).Now(speech("s1", "Ann", "too **dear**")...).WantMinutes("\nAnn spoke. too dear\n")
	h.Reword("speech/s1", "Ann objected").Now(speech("s2", "Ben", "- rent\n+ hall")...).
		WantMinutes("Ann objected\n- Ben spoke:\n  - rent\n    + hall\n").WantWarning("speech/s1", minutes.NoWarning)
	papertest.WantInOrder(t, paper.Reading(h.M)[0], "Ann objected\n- Ben spoke.\n")
}

func TestEntries_HeadCanBeRewordedOmittedAndMoved(t *testing.T) {
	title := meeting.HeadingKey(meeting.HeadSection)
	h := clubAtAccounts(t).Write(meeting.HeadSection, "Visitors: none").Reword(title, "Our minutes", "of March").
		Move("head/attendance", accountsSection).Reword(meeting.HeadingKey(accountsSection), "IV. Money").
		Now(meeting.GuestAdded{ID: "jo", Person: meeting.Person{Name: "Jo Hill"}}).
		WantMinutes("Jo Hill", "Visitors: none\n## IV. Money\nPresent")
	if d := paper.Minutes(h.M); d.Heading != "Our minutes" || !slices.Equal(d.Subject, []string{"of March"}) {
		t.Errorf("the title is %q, %q", d.Heading, d.Subject)
	}
	if d := paper.Minutes(h.Omit(title).M); d.Heading != "" || d.Subject != nil || d.Name == "" {
		t.Errorf("the omitted title is %q, %q, named %q", d.Heading, d.Subject, d.Name)
	}
}

// Rewording an entry with its own generated lines must print the same words.
func TestEntries_GeneratedLinesHaveGeneratedWords(t *testing.T) {
	conference := papertest.NewMeeting(t).CallRoll().NominateFour().At(8, 30, meeting.ItemBegun{Item: "vote"}).
		EnterBallots(9, "r", "1100", "1100", "1100", "1100", "1100").Declare(9, 30, "r", "")
	for _, h := range []*papertest.Meeting{
		conference, papertest.ClosedStaffMeeting(t), papertest.FederationInSession(t),
	} {
		for _, s := range paper.MinutesSections(h.M) {
			for _, e := range s.EntriesAfterHeading() {
				got, want := papertest.BodyLines(paper.Document{Body: prose.BlocksFromMarkup(e.GeneratedLines)}),
					papertest.BodyLines(paper.Document{
						Body: e.Generated,
					})
				if !slices.Equal(wordsIn(got), wordsIn(want)) {
					t.Errorf("%s prints\n%q, want\n%q", e.Key, got, want)
				}
			}
		}
	}
}

func wordsIn(lines []string) []string {
	return strings.Fields(strings.ReplaceAll(strings.Join(lines, " "), "#", ""))
}

func TestEntries_ShortMinutesKeepTextWhenFormChanges(t *testing.T) {
	h := papertest.NewStaffMeeting(t).Write(meeting.ItemSection("concluding"), "**Ghi nhận** cố gắng").
		Write(meeting.ConclusionsSection, "Sau thảo luận").
		WantMinutes("## 4. Kết luận, giao nhiệm vụ\nGhi nhận cố gắng\nSau thảo luận\n1. Giữ lịch")
	papertest.WantInOrder(t, paper.KindNamed("conclusions").Build(confirmRemarks(h).M)[0],
		"Ghi nhận cố gắng\n1. Giữ lịch")
	h.Now(meeting.ElectionAdded{
		ID: "flag", Name: "Cờ thi đua", Rule: meeting.MotionRule(),
	}).
		WantMinutes("## 4. Kết luận, giao nhiệm vụ", "Ghi nhận cố gắng", "Sau thảo luận", "# Các kết luận")
}

func TestEntries_OtherDocumentsFollowWording(t *testing.T) {
	h := clubAtAccounts(t).Write(accountsSection, "As circulated").Vote("r1", "That the acounts be received", 4, 1).
		Reword("vote/r1", "The accounts were received.").Write(meeting.AnnexSection, "# Annex *A*", "Balance")
	papertest.WantInOrder(t, paper.Reading(h.M)[0], "As circulated\nThe accounts were received.")
	papertest.WantInOrder(t, paper.KindNamed("extract").Build(h.M)[0], "The accounts were received.")
	got := paper.Minutes(h.M).Annexes
	if !reflect.DeepEqual(got, []document.Annex{{Title: "Annex A", Body: []document.Block{document.Text("Balance")}}}) {
		t.Errorf("the annexes are %v", got)
	}
	if got := votes.DecisionText(h.M, h.M.Decision("r1")); !strings.Contains(got, "acounts") {
		t.Errorf("her wording changed the fact: %s", got)
	}
}

func TestWarnings_FiguresAndChanges(t *testing.T) {
	const vote = "vote/spend"
	h := clubAtAccounts(t).Vote("spend", "That £1,500 be spent", 4, 1).
		Reword(vote, "9. Spending £1500 was agreed by 04 votes to 1 of 5, or 80%.").WantWarning(vote,
		minutes.NoWarning).
		Reword(vote, "Agreed by 8 votes to 1.").WantWarning(vote, minutes.FiguresDiffer).WantMinutes("Agreed by 8")
	h.Now(minutes.KeepSecretaryWording(h.Entry(vote))).WantWarning(vote, minutes.NoWarning).
		Now(meeting.RoundVoided{Round: "spend", Reason: "Miscounted"}).WantWarning(vote, minutes.RecordChanged).
		Reword(vote, "Agreed.").WantWarning(vote, minutes.RecordChanged).WantMinutes("\nAgreed.\n")
	h.Now(withoutRewording(vote)).WantMinutes("Miscounted").Omit(vote).WantNotInMinutes("spent")
	if got := minutes.EntriesWithWarnings(paper.MinutesSections(h.M)); len(got) != 1 ||
		got[0].Warning != minutes.VoteOmitted {
		t.Errorf("the warnings are %v", got)
	}
	h.Now(meeting.Closed{}).WantWarning(vote, minutes.NoWarning)
}

func TestWarnings_AcceptTwentyFourHourClock(t *testing.T) {
	const end = "end/time"
	clubAtAccounts(t).At(21, 12, meeting.Closed{Draft: true}).WantMinutes("9.12 pm").
		Reword(end, "Closed at 21:12.").WantWarning(end, minutes.NoWarning).
		Reword(end, "Closed at 21.12.").WantWarning(end, minutes.NoWarning).
		Reword(end, "Closed at 20:12.").WantWarning(end, minutes.FiguresDiffer)
}

func TestWarnings_EntryIsGone(t *testing.T) {
	const decision = "decision/d1"
	h := clubAtAccounts(t).Now(meeting.DecisionMade{ID: "d1", Text: "Noted"}).Reword(decision, "Duly noted").
		Undo().WantWarning(decision, minutes.RecordGone).WantNotInMinutes("Duly noted", "Other business").
		Redo().WantWarning(decision, minutes.NoWarning).WantMinutes("Accounts\nDuly noted").Undo()
	h.Now(minutes.KeepSecretaryWording(h.Entry(decision))).WantWarning(decision, minutes.NoWarning).
		WantMinutes("Duly noted").
		Reword(decision, "Duly noted again").WantMinutes("Duly noted again")
}

func TestEdit_IsMinimal(t *testing.T) {
	h := clubAtAccounts(t).Vote("r1", "That it be paid", 4, 1)
	h.Now(h.AddText(accountsSection, "t", "one")).MoveMotion(20, 0, "open", "That we wait", meeting.Motion{})
	read := paper.MinutesSections(h.M)
	_, vote := minutes.FindEntry(read, "vote/r1")
	text := func(lines ...string) minutes.EntryState { return minutes.EntryState{Key: "text/t", Lines: lines} }
	voted, open := minutes.EntryState{Key: "vote/r1"}, minutes.EntryState{Key: "vote/open"}
	for name, c := range map[string]struct {
		entries        []minutes.EntryState
		edits, reorder int
	}{
		"unchanged":       {[]minutes.EntryState{voted, text("one"), open}, 0, 0},
		"white space":     {[]minutes.EntryState{voted, text("", " one ", ""), open, {Key: "text/new", Lines: []string{" "}}}, 0, 0},
		"generated words": {[]minutes.EntryState{{Key: "vote/r1", Lines: vote.GeneratedLines}, text("one"), open}, 0, 0},
		"votes left out":  {[]minutes.EntryState{text("one")}, 0, 0},
		"open vote reworded": {
			[]minutes.EntryState{voted, text("one"), {Key: "vote/open", Lines: []string{"x"}, Omit: true}}, 0, 0,
		},
		"typed":   {[]minutes.EntryState{voted, text("one two"), open}, 1, 0},
		"deleted": {[]minutes.EntryState{voted, open}, 1, 0},
		"emptied": {[]minutes.EntryState{voted, text(""), open}, 1, 0},
		"moved":   {[]minutes.EntryState{open, voted, text("one")}, 0, 1},
		"split":   {[]minutes.EntryState{voted, text("o"), open, {Key: "text/new", Lines: []string{"ne"}}}, 2, 1},
	} {
		b, changed := paper.DiffMinutes(read, []paper.SectionState{{ID: accountsSection, Entries: c.entries}})
		if len(b.Entries) != c.edits || len(b.Orders) != c.reorder || changed != (c.edits+c.reorder > 0) {
			t.Errorf("%s: %+v, %t", name, b, changed)
		}
	}
}

func TestEdit_StoresAnyText(t *testing.T) {
	long := strings.Repeat("từ ", meeting.MaxText) + strings.Repeat("x", meeting.MaxText+1)
	h := clubAtAccounts(t).Write(accountsSection, "a\tb\x1b[0m\r\nc", long)
	got := h.M.ItemText(h.M.Item("accounts"))
	sameLetters := strings.Join(strings.Fields(got), "") == "abc"+strings.ReplaceAll(long, " ", "")
	if !strings.HasPrefix(got, "a b\nc\n") || !sameLetters {
		t.Errorf("the text has changed: %.40q", got)
	}
}

func TestEdit_VoteRecordedInBetween(t *testing.T) {
	h := clubAtAccounts(t).Write(accountsSection, "one")
	pending := h.AddText(accountsSection, "t", "two")
	h.Vote("r1", "That it be paid", 4, 1).Now(pending).WantMinutes("one\ntwo\nRESOLVED")
}

func TestMergeEdit_LosesNothing(t *testing.T) {
	newID := func() meeting.ID { return "copy" }
	state := func(key meeting.EntryKey, lines ...string) minutes.EntryState {
		return minutes.EntryState{Key: key, Lines: lines}
	}
	heading := meeting.HeadingKey(accountsSection)
	for name, c := range map[string]struct {
		theirs, mine minutes.EntryState
		conflicts    int
		want         string
	}{
		"same text":       {state("text/t", "theirs"), state("text/t", "mine"), 1, "Accounts\ntheirs\nmine\nNoted."},
		"same decision":   {state("decision/d1", "theirs"), state("decision/d1", "mine"), 1, "one\ntheirs\nmine\nLater."},
		"same heading":    {state(heading, "theirs"), state(heading, "mine"), 1, "## theirs\nmine\none\n"},
		"other entries":   {state("decision/d1", "theirs"), state("text/t", "mine"), 0, "Accounts\nmine\ntheirs\n"},
		"they deleted it": {state("text/t"), state("text/t", "mine"), 0, "Accounts\nmine\nNoted."},
		"I continued it":  {state("text/t", "one tw"), state("text/t", "one two"), 0, "Accounts\none two\nNoted."},
		"they cut it":     {state("text/t", "on"), state("text/t", "one two"), 1, "Accounts\non\none two\nNoted."},
		"both changed it": {state("text/t", "20"), state("text/t", "200"), 1, "Accounts\n20\n200\nNoted."},
		"I deleted it":    {state("text/t", "theirs"), state("text/t"), 1, "Accounts\ntheirs\nNoted."},
	} {
		t.Run(name, func(t *testing.T) {
			h := clubAtAccounts(t)
			h.Now(h.AddText(accountsSection, "t", "one")).
				Now(meeting.DecisionMade{ID: "d1", Text: "Noted"}, meeting.DecisionMade{ID: "d2", Text: "Later"})
			mine, known := h.Change(c.mine), h.M.Head().Seq
			merged, conflicts := minutes.MergeEdit(h.Now(h.Change(c.theirs)).M, mine, known, newID)
			if len(conflicts) != c.conflicts {
				t.Errorf("the conflicts are %v", conflicts)
			}
			if len(merged.Entries) > 0 {
				h.Now(merged)
			}
			h.WantMinutes(c.want)
		})
	}
}

func TestMergeEdit_KeepsTheirMoveAndNewText(t *testing.T) {
	h := clubAtAccounts(t)
	h.Now(h.AddText(accountsSection, "t", "one"))
	mine, known := h.AddText(accountsSection, "u", "mine"), h.M.Head().Seq
	h.Write(accountsSection, "theirs").Move("text/t", meeting.EndSection)
	merged, _ := minutes.MergeEdit(h.M, mine, known, nil)
	h.Now(merged).WantMinutes("Accounts\ntheirs\nmine\nThe meeting closed at ……\none")
}

func TestProgramme_ShowsOutline(t *testing.T) {
	h := papertest.NewClub(t)
	h.Now(h.M.IndentItem(h.M.Item("arising"))).Now(h.M.RelabelItem(h.M.Item("roll"), "0."))
	for _, d := range slices.Concat(paper.KindNamed("programme").Build(h.M), paper.KindNamed("invitation").Build(h.M),
		paper.KindNamed("runsheet").Build(h.M)) {
		papertest.WantInOrder(t, d, "0. | ", "\n1 | ", "\n1.1 | ", "| Matters arising", "\n2 | ")
	}
	unnumbered := h.M.RelabelItem(h.M.Item("roll"), "")
	unnumbered.Unnumbered = true
	papertest.WantInOrder(t, paper.KindNamed("programme").Build(h.Now(unnumbered).M)[0], "| - Matters arising |",
		"| Accounts |")
}

// withoutRewording returns the edit that restores the generated words of a passage.
func withoutRewording(key meeting.EntryKey) meeting.MinutesEdited {
	return meeting.MinutesEdited{Entries: []meeting.EntryEdit{{Key: key}}}
}
