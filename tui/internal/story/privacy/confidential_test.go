package privacy_test

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestClosedSession_SetAndLiftedByKeys(t *testing.T) {
	s := story.OpenIn(t, lang.English, storytest.ClosedSessionEvents()).Press("up")
	s.Find("closed session")
	s.Want("The item's heading, its times")
	s.Fill("Staffing", "Noted")
	s.Want(text.ConfidentialMark[lang.English])
	minutes := func() string { return fmt.Sprint(paper.Minutes(s.M())) }
	s.Assert(!storytest.HasMarker(minutes()) && strings.Contains(minutes(), "Staffing"), "the minutes are %s",
		minutes())

	s.Find("public again")
	s.Press("ctrl+y")
	s.Assert(storytest.HasMarker(minutes()), "the item is still confidential")
	s.Press("ctrl+z")
	s.Assert(!storytest.HasMarker(minutes()), "the item is public after the undo")
}

func TestClosedSession_DialogMenuShowsOnlyItsCommands(t *testing.T) {
	events := append(storytest.ClosedSessionEvents(),
		meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true})
	s := story.OpenMirrored(t, events).Press("f5", "Zebra", "f2")
	s.WantStrip("Xuống dòng")
	s.Press("Quokka").WantNot("Zebra", "Quokka")
	for _, hide := range [][]string{{"ctrl+r"}, {"f9", "f9"}} {
		s.Press("esc").WantNot("Zebra")
		s.Press("ctrl+r").Want("Zebra")
		s.Press("f2").Press(hide...)
	}
	s.Press("esc").WantNot("Zebra")
}

func TestClosedSession_MirroredScreenHidesMarker(t *testing.T) {
	during := append(storytest.ClosedSessionEvents(),
		meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true})
	for _, events := range [][]meeting.Body{during, storytest.AfterClosedSession()} {
		s := story.OpenMirrored(t, events)
		for screen := range strings.FieldsSeq("1 2 3 4 5 6 7") {
			storytest.PressWatched(s, screen+" home down down down down end up left down f2 down esc f9 down f9")
		}
		storytest.PressWatched(s, "1 end up up space up down down down esc ctrl+h up up up up up up up esc f9")
		s.Want("Ctrl+R")
		s.Press("ctrl+r").Show(ui.DecisionsScreen).Press("home")
		s.Assert(storytest.HasMarker(s.View().Content), "Ctrl+R does not show the console")
		storytest.PressWatched(s, "f9 f9")
	}
	s := story.OpenMirrored(t, during)
	storytest.PressWatched(s, "f5 zqx ctrl+s")
	s.Assert(len(s.M().OpenRounds()) == 1, "the motion is not open")
}

func TestClosedSession_SearchHidesMarkerUntilAsked(t *testing.T) {
	events := append(storytest.AfterClosedSession(), meeting.Closed{})
	s := story.Open(t, events, story.StartAtHome).Press("khien")
	s.WantNot("Zqx")
	s.Find("hop kin")
	s.Want("Zqx khiển trách")
	s = story.OpenMirrored(t, events, story.StartAtHome)
	storytest.PressWatched(s, "ctrl+f khien ctrl+u mua")
	s.Want("Mua bàn")
	s.Find("hop kin")
	s.Want(story.Truncate(text.SearchClosedSeen[lang.Vietnamese], 30))
}

func TestClosedSession_DevicesNeverShowMarker(t *testing.T) {
	during := append(storytest.ClosedSessionEvents(),
		meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true})
	for _, role := range []string{meeting.NotesSeat, meeting.CountSeat, meeting.TellerSeat} {
		s := story.Open(t, during)
		device := storytest.StartDevice(t, s.Backend, s.Clock, role)
		device.Want("Đang họp kín")
		device.WantNoEvents(func() { storytest.PressWatched(device, "tab + x ctrl+s") })

		s = story.Open(t, storytest.AfterClosedSession())
		s.Assert(!storytest.HasMarker(storytest.DeviceViews(t, s.Backend, s.Clock, role)), "the %s sees the marker",
			role)
	}
}

