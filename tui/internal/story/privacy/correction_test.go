package privacy_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// wantHidden presses each key, and fails the test if the slide goes, or the screen has one of the secrets.
func wantHidden(s *story.Story, secrets []string, keys ...string) {
	s.T.Helper()
	s.WantNot(secrets...)
	for _, key := range keys {
		s.Press(key).WantStrip()
		s.WantNot(secrets...)
	}
}

// wantHiddenAfterRestart restarts the program, and checks the slide and the working view for the secrets.
func wantHiddenAfterRestart(s *story.Story, secrets []string) {
	s.T.Helper()
	s.Restart()
	s.WantNot(secrets...)
	wantHidden(s.KeepProjectorOn(), secrets, "esc")
	s.Press("f9").KeepProjectorOn().WantNot(secrets...)
}

func wantCorrectedPaper(s *story.Story, number int, marks string) {
	s.T.Helper()
	got := s.M().Round("r1").Papers[number-1].Marks
	s.Assert(slices.Equal(got, story.Marks(marks)), "ballot paper %d has %v", number, got)
}

func TestCorrection_HidesSealedCount(t *testing.T) {
	t.Parallel()
	open := story.WithSetup(story.Counting(5, 5, 3, "aa-", "aa-", "aa-", "a-a", "-aa"),
		func(s *meeting.Setup) { s.Elections[0].Rule.Sealed = true })
	declared := append(storytest.Declared(t, open), meeting.ItemBegun{Item: story.ItemID(5)})
	secrets := []string{"2 3", "1 2", "› 12", "hợp lệ, đã chọn", story.MemberNames[2] + " 1"}

	for _, bodies := range [][]meeting.Body{open, declared} {
		s := storytest.OpenPaperToCorrect(story.OpenMirrored(t, bodies), "5")
		s.WantStrip(text.Correcting[lang.Vietnamese])
		wantHidden(s, secrets, "1", "2", "enter", "enter")
		wantCorrectedPaper(s, 5, "aad")
	}

	s := storytest.OpenPaperToCorrect(story.OpenMirrored(t, open), "5").Press("12")
	wantHiddenAfterRestart(s, append(secrets, "80%"))
}

func TestCorrection_HidesVoteThatBecameConfidential(t *testing.T) {
	t.Parallel()
	bodies := append(storytest.Declared(t, story.Counting(5, 5, 3, "aa-", "aa-", "aa-", "a-a", "-aa")),
		meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true}, meeting.ItemBegun{Item: story.ItemID(5)})
	secrets := slices.Concat([]string{"2 3", "1 2", "› 12", "hợp lệ", "Số liệu thay đổi"}, story.MemberNames[:3])

	s := storytest.OpenPaperToCorrect(story.OpenMirrored(t, bodies), "5")
	s.WantStrip(text.Correcting[lang.Vietnamese])
	wantHidden(s, secrets, "1", "2", "enter", "enter", "Đọc nhầm", "enter")
	wantCorrectedPaper(s, 5, "aad")

	wantHiddenAfterRestart(storytest.OpenPaperToCorrect(s, "4").Press("12"), secrets)
}

func TestCorrection_HidesEveryScreenOfClosedSession(t *testing.T) {
	t.Parallel()
	secrets := []string{storytest.SecretMarker, name.Capitalise(storytest.SecretMarker)}
	for _, bodies := range [][]meeting.Body{
		storytest.AfterClosedSession(), append(storytest.AfterClosedSession(), meeting.Closed{Draft: true}),
	} {
		s := story.OpenMirrored(t, bodies).Show(ui.VoteScreen).Press("end").Choose(text.CorrectThis)
		wantHidden(s, secrets, text.WrongVoters[lang.Vietnamese], "enter")
		s.WantStrip(text.Correcting[lang.Vietnamese])

		wantHidden(s, secrets, slices.Repeat([]string{"end", "enter", "esc", "tab"}, 6)...)
		wantHiddenAfterRestart(s, secrets)
	}
}

func TestCorrection_HidesWinnersWhoAreYetToBeRevealed(t *testing.T) {
	t.Parallel()
	s, _ := declareMirrored(t)
	secrets := story.MemberNames[:4]

	storytest.OpenPaperToCorrect(s, "1").WantStrip(text.Correcting[lang.Vietnamese])
	wantHidden(s, secrets, "4", "enter") // the third candidate loses their seat
	s.WantStrip(text.WinnersUnreadHidden[lang.Vietnamese])

	wantHiddenAfterRestart(s, secrets)
}

func TestCorrection_HidesPrivateNote(t *testing.T) {
	t.Parallel()
	secrets := []string{"quokka", "walrus"}
	s := story.OpenMirrored(t, storytest.AtReport()).Press("Mái dột.", "enter", "// quokka", "enter", "esc")

	s.Show(ui.AttendanceScreen).Choose(text.CorrectThis).Press(text.WrongAttendance[lang.Vietnamese], "enter")
	s.WantStrip(text.Correcting[lang.Vietnamese])
	wantHidden(s, secrets, slices.Repeat([]string{"down", "tab"}, 6)...)
	wantHidden(s, secrets, "// walrus", "enter")
	wantHiddenAfterRestart(s, secrets)

	s.Press("f9", "f8", "enter")
	s.Assert(s.M().Phase() == meeting.Ended, "the meeting has not closed")
	wantHiddenAfterRestart(s, secrets)
	kept := string(s.Backend.Drafts[story.MeetingID+"/"+ui.PrivateNotesDraftKey])
	s.Assert(strings.Contains(kept, "quokka"), "the notes are %q", kept)
}
