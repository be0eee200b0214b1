package typing_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/seeded"
	"thuky/tui"
	minutesscreen "thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// An editingCase is a running meeting with an award, "r1", and under its third item a carried
// motion, "m", with an action. Its sixth member has not come.
type editingCase struct {
	*story.Story
	t              *testing.T
	random         *rand.Rand
	lang           lang.Lang
	isConfidential bool // the third item is
}

var (
	roofMotion    = lang.Text{"Chi 500 triệu sửa mái kho Zeta", "That 500 pounds go on roofing Zeta"}
	recordNowSays = lang.Text{"Theo hồ sơ hiện nay:", "The record now says:"}
)

func carriedMotion(id meeting.ID, words string, between ...meeting.Body) []meeting.Body {
	opened := meeting.RoundOpened{ID: id, Question: words, Rule: story.HandsRule()}
	carried := meeting.ResultStated{Round: id, Word: meeting.WordCarried}
	return slices.Concat([]meeting.Body{opened}, between, []meeting.Body{carried})
}

// newEditingCase returns the case for seed, whose low bits choose the language, whether the motion is
// confidential, and the style of the minutes.
func newEditingCase(t *testing.T, seed uint64) editingCase {
	t.Helper()
	c := editingCase{t: t, random: rand.New(rand.NewPCG(seed, 7)), isConfidential: seed&2 != 0}
	bodies := story.Counting(6, 5, 3, "aa-", "aa-", "aa-", "aa-", "aa-")
	if seed&1 != 0 {
		c.lang, bodies = lang.English, story.InEnglish(t, bodies)
	}
	m := storytest.BuildMeeting(t, bodies)
	storytest.CountAndDeclare(m, m.Round("r1"))

	bodies = append(bodies, m.Trail()[m.Head().Seq-1].Body, meeting.ItemBegun{Item: story.ItemID(3)})
	bodies = append(bodies, carriedMotion("m", roofMotion[c.lang])...)
	bodies = append(bodies, meeting.TaskGiven{ID: "task", Decision: "m", Owner: "Ida Quill"})
	if c.isConfidential {
		bodies = append(bodies, meeting.ConfidentialitySet{Item: story.ItemID(3), Confidential: true})
	}
	if seed&4 == 0 {
		bodies = append(bodies, meeting.MinutesStyleSet{Style: meeting.ConciseMinutes})
	}
	c.Story = story.OpenIn(t, c.lang, bodies)
	return c
}

// forEditingCases runs check on a sample of n cases.
func forEditingCases(t *testing.T, n uint64, check func(editingCase)) {
	t.Helper()
	for seed := range n {
		if seeded.InSample(int(seed)) {
			t.Run(fmt.Sprint(seed), func(t *testing.T) { check(newEditingCase(t, seed)) })
		}
	}
}

// record adds events behind the program's back, and restarts it.
func (c editingCase) record(bodies ...meeting.Body) {
	c.t.Helper()
	c.Backend.Record(c.t, story.MeetingID, c.Clock, bodies...)
	c.Restart(func(o *tui.Options) { o.Lang = c.lang })
}

// with returns the meeting as it would be after bodies.
func (c editingCase) with(bodies ...meeting.Body) *meeting.Meeting {
	c.t.Helper()
	m := c.M().AsOf(c.M().Head().Seq)
	storytest.TryToRecord(m, bodies...)
	c.Assert(m.Head().Seq == c.M().Head().Seq+uint64(len(bodies)), "one of %v was refused", bodies)
	return m
}

func entryOf(m *meeting.Meeting, key meeting.EntryKey) minutes.Entry {
	_, e := minutes.FindEntry(paper.MinutesSections(m), key)
	return ui.OrZero(e)
}

// randomEdit returns an edit that deletes a passage, rewrites it or adds a word.
func (c editingCase) randomEdit(key meeting.EntryKey) meeting.MinutesEdited {
	was := entryOf(c.M(), key).GeneratedLines
	wordings := []meeting.EntryWording{
		{Omit: true}, {Lines: []string{"Hooray."}, Was: was}, {Lines: append(slices.Clip(was), "Hooray."), Was: was},
	}
	return meeting.MinutesEdited{Entries: []meeting.EntryEdit{{Key: key, EntryWording: wordings[c.random.IntN(3)]}}}
}

// edit opens the editor with the cursor after the first occurrence of words.
func (c editingCase) edit(words string) *story.Story {
	return c.Press("esc").Show(ui.MinutesScreen).Press("ctrl+f", "esc", "ctrl+home", "ctrl+f", words, "esc")
}

// retype replaces the first occurrence of old, and leaves the editor.
func (c editingCase) retype(old, with string) {
	c.edit(old).Press(slices.Repeat([]string{"backspace"}, len([]rune(old)))...).Type(with)
	c.Press("esc")
}

func (c editingCase) wantDocuments(want map[string]string) {
	c.t.Helper()
	got := everyDocument(c.t, c.M())
	for file := range got {
		hasFingerprint := strings.HasPrefix(file, paper.FileName("log")[c.lang])
		c.Assert(hasFingerprint || got[file] == want[file], "%s is\n%s\nwant\n%s", file, got[file], want[file])
	}
	c.Assert(len(got) == len(want), "a document is missing")
}

