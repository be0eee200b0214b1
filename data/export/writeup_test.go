package export_test

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
)

// firstEntryDay is when the write-ups start, in a year that no record mentions.
var firstEntryDay = time.Date(2077, time.July, 7, 7, 7, 7, 0, time.UTC)

// A writeUp enters the events of a stored record as a past meeting, over
// several days, with random times given, removed and undone.
type writeUp struct {
	m      *meeting.Meeting
	random *rand.Rand
	now    time.Time
	given  map[uint64]time.Time // by event
	latest time.Time            // the latest time given so far
	events []meeting.Event
}

// try records b if the meeting allows it.
func (w *writeUp) try(b meeting.Body) bool {
	w.now = w.now.Add(time.Duration(w.random.IntN(7200)) * time.Second)
	s, err := w.m.Validate(b, w.now, w.now, meeting.SecretarySeat)
	if err != nil || w.m.ApplyValidated(s) != nil {
		return false
	}
	w.events = append(w.events, s.Event)
	return true
}

// giveTime gives a time to the latest event, and sometimes takes it back.
func (w *writeUp) giveTime() {
	seq := w.m.Head().Seq
	w.latest = w.latest.Add(time.Duration(1+w.random.IntN(3)) * time.Minute)
	if !w.try(meeting.NewEventTimePayload(w.m.Info, seq, w.latest)) {
		return
	}
	switch choice := w.random.IntN(5); {
	case choice == 0 && w.try(meeting.Undone{Seq: seq + 1}):
	case choice == 1 && w.try(meeting.EventTimeEntered{Seq: seq}):
	default:
		w.given[seq] = w.latest
	}
}

// enter writes up the events of the original meeting in the given language. It
// gives a time to the given percentage of them.
func (w *writeUp) enter(t *testing.T, original *meeting.Meeting, language meeting.Language, percent int) {
	t.Helper()
	const offset = 60
	for _, s := range original.InForce() {
		switch b := s.Body.(type) {
		case meeting.Created:
			b.Info.Locale = meeting.Locale{Language: language, Offset: offset}
			s.Body = b
		case meeting.InfoChanged:
			if b.Given == meeting.TimeGiven { // its time is typed
				continue
			}
			b.Info.Locale = w.m.Info.Locale
			s.Body = b
		case meeting.EventTimeEntered, meeting.EnteredAfterMeeting, meeting.NextDateSet: // their times are typed
			continue
		case meeting.FormallyCorrected, meeting.LetterheadCorrected, meeting.PhrasesCorrected:
			if w.m.Phase() == meeting.Ended { // it is dated when it is entered
				continue
			}
		case meeting.ItemBegun:
			w.start()
		}
		if w.try(s.Body) && w.m.IsEnteredAfterMeeting() && w.random.IntN(100) < percent {
			w.giveTime()
		}
	}
	w.start()
	var err error
	w.m, err = meeting.Fold(w.events) // as after a restart
	fixture.Must(t, err)
}

// start begins the write-up, unless it has begun.
func (w *writeUp) start() {
	if w.try(meeting.EventToMarkEnteredAfterMeeting(w.m.Info)) {
		w.latest = w.m.DayAndTimeToDisplay(w.m.Info.Start).Time.Add(61 * time.Minute)
	}
}

// outputs returns the text of every document, the JSON and the calendar entry,
// by name.
func (w *writeUp) outputs(t *testing.T) map[string]string {
	t.Helper()
	var data, calendar strings.Builder
	fixture.Must(t, export.JSON(&data, w.m))
	fixture.Must(t, export.Calendar(&calendar, w.m))
	out := map[string]string{
		"json":     data.String(),
		"calendar": calendarStampPattern.ReplaceAllString(calendar.String(), ""),
	}
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(w.m) {
			out[kind.Name] += export.Text(d)
		}
	}
	return out
}

var (
	clockPattern = regexp.MustCompile(
		`\d{4}-\d\d-\d\dT[\d:.]+Z|\dT\d{6}|\d+\sgiờ\s\d\d|\d+\.\d\d\s[ap]m|\d+:\d\d(\s[ap]\.m\.)?|12\snoon`)
	hashPattern          = regexp.MustCompile(`[0-9a-f]{30,}|([0-9a-f]{4} ){3}[0-9a-f]{4}`)
	calendarStampPattern = regexp.MustCompile(`DTSTAMP:\w+`) // the format requires the time of the last change
	blankTimePattern     = regexp.MustCompile(`(?i)(lúc|từ|vào|đến|at|from) ……+ giờ|(closed|adjourned|order) at ……|%!`)
)

// A scannedLine holds the signs of a time in one line of an output. Hashes are
// ignored.
type scannedLine struct {
	clocks         []string
	hasYearOfEntry bool
	hasBlankTime   bool
}

// A lineScanner searches lines for times. It remembers its results, because
// most lines occur in many outputs.
type lineScanner map[string]scannedLine

