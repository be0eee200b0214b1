package boxes_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/meeting/slice"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// A nomineeLine is a row of testdata/nominees.txt.
type nomineeLine struct {
	list, typed, meant string
	isMiss             bool
}

func nomineeLines(t *testing.T) (lines []nomineeLine) {
	for _, row := range tableRows(t, "nominees.txt") {
		lines = append(lines, nomineeLine{row[0], row[1], row[2], row[3] == "miss"})
	}
	return lines
}

func atNomineePicker(t *testing.T, list string) *story.Story {
	t.Helper()
	return newSitting(t, list, electionItem).open().Press("f4")
}

func nominees(m *meeting.Meeting) (all []*meeting.Nominee) {
	for _, election := range m.Elections {
		all = append(all, election.Nominees...)
	}
	return all
}

// storedNominees formats the nominees of s. "@" marks a member, "<" the proposer and "^" the seconder.
func storedNominees(s *story.Story) string {
	m := s.M()
	return strings.Join(slice.Map(nominees(m), func(n *meeting.Nominee) string {
		out := m.NomineeName(n)
		if n.Unit != "" {
			out = "@" + out
		}
		for _, fact := range [][2]string{{" [%s]", n.Position}, {" < %s", n.By}, {" ^ %s", n.Seconder}} {
			if fact[1] != "" {
				out += fmt.Sprintf(fact[0], fact[1])
			}
		}
		return out
	}), " + ")
}

func wantNominees(s *story.Story, want string) {
	s.T.Helper()
	s.Assert(storedNominees(s) == want, "the nominees are %q, want %q", storedNominees(s), want)
}

// isStored reports whether m has the nominees whom l means. An outsider may have an honorific.
func (l nomineeLine) isStored(m *meeting.Meeting) bool {
	meant, sponsors, _ := strings.Cut(l.meant, " < ")
	proposer, seconder, _ := strings.Cut(sponsors, " ^ ")
	return slices.EqualFunc(nominees(m), strings.Split(meant, " + "), func(n *meeting.Nominee, want string) bool {
		want, post, _ := strings.Cut(strings.TrimSuffix(want, "]"), " [")
		isMember := slices.ContainsFunc(m.Units, func(u *meeting.Unit) bool { return u.Name == want })
		hasSponsors := n.By == proposer && n.Seconder == seconder
		isNamed := strings.HasSuffix(m.NomineeName(n), want) && (n.Unit != "") == isMember
		return isNamed && n.Position == post && hasSponsors
	})
}

func TestNomineePicker_FindsWhoeverIsNamed(t *testing.T) {
	t.Parallel()
	lines := slices.DeleteFunc(nomineeLines(t), func(l nomineeLine) bool { return l.meant == "" })
	for _, l := range seeded.Sample(lines) {
		t.Run(l.typed, func(t *testing.T) {
			s := typeLines(atNomineePicker(t, l.list), l.typed)
			m := s.M()
			for _, n := range nominees(m) {
				meant, _, _ := strings.Cut(l.meant, " < ")
				s.Assert(n.Unit == "" || strings.Contains(meant, m.NomineeName(n)), "Enter took the wrong member")
			}
			if nominees(m) == nil || offersYesKey(s) {
				s.Assert(l.list != "ministry", "Enter did not take an abbreviation")
				s.Press("ctrl+y")
			}

			if l.isStored(s.M()) == l.isMiss {
				t.Errorf("stored %q for %q; is a miss: %t", storedNominees(s), l.meant, l.isMiss)
			}
		})
	}

	misses := slices.DeleteFunc(slices.Clone(lines), func(l nomineeLine) bool { return !l.isMiss })
	wantShareRight(t, len(lines), len(misses), 90)
}

func TestNomineePicker_MinutesEveryRemark(t *testing.T) {
	t.Parallel()
	remarks := slices.DeleteFunc(nomineeLines(t), func(l nomineeLine) bool { return l.meant != "" })
	for _, l := range seeded.Sample(remarks) {
		t.Run(l.typed, func(t *testing.T) {
			s := typeLines(typeLines(atNomineePicker(t, l.list), l.typed).Press("enter"), "Zz went on.")
			if got := typedLines(s); nominees(s.M()) != nil || !slices.Equal(got, []string{l.typed, "Zz went on."}) {
				t.Errorf("the nominees are %q, and the minutes have %q", storedNominees(s), got)
			}
		})
	}
}

