package typing_test

import (
	"slices"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
)

// BenchmarkKeyAfterNextMeeting measures a key and its frame before, within and after a paragraph that
// mentions the next meeting and a date. Neither ratio to the first time should exceed 2.
func BenchmarkKeyAfterNextMeeting(b *testing.B) {
	const plain = "Several members asked whether the fence and the two benches by the pond could be painted in spring."
	const dated = "The painter will send his price by 12 March, and a short paper will be written for the next meeting."
	paragraphs := [...]string{plain, plain + " " + dated + " " + plain, plain}
	lastItem := story.ItemID(len(story.Conference(5).Items))

	var perKey [len(paragraphs)]float64 // milliseconds, summed over the iterations
	for b.Loop() {
		s := story.OpenIn(b, lang.English, append(story.Committee(5), meeting.ItemBegun{Item: lastItem}))
		s.Resize(120, 40)
		s.Press("space")

		for i, paragraph := range paragraphs {
			begun := time.Now()
			for _, letter := range paragraph {
				s.Type(string(letter))
				s.App.View()
			}
			perKey[i] += time.Since(begun).Seconds() * 1000 / float64(len(paragraph))
			s.Press("enter")
		}

		isTagged := func(key meeting.EntryKey) bool { return key.Detail() == meeting.NextMeetingDetail }
		s.Assert(slices.ContainsFunc(s.M().EditedEntryKeys(), isTagged), "the next meeting was not read")
	}

	b.ReportMetric(perKey[0]/float64(b.N), "before-ms")
	b.ReportMetric(perKey[1]/perKey[0], "within-ratio")
	b.ReportMetric(perKey[2]/perKey[0], "after-ratio")
}
