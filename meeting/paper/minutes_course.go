package paper

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// course is each item as it went, in the order in which they were begun, with the number that it has on the agenda or with none.
func (w *writer) course() {
	unnumbered := w.gapped()
	number := func(it *meeting.Item) {
		called := it.Name
		if !unnumbered {
			called = it.Number + ". " + called
		}
		if w.passedBy(it) { // a heading with nothing under it looks unfinished
			w.say("%s", sentence(called))
		} else {
			w.heading(2, called)
		}
	}
	var pending []string
	reached := 0 // in the adopted order
	for _, it := range inOrder(w.m.Items) {
		if w.toldApart(it) {
			continue
		}
		switch it.State() {
		case meeting.ItemPending:
			if !w.toldElsewhere(it.Part) {
				pending = append(pending, it.Name)
			}
		case meeting.ItemSkippedOver:
			number(it)
			w.say("%s", w.skipped(it))
		default:
			if w.leftOut(it) {
				continue
			}
			number(it)
			if w.vietnamese() && !w.short() && !w.aloud && !w.passedBy(it) {
				w.aside(w.spans(it))
			}
			w.reordered(it, reached)
			reached = max(reached, adoptedAs(it))
			w.during(it.ID)
		}
	}
	if start := len(w.body); w.m.Phase() != meeting.Planned {
		if w.during(""); len(w.body) > start {
			w.body = slices.Insert(w.body, start, Block(Heading{Level: 2, Text: w.phrase("minutes.other")}))
		}
	}
	if len(pending) > 0 && w.m.Phase() == meeting.Ended {
		w.tell("minutes.left", "nội dung", list(pending))
	}
	for _, it := range w.m.Items {
		if len(it.Spans) == 0 {
			w.unput(it)
		}
	}
	w.unfilled("")
}

// gapped reports whether the agenda's numbers would leave a hole in a Vietnamese paper, which reads as if a part were lost. It then has
// none. The full minutes of a conference of units keep them, and so do those of items taken out of order, which is told by number.
func (w *writer) gapped() bool {
	if !w.vietnamese() || !w.words.Persons && !w.aloud || !slices.Equal(inOrder(w.m.Items), w.m.Items) {
		return false
	}
	untold := func(it *meeting.Item) bool {
		return w.toldApart(it) || it.State() == meeting.ItemPending || w.leftOut(it)
	}
	first := slices.IndexFunc(w.m.Items, untold)
	return first >= 0 && slices.ContainsFunc(w.m.Items[first:], func(it *meeting.Item) bool { return !untold(it) })
}

// reordered says what the chair changed in the adopted order: an item that was added, or taken before others. Those of which that has been
// said, up to the place that was reached, are not named again.
func (w *writer) reordered(it *meeting.Item, reached int) {
	if it.Inserted {
		w.aside(w.in(lang.Text{"Nội dung được bổ sung tại Hội nghị.", "Added to the agenda at the meeting."}))
		return
	}
	var later []string
	for _, x := range w.m.Items {
		passed := adoptedAs(x) > reached && adoptedAs(x) < adoptedAs(it)
		if passed && len(x.Spans) > 0 && x.Spans[0].From.After(it.Spans[0].From) && !w.leftOut(x) {
			later = append(later, x.Number)
		}
	}
	if len(later) > 0 {
		w.aside(w.in(lang.Text{"Được đưa lên trước nội dung %s.", "Taken before item %s."}, list(later)))
	}
}

// adoptedAs is the number of an item in the adopted order; 0 for one that was inserted.
func adoptedAs(it *meeting.Item) int {
	n, _ := strconv.Atoi(it.Number)
	return n
}

// passedBy reports whether an item is over, and nothing was entered in it.
func (w *writer) passedBy(it *meeting.Item) bool {
	return it.State() == meeting.ItemDone && w.idle(it)
}

// leftOut reports whether the minutes pass over an item. The name of a ceremony, a report or an address stays: it tells what
// happened, though nobody took a note. It is not read aloud.
func (w *writer) leftOut(it *meeting.Item) bool {
	if w.aloud && len(it.Spans) > 0 && it.State() != meeting.ItemSkippedOver {
		return w.idle(it)
	}
	return w.passedBy(it) && !slices.Contains([]meeting.Part{
		meeting.Opening, meeting.Report, meeting.Directing, meeting.Other,
	},
		it.Part)
}

// idle reports whether nothing is to be told of what happened in an item.
func (w *writer) idle(it *meeting.Item) bool {
	within := writerOf(w.m)
	within.aloud = w.aloud
	within.during(it.ID)
	return len(within.body) == 0
}