func TestNomineePicker_TakesSureListByEnter(t *testing.T) {
	s := typeLines(atNomineePicker(t, "school"), "Hà, Bảo, Dũng", "Khôi và Hà")
	wantNominees(s, "@Phạm Thu Hà + @Trần Quốc Bảo + @Lê Văn Dũng + @Tạ Minh Khôi")
}

func TestNomineePicker_NoKeyTakesFirstOfSeveral(t *testing.T) {
	t.Parallel()
	for _, typed := range []string{"Cllr Tandy", "Gus proposes Tandy", "Tandy volunteered"} {
		s := typeLines(atNomineePicker(t, "club"), typed).Press("enter", "ctrl+y", "ctrl+y")
		s.Want("Peter Tandy", "June Tandy")
		wantNominees(s, "")

		s.Press("down", "down", "ctrl+y")
		s.Assert(strings.HasPrefix(storedNominees(s), "@June Tandy"), "%q gave %q", typed, storedNominees(s))
	}
}

func TestNomineePicker_KeepsWordsThatMayNameSomebodyElse(t *testing.T) {
	t.Parallel()
	for _, c := range seeded.Sample([]struct{ list, typed, key, want string }{
		{"club", "Mrs Marsh", "ctrl+y", "Mrs Marsh"},
		{"club", "Mr Allen", "enter", "Mr Allen"},
		{"club", "Secretary", "ctrl+y", "Secretary"},
		{"club", "Edwin Lake, Jr", "ctrl+y", "Edwin Lake, Jr"},
		{"club", "Mark Stone", "ctrl+y", "Mark Stone"},
		{"club", "Tom Birch volunteered", "ctrl+y", "Tom Birch"},
		{"club", "Cyril Marsh, Zoe Quill, North Ward", "ctrl+y", "Cyril Marsh, Zoe Quill, North Ward"},
		{"school", "Bạn Hương", "enter", "Bạn Hương"},
		{"school", "Ông Diễm", "enter", "Ông Diễm"},
		{"school", "Tạ Minh Khoi", "ctrl+y", "Tạ Minh Khoi"},
		{"school", "Nguyễn Thị Hương", "ctrl+y", "Nguyễn Thị Hương"},
		{"school", "Trần Quốc Bảo, Học sinh lớp 9A", "enter", "Trần Quốc Bảo (Học sinh lớp 9A) [Học sinh lớp 9A]"},
		{"school", "Bảo hiểm xã hội", "ctrl+y", "Bảo hiểm xã hội"},
		{"bloc", "Đại diện Công an tỉnh", "ctrl+y", "Đại diện Công an tỉnh"},
	}) {
		t.Run(c.typed, func(t *testing.T) {
			s := atNomineePicker(t, c.list)
			s.Type(c.typed)
			wantNominees(s.Press(c.key), c.want)
		})
	}
}

func TestNomineePicker_NamesNobodyDuringConfidentialItem(t *testing.T) {
	h := newSitting(t, "club", electionItem)
	h.Record(meeting.ConfidentialitySet{Item: h.M.Items[1].ID, Confidential: true})
	s := h.open()
	s.UseOneScreen()
	typeLines(s.Press("f4"), "Diana Frost standing again").WantNot("Frost", "would nominate")
	s.Want("4 words, hidden")
}

func TestNomination_TakesSponsorsByKeysOfMotion(t *testing.T) {
	s := typeLines(atNomineePicker(t, "club").Press("cyril", "tab"), "diana")
	wantNominees(s, "@Cyril Marsh < Diana Frost")

	typeLines(s, "edwin").Want("Cyril Marsh · Nominated by: Diana Frost · Seconded by: Edwin Lake")
	typeLines(typeLines(s.Press("flora", "tab"), "gus", ""), "noreen")
	wantNominees(s, "@Cyril Marsh < Diana Frost ^ Edwin Lake + @Flora Wren < Gus Pike + @Noreen Vane")
}

func TestNomination_TabOpensSponsorsOfLastName(t *testing.T) {
	s := typeLines(typeLines(atNomineePicker(t, "club"), "cyril").Press("tab"), "diana", "edwin", "flora")
	wantNominees(s, "@Cyril Marsh < Diana Frost ^ Edwin Lake + @Flora Wren")
}

