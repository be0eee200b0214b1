package console_test

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/seeded"
	"thuky/tui/internal/editor/factedit"
	"thuky/tui/internal/story/storytest"
)

// typedFacts returns the facts for which Ctrl+E offers the value that was typed over them.
func typedFacts(l lang.Lang) []printedFact {
	facts := []printedFact{
		{"", "Red Barn", "Old Hall"},
		{"", "Ivy Guest", "Ivy Gest"},
		{"", "Surveyor", "Engineer"},
		{"", "77/QĐ", "78/QĐ"},
	}
	if l == lang.English {
		return append(facts, printedFact{"", "Flo Wren", "Flo Wran"})
	}
	return append(facts, printedFact{"Lê Văn Mẫu, ", "Vụ trưởng", "Vụ phó"})
}

func TestTypingOverFact_ChangesOnlyMinutesAndIsCompared(t *testing.T) {
	inBothMeetings(t, func(t *testing.T, l lang.Lang) {
		// Typing in these has always changed the record: a motion, decision, action, heading or the letterhead.
		editsRecord := []string{"desks", "fence", "the band", "Staffing", "TƯ PHÁP"}
		facts := slices.DeleteFunc(printedFacts(l), func(f printedFact) bool {
			return slices.Contains(editsRecord, f.old)
		})
		for _, f := range seeded.Sample(facts) {
			t.Run(f.old, func(t *testing.T) {
				s := openClosed(t, l)
				entries := len(s.M().InForce())
				s.typeOver(f.before, f.old, f.now).Press("esc").Want("Only the minutes changed")
				s.Assert(len(s.M().InForce()) == entries, "typing changed the record")
				s.Assert(len(s.comparisons()) == 1, "the export compares %v", s.comparisons())
				s.Resize(120, 60)
				s.Press("f8").Want("You wrote:", "The record says:")
			})
		}
	})
}

func TestTypingOverFact_ThenCorrectingEqualsCorrectingAlone(t *testing.T) {
	inBothMeetings(t, func(t *testing.T, l lang.Lang) {
		for _, f := range seeded.Sample(typedFacts(l)) {
			t.Run(f.old, func(t *testing.T) {
				alone := openClosed(t, l)
				alone.find(f.before+f.old).Press("ctrl+e", "enter")
				alone.fill(f.old, f.now)
				alone.save()

				s := openClosed(t, l)
				s.typeOver(f.before, f.old, f.now).Press("ctrl+e").WantRow("▸", "→ “"+f.now)
				typed := s.M()
				s.WantNoEvents(func() { s.Press("enter").Want("What will change") })
				s.save()
				wantSameDocuments(t, s.M(), alone.M())
				s.Assert(!factedit.HasRewording(s.M()), "the rewording stays")
				s.Press("left").WantNot("The record says", "Only the minutes changed")

				wantSameDocuments(t, s.Press("ctrl+z").M(), typed)
			})
		}
	})
}

func TestTypingOverTeller_ReachesTellersReport(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.typeOver("Tellers: ", "Cy Marsh", "Flo Wren").Press("ctrl+e", "enter")
	s.save()
	s.Assert(s.M().With(meeting.HeadTeller)[0].Person.Name == "Flo Wren", "the teller is unchanged")
	s.Assert(s.M().Units[2].Name == "Cy Marsh", "the member was renamed")
}

func TestTypingOverTime_UndoNamesCorrection(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.typeOver("closed at 2.", "30", "45").Press("ctrl+e", "enter")
	s.save()
	s.Assert(s.M().ClosedAt.Minute() == 45, "the meeting closed at %v", s.M().ClosedAt)
	s.Press("ctrl+z").Want("correction of earlier entries")
	s.Assert(s.M().ClosedAt.Minute() == 30, "the undo left %v", s.M().ClosedAt)
}

func TestTypingOverFigures_ResultPrintsOnceWithItsNote(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.typeOver("", "4 for, 2", "5 for, 1").Press("ctrl+e", "the figures", "enter", "5 1 0")
	s.save()
	s.find("5 for").Press("ctrl+e", "reason", "enter", reasonGiven, "enter")
	s.wantOnce("5 for, 1")
	before := s.documents("minutes")

	_, vote := minutes.FindEntry(paper.MinutesSections(s.M()), meeting.VoteKey("m1"))
	note := vote.GeneratedLines[len(vote.GeneratedLines)-1]
	s.find(note).Press(slices.Repeat([]string{"backspace"}, utf8.RuneCountInString(note)+1)...).Press("esc")
	s.Assert(factedit.HasRewording(s.M()), "the note was not deleted")
	s.wantOnce(reasonGiven)
	full := plainText(paper.KindNamed("full-record").Build(s.M())[0])
	s.Assert(strings.Count(full, reasonGiven) == 1, "the full record should have one note:\n%s", full)
	s.Assert(s.documents("minutes") == before, "the minutes are now\n%s", s.documents("minutes"))
	s.Assert(minutes.EntriesWithWarnings(paper.MinutesSections(s.M())) == nil, "a warning stays")
}

