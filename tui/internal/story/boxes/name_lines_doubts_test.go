package boxes_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestNameLines_OfficeOffersItsHolder(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "secretary", "flora")
	wantNominees(settle(s, map[string]string{"secretary": "Ben"}), "@Ben Holt + @Flora Wren")
}

func TestNameLines_MisspellingNamesTheMember(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "Flora Wrn")
	s.Want("Did you mean Flora Wren?")
	wantNominees(s.Press("down", "enter"), "@Flora Wren")
}

func TestNameLines_GuestMayShareMembersName(t *testing.T) {
	t.Parallel()
	for list, typed := range map[string]string{"club": "Mr Pike", "school": "anh Bảo"} {
		s := typeLines(atGuests(t, list), typed).Press("ctrl+y")
		s.Assert(guests(s) == "", "Ctrl+Y has added %q", guests(s))
		s.Press("down", "enter")
		s.Assert(strings.EqualFold(guests(s), typed), "the guests are %q", guests(s))
		wantTypedLines(s)
	}
}

func TestNameLines_TellersFormFromMenuAsksToo(t *testing.T) {
	t.Parallel()
	s := newSitting(t, "club", electionItem).open()
	typeLines(s.Press("f2"), "add head teller", "Mr Pike")
	wantRoles(settle(s, map[string]string{"Mr Pike": "Gus Pike"}), "Gus Pike", "")
}

func TestNameLines_LaterTextGoesBelow(t *testing.T) {
	t.Parallel()
	const before, question, reply = "The roof leaks.", "Flora asked about the cost", "The chair said £500."
	s := typeLines(newSitting(t, "club", debateItem).open(), before)
	typeLines(s.Press("f2"), "add speaker", question, reply)
	wantTypedLines(typeLines(s, "That was enough."), before, question, reply, "That was enough.")

	s = typeLines(newSitting(t, "club", debateItem).open(), before).Press("esc").Show(ui.SpeakersScreen)
	typeLines(typeLines(s, question).Press("esc").Show(ui.MinutesScreen), reply)
	wantTypedLines(s, before, question, reply)
}

func TestNameLines_FirstNomineeStaysAboveRemark(t *testing.T) {
	t.Parallel()
	const sentence = "The chair asked for more names."
	nominate := func(first, second string) *story.Story {
		return typeLines(atNomineePicker(t, "club"), first, second, sentence, "diana", "cyril")
	}
	late := settle(nominate("Tandy", "Mr Pike"), map[string]string{"Tandy": "June Tandy", "Mr Pike": "Gus Pike"})
	atOnce := nominate("June Tandy", "Gus Pike")
	if got, want := printedMinutes(late.Press("f4")), printedMinutes(atOnce.Press("f4")); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestNameLines_MirroredStripNamesKeyForNewName(t *testing.T) {
	t.Parallel()
	s := typeLines(mirroredNominees(t, "club"), "una de Voss")
	s.Want("Ctrl+Y")
	s.WantNot("Voss")
}

func TestNameLines_AnswerOutlastsClearedRehearsal(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "Tandy").Press("down", "enter", "f4")
	s.Show(ui.AgendaScreen).Choose(text.ClearRehearsal).Press("ctrl+y")
	s.Assert(s.M().Phase() != meeting.Running && !slices.Contains(typedLines(s), "Tandy"), "it has not been cleared")
}

func TestNameLines_MisspeltSurnameAfterTitleIsAskedAbout(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "Mr Marhs")
	s.WantWrapped("Did you mean Cyril Marsh? Press ↓ to choose it, or Ctrl+Y to keep yours.")
	wantNominees(typeLines(s.Press("down", "enter"), "Mr Oakley"), "@Cyril Marsh + Mr Oakley")
}

func TestNameLines_AnyWordsMayNameProposer(t *testing.T) {
	t.Parallel()
	const typed = "do ông Bảo giới thiệu"
	s := typeLines(atNomineePicker(t, "school"), "khoi", typed, "Lê Văn Dũng")
	wantNominees(settle(s, map[string]string{typed: "Tạ Minh Khôi"}), "@Tạ Minh Khôi < Trần Quốc Bảo + @Lê Văn Dũng")
	wantTypedLines(s)

	s = typeLines(atNomineePicker(t, "club").Press("Tandy", "tab"), "Gus Pike")
	settle(s, map[string]string{"Tandy": "June Tandy", "Gus Pike": "June Tandy"})
	wantNominees(s, "@June Tandy < Gus Pike")
}

func TestNameLines_TabKeepsTellersLineInForm(t *testing.T) {
	t.Parallel()
	s := typeLines(newSitting(t, "club", electionItem).open().Press("f2"), "add head teller")
	s.Press("Tandy", "tab", "Auditor")
	wantTypedLines(s)
	s.Want("Tandy", "Auditor")
}