func TestClosedSession_ExportHasMarkerOnlyOnRequest(t *testing.T) {
	m := story.Open(t, append(storytest.AfterClosedSession(), meeting.Closed{Draft: true})).M()
	dir := t.TempDir()
	if _, _, err := (export.Office{}).Meeting(m, dir, export.Papers(), []string{"md", "csv", "json"}, nil); err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		files[d.Name()] = string(content)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for name, content := range files {
		want := name == "bien-ban-hop-kin.md" || name == "thuky-du-lieu-hop-kin.json"
		if storytest.HasMarker(name) || storytest.HasMarker(content) != want {
			t.Errorf("%s has the marker: %t", name, !want)
		}
	}
	for name, want := range map[string][]string{
		"bien-ban-hoi-nghi.md": {"họp kín", "Công tác cán bộ", "Đã xem xét", "1. Mua bàn", `3\. Mua ghế`},
		"bien-ban-hop-kin.md":  {"zqx mục", "zqx ghi", "zqx lan", "2. zqx khiển trách", "zqx gửi", "zqx hỏi", "zqx an"},
	} {
		for _, part := range want {
			if !strings.Contains(strings.ToLower(files[name]), strings.ToLower(part)) {
				t.Errorf("%s lacks %q:\n%s", name, part, files[name])
			}
		}
	}
}

func TestClosedSession_StripHidesSelectedRowWithoutSecretWords(t *testing.T) {
	events := append(story.Begun(5, 5), meeting.DecisionMade{ID: "d1", Text: "Mua bàn"},
		meeting.ItemBegun{Item: story.ItemID(4)}, meeting.DecisionMade{ID: "d2", Text: "Mua bàn"},
		meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true}, meeting.ItemBegun{Item: story.ItemID(5)})
	s := story.OpenMirrored(t, events).Show(ui.DecisionsScreen).Press("end")
	s.Assert(!strings.Contains(s.Strip(), "Mua bàn"), "the strip shows the confidential decision")
	s.Press("home")
	s.Assert(strings.Contains(s.Strip(), "Mua bàn"), "the strip hides the public decision")
	s.Press("m")
	s.Assert(!strings.Contains(s.Strip(), "Mua bàn"), "the search for a row lists the decisions")
}

func TestClosedSession_ForgottenDecisionIsNeverPublic(t *testing.T) {
	for _, events := range [][]meeting.Body{
		storytest.AfterClosedSession(), append(storytest.AfterClosedSession(), meeting.Closed{Draft: true}),
	} {
		s := story.OpenMirrored(t, events)
		before := s.M().Head().Seq
		storytest.PressWatched(s, "6 home + zqxquen tab right right right right ctrl+s")
		m := s.M()
		s.Assert(len(m.Decisions) == 4, "the decision was not recorded")
		for seq := before; seq <= m.Head().Seq; seq++ {
			s.Assert(!storytest.HasMarker(fmt.Sprint(paper.Minutes(m.AsOf(seq)))),
				"the decision is public after event %d", seq)
		}
		storytest.PressWatched(s, "home ctrl+z home ctrl+y")
	}
}

func TestClosedSession_NextMeetingReportsWhatIsLeftBehind(t *testing.T) {
	s := story.OpenIn(t, lang.English, append(storytest.AfterClosedSession(), meeting.Closed{}))
	s.Find("next meeting")
	storytest.KeepAgenda(s, "")
	s.Press("ctrl+s")
	s.Want("Confidential business is not carried over")
}

func TestClosedSession_AsksBeforeMovingOut(t *testing.T) {
	toText := func(s *story.Story) { s.Press("space", "ctrl+f", "zqx ghi", "esc") }
	for name, move := range map[string]func(*story.Story){
		"outdent":   func(s *story.Story) { s.SelectItem(4).Press("ctrl+left") },
		"paragraph": func(s *story.Story) { toText(s); s.Press("ctrl+up") },
		"entry":     func(s *story.Story) { toText(s); s.Press("ctrl+e", "Move to", "enter", "enter") },
	} {
		t.Run(name, func(t *testing.T) {
			for answer, published := range map[string]bool{"esc": false, "ctrl+y": true} {
				s := story.OpenIn(t, lang.English, storytest.AfterClosedSession())
				move(s)
				s.Want(text.PublishAsk[lang.English])
				s.Press(answer, "esc")
				s.Assert(storytest.HasMarker(fmt.Sprint(paper.Minutes(s.M()))) == published, "wrong minutes after %s",
					answer)
			}
		})
	}
}

