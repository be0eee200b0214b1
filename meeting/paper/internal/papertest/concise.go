package papertest

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/votes"
	"thuky/meeting/seeded"
)

// UseStyle switches the minutes to the given style.
func (h *Meeting) UseStyle(style meeting.MinutesStyle) *Meeting {
	h.T.Helper()
	return h.Now(meeting.MinutesStyleSet{Style: style})
}

// Concise switches to concise minutes.
func (h *Meeting) Concise() *Meeting { return h.UseStyle(meeting.ConciseMinutes) }

// checkConciseMinutes checks the concise minutes of any test meeting against its
// full record. They must keep every vote, action, item heading and typed text,
// and the figures of every motion. They must print no empty label or column,
// and no passage outside the closed list.
// Unless sweeps are exhaustive, it checks only the tests that have a golden file.
func (h *Meeting) checkConciseMinutes() {
	if _, has := testsWithGolden.Load(h.T); !has && !seeded.Exhaustive() {
		return
	}

	full, concise := minutes.Sections(h.M, meeting.FullRecord), minutes.Sections(h.M, meeting.ConciseMinutes)
	h.checkMotionFigures(concise)

	isVoteOrAction := map[meeting.EntryKey]bool{}
	writer := votes.NewWriter(prose.NewWriter(h.M), votes.Options{Concise: true})
	for _, r := range h.M.Rounds {
		// Votes that share a table are printed in the entry of the first.
		shared := writer.AwardVotesReportedInSameTable(r)
		isVoteOrAction[meeting.VoteKey(r.ID)] = len(shared) == 0 || shared[0] == r
	}
	for _, a := range h.M.Actions {
		isVoteOrAction[meeting.ActionKey(a.ID)] = true
	}

	for _, s := range full {
		for _, e := range s.Entries {
			isItemHeading := e.Kind == minutes.HeadingEntry && s.Item != nil
			mustStay := isVoteOrAction[e.Key] || isItemHeading || e.Kind == minutes.TextEntry
			_, kept := minutes.FindEntry(concise, e.Key)
			isLost := e.Printed != nil && (kept == nil || kept.Printed == nil)
			if mustStay && isLost {
				h.T.Errorf("the concise minutes lack %s", e.Key)
			}
		}
	}

	var generated []document.Block
	for _, s := range concise {
		for _, e := range s.Entries {
			if e.Kind != minutes.TextEntry && len(e.Lines) == 0 {
				generated = append(generated, e.Printed...)
				if len(e.Printed) > 0 && passageOf(e.Key) == prose.Detail {
					h.T.Errorf("the concise minutes generate %s, which is not in the closed list", e.Key)
				}
				if len(e.Printed) > 0 && !isDeclared(e.Key) {
					h.T.Errorf("entrykey.All lacks %s", e.Key)
				}
			}
		}
	}

	for _, b := range generated {
		if t, ok := b.(document.Table); ok && t.Tall == 0 &&
			len(prose.WithoutEmptyColumns(t).Columns) < len(t.Columns) {
			h.T.Errorf("the concise minutes have an empty column in %v", t)
		}
		for _, flaw := range []string{"%!", "{", ": .", ": ;", "()", " ,", " ."} {
			if text := document.RunsText(document.RunsOf(b)); strings.Contains(text, flaw) {
				h.T.Errorf("the concise minutes have %q in %q", flaw, text)
			}
		}
	}
}

// checkMotionFigures checks that the passage about each counted motion has the
// numbers who were for it, were against it, abstained and did not vote.
func (h *Meeting) checkMotionFigures(concise []paper.Section) {
	for _, r := range h.M.Rounds {
		_, e := minutes.FindEntry(concise, meeting.VoteKey(cmp.Or(r.Amends, r.ID)))
		countsPeople := r.IsMotion() && r.State == meeting.Declared && !r.Uncounted() && !r.Rule.Weighted
		if e == nil || !countsPeople || r.IsMotionOnCombinedPaper() {
			continue
		}
		text, n := strings.Join(e.GeneratedLines, " "), r.Verdict.Names[0]
		printed := strings.FieldsFunc(text, func(c rune) bool { return !unicode.IsDigit(c) })
		for _, figure := range []int{n.Agree, n.Disagree, n.None, n.NotVoting} {
			isFigure := func(digits string) bool { return strings.TrimLeft(digits, "0") == strconv.Itoa(figure) }
			if figure > 0 && !slices.ContainsFunc(printed, isFigure) {
				h.T.Errorf("the concise minutes lack the figure %d in %q", figure, text)
			}
		}
	}
}