// toldApart reports whether short minutes tell of an item that was held among the conclusions.
func (w *writer) toldApart(it *meeting.Item) bool {
	return w.short() && len(it.Spans) > 0 && (it.Part == meeting.Directing || it.Part == meeting.Closing)
}

// toldElsewhere reports whether what an item is for happened all the same, though the item was never begun: it would be
// said to be left over beside what it was about.
func (w *writer) toldElsewhere(part meeting.Part) bool {
	switch part {
	case meeting.Directing:
		return w.short() && len(w.m.Decisions) > 0 || slices.ContainsFunc(w.m.Directives, func(d *meeting.Directive) bool { return d.Own() })
	case meeting.Pledging:
		return w.m.Signed() > 0
	case meeting.NewHeads:
		return w.m.Heads != nil
	}
	return slices.ContainsFunc(w.m.Decisions, func(d *meeting.Decision) bool { return w.m.Procedure(d) == part })
}

// inOrder sorts the items by when they began; one that never did stays behind the one before it on the agenda.
func inOrder(items []*meeting.Item) []*meeting.Item {
	begun := map[*meeting.Item]time.Time{}
	var last time.Time
	for _, it := range items {
		if len(it.Spans) > 0 {
			last = it.Spans[0].From
		}
		begun[it] = last
	}
	out := slices.Clone(items)
	slices.SortStableFunc(out, func(a, b *meeting.Item) int { return begun[a].Compare(begun[b]) })
	return out
}

func (w *writer) skipped(it *meeting.Item) string {
	if why := reason(it.Reason); why != "" {
		return w.phrase("minutes.skipped-why", "lý do", why)
	}
	return w.phrase("minutes.skipped")
}

// spans says when the item was under way, and who was in charge of it.
func (w *writer) spans(it *meeting.Item) string {
	var parts []string
	for _, s := range it.Spans {
		parts = append(parts, w.span(s))
	}
	s := upperFirst(strings.Join(parts, "; tiếp tục "))
	if who := clause(it.Who); who != "" {
		s += "; phụ trách: " + who
	}
	return sentence(s)
}

func (w *writer) span(s meeting.Span) string {
	from, to := w.clock(s.From), w.clock(s.To)
	switch {
	case s.To.IsZero():
		return w.in(lang.Same("từ %s"), from)
	case from == to:
		return w.in(lang.Same("lúc %s"), from)
	}
	return w.in(lang.Same("từ %s đến %s"), from, to)
}

// during is all that happened while that item ran, or while none did, in its order, then the pledge.
func (w *writer) during(item meeting.ID) {
	decided := w.decidedIn(item)
	all := append(w.saidIn(item), decided...)
	if it := w.m.Item(item); it != nil && clause(it.Note) != "" {
		at := it.Noted
		for _, h := range decided { // a note leads to what came of the item, and is often made after it
			if h.at.Before(at) {
				at = h.at
			}
		}
		all = slices.Insert(all, 0, happening{at, func() { w.note(it.Note) }})
	}
	slices.SortStableFunc(all, func(a, b happening) int { return a.at.Compare(b.at) })
	start := len(w.body)
	for _, h := range all {
		h.tell()
	}
	if item != "" {
		w.unfilled(item)
		w.unput(w.m.Item(item))
	}
	w.counting(item, w.body[start:])
	w.commitments(item)
	w.pledge(item)
}

// happening is something that is told in the order in which it happened.
type happening struct {
	at   time.Time
	tell func()
}

// saidIn are the speeches of an item.
func (w *writer) saidIn(item meeting.ID) []happening {
	var all []happening
	speeches := w.speeches(item)
	if w.aloud {
		return w.speakers(speeches)
	}
	for _, s := range speeches {
		all = append(all, happening{s.Spans[0].From, func() { w.speech(s, len(speeches) > 1) }})
	}
	return all
}

// decidedIn is what came of it: first what has no time, the roll call, what earlier meetings left to do, scores and nominations;
// then votes, decisions and directives.
func (w *writer) decidedIn(item meeting.ID) []happening {
	all := w.handoversIn(item)
	untimed := writerOf(w.m)
	untimed.rollCall(item)
	untimed.followedUp(item)
	if !w.aloud {
		untimed.ranked(item)
		untimed.nominations(item)
	}
	if len(untimed.body) > 0 {
		all = append(all, happening{tell: func() { w.add(untimed.body...) }})
	}
	all = slices.Concat(all, w.countedIn(item), w.interestsIn(item), w.listChanges(item))
	for _, r := range w.m.Rounds {
		if r.Amends == "" && w.m.VotedUnder(r) == item && !w.concluded(r) { // an amendment is told with its motion
			all = append(all, happening{r.Opened, func() { w.round(r) }})
		}
	}
	short := w.short()
	for _, d := range w.m.Decisions {
		if d.Round == "" && w.m.DecidedUnder(d) == item && (!short || w.approval(d)) {
			all = append(all, happening{d.At, func() { w.decided(d) }})
		}
	}
	if short {
		return all
	}
	for _, group := range w.directivesBy(func(d *meeting.Directive) bool { return w.directedUnder(d) == item }) {
		at := group[0].At
		if group[0].Item != item { // it was given elsewhere
			at = w.m.Head().At
		}
		all = append(all, happening{at, func() { w.directed(group) }})
	}
	return all
}

