package roomview

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

// State holds everything from which Describe builds a Picture.
type State struct {
	M          *meeting.Meeting
	Choice     Choice
	Visibility CountVisibility
	Now        time.Time  // by the meeting's clock
	Theme      theme.Name // the colours of the slide; empty for those of the terminal
	Rehearsal  bool       // nothing is being recorded, and the footer says so
	Pages      *PageCache // may be nil
}

// A pictureBuilder builds the Picture for each type of scene.
type pictureBuilder struct {
	widget.Frame
	State
}

// Describe returns the Picture that the audience sees in state s, in language
// l. It reads only the public view of the meeting.
func Describe(l lang.Lang, s State) Picture {
	s.M = s.M.Public()
	n, scene := pictureBuilder{widget.Frame{Lang: l}.ForMeeting(s.M), s}, s.Choice.VisibleScene(s.M)
	if n.Choice.isOutdated(s.M) {
		n.Choice.Page = 0
	}
	if scene.IsChosenText() && scene.Kind != Directions && n.textPages(scene) == nil {
		scene = AutoScene(s.M)
	}
	p := n.withCorrectionNote(n.scenePicture(scene), n.M.Round(scene.ID)).withCrowdAsList()
	p.Heading, p.Sentence, p.Details = preventBadBreaks(p.Heading), preventBadBreaks(p.Sentence), nonBlank(p.Details...)
	for i, line := range p.Details {
		p.Details[i] = preventBadBreaks(line)
	}
	if r := n.M.Round(scene.ID); r != nil && r.Title != "" {
		p.subject = r.Subject
		if p.State == "winner" {
			p.allWinners = DeclaredWinners(r)
		}
	}
	p.Colours = s.Theme
	p.Footer.Time = n.FormatTime(s.Now)
	if !p.IsBackdrop {
		p.Footer.Meeting = cmp.Or(strings.Join(nonBlank(n.superior(), s.M.Info.Organisation()), " · "), s.M.Info.Title)
	}
	switch {
	case s.Rehearsal:
		p.Footer.Notice, p.Footer.ShortNotice = n.T(text.Rehearsal), n.T(text.RehearsalShort)
	case s.M.Info.Notice != "":
		p.Footer.Notice, p.Footer.ShortNotice = n.T(text.Illustration), n.T(text.IllustrationShort)
	}
	return p
}

func (n pictureBuilder) scenePicture(s Scene) Picture {
	switch s.Kind {
	case Item:
		return n.itemPicture(n.M.RunningItem())
	case Rules:
		return n.rulesPicture(s)
	case RollCall:
		return n.rollCallPicture()
	case Speaker:
		return n.speakerPicture(n.M.Speaking())
	case Guest:
		return n.welcomePicture(FindGuest(n.M, s.ID))
	case Candidates:
		return n.nominationsPicture(n.M.Title(s.ID))
	case Count:
		r := n.M.Round(s.ID)
		return n.withInterestedMembers(n.openVotePicture(n.M.Pile(r)), r.Interested)
	case Result:
		if s != n.Choice.Scene {
			return n.resultPicture(n.M.Round(s.ID), 0)
		}
		return n.resultPicture(n.M.Round(s.ID), n.Choice.WinnersRead)
	case ResultTable:
		return n.slideForCountStageOrResult(n.M.Round(s.ID), n.Choice.Stage)
	case Decision:
		return n.decisionPicture(n.M.Decision(s.ID))
	case Pledge:
		return n.pledgePicture()
	case Scores:
		return n.scoresPicture()
	case Actions:
		return n.carriedActionsPicture()
	case Passage, Section, Reading, Directions:
		return n.textPicture(s)
	case Message:
		return Picture{State: "message", Sentence: n.Choice.Text}
	case Break:
		return n.breakPicture()
	}
	return n.titleSlidePicture()
}

// withCorrectionNote adds a line to p if the count of the vote r, which may be
// nil, is being or has been corrected.
func (n pictureBuilder) withCorrectionNote(p Picture, r *meeting.Round) Picture {
	switch {
	case r == nil:
	case r.Reopened != nil:
		p.Details = append(p.Details, n.T(text.RoomCorrecting))
	case WasCorrected(n.M, r):
		p.Details = append(p.Details, n.T(text.RoomCorrected))
	}
	return p
}

