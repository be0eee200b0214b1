package screen

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Nominations are the names put forward for each title.
type Nominations struct {
	part   sections
	titles int // when they were looked at last
	on     anchor
	names  cursor
}

var _ Seeker = (*Nominations)(nil)

// Refresh keeps the title that is shown, or shows the one just added, and the cursor on its name.
func (n *Nominations) Refresh(c *Context) {
	rows := len(c.M.Titles)
	if n.titles > 0 && rows == n.titles+1 && c.justHere() {
		n.part.at = rows - 1
	}
	n.titles = rows
	n.on.hold(&n.part.at, rows, func(i int) meeting.ID { return c.M.Titles[i].ID })
	if t := n.title(c); t != nil {
		n.names.grow(c, len(t.Nominees), func(i int) meeting.ID { return t.Nominees[i].ID })
	}
}

func (n *Nominations) title(c *Context) *meeting.Title { return n.Shown(c.M) }

// Shown is the title whose list is on the screen; nil where there is none.
func (n *Nominations) Shown(m *meeting.Meeting) *meeting.Title {
	if n.part.at >= len(m.Titles) {
		return nil
	}
	return m.Titles[n.part.at]
}

// Show puts the list of a title on the screen.
func (n *Nominations) Show(m *meeting.Meeting, id meeting.ID) {
	n.part.at = max(0, slices.IndexFunc(m.Titles, func(t *meeting.Title) bool { return t.ID == id }))
}

func titleNames(m *meeting.Meeting) []lang.Text {
	names := make([]lang.Text, len(m.Titles))
	for i, t := range m.Titles {
		names[i] = lang.Same(t.Name)
	}
	return names
}

// Actions are the keys for the title shown.
func (n *Nominations) Actions(c *Context) []Action {
	newTitle := open(
		[]string{"ctrl+o"}, text.TitleAdd,
		c.May(meeting.TitleAdded{NewTitle: meeting.NewTitle{ID: "probe", Name: "?", Rule: meeting.MotionRule()}}),
		func() dialog.Dialog { return titleForm(c, nil) },
	)
	t := n.title(c)
	if t == nil {
		newTitle.Keys = []string{"+", "ctrl+o"}
		return []Action{newTitle}
	}
	probe := meeting.Nominated{Title: t.ID, NewNominee: meeting.NewNominee{ID: "probe", Name: "?"}}
	moves := append(n.names.moves(c, len(t.Nominees)), n.part.moves(titleNames(c.M))...)
	lock := c.record([]string{"space"}, text.NominationsClose, meeting.NominationsClosed{Title: t.ID})
	if t.Closed {
		lock = c.record([]string{"space"}, text.NominationsReopen, meeting.NominationsReopened{Title: t.ID})
	}
	actions := []Action{
		open([]string{"+"}, text.Nominate, c.May(probe), func() dialog.Dialog { return n.pick(c, t) }), lock,
	}
	if len(t.Nominees) > 0 {
		selected := t.Nominees[n.names.at]
		removed := meeting.NomineeRemoved{Title: t.ID, Nominee: selected.ID}
		actions = append(actions, n.rulings(c, t, selected)...)
		actions = append(actions,
			c.record([]string{"delete"}, c.Filled(text.NomineeRemove, c.M.NomineeName(selected)), removed))
	}
	titles := []Action{newTitle, n.edits(c, t)}
	if c.M.Phase() == meeting.Planned { // what is voted on comes before who stands
		actions = append(titles, append(actions, n.many(c, t)...)...)
	} else {
		actions = slices.Concat(actions, n.many(c, t), titles)
	}
	actions = append(actions, n.profiles(c, t), n.keepProfile(c, t), c.removeTitleAction(t))
	paper := []Action{
		c.askAlone(t, text.NobodySet, nobodyField), c.askAlone(t, text.MarkingSet, markingField),
		c.askAlone(t, text.MethodSet, methodField),
	}
	return slices.Concat(actions, c.sheetChoice(), paper, moves)
}

// removeTitleAction returns the command that removes an election or award with
// its nominations. It has no key, and asks first.
func (c *Context) removeTitleAction(t *meeting.Title) Action {
	removed := meeting.TitleRemoved{Title: t.ID}
	var losses []string
	if len(t.Nominees) > 0 {
		losses = []string{c.T(text.TitleRemoveLoss, len(t.Nominees))}
	}
	return open(nil, text.TitleRemove, c.May(removed), func() dialog.Dialog {
		return dialog.NewConfirm(c.Clock, c.T(text.TitleRemoveAsk, t.Name), losses, c.T(text.RemoveYes),
			Record{Body: removed})
	})
}