// wantNoLeak fails the test if the motion is confidential, and a public document quotes it.
func (c editingCase) wantNoLeak(m *meeting.Meeting) {
	c.t.Helper()
	if c.isConfidential {
		wantInNoDocument(c.t, m.Public(), "Zeta")
	}
}

func TestEditedResults_NameEveryDocumentThatReportsTheVote(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	forEditingCases(t, 16, func(c editingCase) {
		vote := []meeting.ID{"m", "r1"}[c.random.IntN(2)]
		m, voided := c.M(), c.with(meeting.RoundVoided{Round: vote, Reason: "Miscounted"})
		edited, home := c.with(c.randomEdit(meeting.VoteKey(vote)), meeting.Closed{Draft: true}), "minutes"
		if c.random.IntN(2) == 0 {
			storytest.TryToRecord(edited, paper.Sign(edited)...)
		}
		if c.isConfidential && vote == "m" {
			home = paper.ConfidentialKind
			c.Assert(minutesscreen.EditedResults(c.lang, edited, []string{"minutes"}) == nil, "a secret is compared")
		}

		atHome := fmt.Sprint(minutesscreen.EditedResults(c.lang, edited, []string{home}))
		for _, k := range paper.Kinds() {
			hasOnlyFingerprint := k.Name == "log" && vote == "m"
			isReport := !paper.SetToPrepare.Has(k.Name) && !hasOnlyFingerprint && len(k.Build(edited)) > 0
			hasSameBody := func(a, b paper.Document) bool { return reflect.DeepEqual(a.Body, b.Body) }
			if isReport && !slices.EqualFunc(k.Build(m), k.Build(voided), hasSameBody) {
				c.Assert(strings.Contains(atHome, paper.Title(k.Name)[c.lang]), "%s is not in %s", k.Name, atHome)
				c.Assert(minutesscreen.EditedResults(c.lang, edited, []string{k.Name}) != nil, "%s exports unseen",
					k.Name)
			}
		}
	})
}

func TestEditInsideMotion_GivesDocumentsOfItsCorrection(t *testing.T) {
	t.Parallel()
	forEditingCases(t, 22, func(c editingCase) {
		motion := roofMotion[c.lang]
		words := strings.Fields(motion)
		typed := []string{"1,650", "ngói đỏ", "", "£7, net,"}[c.random.IntN(4)]
		words[1+c.random.IntN(len(words)-2)] = typed
		corrected := storytest.Normalise(strings.Join(words, " "))
		fix := meeting.MotionCorrected{Round: "m", Texts: []meeting.TextCorrection{{Was: motion, Now: corrected}}}
		before, want := everyDocument(c.t, c.M()), everyDocument(c.t, c.with(fix))

		c.retype(motion[len(words[0])+1:], corrected[len(words[0])+1:])
		c.Want(text.MotionCorrectedEverywhere[c.lang])
		c.wantDocuments(want)
		c.wantNoLeak(c.M())

		c.Press("ctrl+z")
		c.wantDocuments(before)
	})
}

func TestEditInsideMotion_ReportsHeadingWithOldWords(t *testing.T) {
	t.Parallel()
	const motion = "That 500 be spent on kites"
	events := lineMeeting(meeting.RoundOpened{ID: "m", Question: motion, Rule: story.HandsRule()})
	events = story.WithSetup(events, func(s *meeting.Setup) { s.Items[3].Name = "Kites (500)" })
	s := story.OpenIn(t, lang.English, events).Press("f4", "5 1", "f4")
	s.Declare()

	editingCase{Story: s}.retype("500 be", "550 be")
	s.Want(text.MotionCorrectedNotHeading[lang.English])
}

func TestEditOutsideMotion_LeavesItUnchanged(t *testing.T) {
	t.Parallel()
	forEditingCases(t, 16, func(c editingCase) {
		keys := [][]string{
			{" 100%"},
			{"ctrl+w", "Eta. All agreed"},
			{"ctrl+a", "Agreed for 650."},
			{"ctrl+w", "ctrl+delete", "ctrl+delete", "x y "},
		}
		if lines := entryOf(c.M(), "vote/m").GeneratedLines; strings.HasSuffix(lines[len(lines)-1], "Zeta.") {
			keys = keys[:3] // nothing follows the motion, so the last keys would only replace its last word
		}
		c.edit("Zeta").Press(keys[c.random.IntN(len(keys))]...).Press("esc")

		m := c.M()
		c.Assert(m.Round("m").Subject == roofMotion[c.lang], "the motion is %q", m.Round("m").Subject)
		c.Assert(minutesscreen.EditedResults(c.lang, m, minutesscreen.AllDocuments()) != nil,
			"the edit is not compared")
	})
}

