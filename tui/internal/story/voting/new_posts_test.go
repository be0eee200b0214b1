package voting_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestUnopposedPosts_TakeFourKeysEach(t *testing.T) {
	s := storytest.PasteAgendaFor(t, lang.English, "annual", func(setup *meeting.Setup) {
		for i, name := range []string{"Alma Reed", "Boris Quill", "Cleo Vane", "Dev Marsh", "Eva Thorn"} {
			setup.Units = append(setup.Units, meeting.NewUnit{ID: story.MemberID(i + 1), Name: name})
		}
	}, "1. Election of committee", "2. Kites").Begin(1).Open()

	for i, post := range []string{"Treasurer", "Webmaster", "Kit Officer", "Bosun", "Archivist"} {
		nominee := s.M().Units[i].Name
		keys, _ := perform(s.Press(ui.ElectionKey), "{"+post+"} f4 {"+nominee+"} enter f6 enter")
		s.Assert(keys <= 4, "%s took %d keys", post, keys)
		wantPrinted(s, nominee+" was elected unopposed")
		storytest.WantStep(s, lang.English, text.DueItem, "2", "Kites")
	}
	s.Press("f8").WantNot("Committee")
}

func TestUnopposedPost_DoubledKeyDeclaresNothing(t *testing.T) {
	for _, keys := range []string{"enter enter", "f4 f4", "enter f4 f4", "enter f6 f6"} {
		s := nominatingTreasurer(t).Press("boris").Press(strings.Fields(keys)...)
		s.Assert(len(s.M().Elections[0].Nominees) == 1 && len(s.M().Rounds) == 0, "%s declares a result", keys)

		s = storytest.PasteAgenda(t, lang.English, "annual", "1. Kites").Begin(1).Open()
		s.Press(ui.ElectionKey, "Bosun", "f4", "Wren Quill", "ctrl+y").Press(strings.Fields(keys)...)
		s.Assert(len(s.M().Elections[0].Nominees) == 1 && len(s.M().Rounds) == 0, "%s fills an added post", keys)
	}
	nominatingTreasurer(t, "boris").Want(text.UnopposedElect[lang.English])
	nominatingTreasurer(t, "boris", "cleo").WantNot(text.UnopposedElect[lang.English])
}

func TestNewPost_PlusStartsNoName(t *testing.T) {
	s := storytest.PasteAgenda(t, lang.English, "annual", "1. Kites").Begin(1).Open()
	s.Press(ui.ElectionKey, "Bosun", "f4").Want("Nominate: Bosun")
	s.Sign("+")
	s.Press("Wren Quill", "enter", "ctrl+y")
	nominees := s.M().Elections[0].Nominees
	s.Assert(len(nominees) == 1 && nominees[0].Name == "Wren Quill", "the nominees are %+v", nominees)
}

func TestNewPost_ReplacesOnlyCollectiveElection(t *testing.T) {
	for heading, want := range map[string]string{
		"Election of the committee": "Bosun", "Election of officers": "Bosun",
		"Election of trustees": "Bosun, Trustees", "Election of Treasurer and committee": "Bosun, Treasurer, Committee",
		"Election of Committee (5 places)": "Bosun, Committee",
	} {
		s := storytest.PasteAgenda(t, lang.English, "annual", "1. Welcome").Open().GoTo(ui.AgendaScreen)
		s.Paste("1. " + heading)
		s.Press("home", "f4")
		s = (&storytest.Sitting{T: t, M: s.M()}).Begin(1).Open()
		before := s.M().Plan()

		s.Press(ui.ElectionKey, "Bosun", "f4").Want("Nominate: Bosun")
		if strings.HasSuffix(heading, "the committee") {
			s.Want(text.PostsReplace.In(lang.English, "Committee"))
		}
		storytest.WantStep(s.Press("esc"), lang.English, text.DueNominate, "Bosun")
		m, f := s.M(), s.App.Controls().Frame()
		got := ui.JoinNames(m.Plan(), func(p meeting.PlanRow) string { return text.BusinessName(f, m, p) })
		s.Assert(got == want, "under %q, the elections are %s", heading, got)
		s.Assert(slices.Equal(s.Press("ctrl+z").M().Plan(), before), "undoing does not restore the plan")
	}
}