func TestClosedSession_CarriedOverOmitsSubItems(t *testing.T) {
	public := meeting.ItemInserted{ID: "p", Name: "Parking", Type: meeting.Other}
	secret := meeting.ItemInserted{ID: "s", Name: "zqx", Type: meeting.Other, Before: "sub"}
	s := story.OpenIn(t, lang.English, append(storytest.AfterClosedSession(), public, secret, meeting.Closed{}))
	s.Assert(len(s.M().DeferredAgendaItems()) == 2, "%d items are deferred", len(s.M().DeferredAgendaItems()))
	s.Find("next meeting")
	storytest.KeepAgenda(s, "")
	s.Press("ctrl+s")
	s.Resize(160, 40)
	s.Want("Carried over: Parking.")
	s.Assert(!storytest.HasMarker(s.View().Content), "the summary names the confidential sub-item")
}

func TestClosedSession_AsksBeforePastedAgendaPublishesSubItem(t *testing.T) {
	agendas := map[string]bool{"1. Staff\n2. zqx\n3. Close": true, "1. Staff\n1.1 zqx\n2. Close": false}
	for agenda, asks := range agendas {
		items := []meeting.NewItem{
			{ID: "a", Name: "Staff", Type: meeting.Other}, {ID: "b", Name: "zqx", Type: meeting.Other},
		}
		s := story.OpenIn(t, lang.English, append(story.Created(5), meeting.AgendaPlanned{Items: items},
			meeting.OutlineSet{Items: []meeting.OutlineItem{{Item: "a", Level: 1}, {Item: "b", Level: 2}}},
			meeting.ConfidentialitySet{Item: "a", Confidential: true})).Show(ui.AgendaScreen)
		s.Paste(agenda)
		s.Press("enter")
		asked := strings.Contains(s.View().Content, text.PublishAsk[lang.English])
		s.Assert(asked == asks && (len(s.M().Items) == 2) == asks, "asked about %q: %t", agenda, asked)
	}
}

func TestClosedSession_AsksBeforePasteIntoPublicItem(t *testing.T) {
	question := text.PublishAsk[lang.English]
	cut := func(t *testing.T) *story.Story {
		s := story.OpenIn(t, lang.English, storytest.AfterClosedSession())
		return s.Press("space", "Chung", "ctrl+f", "zqx ghi", "esc", "shift+home", "ctrl+x")
	}
	for name, paste := range map[string]func(*story.Story){
		"while editing":  func(s *story.Story) { s.Press("ctrl+f", "Chung", "esc", "ctrl+v") },
		"while browsing": func(s *story.Story) { s.Press("esc", "home").Paste("zqx ghi\n") },
	} {
		t.Run(name, func(t *testing.T) {
			s := cut(t)
			paste(s)
			s.Want(question, "zqx ghi")
			s.Press("esc", "esc")
			s.Assert(!storytest.HasMarker(fmt.Sprint(paper.Minutes(s.M()))), "the text was pasted")
		})
	}
	t.Run("nothing is published", func(t *testing.T) {
		s := cut(t).Press("ctrl+v", "ctrl+f", "Chung", "esc")
		s.Paste(" khác")
		s.Press("shift+home", "ctrl+x", "ctrl+v").Want("Chung khác")
		s.WantNot(question)
	})
}

func TestClosedSession_PreviewOpensEditorAtVisibleItem(t *testing.T) {
	write := func(item int, key meeting.EntryKey, line string) meeting.Body {
		wording := meeting.EntryWording{Lines: slices.Repeat([]string{line}, 60)}
		return meeting.MinutesEdited{
			Entries: []meeting.EntryEdit{{Key: key, EntryWording: wording}},
			Orders: []meeting.SectionOrder{
				{Section: meeting.ItemSection(story.ItemID(item)), Keys: []meeting.EntryKey{key}},
			},
		}
	}
	s := story.OpenIn(t, lang.English, append(storytest.AfterClosedSession(),
		write(4, meeting.TypedTextKey("t2"), "zqx dòng"), write(5, meeting.TypedTextKey("t3"), "Dòng chung")))
	s.Show(ui.MinutesScreen).Want("BIÊN BẢN")
	s.Press("end", "pgup").Want("Dòng chung")
	s.Press("Thêm sau", "esc")
	s.Assert(strings.Contains(fmt.Sprint(paper.Minutes(s.M())), "Thêm sau"), "the text went into the confidential item")
}