func TestLaterFact_PrintsAfterAnyEdit(t *testing.T) {
	t.Parallel()
	forEditingCases(t, 16, func(c editingCase) {
		fix := []meeting.TextCorrection{{Was: roofMotion[c.lang], Now: "Zeta 650"}}
		arrival := meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(6)}, Status: meeting.Present}
		for _, later := range []struct {
			key    meeting.EntryKey
			bodies []meeting.Body
		}{
			{"vote/r1", []meeting.Body{meeting.RoundVoided{Round: "r1", Reason: "The box was open"}}},
			{"vote/m", []meeting.Body{meeting.RoundVoided{Round: "m", Reason: "Misheard"}}},
			{"vote/m", carriedMotion("n", "Undo", meeting.ReversalMoved{Round: "n", Of: "m", How: meeting.Rescinded})},
			{"vote/m", []meeting.Body{meeting.MotionCorrected{Round: "m", Texts: fix}}},
			{"head/attendance", []meeting.Body{arrival}},
		} {
			m := c.with(append([]meeting.Body{c.randomEdit(later.key)}, later.bodies...)...)
			d := paper.Minutes(m)
			if c.isConfidential && later.key == "vote/m" {
				c.Assert(!strings.Contains(fmt.Sprint(d), recordNowSays[c.lang]), "the public minutes hint at it")
				d = paper.ConfidentialDocuments(m)[0]
			}

			old, printed := fmt.Sprint(entryOf(c.M(), later.key).Generated), fmt.Sprint(d.Body)
			for _, block := range entryOf(c.with(later.bodies...), later.key).Printed {
				isNews := !strings.Contains(old, fmt.Sprint(block))
				c.Assert(!isNews || strings.Contains(printed, fmt.Sprint(block)), "%v is not in\n%s", block, printed)
			}
		}
	})
}

func TestTermOrHonorific_ReprintsNothing(t *testing.T) {
	t.Parallel()
	forEditingCases(t, 16, func(c editingCase) {
		style, member := c.M().HouseStyle, c.M().Units[0].NewUnit
		style.Terms = []meeting.Term{{Old: "đơn vị", New: "chi hội"}, {Old: "members", New: "clubs"}}
		member.Representative.Honorific, member.Representative.Name = "bà", "Lê Thị Thử"
		m := c.with(c.randomEdit("vote/m"), c.randomEdit("vote/r1"), c.randomEdit("head/attendance"),
			meeting.HouseStyleSet{HouseStyle: style}, meeting.UnitChanged{NewUnit: member})
		wantInNoDocument(c.t, m, recordNowSays[c.lang])
	})
}

// previewReplacement adds a name, a detail and a line with "Zeta", and previews its replacement.
func (c editingCase) previewReplacement() {
	guest, item := c.M().Guests[0], c.M().Items[1].NewItem
	guest.Person.Name, item.Name = "Uma Zeta", "Zeta report"
	c.record(meeting.GuestChanged{Guest: guest}, meeting.ItemChanged{NewItem: item},
		storytest.TypedText(story.ItemID(3), "Uma Zeta saw Zeta leak."))
	c.edit("Zeta").Press("ctrl+f", "Zeta", "tab", "Zeta Two", "ctrl+a")
}

func TestReplaceAll_ChangesExactlyWhatIsTicked(t *testing.T) {
	t.Parallel()
	forEditingCases(t, 22, func(c editingCase) {
		c.previewReplacement()
		before, words := everyDocument(c.t, c.M()), slices.Repeat([]string{"Zeta Two"}, 4)
		for row, kept := 0, c.random.IntN(4); row < 4; row++ {
			if row != kept && c.random.IntN(2) == 0 {
				c.Press("space")
				words[row] = "Zeta"
			}
			c.Press("down")
		}
		m := c.Press("enter").M()

		got := []string{m.Guests[0].Person.Name, m.Round("m").Subject, m.Items[1].Name, c.ItemText(2)}
		want := []string{
			"Uma " + words[0], strings.Replace(roofMotion[c.lang], "Zeta", words[1], 1), words[2] + " report",
			"Uma " + words[0] + " saw " + words[3] + " leak.",
		}
		c.Assert(slices.Equal(got, want), "got %q, want %q", got, want)

		after := everyDocument(c.t, m)
		if slices.Contains(words[:3], "Zeta Two") {
			c.record()
		}
		c.Press("ctrl+z", "esc")
		c.wantDocuments(before)
		c.Press("ctrl+y", "esc")
		c.wantDocuments(after)
	})
}

func TestReplaceAll_LeavesAllOrNothingAfterCrash(t *testing.T) {
	t.Parallel()
	for i := range 12 {
		if !seeded.InSample(i) {
			continue
		}
		c := newEditingCase(t, uint64(i%4))
		c.previewReplacement()
		failure := story.Failure{Err: story.ErrDisk, Written: i/4 == 1, After: i / 8}
		c.Backend.Fail(failure, failure)
		c.Press("enter")
		c.Backend.Fail()
		c.record()

		m := c.M()
		texts := fmt.Sprint(m.Guests[0].Person.Name, m.Round("m").Subject, m.Items[1].Name, c.ItemText(2))
		c.Assert(strings.Count(texts, "Zeta Two") == 5*min(1, i/4), "after %+v: %s", failure, texts)
	}
}
