package typing_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"thuky/data"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/returned"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// A backend reads one real Word file.
type backend struct {
	*story.Backend
	path string
}

func (b backend) TextFiles() []string { return []string{"notes.txt", b.path} }

func (backend) ReadReturned(m *meeting.Meeting, path string) (returned.Copy, error) {
	return data.Backend{}.ReadReturned(m, path)
}

func (backend) MatchMinutes(path string) func(*meeting.Meeting) bool {
	return data.Backend{}.MatchMinutes(path)
}

// A sample is the secretary's text in one language, and the chair's edits of it.
type sample struct {
	events []meeting.Body
	typed  string
	edits  []string // pairs of old and new XML
}

const (
	roof    = "The roof of the old hall leaks whenever it rains hard, and the caretaker has run out of buckets."
	kitchen = "Volunteers painted the kitchen."
)

// tracked returns the XML that replaces words inside a run as a tracked change.
func tracked(old, words string) string {
	return `</w:t></w:r><w:del w:author="Ruth Pemberton"><w:r><w:delText>` + old + `</w:delText></w:r></w:del>` +
		`<w:ins w:author="Ruth Pemberton"><w:r><w:t>` + words + `</w:t></w:r></w:ins><w:r><w:t>`
}

const commentMark = `</w:t></w:r><w:r><w:commentReference w:id="1"/><w:t>`

func sampleIn(t *testing.T, l lang.Lang) sample {
	t.Helper()
	if l == lang.English {
		return sample{
			story.InEnglish(t, story.Committee(5)),
			roof + "\n" + kitchen + "\nThe builder quoted £420.\nAction: Ring the plumber.\nInsurance is due.\n",
			[]string{
				"leaks", tracked("leaks", "drips badly"), "painted", "cleaned", "£420", tracked("£420", "£450"),
				"plumber", "engineer", "is due.", "is due." + commentMark, "meeting closed", "meeting ended",
			},
		}
	}
	return sample{
		story.Begun(5, 5),
		"Mái hội trường cũ bị dột mỗi khi mưa to, và bảo vệ không còn đủ xô chậu để hứng nước nữa.\n" +
			"Thanh niên đã sơn nhà bếp.\nThợ báo giá 420.000 đồng.\nPhân công: Gọi thợ nước.\nBảo hiểm sắp hết hạn.\n",
		[]string{
			"bị dột", tracked("bị dột", "thấm nặng"), "đã sơn", "đã dọn", "420.000", tracked("420.000", "450.000"),
			"thợ nước", "thợ điện", "hết hạn.", "hết hạn." + commentMark, "THƯ KÝ", "NGƯỜI GHI",
		},
	}
}

// A roundTrip is a story whose minutes have come back from the chair.
type roundTrip struct {
	*story.Story
	backend backend
	options tui.Options
}

func newRoundTrip(t *testing.T, l lang.Lang) roundTrip {
	t.Helper()
	sample := sampleIn(t, l)
	s := story.OpenIn(t, l, sample.events)
	s.Paste(sample.typed + "// Zebedee grumbled\n")
	s.Press("esc")
	paths, _, err := export.Office{}.Meeting(s.M(), t.TempDir(), []string{"minutes"}, []string{"docx"}, nil)
	fixture.Must(t, err)
	files := fixture.Unzip(t, fixture.Read(t, paths[0]))
	for name, content := range files {
		s.Assert(!strings.Contains(content, "Zebedee"), "%s has the private note", name)
	}
	replace := func(name string, pairs ...string) { files[name] = strings.NewReplacer(pairs...).Replace(files[name]) }
	replace("word/document.xml", sample.edits...)
	replace("docProps/core.xml", "<dc:title>", "<cp:lastModifiedBy>Priya Nair</cp:lastModifiedBy><dc:title>")
	replace("word/_rels/document.xml.rels", "</R", `<Relationship Id="c" Type="x/comments" Target="comments.xml"/></R`)
	files["word/comments.xml"] = `<comments><comment id="1" author="Joan Whitby"><p><r><t>` +
		lang.Text{"Hãng nào?", "Which insurer?"}[l] + `</t></r></p></comment></comments>`

	r := roundTrip{s, backend{s.Backend, filepath.Join(t.TempDir(), "back.docx")}, tui.Options{
		Now: s.Now, Theme: "dark", Lang: l, MeetingID: story.MeetingID,
	}}
	fixture.Write(t, r.backend.path, fixture.Zip(t, files))
	r.restart()
	return r
}