// withInterestedMembers adds a line to p that names the members who take no
// part because they have declared an interest.
func (n pictureBuilder) withInterestedMembers(p Picture, interested []meeting.ID) Picture {
	var names []string
	for _, id := range interested {
		names = append(names, withNoBreakSpaces(n.M.Unit(id).Name))
	}
	if names != nil {
		p.Details = append(p.Details, n.T(text.InterestOf, strings.Join(names, ", ")))
	}
	return p
}

// itemPicture returns the slide for the running agenda item. If the item is about to
// adopt the agenda or elect the tellers, the slide lists them.
func (n pictureBuilder) itemPicture(it *meeting.Item) Picture {
	p := Picture{State: "item", Heading: n.itemHeading(it), Sentence: it.Name}
	switch {
	case n.M.InClosedSession():
		p.Details = []string{text.Capitalise(n.T(text.ClosedSessionName))}
		return p
	case n.M.ItemHas(it, meeting.Tellers) && len(n.tellers()) > 0:
		p = Picture{State: p.State, Heading: it.Name, Rows: n.tellerRows()}
	case meeting.MatterOf(n.M.Proposed(it)) == meeting.OwnAgenda:
		p = n.agendaPicture(p.State)
	case it.Who != "": // without its label, the lead could be read as the end of the item's name
		p.Details = []string{n.T(text.RoomLead, n.M.LeadOf(it))}
	}
	return n.withInterestedMembers(p, n.M.Interested())
}

// agendaPicture returns the slide with the whole agenda.
func (n pictureBuilder) agendaPicture(state string) Picture {
	return Picture{
		State: state, Overline: text.Capitalise(text.FormatLongDate(n.Lang, n.Locale, n.M.Info.Start)),
		Heading: n.T(text.RoomAgenda), Rows: n.agendaRows(),
	}
}

// agendaRows returns a row for each main item of the agenda that is not left out.
func (n pictureBuilder) agendaRows() (rows []Row) {
	for _, it := range n.M.Items {
		if it.Level <= 1 && !it.Skipped && !it.Untitled && !n.M.IsOmittedFromMinutes(it) {
			row := Row{Mark: it.ShownNumber(), Name: preventBadBreaks(it.Name)}
			if it.State() == meeting.ItemRunning {
				row.Tone = Honour
			}
			rows = append(rows, row)
		}
	}
	return rows
}

// rollCallPicture returns the slide that says how many members are present. It
// names the missing members if there are few. It mentions a lack of quorum only
// when the chair needs to know: after all members have been called or the roll
// call has ended.
func (n pictureBuilder) rollCallPicture() Picture {
	q, it := n.M.Quorum(), n.M.RunningItem()
	isCounted := n.M.HeadCount().ReplacesRollCall() || n.M.HasPartialMemberList()
	if !q.IsSimpleCountOfMembers() || isCounted || n.M.IsWeighted() {
		return n.headCountPicture(q)
	}
	expected := len(n.M.ExpectedMembers())
	calling := expected > 0 && (it == nil || it.Part == meeting.RollCall)
	p := Picture{State: "roll", Heading: n.T(text.RoomRoll), Names: []string{n.T(text.RoomHere, q.Present, q.Members)}}
	switch {
	case n.Form.Concludes():
	case q.Met:
		p.Tone, p.Details = Good, []string{n.T(text.RoomQuorum)}
	case !calling:
		p.Details = []string{n.T(text.RoomNoQuorum, q.Needed-q.Present)}
	}
	const maxNamed = 6
	missing := q.Members - q.Present
	manyUncalled := 2*expected > q.Present
	if missing == 0 || missing > maxNamed || manyUncalled {
		return p
	}
	var names []string
	for _, u := range n.M.Units {
		if u.Status != meeting.Present && u.Resigned == nil && n.M.HasVote(u) {
			names = append(names, withNoBreakSpaces(u.Name))
		}
	}
	p.Details = append(p.Details, n.T(text.RoomMissing, strings.Join(names, ", ")))
	return p
}

