package console_test

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"thuky/meeting"
	"thuky/meeting/seeded"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/story/teadriver"
)

// inRandomStates calls test with each of a sample of meetings on which random keys have been pressed.
func inRandomStates(t *testing.T, test func(p *storytest.Fuzzer)) {
	t.Helper()
	all := storytest.StartingStates()
	delete(all, "none")
	delete(all, "years")
	for _, method := range []meeting.Method{meeting.Consensus, meeting.RollCallVote, meeting.ShowOfHands} {
		all[string(method)] = openVoteBy(method)
	}
	for at, name := range seeded.Sample(slices.Sorted(maps.Keys(all))) {
		for i := range story.Repeats(1, 25) {
			t.Run(name+"/"+strconv.FormatUint(i, 10), func(t *testing.T) {
				p := storytest.NewFuzzer(t, rand.New(rand.NewPCG(uint64(at), i)), all[name])
				for range 40 {
					p.SendAndCheck(p.RandomInput())
				}
				if len(p.Backend.Records[story.MeetingID]) == 0 { // it was deleted
					return
				}
				p.CloseDialogs()
				p.Trail = nil
				if p.Ended() || p.App.Controls().NextStep() == "" {
					p.Restart(func(o *tui.Options) { o.MeetingID = story.MeetingID })
				}
				if choice, covered := p.App.Controls().RoomState(); covered && choice.ForceSlide {
					// The slide ignores other keys.
					p.SendAndCheck(teadriver.Key("f12"))
				}
				if p.App.Controls().Gathered() != "" { // F4 refuses a line that is neither an answer nor text
					p.SendAndCheck(teadriver.Key("esc"))
				}
				test(p)
			})
		}
	}
}

func TestNextStep_ReachesDocumentsFromAnyState(t *testing.T) {
	t.Parallel()
	inRandomStates(t, (*storytest.Fuzzer).FollowNextSteps)
}
