package minutes

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// A Fixture is a standard line of the minutes, which reports no business.
type Fixture int

// The fixtures. Typing over one of the last three changes that detail of a page. In any
// other meeting, the title and the date count as sentences.
const (
	NoFixture       Fixture = iota
	SentenceFixture         // the opening, the close or an officer
	TitleFixture
	DateFixture
	PlaceFixture
)

var fixtures = map[meeting.EntryKey]Fixture{
	entrykey.Title: TitleFixture, entrykey.Held: DateFixture, entrykey.StartTime: DateFixture,
	entrykey.Place:  PlaceFixture,
	entrykey.Chairs: SentenceFixture, entrykey.Secretaries: SentenceFixture, entrykey.ClosingTime: SentenceFixture,
}

// fixtureOf returns the Fixture of the entry with the given key.
func (w *writer) fixtureOf(key meeting.EntryKey) Fixture {
	switch {
	case w.M.PrintsAsTyped():
		return fixtures[key]
	case key == entrykey.Place:
		return NoFixture
	}
	return min(fixtures[key], SentenceFixture)
}

// printsAsTyped reports whether w writes the concise minutes of a page that adds nothing.
func (w *writer) printsAsTyped() bool { return w.concise && w.M.PrintsAsTyped() }

// isTypedOver reports whether the secretary's words replace the entry with the given key.
func (w *writer) isTypedOver(key meeting.EntryKey) bool {
	wording := w.M.Wording(key)
	return len(wording.Lines) > 0 && !wording.Omit
}

// isStatedOutside reports whether the secretary's words give the detail d, so that the
// generated entry with the given key need not. It is false if she typed over that entry.
func (w *writer) isStatedOutside(key meeting.EntryKey, d meeting.Detail) bool {
	isStatedIn := func(other meeting.EntryKey) bool {
		l := w.M.DetailLine(d.KeyWithin(other))
		return w.isTypedOver(other) && !l.IsEmpty() && !w.M.HasOtherValue(l)
	}
	inHeldLine := !w.IsVietnamese() && isStatedIn(entrykey.Held)
	return !w.isTypedOver(key) && (w.M.IsStatedByLines(d) || isStatedIn(entrykey.Title) || inHeldLine)
}

// unstatedStart returns the day and the time that the entry with the given key must
// report on a page. Each is empty if it is unknown, or the secretary has typed it.
func (w *writer) unstatedStart(key meeting.EntryKey) (day, clock string) {
	start := prose.StartTime(w.M)
	if !w.isStatedOutside(key, meeting.DateDetail) {
		day = w.FormatDay(start)
	}
	if w.IsTimeOfDayKnown(start) && !w.isStatedOutside(key, meeting.TimeDetail) {
		clock = w.FormatClock(start)
	}
	return day, clock
}

func (w *writer) writeVietnameseStartOfPage() {
	switch day, clock := w.unstatedStart(entrykey.StartTime); {
	case day != "" && w.isStatedOutside(entrykey.StartTime, meeting.TimeDetail): // the typed line has the usual label
		w.WriteLabelled("Ngày họp", prose.AsSentence(day))
	case day+clock != "":
		w.writeNumberedField("minutes.begun", prose.AsSentence(strings.Trim(clock+", "+day, ", ")))
	}
}

// englishDateAndPlaceEntries returns the lines below the title of an English page. Each
// is an entry, so that typing over one leaves the others to follow the record.
func (w *writer) englishDateAndPlaceEntries() []Entry {
	writeCentred := func(line string) { w.WriteBlocks(prose.Centred(document.Run{Text: line})) }
	writeHeld := func() {
		switch day, clock := w.unstatedStart(entrykey.Held); {
		case day == "" && (clock == "" || w.American()):
		case w.American(): // the call to order has the time
			writeCentred("held on " + day)
		case day == "":
			writeCentred("held at " + clock)
		default:
			day = prose.MeetingDay(w.M).Format("Monday ") + day
			writeCentred(strings.TrimSuffix("held on "+day+" at "+clock, " at "))
		}
	}
	return []Entry{
		w.newEntryWithFixedPosition(entrykey.Held, writeHeld),
		w.newEntryWithFixedPosition(entrykey.Place, func() { writeCentred(w.PlaceLine(w.M.Info.Place)) }),
	}
}

// An agreement says whether the record has the title, date or place that an entry states.
type agreement int

const (
	statesNothing agreement = iota
	agrees
	disagrees
)

// valuesStatedBy returns the details with a value that the entry with the given key states.
func (w *writer) valuesStatedBy(key meeting.EntryKey) (lines []meeting.DetailLine) {
	details := []meeting.Detail{meeting.TitleDetail, meeting.DateDetail, meeting.TimeDetail, meeting.PlaceDetail}
	for _, d := range details {
		lines = append(lines, w.M.DetailLine(d.KeyWithin(key)))
	}
	return slices.DeleteFunc(lines, meeting.DetailLine.IsEmpty)
}

func (w *writer) agreementOf(key meeting.EntryKey) agreement {
	switch stated := w.valuesStatedBy(key); {
	case len(stated) == 0:
		return statesNothing
	case slices.ContainsFunc(stated, w.M.HasOtherValue):
		return disagrees
	}
	return agrees
}

// currentHeadWording returns the secretary's wording of e, which is the title, date or
// place of a page. If she typed only a value, and has since changed it in a form, the
// generated words return.
func (w *writer) currentHeadWording(e Entry) (meeting.EntryWording, agreement) {
	state := w.agreementOf(e.Key)
	if state == statesNothing {
		return e.wording, state
	}
	hasOwnWords := slices.ContainsFunc(w.valuesStatedBy(e.Key), func(l meeting.DetailLine) bool { return l.More })
	lacksTime := fixtures[e.Key] == DateFixture && w.M.IsTimeGiven(w.M.Began()) &&
		w.M.DetailLine(meeting.TimeDetail.KeyWithin(e.Key)).IsEmpty() && !w.M.IsStatedByLines(meeting.TimeDetail)
	if !hasOwnWords && (state == disagrees || lacksTime || e.Generated == nil) {
		return meeting.EntryWording{Omit: e.wording.Omit}, statesNothing
	}
	if e.Key == entrykey.Held && state == agrees {
		e.wording.Lines = withWeekday(e.wording, prose.MeetingDay(w.M).Weekday())
	}
	return e.wording, state
}

// withWeekday returns the lines of wording with the given weekday in place of the one
// that the generated text had. The secretary need not correct it along with the date.
func withWeekday(wording meeting.EntryWording, weekday time.Weekday) []string {
	lines, was := slices.Clone(wording.Lines), strings.Join(wording.Was, " ")
	for old := time.Sunday; old <= time.Saturday; old++ {
		if len(lines) > 0 && strings.Contains(was, old.String()) {
			lines[0] = strings.Replace(lines[0], old.String(), weekday.String(), 1)
		}
	}
	return lines
}

// markTitleEntries sets InTitle on the title, which starts head, and on an English date
// and place directly below a printed title.
func (w *writer) markTitleEntries(head []Entry) {
	head[0].InTitle = true
	for i := 1; i < len(head) && !w.IsVietnamese() && head[0].Printed != nil; i++ {
		if head[i].Key != entrykey.Held && head[i].Key != entrykey.Place {
			return
		}
		head[i].InTitle = true
	}
}

// cutTitle removes the entries of the document's heading from head, and returns their text.
func cutTitle(head *Section) (title []document.Block) {
	for len(head.Entries) > 0 && head.Entries[0].InTitle {
		title, head.Entries = append(title, head.Entries[0].Printed...), head.Entries[1:]
	}
	return title
}