// headCountPicture returns the slide for the attendance of a meeting with a head
// count, proxies in its quorum or weighted votes. It shows no figure that is unknown.
func (n pictureBuilder) headCountPicture(q meeting.Quorum) Picture {
	p := Picture{State: "roll", Heading: n.T(text.RoomRoll), Names: []string{n.T(text.DescribeTurnout(n.M.Turnout()))}}
	if n.M.IsWeighted() && q.Votes.All > 0 && !q.Unknown.Any() {
		deciding, other := text.DescribeMembersAndVotesAttending(n, n.M.Weighting, q)
		p.Names, p.Details = []string{deciding}, []string{other}
	}
	met := text.RoomQuorum
	if q.InVotes && q.Votes.All > 0 { // billions of shares do not fit in large letters
		_, share := q.Shares()
		p.Names, p.Details = []string{share.Format(n.Speaks())}, append(p.Names, p.Details...)
		met = text.RoomEnoughVotes
	}
	if q.Met && !n.Form.Concludes() {
		p.Tone, p.Details = Good, append(p.Details, n.T(met))
	}
	return p
}

func (n pictureBuilder) decisionPicture(d *meeting.Decision) Picture {
	if r := n.M.Round(d.Round); r != nil && r.State == meeting.Declared {
		return n.resultPicture(r, 0)
	}
	h := n.M.Heads
	if !d.Heads || h == nil {
		return Picture{
			State: "decision", Heading: n.T(text.RoomDecision, n.M.PrintedNumber(d)),
			Sentence: text.WithoutMarkup(d.Text),
		}
	}
	return n.headsPicture(h)
}

// scoresPicture returns the slide that lists the members with their points,
// highest first. A shared rank is marked as tied.
func (n pictureBuilder) scoresPicture() Picture {
	p := Picture{State: "scores", Heading: n.T(text.RoomScores)}
	for _, r := range n.M.Ranking() {
		row := Row{Mark: strconv.Itoa(r.Rank), Name: r.Unit.Name, Value: text.FormatPoints(n.Lang, r.Total)}
		if r.Tied {
			row.Mark = n.T(text.RankTied, r.Rank)
		}
		p.Rows = append(p.Rows, row)
	}
	return p
}

// carriedActionsPicture returns the slide that lists the actions carried over
// from earlier meetings, with their owners and due dates.
func (n pictureBuilder) carriedActionsPicture() Picture {
	p := Picture{State: "tasks", Heading: n.T(text.RoomActions)}
	for i, d := range n.M.Carried() {
		row := Row{
			Mark: strconv.Itoa(i + 1),
			Name: preventBadBreaks(text.PlainTextOnOneLine(d.Text)),
			Note: strings.Join(nonBlank(d.Owner, text.FormatISODate(n.Locale, d.Due)), ", "),
		}
		if d.Done {
			row.Mark, row.Tone = "✓", Good
		}
		p.Rows = append(p.Rows, row)
	}
	return p
}

// breakPicture returns the slide that says when the break ends. After that
// time, the slide asks the audience to return.
func (n pictureBuilder) breakPicture() Picture {
	label, left := cmp.Or(n.Choice.Text, n.T(text.RoomBreak)), n.Choice.Until.Sub(n.Now)
	switch {
	case n.Choice.Until.IsZero():
		return Picture{State: "break", Sentence: label}
	case left <= 0:
		return Picture{State: "break", Names: []string{n.T(text.RoomBack)}}
	}
	return Picture{
		State:   "break",
		Heading: label,
		Names:   []string{n.T(text.RoomBackAt, n.WithRealTimes().FormatTime(n.Choice.Until))},
		Clock:   n.T(text.RoomMinutesLeft, int((left+time.Minute-1)/time.Minute)),
	}
}

// itemHeading returns the line above the name of an agenda item: its number and,
// for a sub-item, the name of the item above it.
func (n pictureBuilder) itemHeading(it *meeting.Item) string {
	heading := text.ItemPositionLabel(n, text.RoomItem, n.M, it)
	if parent := n.M.Parent(it); parent != nil {
		return strings.Join(nonBlank(heading, parent.Name), " · ")
	}
	return heading
}
