package minutes

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// minutesEntriesForSpeeches returns a passage of the minutes for each speech
// made during an agenda item.
func (w *writer) minutesEntriesForSpeeches(item meeting.ID) (entries []Entry) {
	speeches := slices.DeleteFunc(w.speechesDuringItem(item), w.speechOnlyRepeatsAssignedTasks)
	for _, s := range speeches {
		entries = append(entries,
			w.newMinutesEntry(meeting.SpeechKey(s.ID), entrySource{at: speechStartTime(s), speech: s}, func() {
				w.writeSpeech(s, len(speeches) > 1 && !w.introducesTypedDirections(s))
			}))
	}
	return entries
}

// speechOnlyRepeatsAssignedTasks reports whether concise minutes can omit the
// speech s. They can if they already list tasks that the same speaker assigned
// under the same agenda item.
//
// A speech with a note or a topic is never omitted.
func (w *writer) speechOnlyRepeatsAssignedTasks(s *meeting.Speech) bool {
	addsNothing := prose.AsClause(s.Note) == "" && prose.AsClause(s.Topic) == "" && !w.introducesTypedDirections(s)
	return w.concise && addsNothing && !w.listsDecisionsAtEnd() &&
		slices.ContainsFunc(w.M.Actions, func(a *meeting.Action) bool {
			return a.Own() && a.Item == s.Item && name.Equal(a.By, s.Speaker)
		})
}

// speechStartTime returns when the speech s began, or when it was added if it was
// never timed. The minutes sort speeches by this time.
func speechStartTime(s *meeting.Speech) time.Time {
	if len(s.Spans) == 0 {
		return s.Added
	}
	return s.Spans[0].From
}

// speechesDuringItem returns the speeches that were made during an agenda item,
// except those started by a stray key press.
func (w *writer) speechesDuringItem(item meeting.ID) []*meeting.Speech {
	var out []*meeting.Speech
	for _, s := range w.M.Speeches {
		if s.Item == item && s.WasMade() && (w.M.IsEnteredAfterMeeting() || !wasSpeechTimedByMistake(s)) {
			out = append(out, s)
		}
	}
	return out
}

// minSpeechDuration is the shortest time that a real speech takes. A shorter
// one is the result of a stray key press.
const minSpeechDuration = time.Second

// wasSpeechTimedByMistake reports whether the speech s lasted under a second
// and has no note, which suggests a stray key press. The speaker of an address may be named last.
func wasSpeechTimedByMistake(s *meeting.Speech) bool {
	// Elapsed does not need the current time once the speech is over.
	timed := s.State() == meeting.SpeechOver && len(s.Spans) > 0
	return timed && !s.IsAddress && s.Elapsed(time.Time{}) < minSpeechDuration && prose.AsClause(s.Note) == ""
}

// writeSpeech writes the speaker, the topic and the secretary's note. It writes
// a list item if asListItem is set. The minutes do not say whether the speaker
// kept to the time limit. If they are read aloud, a list has only speakers and topics.
func (w *writer) writeSpeech(s *meeting.Speech, asListItem bool) {
	write := func(text string, more ...document.Run) {
		runs := append([]document.Run{{Text: w.NormaliseProse(text)}}, more...)
		if asListItem {
			w.WriteBlocks(document.Item{Runs: runs})
		} else {
			w.WriteBlocks(document.Paragraph{Runs: runs})
		}
	}

	lead, note := w.speechIntroduction(s), strings.TrimSpace(s.Note)
	typed := prose.BlocksFromMarkup(prose.SplitLines(note))
	switch {
	case prose.AsClause(note) == "" && w.introducesTypedDirections(s):
		write(lead + ":")
	case prose.AsClause(note) == "", w.forReading && asListItem && !w.M.GivesDirections(s):
		write(prose.AsSentence(lead))
	case s.Markup:
		if prose.StartsWithParagraph(typed) {
			write(w.ChooseByLanguage(lead+":", prose.AsSentence(lead)),
				append([]document.Run{{Text: " "}}, document.RunsOf(typed[0])...)...)
			typed = typed[1:]
		} else {
			write(lead + ":")
		}
		if asListItem {
			typed = prose.IndentListItems(typed)
		}
		w.WriteBlocks(typed...)
	case prose.IsMultiline(note):
		write(lead + ":")
		w.WriteTypedText(note, false)
	default:
		write(w.Localise(lang.Text{"%s: %s", "%s. %s"}, lead,
			prose.AsSentence(w.ChooseByLanguage(note, prose.UpperFirst(note)))))
	}
}