// profiles offers the rules that are ready to take over, and says what has changed by the one that was taken.
func (n *Nominations) profiles(c *Context, t *meeting.Title) Action {
	changed := t.NewTitle
	changed.Name += "."
	return open([]string{"ctrl+r"}, text.ProfilePick, c.May(meeting.TitleChanged{NewTitle: changed}),
		func() dialog.Dialog {
			var opts []dialog.Option
			for _, p := range c.M.Offered(c.Profiles()) {
				taken := p.On(t.NewTitle)
				body := meeting.TitleChanged{NewTitle: taken}
				told := Open{
					dialog.NewMessage(c.T(text.ProfileTaken, p.Name),
						t.Name+"\n\n"+strings.Join(titleChanges(c, t.NewTitle, taken), "\n")),
				}
				opts = append(opts, dialog.Option{
					Label:  p.Name,
					Detail: ruleShare(c.Frame, p),
					Note:   ruleNote(c.Frame, p),
					Why:    c.why(body),
					Out:    Record{Body: body, Then: told},
				})
			}
			return dialog.NewPick(c.T(text.ProfilePick), opts, nil)
		})
}

// keepProfile keeps the title's rule for other titles and meetings.
func (n *Nominations) keepProfile(c *Context, t *meeting.Title) Action {
	return open([]string{"ctrl+k"}, text.ProfileKeep, nil, func() dialog.Dialog {
		fields := []dialog.Field{{Label: text.ProfileName, Value: c.M.Info.Cluster}}
		return dialog.NewForm(c.T(text.ProfileKeep), fields, c.explain, func(v []string) (tea.Msg, error) {
			if v[0] == "" {
				return nil, &meeting.Refusal{Why: meeting.ErrEmpty}
			}
			rule := t.Rule
			rule.Quota, rule.Marks = 0, 0 // each title's own
			return KeepProfile{meeting.Profile{Name: v[0], Rule: rule, Ceiling: t.Ceiling}}, nil
		})
	})
}

// rulings are what can be said of the nominee under the cursor.
func (n *Nominations) rulings(c *Context, t *meeting.Title, nom *meeting.Nominee) []Action {
	ruling := func(keys []string, name lang.Text, st meeting.Standing) Action {
		why := c.May(meeting.NomineeRuled{Title: t.ID, Nominee: nom.ID, Standing: st, Reason: nom.Reason + "?"})
		if nom.Standing == st {
			why = Because(&meeting.Refusal{Why: meeting.ErrStatusTwice, Details: []any{c.M.NomineeName(nom)}})
		}
		return open(keys, name, why, func() dialog.Dialog {
			return c.form(c.T(name)+": "+c.M.NomineeName(nom), []dialog.Field{{Label: text.Reason}},
				func(v []string) (meeting.Body, error) {
					if st == meeting.Ineligible && !isReason(v[0]) {
						return nil, &meeting.Refusal{Why: meeting.ErrReason}
					}
					return meeting.NomineeRuled{Title: t.ID, Nominee: nom.ID, Standing: st, Reason: v[0]}, nil
				})
		})
	}
	if slices.ContainsFunc(c.M.Winners(t), func(w meeting.Candidate) bool { return w.ID == nom.ID }) && t.Office != meeting.Award {
		return []Action{c.decline([]string{"-"}, text.DeclineShort, t, c.M.NomineeName(nom))}
	}
	if nom.Standing != meeting.Eligible {
		return []Action{
			c.record([]string{"enter"}, text.NomineeRestore,
				meeting.NomineeRuled{Title: t.ID, Nominee: nom.ID, Standing: meeting.Eligible}),
		}
	}
	return []Action{
		ruling([]string{"-"}, text.NomineeWithdraw, meeting.Withdrawn),
		ruling([]string{"enter"}, text.NomineeBar, meeting.Ineligible),
	}
}

// pick offers the units not yet nominated; a person's name can be typed.
func (n *Nominations) pick(c *Context, t *meeting.Title, then ...tea.Msg) dialog.Dialog {
	var opts []dialog.Option
	scored := ranks(c.M)
	for _, u := range c.M.Units {
		nom := meeting.NewNominee{ID: c.NewID(), Unit: u.ID}
		opts = append(opts, dialog.Option{
			Label: u.Name, Detail: parts(c.namesake(u), c.knownOf(t, scored, u.ID)),
			Why: c.why(meeting.Nominated{Title: t.ID, NewNominee: nom}),
			Out: Build(func() dialog.Dialog { return n.byForm(c, t, nom, u.Name, then...) }),
		})
	}
	title := c.T(text.Nominate) + ": " + t.Name
	if n := len(t.Nominees); n > 0 {
		title += " · " + c.T(text.NominatedSoFar, n, c.M.NomineeName(t.Nominees[n-1]))
	}
	return dialog.NewPick(title, opts, func(typed string) tea.Msg {
		return Open{n.byForm(c, t, meeting.NewNominee{ID: c.NewID(), Name: typed}, typed, then...)}
	}).OfMembers().FromPossible()
}

