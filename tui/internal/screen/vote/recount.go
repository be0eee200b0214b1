package vote

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// recountBegin starts the second, independent count.
func (v *Screen) recountBegin(c *ui.Context, r *meeting.Round) ui.Action {
	half := func() error { return v.CheckNoPartialPaper(c, r) }
	may := c.CheckFunc(meeting.RecountBegun{Round: r.ID, Teller: "?"})
	return ui.DialogAction([]string{"ctrl+k"}, text.RecountBegin, ui.FirstReason(may, half), func() dialog.Dialog {
		teller := ""
		if t := c.Meeting.With(meeting.HeadTeller, meeting.Teller); len(t) > 0 {
			teller = t[len(t)-1].Person.Called()
		}
		loose := c.T(text.PapersLoose)
		who := people.OfficerField(c, people.NameField(c, dialog.Field{Label: text.RecountTeller, Value: teller}))
		who.Doubt = func(called string) error {
			if slices.ContainsFunc(r.Candidates, func(x meeting.Candidate) bool { return name.Equal(x.Name, called) }) {
				return &meeting.Refusal{Why: text.ErrStands, Details: []any{called}}
			}
			return nil
		}
		fields := []dialog.Field{
			who,
			{
				Label:   text.PapersBear,
				Value:   loose,
				Choices: []string{loose, c.T(text.PapersNumbered)},
				Hint:    c.T(text.PapersBearHint),
			},
		}
		return c.NewForm(c.T(text.RecountBegin), fields, func(val []string) (meeting.Body, error) {
			return meeting.RecountBegun{Round: r.ID, Teller: val[0], Loose: val[1] == loose}, nil
		})
	})
}

// recountActions enter the pile again, without going back or totals.
func (v *Screen) recountActions(c *ui.Context, r *meeting.Round) []ui.Action {
	p := v.inHand(c, r)
	end := c.RecordAction([]string{"ctrl+k"}, text.RecountEnd, meeting.RecountEnded{Round: r.ID})
	end.DisabledReason = ui.FirstReason(func() error { return v.CheckNoPartialPaper(c, r) }, end.DisabledReason)
	if n := len(r.Papers) - len(r.Second.Papers); n > 0 {
		do := end.Do
		end.Do = func() request.Request {
			return ui.OpenDialog{
				Dialog: dialog.NewConfirm(c.Clock, c.T(text.RecountEnd)+"?", []string{c.T(text.RecountShort, n)},
					c.T(text.RecountEnd), do()),
			}
		}
	}
	enter := v.seal(c, r, p)
	if recounted(r, p) {
		enter = end
		enter.Keys = []string{"enter"}
	}
	return append(v.paperKeys(c, r, p, enter), end, v.void(c, r))
}

// recounted reports whether the second count has as many papers as the first, and none is in hand.
func recounted(r *meeting.Round, p meeting.Paper) bool {
	return r.Recounting() && untouched(p) && len(r.Second.Papers) >= len(r.Papers)
}

// differActions settle the papers that the two counts read differently.
func (v *Screen) differActions(c *ui.Context, r *meeting.Round) []ui.Action {
	differ := r.Differences()
	moves := v.list.MoveActions(c, len(differ))
	d := differ[v.list.Index]
	settle := ui.DialogAction([]string{"enter"}, text.DifferSettleIt, nil, func() dialog.Dialog {
		return v.differPick(c, r, d)
	})
	return append([]ui.Action{settle, v.void(c, r)}, moves...)
}

func (v *Screen) differPick(c *ui.Context, r *meeting.Round, d meeting.Difference) dialog.Dialog {
	option := func(word lang.Text, read string, p *meeting.Paper) dialog.Option {
		b := meeting.DifferenceSettled{Round: r.ID, Paper: d.Number, Absent: p == nil}
		if p != nil {
			b.Marks, b.Spoiled = p.Marks, p.Spoiled
		}
		probe := b
		probe.Reason = "?"
		why := c.NewForm(c.T(text.DifferSettle, d.Number), []dialog.Field{{Label: text.Reason}},
			func(val []string) (meeting.Body, error) {
				b.Reason = val[0]
				return b, nil
			})
		return dialog.Option{Label: c.T(word, read), Why: c.RefusalText(probe), Out: ui.OpenDialog{Dialog: why}}
	}
	first, second := readings(c, r, d)
	options := []dialog.Option{option(text.DifferFirst, first, d.First), option(text.DifferSecond, second, d.Second)}
	return dialog.NewPick(c.T(text.DifferSettle, d.Number), options, nil)
}