// BenchmarkNameLine measures the Enter that minutes a doubtful line among many members, and asks about it.
func BenchmarkNameLine(b *testing.B) {
	for _, members := range []int{15, 500, 5000} {
		b.Run(strconv.Itoa(members), func(b *testing.B) {
			s := story.Open(b, meetingOf(manyNames(members))).Show(ui.NominationsScreen).Sign("+")
			for b.Loop() {
				b.StopTimer()
				s.Program.Type("ông Bảo xin thôi")
				b.StartTimer()
				s.Program.Press("enter")
				s.View()
				b.StopTimer()
				s.Assert(questionIn(s) != nil, "nothing is asked")
				s.Press("delete")
				b.StartTimer()
			}
		})
	}
}

func TestNameLines_TellersLineOffersMemberAmongWords(t *testing.T) {
	t.Parallel()
	for _, typed := range []string{"Flora to lead the count", "Flora will count", "Flora as scrutineer"} {
		s := typeLines(newSitting(t, "club", electionItem).open().Press("f2"), "add head teller", typed)
		wantRoles(settle(s, map[string]string{typed: "Flora Wren"}), "Flora Wren", "")
	}
}

func TestNameLines_MotionKeyPassesHiddenQuestion(t *testing.T) {
	t.Parallel()
	const remark, motion = "Chủ trì giao tổ văn dự thảo tiêu chí trước 15/3/2027", "Kiểm tra chéo mỗi quý một lần"
	s := newSitting(t, "school", debateItem).open()
	s.UseOneScreen()
	typeLines(s.Press("esc").Show(ui.SpeakersScreen), remark)
	s.Assert(questionIn(s) != nil, "nothing is asked")

	s.Press("f5", motion, "f4")
	s.Assert(len(s.M().Rounds) == 1, "the motion is not recorded")
	wantTypedLines(s, remark)
}

func TestNameLines_RemarkIsNotGuessedToBeSpeaker(t *testing.T) {
	t.Parallel()
	const remark = "Chủ trì giao tổ văn báo cáo lại trước 30/3/2027"
	s := typeLines(atSpeakers(t, "school"), remark).Press("ctrl+y")
	s.Assert(speakers(s) == "", "the speakers are %q", speakers(s))
	wantTypedLines(s, remark)
}

func TestNameLines_TellersFormFromMenuMinutesSentence(t *testing.T) {
	t.Parallel()
	s := newSitting(t, "club", electionItem).open()
	typeLines(s.Press("f2"), "add head teller", "Agreed without objection.")
	wantTypedLines(s, "Agreed without objection.")
	s.Assert(s.M().With(meeting.HeadTeller, meeting.Teller) == nil, "the sentence is a teller")
}

func TestNameLines_GuestWhoResemblesMemberIsNotLost(t *testing.T) {
	t.Parallel()
	for _, typed := range []string{"Mrs Holt", "Gus Pyke", "Rev Allen", "Gus Pike Arrived"} {
		s := newSitting(t, "club", debateItem).open().Show(ui.AttendanceScreen).Press("right")
		typeLines(s, typed).Press("ctrl+y")
		s.Assert(guests(s) == "", "one key has added %s", guests(s))

		settle(typeLines(s, "Zoe Quill"), map[string]string{typed: "“" + typed})
		s.Assert(guests(s) == typed+", Zoe Quill", "the guests are %s", guests(s))
	}
}

func TestNameLines_TwoPeopleAreNotOneNameWithPost(t *testing.T) {
	t.Parallel()
	s := settle(typeLines(atSpeakers(t, "club"), "Gus, Flora"), map[string]string{"Gus, Flora": "Gus Pike + Flora"})
	s.Assert(len(s.M().Speeches) == 2, "the speakers are %s", speakers(s))

	const pair = "Đinh Văn Na, Lý Thị Mít"
	s = typeLines(goToHeadTeller(newSitting(t, "school", electionItem).open()), "Lê Văn Dũng", pair)
	settle(s, map[string]string{pair: "“Đinh Văn Na” + "})
	s.Assert(len(s.M().With(meeting.Teller)) == 2, "the tellers are %v", s.M().With(meeting.Teller))

	s = typeLines(atSpeakers(t, "school"), "Đinh Văn Na, Hà Nam", "Lý Thị Mít, Trường Mầm non")
	s.Assert(len(s.M().Speeches) == 2 && s.M().NameLines() == nil, "the speakers are %s", speakers(s))
}

func TestNameLines_InitialEndsNoSentence(t *testing.T) {
	t.Parallel()
	s := settle(typeLines(atSpeakers(t, "club"), "Peter T."), map[string]string{"Peter T.": "Peter Tandy"})
	s.Assert(speakers(s) == "Peter Tandy", "the speakers are %s", speakers(s))
}

func TestNameLines_NameWithVerbMayBeSponsor(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "school"), "Lê Văn Dũng", "ông Hải giới thiệu")
	settle(s, map[string]string{"ông Hải giới thiệu": "Lê Văn Dũng"})
	wantNominees(s, "@Lê Văn Dũng < Ngô Văn Hải")

	s = typeLines(atNomineePicker(t, "club"), "flora", "proposed by Ada", "Gus seconds that")
	s.Want(text.NameSponsorWaits[lang.English])
	s.Press("shift+f4")
	settle(s, map[string]string{"proposed by Ada": "Flora Wren", "Gus seconds that": "Flora Wren"})
	wantNominees(s, "@Flora Wren < Ada Reed ^ Gus Pike")
}