// directedUnder is the item under which a directive is told. In Vietnamese all stand with the address of whoever directs; an action
// that an English meeting or a congress agreed on stays where it was.
func (w *writer) directedUnder(d *meeting.Directive) meeting.ID {
	if w.vietnamese() && !w.ofCongress(d) {
		return w.m.Belongs(d.Item, meeting.Directing)
	}
	return d.Item
}

// ToldUnder is the item under which the minutes tell a decision, which need not be the one that it was recorded in.
func ToldUnder(m *meeting.Meeting, d *meeting.Decision) meeting.ID { return m.DecidedUnder(d) }

// speeches are those held while that item ran.
func (w *writer) speeches(item meeting.ID) []*meeting.Speech {
	var out []*meeting.Speech
	for _, s := range w.m.Speeches {
		if s.Item == item && len(s.Spans) > 0 && !s.Withdrawn && !unspoken(s) {
			out = append(out, s)
		}
	}
	return out
}

// passing is how soon what was begun and ended had no time to be held: it was a key too many.
const passing = time.Second

// unspoken reports whether a speech was over before anything could be said, and nothing was noted of it.
func unspoken(s *meeting.Speech) bool {
	return s.State() == meeting.SpeechOver && s.Elapsed(time.Time{}) < passing && clause(s.Note) == "" // every span has ended
}

// speech says who spoke, about what, and what was said; one of several is a line of a list. Whether the speaker kept to the
// time given is not for the minutes.
func (w *writer) speech(s *meeting.Speech, listed bool) {
	put := func(text string) {
		if text = name.Normalize(text); listed {
			w.add(Dash(text))
		} else {
			w.add(Text(text))
		}
	}
	lead := w.floor(s)
	switch note := strings.TrimSpace(s.Note); {
	case clause(note) == "":
		put(sentence(lead))
	case strings.Contains(note, "\n"):
		put(lead + ":")
		w.note(note)
	default:
		put(w.in(lang.Text{"%s: %s", "%s. %s"}, lead, sentence(w.either(note, upperFirst(note)))))
	}
}

// floor says who had the floor, about what and, of a conference of units, how long: from a minute up, since a clock that ran for
// seconds timed no speech.
func (w *writer) floor(s *meeting.Speech) string {
	lead := upperFirst(clause(s.Speaker))
	u := w.m.Unit(s.Unit)
	if u != nil {
		lead = u.Renamed(lead)
	}
	switch {
	case u == nil || name.Fold(lead) != name.Fold(u.Name):
	case w.words.Persons:
		lead = upperFirst(u.Attendee().Called())
	default:
		lead += inPerson(u)
	}
	if u != nil && !w.words.Persons && !strings.Contains(name.Fold(lead), name.Fold(u.Name)) {
		lead += " (" + u.Name + ")"
	} else if strings.Contains(lead, ", ") { // the office stands behind the name
		lead += ","
	}
	topic, opened := clause(s.Topic), ""
	if words := strings.Fields(topic); len(words) > 2 && name.Equal(words[0]+" "+words[1], "phát biểu") {
		topic, opened = "", " "+strings.Join(words[2:], " ") // "phát biểu khai mạc"
	}
	if s.State() != meeting.SpeechOver {
		lead += w.in(lang.Text{" đang phát biểu", " is speaking"}) + opened
	} else {
		lead += w.in(lang.Text{" phát biểu", " spoke"}) + opened
		if took := s.Elapsed(time.Time{}); took >= time.Minute && w.vietnamese() && !w.words.Persons { // every span has ended
			lead += " trong " + w.length(took)
		}
	}
	if topic != "" {
		lead += w.in(lang.Text{" về %s", " on %s"}, w.within(topic))
	}
	return lead
}

// inPerson is who sits for a unit that spoke under its own name, if the record knows more of them than that.
func inPerson(u *meeting.Unit) string {
	who := u.Attendee()
	if clause(who.Name) == "" || strings.Contains(name.Fold(who.Name), name.Fold(u.Name)) {
		return ""
	}
	return " (" + addressed(clause(who.Called())) + ")"
}