// scan returns the signs of a time in line.
func (known lineScanner) scan(line string) scannedLine {
	found, ok := known[line]
	if !ok {
		text := hashPattern.ReplaceAllString(line, "")
		found = scannedLine{
			clocks:         clockPattern.FindAllString(text, -1),
			hasYearOfEntry: strings.Contains(text, "2077"),
			hasBlankTime:   blankTimePattern.MatchString(text),
		}
		known[line] = found
	}
	return found
}

// allows reports whether the printed time was given, or is part of typed text.
func (w *writeUp) allows(printed string) bool {
	printed = strings.ReplaceAll(printed, "\u00a0", " ")
	given := slices.Collect(maps.Values(w.given))
	for _, it := range w.m.Items {
		if from := it.Slot.At.On(w.m.Info); !from.IsZero() { // the programme gives it
			given = append(given, from, from.Add(time.Duration(it.Minutes)*time.Minute))
		}
	}
	for _, at := range given {
		forms := []string{
			at.UTC().Format(time.RFC3339), at.Format("15 giờ 04"), at.Format("3.04 pm"),
			at.UTC().Format("02T150405")[1:], // a page starts when it opens
			strings.NewReplacer("am", "a.m.", "pm", "p.m.").Replace(at.Format("3:04 pm")),
		}
		if slices.Contains(forms, printed) {
			return true
		}
	}
	return slices.ContainsFunc(w.events, func(e meeting.Event) bool {
		isText := !strings.HasSuffix(printed, "Z") && e.Kind != meeting.EventTimeEntered{}.Kind()
		return isText && bytes.Contains(e.Body, []byte(" "+printed))
	})
}

// storedMeetings returns the meetings that the module's stored records hold.
// In an exhaustive sweep, they have every type of event.
func storedMeetings(t *testing.T) map[string]*meeting.Meeting {
	t.Helper()
	meetings := map[string]*meeting.Meeting{}
	for _, pattern := range []string{"../../meeting/testdata/*.jsonl", "../demo/*.jsonl"} {
		files, err := filepath.Glob(pattern)
		fixture.Must(t, err)
		for _, file := range seeded.Sample(files) {
			content, err := os.ReadFile(file)
			fixture.Must(t, err)
			m := &meeting.Meeting{}
			for line := range bytes.Lines(content) {
				if e, err := meeting.DecodeEvent(bytes.TrimSpace(line)); err == nil { // an archive has a header too
					fixture.Must(t, m.Apply(e))
				}
			}
			meetings[filepath.Base(file)] = m
		}
	}
	return meetings
}

func TestWriteUp_PrintsOnlyGivenTimes(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	percents := []int{0, 40}
	if *seeded.Long {
		percents = []int{0, 10, 20, 40, 60, 80, 100}
	}
	printed, scanner := 0, lineScanner{}
	for name, original := range storedMeetings(t) {
		for i, language := range meeting.Languages() {
			for _, percent := range percents {
				w := &writeUp{
					m: &meeting.Meeting{}, random: rand.New(rand.NewPCG(uint64(i), uint64(percent))),
					now: firstEntryDay, given: map[uint64]time.Time{},
				}
				w.enter(t, original, language, percent)
				printed += w.check(t, scanner, fmt.Sprintf("%s in %s, %d%% timed", name, language, percent))
			}
		}
	}
	if printed == 0 {
		t.Error("no given time was printed")
	}
}

// check reports any time in the outputs that was not given, and any mention of
// the year of entry. It returns the number of times in the outputs.
func (w *writeUp) check(t *testing.T, scanner lineScanner, label string) (times int) {
	t.Helper()
	for name, output := range w.outputs(t) {
		for line := range strings.Lines(output) {
			found := scanner.scan(line)
			times += len(found.clocks)
			invented := slices.ContainsFunc(found.clocks, func(s string) bool { return !w.allows(s) })
			finished := name == "minutes" && w.m.Phase() == meeting.Ended && len(w.m.Phrases) == 0
			if invented || found.hasYearOfEntry || (finished && found.hasBlankTime) {
				t.Errorf("%s: the %s has %q", label, name, line)
			}
		}
	}
	return times
}

func TestJSON_OfWriteUpLeavesMeetingUnchanged(t *testing.T) {
	t.Parallel()
	w := &writeUp{m: &meeting.Meeting{}, random: rand.New(rand.NewPCG(1, 1)), now: firstEntryDay}
	original, err := meeting.Fold(loadRecord(t, "every-chair.jsonl"))
	fixture.Must(t, err)
	w.enter(t, original, meeting.Britain, 0)
	d := export.DataOf(w.m)
	if d.WrittenUp == nil || d.WrittenUp.Date != "2020-12-18" || d.Began != nil || !d.Handovers[0].At.IsZero() {
		t.Errorf("the data is %+v", d)
	}
	if w.m.Handovers[0].At.IsZero() {
		t.Error("the export has removed a time from the meeting")
	}
}
