package tui_test

import (
	"cmp"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/teatest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// showsText reports whether the screen has w in either language, ignoring its
// placeholders.
func (p *fuzzer) showsText(w lang.Text) bool {
	p.T.Helper()
	shown := strings.Join(strings.Fields(p.Screen()), " ")
	return slices.ContainsFunc(w[:], func(words string) bool {
		before, after, _ := strings.Cut(words, "%")
		return strings.Contains(shown, cmp.Or(before, strings.TrimPrefix(after, "s")))
	})
}

// closeDialogs closes all dialogs, uncovering the console if necessary.
func (p *fuzzer) closeDialogs() {
	p.T.Helper()
	for !p.Ended() && p.topDialog() != nil {
		if _, covered := p.App.RoomState(); covered {
			p.sendAndCheck(teatest.Key("f9"))
		} else {
			p.sendAndCheck(teatest.Key("esc"))
		}
	}
}

// followNextSteps presses F4 and gives minimal answers until the meeting has
// closed and its documents are exported. It checks that F4 always has a label,
// is never refused, and does not merely navigate three times in a row.
func (p *fuzzer) followNextSteps() {
	p.T.Helper()
	// In a form, try F4, then a digit and Enter, and then give up.
	inForm := map[string]string{"f4": "1", "1": "enter", "enter": "esc"}
	awaitsVote := func() bool { return p.showsText(text.AskWait) || p.showsText(text.RollWait) }
	prompt := ballot.TypeForRule(tally.Default(tally.Valid)).KeysForTypingPaper().Prompt // all that the strip shows
	awaitsMarks := func() bool { return p.showsText(text.PaperNext) || p.showsText(prompt) }
	chosen, lastKey, idlePresses := 0, "", 0
	for len(p.trail) < 1000 {
		m := p.Backend.Replay(p.T, story.MeetingID)
		if m.Phase() == meeting.Ended && (len(p.Backend.Exported) > 0 || !m.Signing.IsZero()) {
			return
		}
		before, key, events := p.topDialog(), "f4", len(p.Backend.Records[story.MeetingID])
		choiceBefore, covered := p.App.RoomState()
		switch before.(type) {
		case nil:
			switch {
			case awaitsMarks() && lastKey != "space": // a paper is marked before it is entered
				key = "space"
			case awaitsVote():
				key = "enter"
			}
		case *dialog.Confirm:
			key = "enter"
		case *dialog.Pick: // add a few speakers or candidates
			const enough = 8
			chosen++
			if chosen <= enough {
				key = "enter"
			} else {
				key = "esc"
			}
		case *dialog.Form:
			key = cmp.Or(inForm[lastKey], key)
		default:
			key = "esc"
		}
		p.Assert(strings.TrimPrefix(p.App.NextStepText(), "F4  ") != "", "nothing comes next after %q", p.trail)
		p.sendAndCheck(teatest.Key(key))
		p.Assert(key != "f4" || before != nil || covered || !p.App.LastKeyRefused(), "F4 is refused after %q", p.trail)
		lastKey = key
		if p.topDialog() != before {
			lastKey = ""
		}
		choiceAfter, _ := p.App.RoomState()
		noDialog := before == nil && p.topDialog() == nil
		changed := len(p.Backend.Records[story.MeetingID]) > events || choiceAfter != choiceBefore
		idlePresses++
		if key != "f4" || !noDialog || changed || awaitsVote() {
			idlePresses = 0
		}
		p.Assert(idlePresses < 3, "F4 only navigated three times in a row: %q", p.trail[max(0, len(p.trail)-40):])
	}
	p.T.Fatalf("F4 is in a loop: %q\n%s", p.trail[len(p.trail)-40:], p.View().Content)
}

func TestNextStep_ReachesDocumentsFromAnyState(t *testing.T) {
	t.Parallel()
	all := startingStates()
	delete(all, "none")
	delete(all, "years")
	for _, method := range []meeting.Method{meeting.Consensus, meeting.RollCallVote, meeting.ShowOfHands} {
		all[string(method)] = openVoteBy(method)
	}
	for at, name := range slices.Sorted(maps.Keys(all)) {
		for i := range story.Repeats(1, 25) {
			t.Run(name+"/"+strconv.FormatUint(i, 10), func(t *testing.T) {
				p := newFuzzer(t, rand.New(rand.NewPCG(uint64(at), i)), all[name])
				for range 40 {
					p.sendAndCheck(p.randomInput())
				}
				if len(p.Backend.Records[story.MeetingID]) == 0 { // it was deleted
					return
				}
				p.closeDialogs()
				p.trail = nil
				if p.Ended() || p.App.NextStepText() == "" {
					p.Restart(func(o *tui.Options) { o.MeetingID = story.MeetingID })
				}
				if choice, covered := p.App.RoomState(); covered && choice.ForceSlide { // the slide ignores other keys
					p.sendAndCheck(teatest.Key("f12"))
				}
				p.followNextSteps()
			})
		}
	}
}