func (r roundTrip) restart() { r.Run(r.backend, r.options) }

// open opens the review.
func (r roundTrip) open() roundTrip {
	r.T.Helper()
	r.Find(text.CorrectionsName[r.options.Lang])
	r.Press("docx", "enter")
	return r
}

// wantText fails the test unless the typed text contains each of parts.
func (r roundTrip) wantText(parts ...string) {
	r.T.Helper()
	var lines []string
	m := r.M()
	for _, key := range m.EditedEntryKeys() {
		lines = append(lines, m.Wording(key).Lines...)
	}
	for _, part := range parts {
		r.Assert(strings.Contains(strings.Join(lines, "\n"), part), "%q lacks %q", lines, part)
	}
}

func TestDialog_Golden(t *testing.T) {
	t.Parallel()
	for l, code := range map[lang.Lang]string{lang.Vietnamese: "vi", lang.English: "en"} {
		for _, size := range [][2]int{{80, 24}, {160, 45}} {
			r := newRoundTrip(t, l).open()
			r.Resize(size[0], size[1])
			r.Golden(fmt.Sprintf("list-%s-%d", code, size[0]))
			r.Press("enter")
			r.Golden(fmt.Sprintf("place-%s-%d", code, size[0]))
		}
	}
}

func TestOpenAction_IsFoundByItsWords(t *testing.T) {
	t.Parallel()
	for query, l := range map[string]lang.Lang{"Word": lang.English, "corrections": lang.English, "góp ý": 0} {
		s := story.OpenIn(t, l, story.Begun(5, 5)).Press("f2", query)
		s.Want(text.OpenFileName.Label[l][1:])
	}
}

func TestDialog_AcceptsRejectsAndUndoes(t *testing.T) {
	t.Parallel()
	r := newRoundTrip(t, lang.English).open()
	r.Want("6 of 6 left", "[-leaks] [+drips badly]", "If you accept:", "hall drips badly whenever")
	r.Press("+")
	r.wantText("hall drips badly whenever")
	r.WantNoEvents(func() { r.Press("-") })
	r.Want("4 of 6 left", "This changes digits.")
	r.Press("+", "+")
	r.wantText(kitchen, "£450", "Action: Ring the engineer.")
	r.Assert(r.M().Actions[0].Text == "Ring the engineer.", "the action is %+v", r.M().Actions[0])
	r.WantNoEvents(func() { r.Press("+") })
	r.Want("Which insurer?", "cannot be applied")

	r.Press("ctrl+z", "ctrl+z", "ctrl+z", "ctrl+z")
	r.Want("6 of 6 left")
	r.wantText(roof, "£420", "the plumber")
	r.Assert(r.M().Actions[0].Text == "Ring the plumber.", "the action is %+v", r.M().Actions[0])
	r.WantNoEvents(func() { r.Press("ctrl+z") })
}

func TestDialog_AcceptsAllPlainChangesAsOneStep(t *testing.T) {
	t.Parallel()
	r := newRoundTrip(t, lang.English).open()
	r.WantNoEvents(func() { r.Press("ctrl+a") })
	r.Want("Accept 2 plain changes?", "hall drips badly whenever", "Volunteers cleaned the kitchen.")
	r.Press("enter")
	r.wantText("drips badly", "cleaned", "£420", "the plumber")
	r.Press("esc", "ctrl+z", "esc")
	r.wantText(roof, kitchen)
}

func TestDialog_KeepsPrivateNoteBelowDeletedLine(t *testing.T) {
	t.Parallel()
	r := newRoundTrip(t, lang.English)
	files := fixture.Unzip(t, fixture.Read(t, r.backend.path))
	files["word/document.xml"] = strings.Replace(files["word/document.xml"], "Insurance is due.", "", 1)
	fixture.Write(t, r.backend.path, fixture.Zip(t, files))
	r.open().Press("down", "down", "down", "down", "+")
	r.restart()
	r.open().Press("down", "down", "enter")
	r.Want("// Zebedee grumbled")
	r.WantNot("Insurance is due.")
}

