package agendatext

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting/name"
)

// A summons has two dates: that of the meeting, and the earlier day on which it was signed.

// signerWords holds the words of a signature, in the form of name.Search.
var signerWords = []string{"clerk", "secretary", "proper officer", "signed", "thu ky", "nguoi ky", "ngay ky"}

// isSignature reports whether line signs the document, as "Ivy Stone, Clerk  5 May 2030" does.
func isSignature(line string) bool {
	words := " " + name.Search(line) + " "
	hasWord := func(word string) bool { return strings.Contains(words, " "+word+" ") }
	return slices.ContainsFunc(signerWords, hasWord) && !announcesMeeting(line)
}

// announcesMeeting reports whether line has a time of day, or a word for a meeting.
func announcesMeeting(line string) bool {
	return anyTimeOfDay().MatchString(line) || meetingWord().MatchString(name.Search(line))
}

// isDayOfSigning reports whether above[i] belongs to a signature. So does
// a line such as "Date: 5 May 2030" directly below one, unless both are labelled details.
func isDayOfSigning(above []string, i int) bool {
	if isSignature(above[i]) {
		return true
	}
	if i == 0 || !isSignature(above[i-1]) || slices.ContainsFunc(above[i:], announcesMeeting) {
		return false
	}

	label, _, isLabelled := strings.Cut(above[i-1], ":")
	return !isLabelled || name.Search(label) == "signed"
}

// laterAnnouncement returns the index of the first line that calls the meeting for a later day than
// the one in dated, or -1 if there is none. A date that comes with a time is the meeting's own.
func (d *Draft) laterAnnouncement(above []string, dated string) int {
	day, _ := d.findDate(dated, time.Time{})
	if day.IsZero() || anyTimeOfDay().MatchString(dated) {
		return -1
	}

	return slices.IndexFunc(above, func(line string) bool {
		isAnother := strings.HasPrefix(strings.TrimPrefix(name.Search(line), "date of "), "next meeting")
		if !announcesMeeting(line) || isAnother || citesDocument().MatchString(line) {
			return false
		}
		announced, _ := d.findDate(line, time.Time{})
		return announced.After(day)
	})
}