// speechIntroduction returns a clause such as "Ann spoke on “Fees”". In the
// full (not concise) minutes of a Vietnamese conference, the clause also says
// how long the speech lasted. A duration under a minute is left out, because
// the timer cannot have run for the whole speech. Directions are never timed.
func (w *writer) speechIntroduction(s *meeting.Speech) string {
	lead := w.speakerName(s)
	if strings.Contains(lead, ", ") && !strings.HasSuffix(lead, ")") { // the speaker's office needs a closing comma
		lead += ","
	}
	if s.State() != meeting.SpeechOver {
		lead += w.Localise(lang.Text{" đang phát biểu", " is speaking"})
	} else {
		lead += w.Localise(lang.Text{" phát biểu", " spoke"})
		if w.IsVietnamese() && w.M.GivesDirections(s) && (s.IsAddress || w.introducesTypedDirections(s)) {
			lead += w.purposeOfAddress(s)
		}
		took := s.Elapsed(time.Time{}) // the speech is over, so no current time is needed
		timed := took >= time.Minute && !w.M.IsEnteredAfterMeeting() && !w.M.GivesDirections(s)
		if timed && w.IsVietnamese() && !w.Settings.Persons && !w.concise {
			lead += " trong " + w.FormatDuration(took)
		}
	}
	if topic := prose.AsClause(s.Topic); topic != "" {
		lead += w.Localise(lang.Text{" về “%s”", " on “%s”"}, topic)
	}
	return lead
}

// purposeOfAddress returns the Vietnamese words that follow "phát biểu" for the address s. They repeat
// its item's heading: a chair concludes, and a guest directs.
func (w *writer) purposeOfAddress(s *meeting.Speech) string {
	concludes := strings.HasPrefix(name.Search(w.M.Item(s.Item).Name), "ket luan") && w.M.GuestCalled(s.Speaker) == nil
	if concludes {
		return " kết luận"
	}
	return " chỉ đạo"
}

// speakerName returns the name of whoever made the speech s, for the start of a
// sentence. If the speaker is an organisation, it names the person who attends
// for it, if known.
func (w *writer) speakerName(s *meeting.Speech) string {
	speaker, u := prose.AsName(s.Speaker), w.M.Unit(s.Unit)
	if u == nil {
		return prose.UpperFirst(w.nameBelowHead(speaker))
	}
	speaker = u.Renamed(speaker)
	attendee := u.Attendee()
	isAttendee := name.Equal(speaker, u.Name) || name.Equal(speaker, attendee.Name) ||
		name.Equal(speaker, attendee.Called())
	hasOwnName := prose.AsClause(attendee.Name) != "" && !strings.Contains(name.Fold(attendee.Name), name.Fold(u.Name))
	switch {
	case isAttendee && w.Settings.Persons && !w.IsVietnamese():
		return prose.UpperFirst(w.attendeeForDocument(u).Called())
	case isAttendee && (w.Settings.Persons || hasOwnName):
		return prose.UpperFirst(prose.AsName(w.calledBelowHead(w.attendeeForDocument(u))))
	case !w.Settings.Persons && !strings.Contains(name.Fold(speaker), name.Fold(u.Name)):
		return prose.UpperFirst(speaker) + " (" + u.Name + ")"
	}
	return prose.UpperFirst(speaker)
}