func TestNomination_LaterLineAddsSeconder(t *testing.T) {
	s := typeLines(atNomineePicker(t, "club"), "cyril", "seconded by Gus").Press("ctrl+y")
	wantNominees(s, "@Cyril Marsh ^ Gus Pike")
}

func TestNomination_SeconderDoesNotReplaceCandidate(t *testing.T) {
	s := typeLines(atNomineePicker(t, "club"), "cyril").Press("esc", "enter")
	if strings.Contains(s.Screen(), "correct the nomination") {
		s.Press("enter")
	}
	wantNominees(typeLines(s, "Diana Frost", "Edwin Lake"), "@Cyril Marsh < Diana Frost ^ Edwin Lake")
}

func TestNomination_InVietnameseNextNameIsNominee(t *testing.T) {
	s := typeLines(atNomineePicker(t, "school").Press("khoi", "tab"), "bao", "hai")
	wantNominees(s, "@Tạ Minh Khôi < Trần Quốc Bảo + @Ngô Văn Hải")
}

func TestNominee_EnglishPostIsPrintedApartFromName(t *testing.T) {
	s := typeLines(atNomineePicker(t, "club"), "Zoe Quill, Head Teacher", "Ian Rook, North Ward")
	wantNominees(s, "Zoe Quill [Head Teacher] + Ian Rook, North Ward")
	storytest.WantInBothMinutes(s.Press("f4"), "Zoe Quill (Head Teacher)")
}

// BenchmarkNomineePickerKey measures one key of a name among many members.
func BenchmarkNomineePickerKey(b *testing.B) {
	for _, members := range []int{500, 5000} {
		b.Run(strconv.Itoa(members), func(b *testing.B) {
			s := story.Open(b, meetingOf(manyNames(members))).Show(ui.NominationsScreen).Sign("+")
			keys := strings.Split("nguyen van ba", "")
			for i := 0; b.Loop(); i++ {
				if i%len(keys) == 0 {
					s.Program.Press("ctrl+u")
				}
				s.Program.Type(keys[i%len(keys)])
				s.View()
			}
		})
	}
}

// manyNames returns n different Vietnamese names.
func manyNames(n int) (names []string) {
	families := strings.Fields("Nguyễn Trần Lê Phạm Hoàng Vũ Đặng Bùi Đỗ Hồ")
	middles := strings.Fields("Văn Thị Minh Đức Ngọc Quốc Thu Hữu Xuân Thanh")
	fruit := strings.Fields("Ổi Mít Na Bưởi Xoài Khế Nhãn Vải Sấu Dừa Chuối Táo Mận Quất Cam Chanh Dứa Lựu Me Mơ " +
		"Nho Quýt Sung Thị Bơ")
	for i := range n {
		given := fruit[i/100%len(fruit)]
		if i >= 100*len(fruit) {
			given = "Bảo " + given
		}
		names = append(names, families[i%10]+" "+middles[i/10%10]+" "+given)
	}
	return names
}

// meetingOf returns a running meeting of people with the given names.
func meetingOf(names []string) []meeting.Body {
	return story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Info.Settings.Persons, s.Officers, s.Units = true, nil, nil
		for i, called := range names {
			s.Units = append(s.Units, meeting.NewUnit{ID: story.MemberID(i + 1), Name: called})
		}
	})
}

func TestNomineePicker_AsksAboutInitialsThatMayBeWord(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "GP", "AB")
	s.Assert(len(s.M().Elections[0].Nominees) == 1, "Enter has not nominated just Gus Pike")

	nominees := s.Press("ctrl+y").M().Elections[0].Nominees
	s.Assert(len(nominees) == 2 && s.M().NomineeName(nominees[1]) == "Allen Birch", "the nominees are %v", nominees)
}

func TestSeconder_FieldReturnsAfterRestart(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club").Press("cyril", "tab"), "diana").Press("edw")
	s.Restart(func(o *tui.Options) { o.Lang = lang.English })

	nominees := typeLines(s, "in").M().Elections[0].Nominees
	s.Assert(len(nominees) == 1 && nominees[0].Seconder == "Edwin Lake", "the nominees are %+v", nominees)
}

func TestSeconder_OpensStoredDraft(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club").Press("cyril", "tab"), "diana")
	storytest.LoadDrafts(s, "drafts-of-a-seconder.json")
	s.Restart(func(o *tui.Options) { o.Lang = lang.English })
	s.WantRow("Seconded by", "edw")
}
