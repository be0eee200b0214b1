package procedure_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// openingWith returns a meeting in the given language whose agenda has the named items.
func openingWith(t *testing.T, l meeting.Language, names ...string) *storytest.Sitting {
	t.Helper()
	bodies := story.WithSetup(story.Created(5), func(s *meeting.Setup) {
		s.Info.Locale.Language, s.Items, s.Elections = l, nil, nil
		for i, name := range names {
			s.Items = append(s.Items,
				meeting.NewItem{ID: story.ItemID(i + 1), Name: name, Type: meeting.ItemTypeOf(name)})
		}
	})
	return &storytest.Sitting{T: t, M: storytest.BuildMeeting(t, append(bodies, storytest.MarkPresent(5)))}
}

func TestWelcome_FollowsSeparateSalute(t *testing.T) {
	t.Parallel()
	for agenda, want := range map[[2]string]int{
		{"Chào cờ", "Tuyên bố lý do, giới thiệu đại biểu"}: 2,
		{"Chào cờ (hát Quốc ca)", "Khai mạc"}:              2,
		{"Chào cờ và tuyên bố lý do", "Khai mạc"}:          1,
		{"Chào cờ", "Thảo luận"}:                           1,
	} {
		m := openingWith(t, "", agenda[:]...).M
		script := storytest.PlainText(paper.KindNamed("runsheet").Build(m)[0])
		second := strings.LastIndex(script, "2. "+agenda[1])
		storytest.WantText(t, []string{script[:second], script[second:]}[want-1], "Hôm nay")
	}
}

func TestWelcome_PrintsAtMostOnce(t *testing.T) {
	t.Parallel()
	names := []string{"Chào cờ", "Chào cờ, khai mạc", "Tuyên bố lý do", "Khai mạc", "Thảo luận"}
	for seed := range story.Repeats(60, 500) {
		random := rand.New(rand.NewPCG(seed, 0))
		var agenda []string
		for range 2 + random.IntN(3) {
			agenda = append(agenda, names[random.IntN(len(names))])
		}
		m := openingWith(t, "", agenda...).M
		storytest.TryToRecord(m, meeting.ItemSkipped{Item: story.ItemID(random.IntN(5))})

		want := 0
		opens := func(it *meeting.Item) bool { return it.Type == meeting.Opening && !it.Skipped }
		if slices.ContainsFunc(m.Items, opens) {
			want = 1
		}
		if got := strings.Count(storytest.PlainText(paper.KindNamed("runsheet").Build(m)[0]), "Hôm nay"); got != want {
			t.Errorf("seed %d: %q has %d welcomes, want %d", seed, agenda, got, want)
		}
	}
}

func TestCallToOrder_IsUnderFirstOpeningItem(t *testing.T) {
	t.Parallel()
	m := openingWith(t, meeting.America, "Call to order", "Pumps").Begin(1, 2).M
	storytest.WantText(t, storytest.TextUnder(m, paper.Minutes(m), 1), "to order at")
	storytest.WantText(t, fmt.Sprint(paper.ItemSections(m)[0].Entries), "to order at")

	m = openingWith(t, meeting.America, "Pumps", "Welcome").Begin(1, 2).M
	head, _, _ := strings.Cut(storytest.PlainText(paper.Minutes(m)), "1. Pumps")
	storytest.WantText(t, head, "to order at")
}

func TestCallToOrder_PrintsOnceAfterAnyTwoEdits(t *testing.T) {
	t.Parallel()
	first := story.ItemID(1)
	record := func(b meeting.Body) func(*storytest.Sitting) { return func(h *storytest.Sitting) { h.Record(b) } }
	edits := map[string]func(*storytest.Sitting){
		"type":              func(h *storytest.Sitting) { h.Write(1, "All stood.") },
		"make confidential": record(meeting.ConfidentialitySet{Item: first, Confidential: true}),
		"omit": record(meeting.MinutesEdited{Entries: []meeting.EntryEdit{
			{Key: meeting.HeadingKey(meeting.ItemSection(first)), Omit: true},
		}}),
		"arrange the head": func(h *storytest.Sitting) {
			sections := paper.MinutesSections(h.M)
			h.Record(minutes.AppendText(sections, meeting.HeadSection, meeting.TypedTextKey("head"), "Online."))
		},
	}

	for earlier := range edits {
		for later := range edits {
			h := openingWith(t, meeting.America, "Call to order", "Pumps").Begin(1, 2)
			for _, name := range slices.Compact([]string{earlier, later}) {
				edits[name](h)
			}
			if n := strings.Count(storytest.PlainText(paper.Minutes(h.M)), "to order at"); n != 1 {
				t.Errorf("after %q and %q, it prints %d times", earlier, later, n)
			}
		}
	}
}