func (n *Nominations) byForm(
	c *Context, t *meeting.Title, nom meeting.NewNominee, label string, then ...tea.Msg,
) dialog.Dialog {
	held := c.holders(t, meeting.Candidate{Name: label, Unit: nom.Unit})
	fields := []dialog.Field{
		c.member(dialog.Field{Label: text.NominatedBy, Hint: cmp.Or(held, c.T(text.NominatedByHint))}),
	}
	return c.form(c.T(text.Nominate)+": "+label, fields, func(v []string) (meeting.Body, error) {
		nom.By = v[0]
		return meeting.Nominated{Title: t.ID, NewNominee: nom}, nil
	}, then...)
}

// Page says who stands for the title that is shown.
func (n *Nominations) Page(c *Context) widget.Page {
	t := n.title(c)
	if t == nil {
		return c.empty(widget.Page{}, text.TitlesNone)
	}
	var counts []int
	for _, x := range c.M.Titles {
		counts = append(counts, len(c.M.Candidates(x)))
	}
	p, standing := n.part.page(c, titleNames(c.M), counts...), counts[n.part.at]
	p.Answer = widget.Answer{Says: c.T(text.Standing, standing), Outcome: widget.Plain.Say(c.T(text.ListOpen))}
	if t.Rule.Quota > 0 {
		p.Answer.Says = c.T(text.StandingFor, standing, t.Rule.Quota)
	}
	// While names are taken the chair's words come before the rule.
	rule, cue := widget.Told(widget.Faint.Say(text.Capital(text.RuleLine(c, t.Rule)))), widget.Passage{}
	switch {
	case c.M.LastRound(t) != nil && t.Closed:
		p.Answer.Outcome.Text = c.T(text.ListFrozen)
	case t.Closed:
		p.Answer.Outcome = widget.Good.Say(c.T(text.ListClosed))
	case c.M.Phase() == meeting.Running && standing > 0:
		cue = c.cue(c.Own(text.CueList, standing))
	case c.M.Phase() == meeting.Running && t.From == "":
		cue = c.cue(paper.Cue(c.M,
			meeting.Due{Item: &meeting.Item{NewItem: meeting.NewItem{Part: meeting.Nomination}}}))
	}
	rule.Aside = cue.Aloud != "" && len(t.Nominees)+9 > c.H
	p.Detail = []widget.Passage{cue, rule}
	switch source := c.M.Title(t.From); {
	case source != nil && len(t.Nominees) == 0:
		return c.empty(p, text.NomineesWait, source.Name)
	case len(t.Nominees) == 0:
		return c.empty(p, text.NomineesNone)
	case source != nil:
		p.Head = []widget.Passage{widget.Told(widget.Faint.Say(c.T(text.DrawnFrom, source.Name)))}
	}
	nominee := t.Nominees[n.names.at]
	p.List, p.Name = n.table(c, t), c.M.NomineeName(nominee)
	p.Detail = append([]widget.Passage{widget.Told(widget.Plain.Say(c.remark(t, nominee)))}, p.Detail...)
	return p
}

func (n *Nominations) table(c *Context, t *meeting.Title) widget.Table {
	scored, standings := ranks(c.M), 0
	var rows []widget.Row
	for i, x := range t.Nominees {
		standing, score := c.Cell(widget.Good, "✓ "+c.T(text.Standings[x.Standing])), ""
		if x.Standing != meeting.Eligible {
			standing = "✗ " + c.T(text.Standings[x.Standing])
		} else if c.M.HasDeclined(t, x.ID) {
			standing = "✗ " + c.T(text.Outcomes[meeting.Declined])
		}
		if r, ok := scored[x.Unit]; ok {
			score = c.T(text.ScoreAndRank, text.Points(c.Lang, r.Total), c.rankWords(r))
		}
		standings = max(standings, widget.Width(standing))
		rows = append(rows, widget.Row{
			Cells: []string{strconv.Itoa(i + 1), c.M.NomineeName(x), standing, score},
			Dim:   x.Standing != meeting.Eligible,
		})
	}
	columns := []widget.Column{ordinal(len(rows)), {}, {Width: standings}}
	if len(scored) > 0 {
		columns = append(columns, widget.Column{Width: 20, Right: true, Spare: true})
	}
	return widget.Listed(columns, rows, n.names.at)
}

// remark is who has put a name forward, and why it does not stand.
func (c *Context) remark(t *meeting.Title, x *meeting.Nominee) string {
	by, reason := "", x.Reason
	if x.By != "" {
		by = c.T(text.NominatedBy) + ": " + x.By
	}
	if struck := c.M.StruckFrom(t.ID, x.Unit); struck != nil && reason == "" {
		reason = text.Capital(c.T(text.StruckOut, struck.Reason))
	}
	return parts(c.holders(t, meeting.Candidate{Name: c.M.NomineeName(x), Unit: x.Unit}), by, c.private(reason))
}
