package typing_test

import (
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

const (
	body         = "word/document.xml"
	waterMinutes = "The tap by the gate leaks.\nMembers were content with the delay.\nThe plumber comes in spring.\n"
)

// A wordFile holds the parts of an exported draft, by name.
type wordFile map[string]string

// between returns XML that interrupts a run of text.
func between(xml string) string { return "</w:t></w:r>" + xml + "<w:r><w:t>" }

// formatted returns the XML for words with the given properties, inside a run.
func formatted(words, properties string) string {
	return between("<w:r><w:rPr>" + properties + "</w:rPr><w:t>" + words + "</w:t></w:r>")
}

func (f wordFile) replace(t *testing.T, part, old, xml string) {
	t.Helper()
	if !strings.Contains(f[part], old) {
		t.Fatalf("%s lacks %q", part, old)
	}
	f[part] = strings.Replace(f[part], old, xml, 1)
}

func (f wordFile) addPart(t *testing.T, kind, xml string) {
	t.Helper()
	f.replace(t, "word/_rels/document.xml.rels", "</R",
		`<Relationship Id="`+kind+`" Type="x/`+kind+`" Target="`+kind+`.xml"/></R`)
	f["word/"+kind+".xml"] = xml
}

// typeMinutes returns an English meeting in which the secretary has typed.
func typeMinutes(t *testing.T, typed string) *story.Story {
	t.Helper()
	s := story.OpenIn(t, lang.English, story.InEnglish(t, story.Committee(5)))
	s.Paste(typed)
	return s.Press("esc")
}

// saved returns the only meeting of s, which may have begun as an empty page.
func saved(s *story.Story) *meeting.Meeting { return s.Backend.Replay(s.T, s.Backend.Order[0]) }

// reviewDraft exports the draft of s, lets edit change it, and opens the review.
func reviewDraft(t *testing.T, s *story.Story, edit func(wordFile)) roundTrip {
	t.Helper()
	paths, _, err := export.Office{}.Meeting(saved(s), t.TempDir(), []string{"draft"}, []string{"docx"}, nil)
	fixture.Must(t, err)
	file := fixture.Unzip(t, fixture.Read(t, paths[0]))
	edit(file)
	r := roundTrip{s, backend{s.Backend, filepath.Join(t.TempDir(), "back.docx")}, tui.Options{
		Now: s.Now, Theme: "dark", Lang: lang.English, MeetingID: s.Backend.Order[0],
	}}
	fixture.Write(t, r.backend.path, fixture.Zip(t, file))
	r.restart()
	return r.open()
}

func TestDialog_ListsEveryMarkAtItsPlace(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	after := func(xml string) string { return "content" + between("<w:r>"+xml+"</w:r>") }
	const red = `<w:color w:val="FF0000"/>`
	for _, tc := range []struct{ xml, label, detail string }{
		{formatted("content", `<w:highlight w:val="yellow"/>`), "highlighted", "On: content"},
		{formatted("content", `<w:shd w:fill="FFFF00"/>`), "highlighted", "On: content"},
		{formatted("content", `<w:u w:val="single"/>`), "highlighted", "On: content"},
		{formatted("con", red) + formatted("tent", red), "coloured", "On: content"},
		{formatted("content", `<w:sz w:val="40"/><w:rPrChange/>`), "formatting", "On: content"},
		{"content" + formatted(" (really?)", red), "? check", "may be a remark"},
		{after(`<w:rPr><w:vanish/></w:rPr><w:t>Hardly</w:t>`), "hidden text", "Hardly"},
		{after(`<w:footnoteReference/>`), "footnote", "Open the file in Word"},
		{after(`<w:drawing><wsp/></w:drawing>`), "picture", "Open the file in Word"},
		{after(`<w:pict><txbxContent><p><r><t>Ask Boris</t></r></p></txbxContent></w:pict>`), "text box", "Ask Boris"},
	} {
		r := reviewDraft(t, typeMinutes(t, waterMinutes), func(f wordFile) { f.replace(t, body, "content", tc.xml) })
		r.Want("1 of 1 left", tc.label, tc.detail, "Members were content")
		r.WantNot("plain")
	}
}

func TestOpenAction_SaysNoChangesOnlyIfThereAreNone(t *testing.T) {
	t.Parallel()
	reviewDraft(t, typeMinutes(t, waterMinutes+"See https://example.org\n"), func(f wordFile) {
		f.replace(t, body, "content", formatted("content", `<w:color w:val="222222"/><w:shd w:fill="FFFFFF"/>`))
	}).Want("no changes or comments")
	r := reviewDraft(t, typeMinutes(t, waterMinutes), func(f wordFile) {
		f.replace(t, "word/footer2.xml", "DRAFT", "WRONG")
	})
	r.Want("changes a header, footer")
	r.WantNot("no changes")
}

func TestDialog_CommentShowsItsWordsAndState(t *testing.T) {
	t.Parallel()
	for done, heading := range map[string]string{"0": "Comment · Alma", "1": "Resolved · Alma"} {
		reviewDraft(t, typeMinutes(t, waterMinutes), func(f wordFile) {
			f.replace(t, body, "by the gate", between(`<w:commentRangeStart w:id="1"/>`)+"by the gate")
			f.replace(t, body, "content", "content"+between(`<w:commentRangeEnd w:id="1"/>`)+commentMark)
			f.addPart(t, "comments", `<c><comment id="1" author="Alma"><p paraId="A"><t>Omit.</t></p></comment></c>`)
			f.addPart(t, "commentsExtended", `<c><commentEx paraId="A" done="`+done+`"/></c>`)
		}).Want(heading, "On: by the gate leaks. Members were content  ")
	}
}

func TestDialog_ClauseOfDecisionIsNotPlain(t *testing.T) {
	t.Parallel()
	for _, decision := range []string{
		"Decision: the club will:\na) buy paint\nb) mend the fence\n",
		"Decision: to do the following.\n- buy paint\n- mend the fence\n",
		"Resolved:\nThat we mend the fence.\n",
	} {
		reviewDraft(t, typeMinutes(t, decision+"\n"+waterMinutes), func(f wordFile) {
			f.replace(t, body, "mend the", "remove the")
			f.replace(t, body, "leaks", "drips")
		}).Want("? check", "also changes a decision", "accept 1 plain")
	}
}

func TestDialog_RecognisesStrictOpenXML(t *testing.T) {
	t.Parallel()
	r := reviewDraft(t, typeMinutes(t, waterMinutes), func(f wordFile) {
		f.replace(t, "_rels/.rels", "custom-properties", "customProperties")
		f.replace(t, body, "content", "pleased")
	})
	r.Want("accept 1 plain")
	r.WantNot("uncertain")
}

func TestDialog_DoesNotBlameReviewerForEarlierWording(t *testing.T) {
	t.Parallel()
	r := reviewDraft(t, typeMinutes(t, waterMinutes), func(f wordFile) {
		f.replace(t, "docProps/custom.xml", "</vt:", "0</vt:")
		f.replace(t, "docProps/core.xml", "<dc:title>", "<cp:lastModifiedBy>Priya</cp:lastModifiedBy><dc:title>")
		f.replace(t, body, "held on", "convened on")
		f.replace(t, body, "meeting closed", "session "+tracked("closed", "ended"))
		f.replace(t, body, "content", "pleased")
	})
	r.Want("2 of 2 left", "session [-closed] [+ended]")
	row := r.LineWith("convened")
	r.Assert(strings.Contains(row, "unsure") && !strings.Contains(row, "Priya"), "the row is %q", row)
	r.Press("+")
	r.wantText("were pleased")
}

func TestDialog_RenamesPreparedItem(t *testing.T) {
	t.Parallel()
	s := typeMinutes(t, waterMinutes)
	name := saved(s).Items[0].Name
	r := reviewDraft(t, s, func(f wordFile) { f.replace(t, body, ". "+name, ". "+name+" again") })
	r.Press("+").Want("✓ accepted")
	r.Assert(saved(s).Items[0].Name == name+" again", "the item is %q", saved(s).Items[0].Name)
	r.Press("ctrl+z").Want("1 of 1 left")
	r.Assert(saved(s).Items[0].Name == name, "after undoing, the item is %q", saved(s).Items[0].Name)
}

func TestDialog_RenamesTypedHeading(t *testing.T) {
	t.Parallel()
	s := storytest.TypeOnEmptyPage(t, lang.English, "# Water supply", "It leaks.").Press("esc")
	r := reviewDraft(t, s, func(f wordFile) { f.replace(t, body, "Water", "Gas") })
	r.Press("+").Want("✓ accepted")
	r.Assert(len(saved(s).Items) == 1 && saved(s).Items[0].Name == "Gas supply", "the item is %q",
		saved(s).Items[0].Name)
	r.Press("ctrl+z").Want("1 of 1 left")
}

func TestDialog_KeepsPrintedBoldOutOfHerText(t *testing.T) {
	t.Parallel()
	r := reviewDraft(t, typeMinutes(t, "Action: Ring the plumber.\n"), func(f wordFile) {
		f.replace(t, body, "Ring", "Pay")
	})
	r.Press("+")
	r.wantText("Action: Pay the plumber.")
}

func TestDialog_CorrectsTitleAndPlaceOfPage(t *testing.T) {
	t.Parallel()
	s := storytest.TypeOnEmptyPage(t, lang.English, "It leaks.").Press("esc")
	info := saved(s).Info
	info.Title, info.Place = "Spring Meeting", "Old Barn"
	s.Backend.Record(t, s.Backend.Order[0], s.Clock, meeting.InfoChanged{Info: info})
	r := reviewDraft(t, s, func(f wordFile) {
		f.replace(t, body, "Spring", "Autumn")
		f.replace(t, body, "Old", "New")
	})
	r.Press("+", "+").Want("0 of 2 left")
	info = saved(s).Info
	r.Assert(info.Title == "Autumn Meeting" && info.Place == "New Barn", "it is %q in %q", info.Title, info.Place)
}
