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
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/story"
	"thuky/tui/internal/teatest"
	"thuky/tui/internal/text"
)

// reads reports whether the screen says something, whatever is filled in.
func (p *typist) reads(w lang.Text) bool {
	p.T.Helper()
	shown := strings.Join(strings.Fields(p.Screen()), " ")
	return slices.ContainsFunc(w[:], func(words string) bool {
		before, after, _ := strings.Cut(words, "%")
		return strings.Contains(shown, cmp.Or(before, strings.TrimPrefix(after, "s")))
	})
}

// leave closes the boxes that are open, also under the hall's picture.
func (p *typist) leave() {
	p.T.Helper()
	for !p.Ended() && p.top() != nil {
		if _, covered := p.App.Hall(); covered {
			p.do(teatest.Key("f9"))
		} else {
			p.do(teatest.Key("esc"))
		}
	}
}

// leads presses the key that does what comes next, and answers what it asks as somebody would who has nothing else to say, until
// the meeting has closed and its papers are written. The key always has words and is
// never refused, and not three in a row only lead somewhere.
func (p *typist) leads() {
	p.T.Helper()
	inForm := map[string]string{"f4": "1", "1": "enter", "enter": "esc"} // it is left where it wants what nobody here can tell
	asked := func() bool { return p.reads(text.AskWait) || p.reads(text.RollWait) }
	chosen, tried, moved := 0, "", 0
	for len(p.trail) < 1000 {
		m := p.Desk.Fold(p.T, story.ID)
		if m.Phase() == meeting.Ended && (len(p.Desk.Exported) > 0 || !m.Signing.IsZero()) {
			return
		}
		before, key, grown := p.top(), "f4", len(p.Desk.Records[story.ID])
		seen, covered := p.App.Hall()
		switch before.(type) {
		case nil:
			switch {
			case p.reads(text.PaperNext) && tried != "space": // a paper is marked before it is entered
				key = "space"
			case asked():
				key = "enter"
			}
		case *dialog.Confirm:
			key = "enter"
		case *dialog.Pick: // somebody speaks, or is nominated, until there is nobody else
			const enough = 8
			if chosen++; chosen <= enough {
				key = "enter"
			} else {
				key = "esc"
			}
		case *dialog.Form:
			key = cmp.Or(inForm[tried], key)
		default:
			key = "esc"
		}
		p.That(strings.TrimPrefix(p.App.NextStep(), "F4  ") != "", "nothing comes next after %q", p.trail)
		p.do(teatest.Key(key))
		p.That(key != "f4" || before != nil || covered || !p.App.Refused(), "F4 is refused after %q", p.trail)
		if tried = key; p.top() != before {
			tried = ""
		}
		shows, _ := p.App.Hall()
		if moved++; key != "f4" || p.top() != nil || before != nil || len(p.Desk.Records[story.ID]) > grown || shows != seen || asked() {
			moved = 0
		}
		p.That(moved < 3, "F4 only moves somewhere, for the third time: %q", p.trail[max(0, len(p.trail)-40):])
	}
	p.T.Fatalf("it goes round in circles: %q\n%s", p.trail[len(p.trail)-40:], p.View().Content)
}

// From every state that random keys reach, what comes next leads to a closed meeting with its papers.
func TestWhatComesNextLeadsToThePapers(t *testing.T) {
	t.Parallel()
	all := states()
	delete(all, "none")
	delete(all, "years")
	for _, method := range []meeting.Method{meeting.Consensus, meeting.RollCallVote, meeting.ShowOfHands} {
		all[string(method)] = voting(method)
	}
	for at, name := range slices.Sorted(maps.Keys(all)) {
		for i := range story.Times(1, 25) {
			t.Run(name+"/"+strconv.FormatUint(i, 10), func(t *testing.T) {
				p := sit(t, rand.New(rand.NewPCG(uint64(at), i)), all[name])
				for range 40 {
					p.do(p.any())
				}
				if len(p.Desk.Records[story.ID]) == 0 { // it was deleted
					return
				}
				p.leave()
				if p.trail = nil; p.Ended() || p.App.NextStep() == "" {
					p.Restart(func(o *tui.Options) { o.Meeting = story.ID })
				}
				p.leads()
			})
		}
	}
}
