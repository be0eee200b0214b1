package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/paper/prose"
)

// A Tidying is a proposed change to the capitals, full stops and honorifics of
// one entry of the minutes. Before and After have the same number of lines.
//
// It has these fields:
//
//	Key           meeting.EntryKey
//	Before, After []string // in the grammar of package markup
type Tidying struct {
	Key           meeting.EntryKey
	Before, After []string // in the grammar of package markup
}

// ProposeTidying returns the changes that would tidy the minutes of m, in
// printed order, without applying them. It returns nil if there is nothing to
// tidy. sections is the result of paper.MinutesSections.
//
// It proposes the changes of [markup.TidyCapitalsAndFullStops] for the text that
// the secretary wrote: typed text, reworded passages, speeches and actions. In
// that text and in motions, it also proposes the honorific that the rest of the
// minutes give to a person. It skips annexes.
func ProposeTidying(m *meeting.Meeting, sections []Section) (proposals []Tidying) {
	honorifics := honorificsInDocuments(m)
	return proposeChanges(m, sections, func(_, tidied string) string { return honorifics.applyToLine(tidied) })
}

// ProposeCapitals is like [ProposeTidying], but only adds capitals and full stops.
func ProposeCapitals(m *meeting.Meeting, sections []Section) []Tidying {
	return proposeChanges(m, sections, withOnlyCapitalAndFullStop)
}

// withOnlyCapitalAndFullStop returns line with the first capital and the final full stop
// of its tidied form. It keeps the marker, spaces and other punctuation of line.
func withOnlyCapitalAndFullStop(line, tidied string) string {
	if line == tidied {
		return line
	}
	_, words := markup.CutMarker(strings.TrimSpace(line))
	line = line[:strings.LastIndex(line, words)] + markup.CapitaliseFirstWord(words)
	if strings.HasSuffix(tidied, ".") && !strings.HasSuffix(line, ".") {
		return line + "."
	}
	return line
}

// proposeChanges returns the entries that change if each of the secretary's lines is
// replaced by the result of revise, which receives the line and its tidied form.
func proposeChanges(m *meeting.Meeting, sections []Section, revise func(line, tidied string) string) []Tidying {
	var proposals []Tidying
	notes := map[meeting.EntryKey]string{}
	scope := markup.SentencesOnly
	if m.Info.Locale.Lang() == lang.Vietnamese {
		scope = markup.EveryLine
	}
	for _, speech := range m.Speeches {
		notes[meeting.SpeechKey(speech.ID)] = speech.Note
	}
	tidy := tidier{scope: scope}
	for _, s := range sections {
		if s.ID == meeting.AnnexSection {
			continue
		}
		for _, t := range s.withTidyPunctuation(&tidy) {
			for i, line := range t.After {
				t.After[i] = revise(t.Before[i], line)
				if i == 0 {
					t.After[i] = capitaliseSpeechNote(t.After[i], notes[t.Key])
				}
			}
			if !slices.Equal(t.Before, t.After) {
				proposals = append(proposals, t)
			}
		}
	}
	return proposals
}

// withTidyPunctuation returns a Tidying for each entry of s that has words of
// the secretary's, even if it changes nothing. The wording of a motion keeps
// its punctuation. An annexed report is a document of its own, and is left out.
func (s Section) withTidyPunctuation(tidier *tidier) (all []Tidying) {
	var run []Tidying // adjacent entries, across which a list can continue
	endRun := func() { all, run = append(all, tidier.tidyEntriesAsOneText(run)...), nil }
	for _, e := range s.Entries {
		switch lines := e.linesIfPartlyTypedByUser(); {
		case len(e.Printed) == 0:
		case e.Key.IsAnnexedReport():
			endRun()
		case lines != nil:
			run = append(run, Tidying{Key: e.Key, Before: lines})
		case e.reportsMotion():
			endRun()
			all = append(all, Tidying{Key: e.Key, Before: e.GeneratedLines, After: slices.Clone(e.GeneratedLines)})
		default:
			endRun()
		}
	}
	endRun()
	return all
}

// linesIfPartlyTypedByUser returns the lines of e, a passage of the minutes, if
// they contain text that the secretary typed. It returns nil otherwise, and
// also for a heading, a locked passage, an unedited note or a line such as "Place: Hall".
func (e *Entry) linesIfPartlyTypedByUser() []string {
	switch {
	case e.Kind == HeadingEntry || e.Locked || e.isUneditedNote(): // a note is punctuated when it is printed
		return nil
	case e.InTitle || e.Key.Detail().HasValue():
		return nil
	case len(e.Lines) > 0:
		return e.Lines
	case e.action != nil || e.speech != nil:
		return e.GeneratedLines
	}
	return nil
}

// reportsMotion reports whether e is the passage about a motion whose vote has
// ended.
func (e *Entry) reportsMotion() bool { return e.round != nil && e.round.IsMotion() && !e.Locked }

// A tidier tidies the texts of the minutes, in order.
type tidier struct {
	scope markup.TidyScope
	// listStarts holds the earlier lines that began a list with "A." or "a.", each followed by a heading.
	// A later item may continue that list.
	listStarts []string
}

// tidyEntriesAsOneText proposes capital letters and full stops for several
// entries of the minutes, treating them as one continuous text. It reads each
// entry's text from the Before field, and returns the entries with the new text
// in the After field.
func (x *tidier) tidyEntriesAsOneText(entries []Tidying) []Tidying {
	var lines []string
	for _, t := range entries {
		lines = append(lines, t.Before...)
	}
	lines = markup.TidyCapitalsAndFullStops(slices.Concat(x.listStarts, lines), x.scope)[len(x.listStarts):]
	for _, line := range lines {
		if marker, _ := markup.CutMarker(line); strings.EqualFold(string(marker), "a.") {
			x.listStarts = append(x.listStarts, line, "# End")
		}
	}

	for i := range entries {
		t := &entries[i]
		t.After, lines = slices.Clip(lines[:len(t.Before)]), lines[len(t.Before):]
	}
	return entries
}

// capitaliseSpeechNote returns line, the first line about a speech, with a
// capital at the start of note, the secretary's note on that speech. It returns
// line unchanged if note is empty or does not follow the speech's introduction.
func capitaliseSpeechNote(line, note string) string {
	opening, _, _ := strings.Cut(strings.TrimSpace(note), "\n")
	opening = prose.AsClause(opening)
	for _, endOfIntroduction := range []string{": ", ". "} {
		if at := strings.LastIndex(line, endOfIntroduction+opening); at >= 0 && opening != "" {
			at += len(endOfIntroduction)
			return line[:at] + markup.CapitaliseFirstWord(line[at:])
		}
	}
	return line
}