// readings say what each count read on a paper, by the names' numbers on the ballot: "1 2 5" and "1 2 6". Names that it is not for are told
// only where the two counts do not read the same of all of them.
func readings(c *ui.Context, r *meeting.Round, d meeting.Difference) (first, second string) {
	brief := false
	if d.First != nil && d.Second != nil {
		one, alike := unvoted(d.First.Marks, -1)
		other, too := unvoted(d.Second.Marks, -1)
		brief = alike && too && one == other
	}
	say := func(p *meeting.Paper) string {
		if p == nil {
			return c.T(text.DifferNone)
		}
		if r.Rule.Strike { // as the tellers typed it
			return ui.JoinParts(cmp.Or(numbered(c.T(text.StrikeSign), p.Marks, tally.Disagree), c.T(text.StrikeNone)),
				p.Spoiled)
		}
		said := []string{numbered("", p.Marks, tally.Agree)}
		if !brief {
			said = append(said, numbered("– ", p.Marks, tally.Disagree), numbered("✱ ", p.Marks, tally.BothBoxes))
		}
		return ui.JoinParts(cmp.Or(ui.JoinParts(said...), c.T(text.DifferBlank)), p.Spoiled)
	}
	return say(d.First), say(d.Second)
}

// numbered are the numbers of the names with a mark, after its sign; empty where there are none.
func numbered(sign string, marks tally.Marks, m tally.Mark) string {
	var numbers []string
	for i, at := range marks {
		if at == m {
			numbers = append(numbers, strconv.Itoa(i+1))
		}
	}
	if numbers == nil {
		return ""
	}
	return sign + strings.Join(numbers, " ")
}

// DescribePaper describes the marks on the ballot paper p of r. p is nil if a
// count has no such ballot paper.
func DescribePaper(c *ui.Context, r *meeting.Round, p *meeting.Paper) string {
	if p == nil {
		return c.T(text.DifferNone)
	}
	var names []string
	for i, m := range p.Marks {
		switch m {
		case tally.Agree:
			names = append(names, "✓ "+r.Candidates[i].Name)
		case tally.Disagree:
			names = append(names, "– "+r.Candidates[i].Name)
		case tally.BothBoxes:
			names = append(names, "✱ "+r.Candidates[i].Name)
		}
	}
	if p.Spoiled != "" {
		names = append(names, "("+p.Spoiled+")")
	}
	if len(names) == 0 {
		return c.T(text.DifferBlank)
	}
	return strings.Join(names, ", ")
}

// differPage lists the papers that the two counts have read differently.
func (v *Screen) differPage(c *ui.Context, r *meeting.Round) widget.Page {
	var rows []widget.Row
	differences := r.Differences()
	for _, d := range differences {
		first, second := readings(c, r, d)
		rows = append(rows, widget.Row{Cells: []string{strconv.Itoa(d.Number), first, second}})
	}
	columns := []widget.Column{
		{Width: 3, AlignRight: true},
		{Header: text.Capitalise(c.T(text.DifferFirst, ""))},
		{Header: c.T(text.DifferSecond, "")},
	}
	d := differences[v.list.Index]
	both := widget.NewPassage(widget.Plain.Span(c.T(text.DifferFirst, DescribePaper(c, r, d.First))),
		widget.Plain.Span(c.T(text.DifferSecond, DescribePaper(c, r, d.Second))))
	return widget.Page{
		Intro: []widget.Passage{subjectPassage(c, r), widget.NewPassage(widget.Warning.Span(c.T(text.DifferHead)))},
		List:  widget.NewTable(columns, rows, v.list.Index), Detail: []widget.Passage{both}, DetailHeight: 4,
	}
}