func TestTypingOverFigures_HintNamesKeyThatKeepsThem(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.typeOver("", "4 for", "44 for").Press("f2", "esc").Want("Press Ctrl+E")
	s.Press("ctrl+e", "keep my words", "enter").WantNot("is not in the record")
	s.wantOnce("44 for")
}

func TestTypingOverMotion_EndsComparison(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.typeOver("Buy ", "desks", "disks").Want("The record says")
	s.Press("f2", "esc").WantNot("The record says")
}

func TestTypingOverMotion_SaysThatMoverIsNotCorrected(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.typeOver("by ", "Ben Holt", "Flo Wren").Press(slices.Repeat([]string{"left"}, len(". Proposed by Flo Wren"))...)
	s.Press("backspace", "esc").Want("Only the minutes changed")
	s.Assert(s.M().Round("m1").Subject == "Buy desk", "the motion is %q", s.M().Round("m1").Subject)
}

func TestTypingOverFact_KeepsRewordingWithOwnWords(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.typeOver("", "Red Barn", "Old Hall (by kind permission)").Press("ctrl+e", "enter")
	s.fill("Red Barn", "Old Hall")
	s.save()
	s.wantOnce("Old Hall (by kind permission)")
	s.Assert(s.comparisons() == nil, "the export compares %v", s.comparisons())
}

func TestTypingOverName_CrashRenamesNobody(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.typeOver("Flo Wre", "n", "").Restart(withEnglishScreens)
	s.find("Flo Wre").Press("ctrl+e").Want("“Flo Wren” → “Flo Wre”")
	s.Assert(s.M().Units[5].Name == "Flo Wren", "the member is now %s", s.M().Units[5].Name)

	s.Press("use the record", "enter")
	wantSameDocuments(t, s.M(), openClosed(t, lang.English).M())
}

func TestContradicted_TellsFactFromStyle(t *testing.T) {
	t.Parallel()
	const opening = "Met in Red Barn at 7.30 pm."
	const was = "Present: Ada Reed (Chair), Ben Holt, Cy Marsh.\nApologies: Gus Pike.\n" + opening
	m := openClosed(t, lang.English).M()
	for _, c := range []struct{ old, now, want string }{
		{"Ben Holt", "Ben Holt OBE (via Zoom)", "Ben Holt"},
		{"Ben Holt", "Cllr Holt", "Ben Holt"},
		{"Ben Holt", "Cllr Ben Holt", ""},
		{"Ben Holt,", "Dr. BEN HOLT;", ""},
		{"Apologies", "Apologies for absence", ""},
		{"Ben Holt, Cy Marsh", "Cy Marsh and Ben Holt", "Ben Holt"},
		{"Present", "In the room", ""},
		{"7.30 pm", "19:30", ""},
		{"7.30 pm", "7.30 am", "7.30 pm"},
		{"7.30", "7.45", "7.30 pm"},
		{"Red Barn", "Old Barn", "Red Barn"},
		{"Ben Holt, ", "", "Ben Holt"},
		{"Ben Holt", "Ben Holt, Di Frost", "Cy Marsh"},
		{"Apologies", "Absent", "Cy Marsh"},
		{", Cy Marsh.\nApologies:", ".\nApologies: Cy Marsh,", "Ben Holt"},
		{" (Chair), Ben Holt", ", Ben Holt (Chair)", "Ada Reed"},
	} {
		typed := strings.Split(strings.Replace(was, c.old, c.now, 1), "\n")
		r := factedit.Rewording{M: m, Key: "head/attendance", Generated: strings.Split(was, "\n"), Typed: typed}
		if strings.Contains(opening, c.old) {
			r.Key = "head/time"
		}
		if got := r.Contradicted(); got != c.want {
			t.Errorf("%q for %q contradicts %q, want %q", c.now, c.old, got, c.want)
		}
	}
}

func FuzzRewording(f *testing.F) {
	m := storytest.BuildMeeting(f, []meeting.Body{printedSetup(lang.Vietnamese)})
	f.Add("Chủ trì: Lê Văn Mẫu, Vụ trưởng, 14 giờ 30.", "Chủ trì: Lê Văn Mậu, (Vụ phó), 9 giờ.")
	f.Fuzz(func(t *testing.T, was, now string) {
		was, now = name.Normalize(strings.ToValidUTF8(was, "")), name.Normalize(strings.ToValidUTF8(now, ""))
		r := factedit.Rewording{M: m, Key: "head/chairs", Generated: []string{was}, Typed: []string{now}}
		if value := r.Contradicted(); was == now && value != "" {
			t.Errorf("an unchanged passage contradicts %q", value)
		}
		if line, column := r.PlaceInGenerated(now, len(now)); !utf8.ValidString(line[:column]) {
			t.Errorf("the column %d divides a letter of %q", column, line)
		}
	})
}