func TestDialog_AcceptedPlaceChangesOnlyMinutes(t *testing.T) {
	t.Parallel()
	r := newRoundTrip(t, lang.English)
	place, files := r.M().Info.Place, fixture.Unzip(t, fixture.Read(t, r.backend.path))
	r.Assert(place != "", "the meeting has no place")
	files["word/document.xml"] = strings.Replace(files["word/document.xml"], place, "Old Barn", 1)
	fixture.Write(t, r.backend.path, fixture.Zip(t, files))

	r.open().Want("The record stays as it is")
	r.Press("+").WantMinutes("Old Barn")
	r.Assert(r.M().Info.Place == place, "the place is now %q", r.M().Info.Place)
}

func TestDialog_HeldKeyAcceptsOnlyOne(t *testing.T) {
	t.Parallel()
	r := newRoundTrip(t, lang.English)
	r.ClockTimers(&r.options)
	r.restart()
	r.open().Hold("+", 500)
	r.Want("5 of 6 left")
}

func TestDialog_EnterGoesToThePlaceAndEscComesBack(t *testing.T) {
	t.Parallel()
	r := newRoundTrip(t, lang.English).open()
	r.Press("end", "up", "enter", " Ask Acme.")
	r.Want("Comment · Joan Whitby", "Which insurer?", "Insurance is due. Ask Acme.")
	r.Press("esc")
	r.Want("6 of 6 left")
	r.wantText("Insurance is due. Ask Acme.")
	r.Press("esc", "ctrl+n")
	r.WantNot("Which insurer?")
}

func TestDialog_RemembersAcceptedChangesFromTheText(t *testing.T) {
	t.Parallel()
	r := newRoundTrip(t, lang.English).open()
	r.Press("+")
	r.restart()
	r.open().Want("5 of 6 left", "✓ accepted")
}

func TestDialog_IsReadOnlyAfterSigning(t *testing.T) {
	t.Parallel()
	r := newRoundTrip(t, lang.English)
	r.Backend.Record(t, story.MeetingID, r.Clock, meeting.Closed{Draft: true}, meeting.MinutesSigned{})
	r.restart()
	r.open().Want("you can only read", "[-leaks] [+drips badly]")
	r.WantNoEvents(func() { r.Press("+", "ctrl+a", "enter", "-", "ctrl+z") })
	r.Want("Changes and comments: 6")
}

func TestOpenAction_RefusesDamagedFile(t *testing.T) {
	t.Parallel()
	r := newRoundTrip(t, lang.English)
	fixture.Write(t, r.backend.path, fixture.Read(t, r.backend.path)[:500])
	r.WantNoEvents(func() { r.open().ChooseRow(text.FileReturned[lang.English]) })
	r.Want("Cannot review the file", "damaged")
}

func TestDialog_IsHiddenFromMirroredProjector(t *testing.T) {
	t.Parallel()
	r := newRoundTrip(t, lang.English)
	r.Backend.Settings["one-screen"] = []byte("on")
	r.restart()
	r.open()
	r.WantStrip("F9")
	r.WantNoEvents(func() { r.Press("+") })
	for _, key := range []string{"down", "ctrl+a", "esc", "end", "up", "enter"} {
		r.Press(key)
		r.WantNot("drips", "cleaned", "Which insurer")
		const reviewer = "Joan Whitby" // the slide lists her among the members
		slide, _ := r.App.RoomPicture()
		r.Assert(strings.Count(r.Screen(), reviewer) <= strings.Count(slide.String(), reviewer), "the strip names her")
	}
}

func TestOpenFile_RecognisesReturnedMinutes(t *testing.T) {
	r := newRoundTrip(t, lang.English)
	open := func() { r.Choose(text.OpenFileName).ChooseRow("back.docx") }
	for _, id := range []string{story.MeetingID, ""} {
		r.restart()
		if id == "" {
			r.Choose(text.HomeName)
		}
		open()
		r.Want("drips badly")
	}

	r.Backend.Record(t, "other", r.Clock, story.InEnglish(t, story.Created(3))...)
	r.options.MeetingID = "other"
	r.restart()
	open()
	r.ChooseRow("Corrected minutes")
	r.Want(text.FileOfOtherMeeting[lang.English])
	r.Press("enter").Want("drips badly")
}
